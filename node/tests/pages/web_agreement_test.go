package pages_test

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestPagesAgreeOnTaskStageAndCount(t *testing.T) {
	for mode, task := range map[domain.Mode]string{
		domain.OSS: "Lakukan asesmen cepat", domain.SEP: "Lakukan asesmen cepat", domain.SRP: "Rujuk, atau selesaikan di tempat",
	} {
		w := webtest.NewStrict(t, webtest.Ani)
		c := w.OpenCase(domain.NotUrgent, webtest.Named("Nursiah"))
		w.Rewrite(c, func(c *domain.Case) { c.Mode = mode })
		at := "/kasus/" + string(c.ID)
		for _, page := range []string{"/", "/?bagian=nanti", "/kasus", at, at + "/tugas"} {
			w.See(w.Get(page), task)
			w.SeeNone(w.Get(page), "Selesaikan tahap", "Kasus menunggu langkah berikutnya")
		}
		w.See(w.Get("/kasus"), "1 Akses")
		if page := w.Get(at); !page.Has("Tahap: 1 Akses") && !page.Has("Tahap 1 dari 7") {
			t.Errorf("%s: the case is at another stage than in the list: %s", mode, page.Seen())
		}
		w.See(w.Get("/"), "1 hal menunggu Anda", "Semua tugas</a>")
	}
}

func TestASavedNoteAnswersInOneLine(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Nursiah"))
	w.English()
	page := w.Post("/kasus/"+string(c.ID)+"/catatan", "kind", "visit", "text", "Sehat")
	line := webtest.Between(webtest.Between(page.HTML, "notice-good", "</div>"), "<p>", "</p>")
	text := html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(line, ""))
	if got := strings.Join(strings.Fields(text), " "); got != "Note saved for Nursiah. Undo" {
		t.Errorf("the notice says %q", got)
	}
	w.SeeNone(page, "Entered in error")
}
