package handoff_test

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// An addendum follows a case, a balai hears of a file that it lacks, and officers reassign a case
// that this balai never had.
func TestNoWriteListsCasesOrHandoffs(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 71, "MGL", "SRK", "GWA")
		for _, b := range w.balai {
			b.noScans = []table.Name{table.Cases, table.Handoffs}
			b.restart()
		}
		mgl, srk, gwa := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]
		home := mgl.open("SRK")
		h := mgl.offer(letter("SRK", home))
		srk.sees(h, "offered")
		srk.takes(h)
		mgl.addendum(home, "she needs insulin")
		srk.act(h, "receive", referral.StepInput{})
		mgl.sees(h, "received")
		srk.waitsFor(srk.get(h).Case, "she needs insulin")
		w.settled()
		notice := fmt.Appendf(nil, `{"courier":%q,"kind":"changes","body":{"late":%q}}`, newID(), h)
		if err := gwa.post.Hear(t.Context(), "MGL", notice); err != nil { // its author waits for an answer
			t.Errorf("a notice about a file that is not here: %v", err)
		}
		srk.setOnline(false)
		w.pass(20 * 24 * time.Hour)
		w.reassign(mgl.theCase(home).Handle, "MGL")
		wait.For(t, "the case to be open again", func() bool { return mgl.theCase(home).State == domain.Open })
		gwa.level()
	})
}

func TestTheReassignmentOfAnErasedCaseIsPassedOver(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 73, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		handle := mgl.theCase(id).Handle
		mgl.moves(id, srk)
		w.settled()
		srk.setOnline(false)
		w.pass(20 * 24 * time.Hour)
		mgl.stop()
		erased := mgl.shredded(t.Context(), string(id))
		w.reassign(handle, "GWA")
		mgl.catchUp()
		if err := errors.Join(erased, mgl.service.Pull(t.Context())); err != nil {
			t.Errorf("the balai no longer follows the ledger: %v", err)
		}
	})
}

func TestOnlyOneOfManyGetsTheLastPlaceBeforeTheHead(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, 72, "MGL", "SRK").balai["MGL"]
		offer := letter("SRK", mgl.open("SRK"))
		err := store{mgl.disk, &life{}}.Update(t.Context(), func(tx domain.Tx) (err error) {
			for i := range 600 {
				err = errors.Join(err, tx.Put(table.PreparedIndex, "", newID(), map[string]bool{"open": i < 499}))
			}
			return err
		})
		var all sync.WaitGroup
		var refused atomic.Int32
		for range 8 {
			all.Go(func() {
				if _, err := mgl.service.Prepare(t.Context(), worker, referral.NewDraft{Offer: &offer}); errors.Is(err, domain.TooMany) {
					refused.Add(1)
				}
			})
		}
		if all.Wait(); err != nil || refused.Load() != 7 {
			t.Errorf("%d of 8 were refused, want 7; %v", refused.Load(), err)
		}
	})
}
