package integration_test

import (
	"slices"
	"strings"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestARevertedVoterWaitsForTheEventsOfAMember(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA", "BKS")
		e := c.RevertAVoter()
		for _, voter := range []*nodetest.Balai{e.Reverted, e.Behind} {
			c.WaitFor(voter.Code+" to name the member", func() bool {
				return slices.ContainsFunc(voter.Checkup().Findings, func(a health.Finding) bool {
					return a.Code == "ledger.outdated" && strings.HasPrefix(a.Title, e.Member.Code)
				})
			})
			if leader := status(t, voter).Raft.Leader; leader != "" {
				t.Fatalf("%s leads without the offer", leader)
			}
		}

		e.Remembering.Start()
		c.WaitFor("the offer to arrive", func() bool { c.Revive(); return e.Behind.Handoff(e.Offer.ID).Stage == "offered" })
		c.WaitFor("the finding to end", func() bool { return !e.Behind.Checkup().Has("ledger.outdated") })
		e.Reverted.Stop()
		e.Reverted.Rejoin()
		e.Reverted.Start()
		e.Reverted.WaitLevel()
		c.Check()
	})
}

// A restore from the backup peers needs a leader, so the node that needs the restore must be able to elect one.
func TestAVoterThatIsBehindItsBackupPeersKeepsItsVote(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		old := gwa.Backup()
		gwa.Open("Sesudah cadangan", nil)
		gwa.WaitKept()
		gwa.Stop()
		gwa.Restore(old)
		gwa.Start()
		gwa.WaitLevel()
		c.WaitFor("the newer backup to be found", func() bool { return gwa.Checkup().Has("keeper.newer") })
		c.WaitFor("its vote", func() bool { return status(t, srk).Raft.Voters == 3 && gwa.Checkup().Group.Voters == 3 })

		c.Kill(srk.Code, mgl.Code, gwa.Code)
		srk.Start()
		gwa.Start()
		offer := srk.Offer(srk.Open("Paimin", nil).ID, mgl.Code, nil)
		srk.WaitStage(offer.ID, "offered")
		if !gwa.Checkup().Has("keeper.newer") {
			t.Error("the voter is no longer behind its backup peers")
		}
	})
}
