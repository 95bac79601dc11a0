package handoff_test

import (
	"errors"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// A node that is cut off stops editing after its lease, also if the last event that it has
// is dated next year, and however often it starts.
func TestFutureLedgerTimeDoesNotExtendTheLease(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		const day = 24 * time.Hour
		w := newWorld(t, 16, "MGL", "SRK")
		mgl := w.balai["MGL"]
		w.settled()
		tick := ledger.Command{ID: ledger.ID{1}, Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}}
		w.view(func(v ledger.View) { tick.Prev = v.HeadFor(tick.Act, tick.Subject) })
		s, err := mgl.signs(tick)
		if err != nil {
			t.Fatal(err)
		}
		entry := ledger.Entry{Stamp: ledger.At(start.Add(400 * day)), Proposal: ledger.Proposal{Signed: s}}.Encode()
		w.mu.Lock()
		w.entries = append(w.entries, entry)
		r, err := w.state.Apply(entry)
		w.mu.Unlock()
		if err != nil || r.Refused != 0 {
			t.Fatal(r.Refused, err)
		}
		mgl.catchUp()
		w.settled()
		mgl.setOnline(false)
		w.mu.Lock()
		w.clock = w.clock.Add(15 * day)
		w.mu.Unlock()
		mgl.restart()
		wait.For(t, "addenda only", func() bool { return errors.Is(mgl.service.Editable(domain.Case{Epoch: 1}), domain.Frozen) })
	})
}
