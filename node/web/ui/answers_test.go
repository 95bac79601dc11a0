package ui_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"serasi/node/web/ui"
)

func TestASelectThatSavesStartsBlank(t *testing.T) {
	kinds := []ui.Option{{Value: "ktp", Label: "KTP"}, {Value: "kk", Label: "KK"}}
	for name, c := range map[string]struct {
		form    templ.Component
		value   string
		props   ui.FieldProps
		isBlank bool
	}{
		"nothing is set":         {form: ui.PostForm(ui.NewForm(nil)), isBlank: true},
		"the value is no option": {form: ui.PostForm(ui.NewForm(nil)), value: "sim", isBlank: true},
		"a value is set":         {form: ui.PostForm(ui.NewForm(nil)), value: "kk"},
		"the first is proposed":  {form: ui.PostForm(ui.NewForm(nil)), props: ui.FieldProps{ProposeFirst: true}},
		"a filter":               {form: ui.GetForm("/")},
	} {
		f := ui.NewForm(url.Values{"kind": {c.value}})
		page := render(t, with(c.form, ui.Select(f, "kind", "Jenis", kinds, c.props)))
		if strings.Contains(page, `<option value=""`) != c.isBlank {
			t.Errorf("%s: %s", name, page)
		}
	}
}
