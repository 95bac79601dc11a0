package integration_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// outageWithATransfer has MGL hand a person to SRK while GWA is off. Then both are off too.
func outageWithATransfer(t *testing.T) (c *nodetest.Cluster, before nodetest.Saved, h referral.Handoff) {
	t.Helper()
	c = nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	h = mgl.Offer(mgl.Open("Paimin", nil).ID, "SRK", nil)
	srk.WaitStage(h.ID, "offered")
	before = srk.Backup()
	c.Of("GWA").WaitLevel()
	c.Of("GWA").Stop()
	srk.Act(h.ID, "accept", nil)
	c.WaitFor("the packet", func() bool { return srk.Handoff(h.ID).Packet == "here" })
	srk.Act(h.ID, "receive", nil)
	mgl.WaitStage(h.ID, "received")
	c.Kill("SRK", "MGL")
	return c, before, h
}

func TestARestoreInAnOutageLosesNoTransfer(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c, before, h := outageWithATransfer(t)
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		gwa.Start()
		srk.Restore(before)
		srk.Start()
		c.WaitFor("SRK to say what it waits for", func() bool { return srk.Checkup().Has("node.returning") })
		c.WaitFor("GWA to miss its majority", func() bool { return gwa.Checkup().Has("quorum.lost") })
		if leader := status(t, gwa).Raft.Leader; leader != "" {
			t.Fatalf("%s leads without the transfer", leader)
		}
		mgl.Start()
		srk.WaitStage(h.ID, "received")
		srk.WaitLevel()
		c.Check()
	})
}

// The restored node answers, and must not pass for the voter that would make a recovery needless.
func TestASurvivorRecoversBesideARestoredVoter(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Each(t, []string{"with all its files", "without its raft files"}, func(t *testing.T, how string) {
		c, before, h := outageWithATransfer(t)
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		srk.Restore(before)
		srk.Start()
		if how == "without its raft files" {
			if err := os.RemoveAll(filepath.Join(mgl.Dir, "raft")); err != nil {
				t.Fatal(err)
			}
			mgl.Start()
			virtual.Sleep(5 * time.Minute)
			if !mgl.Checkup().Has("ledger.damaged") || mgl.Gone() {
				t.Fatalf("it finds %v", mgl.Checkup().Codes())
			}
			mgl.Open("Tetap bekerja", nil)
			mgl.Stop()
		}
		mgl.Recover()
		mgl.Start()
		srk.WaitStage(h.ID, "received")
		gwa.Rejoin()
		gwa.Start()
		gwa.WaitLevel()
		c.Check()
	})
}

// flipDestination flips one bit in the destination of a handoff's row, wherever the file has that row.
func flipDestination(t *testing.T, b *nodetest.Balai, id domain.HandoffID, to string) {
	t.Helper()
	path := filepath.Join(b.Dir, "ledger.db")
	file := okOf[[]byte](t)(os.ReadFile(path))
	handoff := okOf[ledger.ID](t)(ledger.ParseID(string(id)))
	start := fmt.Appendf(nil, "h%s%s", handoff[:], handoff[:])
	for rest := file; bytes.Contains(rest, start); {
		rest = rest[bytes.Index(rest, start)+len(start):]
		rest[bytes.Index(rest, []byte(to))] ^= 8
	}
	if err := os.WriteFile(path, file, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestOneWrongBitInTheLedgerIsRepaired(t *testing.T) {
	long.Test(t)
	t.Parallel()
	ways := []string{"by the weekly check", "after ledger verify", "after it has refused a command"}
	virtual.Each(t, ways, func(t *testing.T, how string) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		h := srk.Offer(srk.Open("Paimin", nil).ID, "MGL", nil)
		mgl.WaitStage(h.ID, "offered")
		c.Check()
		instance := status(t, srk).Raft.ID
		srk.Stop()
		flipDestination(t, srk, h.ID, "MGL")
		switch how {
		case ways[0]:
			srk.SetClock(8 * 24 * time.Hour)
		case ways[1]:
			if err := replication.RequestRepair(srk.Dir); err != nil {
				t.Fatal(err)
			}
		case ways[2]:
			mgl.Act(h.ID, "accept", nil)
			gwa.Offer(gwa.Open("Sesudahnya", nil).ID, "SRK", nil)
		}
		srk.Start()
		c.WaitFor("the repair", func() bool { c.Revive(); return srk.Checkup().Has("ledger.repaired") })
		srk.SetClock(0)
		if how != ways[2] {
			mgl.Act(h.ID, "accept", nil)
		}
		srk.WaitStage(h.ID, "accepted")
		c.WaitFor("the packet", func() bool { return mgl.Handoff(h.ID).Packet == "here" })
		mgl.Act(h.ID, "receive", nil)
		moved(t, srk, h.Case, mgl, h.ID)
		c.WaitFor("nobody to be blamed", func() bool { return !mgl.Checkup().Has("peer.odd") && !srk.Checkup().Has("ledger.diverged") })
		if status(t, srk).Raft.ID != instance {
			t.Error("it has rejoined")
		}
		c.Check()
	})
}

func TestADiskThatFailsTwiceWaitsForItsAdmin(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk := c.Of("SRK")
		loseRaftFiles := func() {
			srk.WaitLevel()
			srk.Stop()
			if err := os.RemoveAll(filepath.Join(srk.Dir, "raft")); err != nil {
				t.Fatal(err)
			}
			srk.Start()
		}
		loseRaftFiles()
		srk.WaitReopened()
		loseRaftFiles()
		virtual.Sleep(2 * time.Minute)
		if !srk.Checkup().Has("ledger.failing") || srk.Gone() {
			t.Fatalf("it finds %v", srk.Checkup().Codes())
		}
		srk.Stop()
		srk.Rejoin()
		srk.Start()
		given(c, srk, c.Of("MGL"), srk.Open("Sesudahnya", nil).ID)
		c.Check()
	})
}

func TestACopiedFolderGivesNoVoteInAnOutage(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk, mgl := c.Of("SRK"), c.Of("MGL")
		mgl.Stop()
		srk.Stop()
		srk.Adjust(func(cfg *datadir.Config) { cfg.Tuning.System.Disk = func() (string, error) { return "another", nil } })
		srk.Start()
		srk.PassReview()
		srk.Stop()
		srk.Start()
		c.WaitFor("it to say why nobody leads", func() bool { return srk.Checkup().Has("ledger.copied") })
		mgl.Start()
		srk.WaitLevel()
		c.WaitFor("its vote", func() bool { return !srk.Checkup().Has("ledger.copied") })
		c.Check()
	})
}

func TestANodeThatCatchesUpCallsNoMemberAStranger(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk := c.Of("SRK")
		id := srk.Open("Sesudahnya", nil).ID
		srk.Stop()
		srk.Rejoin()
		c.Cut("SRK")
		srk.Start()
		if _, err := srk.TryOffer(id, "MGL", nil); !strings.Contains(fmt.Sprint(err), "still catching up") {
			t.Errorf("without a ledger it says: %v", err)
		}
		if status, err := srk.Status(); err != nil || !status.Raft.CatchingUp {
			t.Errorf("its status does not tell the commands: %+v, %v", status.Raft, err)
		}
		c.Heal("SRK")
		given(c, srk, c.Of("MGL"), id)
		if _, err := srk.TryOffer(srk.Open("Lainnya", nil).ID, "XYZ", nil); !strings.Contains(fmt.Sprint(err), "is not a balai") {
			t.Errorf("of a stranger it says: %v", err)
		}
		c.Check()
	})
}
