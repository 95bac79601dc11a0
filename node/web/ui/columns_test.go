package ui_test

import (
	"net/url"
	"strings"
	"testing"

	"serasi/node/web/ui"
)

func TestTheSideStandsBesideAllOtherChildren(t *testing.T) {
	got := render(t, with(ui.Columns(), text("a"), with(ui.Side("Lain"), text("s")), text("b")))
	want := `<div class="cols"><div class="flow">ab</div><section class="side" aria-label="Lain">s</section></div>`
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAFormSendsItsVersionOnce(t *testing.T) {
	made := ui.NewForm(url.Values{"_versi": {"7"}})
	for _, c := range []struct {
		html, want string
	}{
		{render(t, with(ui.SendForm(made, "Simpan"), text("a"))), "7"},
		{render(t, with(ui.SendForm(made, "Simpan"), ui.Hidden("_versi", "8"))), "8"},
	} {
		if strings.Count(c.html, "_versi") != 1 || !strings.Contains(c.html, `name="_versi" value="`+c.want+`"`) {
			t.Errorf("version %s is not the only one in %s", c.want, c.html)
		}
	}
	if html := render(t, ui.SendForm(ui.NewForm(nil), "Simpan")); strings.Contains(html, "_versi") {
		t.Errorf("a new form has a version: %s", html)
	}
}
