package web_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/membership"
	"serasi/node/web"
)

func (c *console) LedgerTime(context.Context, casework.Actor) (membership.LedgerTime, error) {
	return c.time, c.err
}

func (c *console) ConfirmTime(_ context.Context, _ casework.Actor, now time.Time) (membership.LedgerTime, error) {
	if !now.Equal(c.time.Clock) {
		return c.time, casework.Faulty(casework.Fault{Field: "now", Words: "is not what the clock of this node shows"})
	}
	c.time.LeapSeconds = 0
	return c.time, c.err
}

func TestThePageOfTheLedgersTime(t *testing.T) {
	const page = "/konsensus/waktu"
	c := newConsole()
	c.time = membership.LedgerTime{Clock: noon, Voters: noon, LeapSeconds: 200_000}
	w := newWorld(t, func(cfg *web.Config) { cfg.Console = c })
	w.signIn()
	if a := w.post(page, "now", "yesterday"); a.StatusCode != http.StatusUnprocessableEntity || !a.has("Benarkah sekarang") {
		t.Errorf("another time: %d %s", a.StatusCode, a.body)
	}
	if a := w.post(page, "now", noon.Format(time.RFC3339)); !a.has("Sudah dikonfirmasi") || !a.has("sesuai dengan jam") {
		t.Errorf("confirmed: %d %s", a.StatusCode, a.body)
	}
	c.time.AheadSeconds = 200_000
	if a := w.get(page); !a.has("serasi switch 3") {
		t.Errorf("before the version is in force: %s", a.body)
	}
	c.time.CanSetBack = true
	if a := w.get(page + "/berkas"); a.Header.Get("Content-Disposition") != `attachment; filename="set-back.json"` {
		t.Errorf("the file: %v", a.Header)
	}
	w.post(page+"/putusan", "signature", "{}")
	if a := w.prove("benar"); !a.has("petugas lain menyusul") || !a.has("1 dari 2") {
		t.Errorf("the first signature: %d %s", a.StatusCode, a.body)
	}
}
