package handoff_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// unaware says of each other balai with the file whether it lacks the secret of the case.
func (b *balai) unaware(id domain.CaseID) (said string) {
	c := b.theCase(id)
	b.write(func(tx domain.Tx) error {
		all, err := b.service.Hooks().Shares[0].Given(tx, c)
		for _, h := range all {
			said += fmt.Sprint(h.Holder, ":", h.Unaware, " ")
		}
		return err
	})
	return said
}

// The first balai knows of the last only from the ledger. Taken for unaware, that one would hear "hide" in place of a withdrawal.
func TestWhoGotTheFileLaterKnowsItsSecret(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 46, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK", "GWA")
		mgl.makeSecret(id)
		_, there := mgl.moves(id, srk)
		srk.moves(there, w.balai["GWA"])
		w.settled()
		if got := mgl.unaware(id); got != "GWA:false SRK:false " {
			t.Errorf("unaware: %s", got)
		}
	})
}
