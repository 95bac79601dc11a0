package federation_test

import (
	"testing"
	"time"

	"serasi/federation"
	"serasi/node/tests/nodetest/virtual"
)

func TestTheGoodbyeLeavesBeforeTheNodeCloses(t *testing.T) { virtual.Test(t, testGoodbye) }

// The members leave at different moments between two rounds of gossip, until only one is left.
func testGoodbye(t *testing.T) {
	all := start(t, "SRK", "MGL", "BKS", "GWA", "KDR")
	all.allSee(t)
	for ; len(all) > 1; all = all[1:] {
		virtual.Sleep(time.Minute + shipped.Gossip/4)
		began := time.Now()
		all[0].close(t)
		if took := time.Since(began); took >= 300*time.Millisecond {
			t.Errorf("%s took %s to close", all[0].id, took)
		}
		virtual.Sleep(10 * time.Millisecond)
		for _, n := range all[1:] {
			if state := n.sees(all[0].id).State; state != federation.Away {
				t.Errorf("%s sees %s as %s after its goodbye", n.id, all[0].id, state)
			}
		}
	}
}
