package handoff_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// The request to hide can overtake the ledger, from which the destination learns that the offer has ended.
func TestAnOpenOfferIsHiddenOnceItEnds(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 47, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.write(func(tx domain.Tx) error { return srk.service.Hooks().Shares[1].Hide(tx, string(h)) })
		srk.follows()
		if groups := srk.get(h).Summary.Groups(); len(groups) > 0 {
			t.Fatalf("an offer that must still be answered needs the grants %v", groups)
		}
		mgl.act(h, "withdraw", referral.StepInput{Reason: "rencana berubah"})
		wait.For(t, "the ended offer to be hidden", func() bool {
			srk.follows()
			return srk.record(h).HasEnded() && !srk.record(h).HideAtEnd
		})
		offer := srk.record(h).OfferHolding().Thing
		srk.write(func(tx domain.Tx) error {
			held, err := srk.service.Hooks().Shares[1].Held(tx, "MGL", offer)
			if err == nil && !held.Secret {
				t.Error("the offer needs no grant")
			}
			return err
		})
	})
}
