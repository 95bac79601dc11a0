package pages_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
)

// plannedVisit returns where the result of a new task is sent, and the key of that task.
func plannedVisit(w *webtest.World, c domain.Case) (action, key string) {
	task, err := w.Cases.Care().AddTask(w.T.Context(), webtest.Ani, c.ID, care.Task{What: "Kunjungan rumah", Due: "2026-11-22"})
	w.OK(err)
	due := care.Due{Case: c.ID, ID: task.ID}
	return tasklist.FormOfDue(due) + "/selesai", tasklist.KeyOfDue(due)
}

func TestTheWayBackSurvivesAMistakeAndStaysOnThisSite(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent)
	action, key := plannedVisit(w, c)
	w.See(w.Post(action, "_tugas", key+"/", "visit", "1"), `href="#f-result"`, `name="_tugas" value="`+key+`/"`)
	if a := w.Post(action, "_tugas", key+"/", "visit", "1", "result", "Sehat."); a.Request.URL.RequestURI() != "/" {
		t.Errorf("saving led to %s", a.Request.URL)
	}
	if a := w.Post(action, "visit", "1", "result", "Sehat sekali."); a.StatusCode != http.StatusConflict {
		t.Errorf("a second result: %d", a.StatusCode)
	}
	w.Client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	for _, origin := range []string{"//elsewhere.invalid", "https://elsewhere.invalid", `/\elsewhere.invalid`, ""} {
		action, key := plannedVisit(w, c)
		if to := w.Post(action, "_tugas", key+origin).Header.Get("Location"); !strings.HasPrefix(to, "/kasus/") {
			t.Errorf("from %q, saving leads to %s", origin, to)
		}
	}
}

func TestABackgroundRequestLeavesTheNotice(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	w.Client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	action, _ := plannedVisit(w, w.OpenCase(domain.NotUrgent))
	w.Post(action)
	for _, header := range []http.Header{
		{"Accept": {"*/*"}}, {"Accept": {"text/event-stream"}}, {"Accept": {"image/*"}}, {"Sec-Purpose": {"prefetch"}},
	} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, w.Server.URL+"/", nil)
		w.OK(err)
		req.Header = header
		w.Do(req)
	}
	w.See(w.Get("/"), "Ditandai selesai.")
	w.SeeNone(w.Get("/"), "Ditandai selesai.")
}

func TestTheOldAddressOfNoticesStillWorks(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	notice := access.Notice{ID: "1", To: webtest.Ani.User, Kind: access.NoticeCircular, About: "e1", At: webtest.Noon}
	w.Put(table.Notices, domain.NodeOwner, string(notice.To)+" 1", notice)
	w.See(w.Get("/"), "Untuk diketahui", `href="/edaran/e1"`)
	w.See(w.Post("/pemberitahuan", "key", tasklist.KeyOfNotice("1")), "Tidak ada yang menunggu")
}
