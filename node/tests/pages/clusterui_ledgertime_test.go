package pages_test

import (
	"net/http"
	"testing"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/tests/webtest"
)

func TestThePageOfTheLedgersTime(t *testing.T) {
	const page = "/konsensus/waktu"
	c := webtest.NewConsole()
	c.Time = membership.LedgerTime{Clock: webtest.Noon, Voters: webtest.Noon, LeapSeconds: 200_000}
	w := webtest.New(t, func(cfg *webtest.Config) { cfg.Console = c })
	w.SignIn()
	if a := w.Post(page, "now", "yesterday"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Benarkah sekarang") {
		t.Errorf("another time: %d %s", a.StatusCode, a.HTML)
	}
	if a := w.Post(page, "now", webtest.Noon.Format(time.RFC3339)); !a.Has("Sudah dikonfirmasi") || !a.Has("sesuai dengan jam") {
		t.Errorf("confirmed: %d %s", a.StatusCode, a.HTML)
	}
	c.Time.AheadSeconds = 200_000
	if a := w.Get(page); !a.Has("serasi switch 3") {
		t.Errorf("before the version is in force: %s", a.HTML)
	}
	c.Time.CanSetBack = true
	if a := w.Get(page + "/berkas"); a.Header.Get("Content-Disposition") != `attachment; filename="set-back.json"` {
		t.Errorf("the file: %v", a.Header)
	}
	w.Post(page+"/putusan", "signature", "{}")
	if a := w.Prove("benar"); !a.Has("admin pusat lain menyusul") || !a.Has("1 dari 2") {
		t.Errorf("the first signature: %d %s", a.StatusCode, a.HTML)
	}
}
