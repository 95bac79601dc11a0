package pages_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestToday(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	if a := w.Get("/"); !a.Has("Tidak ada yang menunggu.") || !a.Has("Minggu, 22 November 2026") {
		t.Errorf("an empty day: %s", a.HTML)
	}
	untouched := func() domain.Case {
		c := w.OpenCase(domain.NotUrgent)
		c.Stage, c.Changed = domain.Implementation, webtest.Noon.AddDate(0, -1, 0) // a stage without a deadline
		w.Put(table.Cases, string(c.ID), string(c.ID), c)
		return c
	}
	_, err := w.Cases.Care().AddTask(t.Context(), webtest.Ani, untouched().ID, care.Task{What: "<script>alert(1)</script>", Due: "2026-11-24"})
	w.OK(err)
	untouched()
	h := webtest.Offered()
	h.Deadline, h.Summary.Urgency = webtest.Noon.Add(-time.Hour), domain.Within24h
	w.PutHandoff(h)
	a := w.Get("/")
	late, soon, rest := strings.Index(a.HTML, "Lewat tenggat"), strings.Index(a.HTML, "2 hari lagi"), strings.Index(a.HTML, "SRK-2026-00002")
	if late < 0 || late > soon || soon > rest || !a.Has(`href="/rujukan/`+webtest.HandoffID) || !a.Has(`class="group urgent"`) || a.Has("<script>alert") {
		t.Errorf("%d %d %d in %s", late, soon, rest, a.HTML)
	}
	w.Fail(errors.New("a source is away"))
	if a = w.Get("/"); a.StatusCode != http.StatusOK || !a.Has("Daftar ini belum lengkap") || a.Has("Tidak ada yang menunggu") {
		t.Errorf("a broken source: %d", a.StatusCode)
	}
	w.Fail(nil)
	for range 40 {
		untouched()
	}
	w.See(w.Get("/"), "Lama tidak ditangani (41)", `href="/?kelompok=resting"`)
	a = w.Get("/?kelompok=resting")
	w.See(a, "Seluruhnya 41")
	if first, second := len(a.Rows()), len(w.Next(a).Rows()); first != 25 || second != 16 {
		t.Errorf("the pages of a folded row have %d and %d lines", first, second)
	}
}
