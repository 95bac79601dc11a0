package browser_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
)

// jakarta is the zone of SRK and MGL, whose day and month may not be those of this machine.
var jakarta = time.FixedZone("WIB", 7*3600)

// world is two balai with something to see on every page. Whoever adds a page
// that needs more fills it here, and names it in ids.
type world struct {
	c        *nodetest.Cluster
	srk, mgl *nodetest.Balai
	ids      map[string]string // {name} in the path of a row of pages
}

// startChecked starts a federation, and checks its promises when the test ends.
func startChecked(t *testing.T, codes ...string) *nodetest.Cluster {
	t.Helper()
	c := nodetest.Start(t, nil, codes...)
	t.Cleanup(func() {
		if !t.Failed() && !t.Skipped() {
			c.Check()
		}
	})
	return c
}

func newWorld(t testing.TB) *world {
	t.Helper()
	if t, test := t.(*testing.T); test {
		t.Parallel()
	}
	return buildWorld(t)
}

// buildWorld is newWorld for a test that already runs beside the others.
func buildWorld(t testing.TB) *world {
	t.Helper()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	w := &world{c: c, srk: c.Of("SRK"), mgl: c.Of("MGL"), ids: map[string]string{}}
	ani := w.srk.Open("Ani Contoh", map[string]any{"urgency": "24h", "need": "kursi roda"})
	w.ids["case"] = string(ani.ID)
	for _, name := range []string{"Budi Contoh", "Citra Contoh", "Dewi Contoh"} {
		w.ids["bare"] = string(w.srk.Open(name, nil).ID)
	}
	w.fileOf(string(ani.ID))
	w.queueVisitors()
	w.fillWorkshop(string(ani.ID))
	w.guarded(string(ani.ID))
	nurse := joinTeam(w.srk, "nurse", "perawat", ani.ID)
	away := w.srk.Open("Eko Contoh", nil)
	w.srk.Must("head", "POST", "/cases/"+string(away.ID)+"/team", map[string]any{"user": nurse, "as": "perawat"}, nil)
	h := w.srk.Offer(away.ID, "MGL", nil)
	w.mgl.WaitStage(h.ID, "offered")
	w.handOn(string(ani.ID))
	w.ids["month"] = time.Now().In(jakarta).Format("2006-01")
	w.ids["frozen"], w.ids["handoff"] = string(away.ID), string(h.ID)
	w.goOnTrip()
	w.trace()
	w.publish()
	w.askAllBalai()
	w.endanger()
	w.serve("Fitri Contoh")
	w.nurseServed(nurse)
	w.restrictSomebody()
	w.lists()
	w.reportTheCountry()
	return w
}

// path fills in what a row of pages leaves open.
func (w *world) path(t testing.TB, s string) string {
	t.Helper()
	for name, id := range w.ids {
		s = strings.ReplaceAll(s, "{"+name+"}", id)
	}
	if strings.Contains(s, "{") {
		t.Fatalf("%s: the world has no such id", s)
	}
	return s
}

// fileOf writes something of each kind into a case of SRK.
func (w *world) fileOf(id string) {
	at := "/cases/" + id
	var sheet, intake, consent struct{ ID string }
	w.srk.Must("worker", "POST", at+"/forms", map[string]string{"form": "F1"}, &intake)
	w.srk.Must("worker", "POST", at+"/forms", map[string]string{"form": "F3"}, &sheet)
	w.srk.Must("worker", "POST", at+"/consents", map[string]string{
		"scope": "sharing", "recipient": "BTR", "purpose": "fisioterapi", "how": "thumbprint", "givenBy": "guardian", "witness": "TKSK",
	}, &consent)
	w.srk.Must("worker", "POST", at+"/notes", map[string]string{"kind": "incident", "text": "Demam sejak pagi.", "event": "sakit", "followUp": "ke puskesmas"}, nil)
	w.srk.Document(domain.CaseID(id), "medical", "Hasil fisioterapi", "Perlu kursi roda.")
	w.ids["sheet"], w.ids["intake"], w.ids["consent"] = sheet.ID, intake.ID, consent.ID
}
