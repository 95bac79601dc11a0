package ui_test

import (
	"strings"
	"testing"

	"serasi/node/web/ui"
)

func TestAPageLoadsOnlyThePartsThatItDraws(t *testing.T) {
	story := with(ui.Story(), ui.StoryEntry(noon, "Ratna"))
	drawn := render(t, with(ui.Page(ui.PageProps{}), story, ui.Text("<!--uses beds-->"), story, ui.Papers()))
	page := string(ui.LinkParts([]byte(drawn), map[string]string{"story.css": "/s.css", "story.js": "/p.js", "papers.css": "/a.css", "beds.css": "/b.css"},
		func(parts []string) string { return "/" + strings.Join(parts, "_") + ".css" }))
	head, body, _ := strings.Cut(page, "</head>")
	if strings.Count(head, "/papers_story.css") != 1 || strings.Contains(head, "/s.css") || strings.Count(head, "/p.js") != 1 || strings.Contains(head, "/b.css") || strings.Contains(body, "<!--") {
		t.Error(page)
	}
}
