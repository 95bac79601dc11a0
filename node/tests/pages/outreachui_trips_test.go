package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestATripFromPlanToReport(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := w.Post("/penjangkauan/baru", "kind", "natural", "place", "Selo", "day.d", "21", "day.m", "11", "day.y", "2026").Request.URL.Path
	w.See(w.Post(at, "name", "Karto Wiyono", "need", "device", "age", "70", "sex", "L", "urgent", "1"), "SRK-001", "Karto Wiyono")
	w.See(w.Post(at, "name", "Lastri", "need", "basic", "helped", "1"), "SRK-002")
	w.Become(webtest.Head)
	w.See(w.Get("/"), "Tangani orang yang ditemui", "Selo")
	w.Become(webtest.Ani)
	list := w.Post(at+"/orang/SRK-001", "category", "17")
	if w.See(list, "SRK-2026-00001", "K. W."); list.Has("Karto") || list.Has("Lastri") {
		t.Error("the list keeps the name of somebody who no longer waits")
	}
	if again := w.Post(at+"/orang/SRK-001", "name", "Karto"); again.StatusCode != 409 {
		t.Errorf("a second case: %d", again.StatusCode)
	}
	w.See(w.Get("/kasus"), "Karto Wiyono", "70")
	w.Become(webtest.Supervisor) // who has no grant for the group of category 17
	for _, path := range []string{at, at + "/orang/SRK-001"} {
		if a := w.Get(path); a.StatusCode != 200 || a.Has("SRK-2026") || a.Has(`"/kasus/`) {
			t.Errorf("%s: %d, or it tells of a secret case", path, a.StatusCode)
		}
	}
	w.See(w.Post(at+"/tutup", "report", "Dua orang dibantu."), "Ditutup pada", "Dua orang dibantu.")
	month, err := w.Reports.Get(t.Context(), webtest.Head, "2026-11", false)
	if trips, met := month.Figure("outreach.trips"), month.Figure("outreach.met"); err != nil || trips.Value != 1 || met.Value != 2 {
		t.Errorf("the month counts %+v and %+v: %v", trips, met, err)
	}
}
