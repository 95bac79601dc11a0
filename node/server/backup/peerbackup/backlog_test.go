package peerbackup

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

const (
	roundTrip  = 200 * time.Millisecond
	batchEvery = time.Minute / writeDelaysATick
)

// A busyBalai saves a note for each batch.
type busyBalai struct {
	*balai
	notes int
}

func (b *busyBalai) work() {
	b.notes++
	b.write(fmt.Sprint("case", b.notes%50), fmt.Sprint(b.notes))
	b.write("last", fmt.Sprint(b.notes))
	<-time.After(batchEvery)
}

func (b *busyBalai) heldAt(code domain.BalaiCode) (h holding) {
	w, err := b.of(code).ward("MGL", false)
	if b.must(err); w != nil {
		w.describe(&h)
	}
	return h
}

// refill empties a peer, and works until it can be restored from again.
func (b *busyBalai) refill(code domain.BalaiCode) time.Duration {
	peer := b.of(code)
	b.change(func() { b.silent[code] = true })
	peer.stop()
	b.must(os.RemoveAll(filepath.Join(peer.cfg.Dir, keptFolder)))
	peer.start()
	b.change(func() { b.silent[code] = false })
	began := time.Now()
	for b.heldAt(code).Whole == nil && time.Since(began) < time.Hour {
		b.work()
	}
	return time.Since(began)
}

func TestAnEmptiedPeerSoonHasACopyAgain(t *testing.T) {
	t.Parallel()
	backlog := longBacklog + 10
	if wait.Proof() {
		backlog = 2000
	}
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, time.Minute)
		mgl := &busyBalai{balai: w.of("MGL")}
		mgl.waitKept()
		mgl.restrict("restricted", true)
		w.waitRevocationsAt("GWA", 1)
		var cameEarly atomic.Bool
		slowly := func(code domain.BalaiCode, _ request, answer []byte) ([]byte, error) {
			if h := mgl.heldAt(code); h.Whole != nil && h.Revocations.Size == 0 {
				cameEarly.Store(true)
			}
			<-time.After(roundTrip)
			return answer, nil
		}
		for mgl.offer.Load().N < uint64(backlog) {
			mgl.work()
		}
		w.change(func() { w.tamper = slowly })
		first := mgl.offer.Load().Base
		took := mgl.refill("GWA")
		t.Logf("with %d batches behind it, the peer has a copy after %v", backlog, took)
		base := mgl.offer.Load().Base
		if base == first || took > 20*time.Second {
			t.Errorf("it got no new base, or that took %v", took)
		}

		for o := mgl.offer.Load(); o.N-o.base.N < longBacklog; o = mgl.offer.Load() {
			mgl.work()
		}
		took = mgl.refill("GWA")
		t.Logf("in the same week, with %d batches, after %v", longBacklog, took)
		if mgl.offer.Load().Base != base || took > longBacklog*roundTrip/2 {
			t.Errorf("the second time took %v, or had a base of its own", took)
		}
		if cameEarly.Load() {
			t.Error("a copy was whole before its revocations")
		}

		mgl.work()
		mgl.stop()
		w.change(func() { w.admitted, w.tamper = w.admitted+1, nil })
		for _, code := range []domain.BalaiCode{"GWA", "SRK"} {
			back, _, err := w.fetchFrom(code)
			w.must(err)
			if got := noteOf(back, "last"); got != fmt.Sprint(mgl.notes) && got != fmt.Sprint(mgl.notes-1) {
				t.Errorf("%s has note %s of %d", code, got, mgl.notes)
			}
		}
	})
}
