package ui_test

import (
	"strings"
	"testing"

	"github.com/a-h/templ"

	"serasi/node/web/ui"
)

func TestAPartThatHoldsNothingIsAbsent(t *testing.T) {
	for name, part := range map[string]templ.Component{
		"Lines": ui.Lines(), "News": ui.News(), "Story": ui.Story(), "Fold": ui.Fold("x", ui.FoldProps{}), "Section": ui.Section("x"),
		"LineGroup": ui.LineGroup("x", ui.GroupProps{}), "NewsSection": ui.NewsSection("x"),
	} {
		if drawn := render(t, with(part, ui.Lines())); drawn != "" {
			t.Errorf("an empty %s is drawn: %s", name, drawn)
		}
		if drawn := render(t, with(part, text("isi"))); strings.Count(drawn, ">isi<") != 1 {
			t.Errorf("%s does not hold its children once: %s", name, drawn)
		}
	}
	for _, part := range []templ.Component{ui.LinesOr("Kosong"), ui.LineGroup("x", ui.GroupProps{Empty: "Kosong"})} {
		if !strings.Contains(render(t, part), "Kosong") || strings.Contains(render(t, with(part, text("isi"))), "Kosong") {
			t.Error("a list must say that it is empty when it is, and only then")
		}
	}
}
