package ui_test

import (
	"strings"
	"testing"

	"serasi/node/web/ui"
)

func TestAPageLoadsOnlyThePartsThatItDraws(t *testing.T) {
	drawn := render(t, with(ui.Page(ui.PageProps{}), ui.Story(), ui.Text("<!--uses beds-->"), ui.Story()))
	page := string(ui.LinkParts([]byte(drawn), map[string]string{"person.css": "/p.css", "person.js": "/p.js", "beds.css": "/b.css"}))
	head, body, _ := strings.Cut(page, "</head>")
	if strings.Count(head, "/p.css") != 1 || strings.Count(head, "/p.js") != 1 || strings.Contains(head, "/b.css") || strings.Contains(body, "<!--") {
		t.Error(page)
	}
}
