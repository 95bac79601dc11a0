package integration_test

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// reviveUntilLevel does what serasi run does at each node, until these follow the leader's ledger.
func reviveUntilLevel(c *nodetest.Cluster, leader *nodetest.Balai, members ...*nodetest.Balai) {
	c.T.Helper()
	for _, b := range members {
		c.WaitFor(b.Code+" to rejoin by itself", func() bool {
			c.Revive()
			own, ownErr := b.Status()
			theirs, theirErr := leader.Status()
			return cmp.Or(ownErr, theirErr) == nil && own.Ready && own.Ledger.Hash == theirs.Ledger.Hash
		})
	}
}

// lastFullCopy is when a balai last prepared a full copy for its backup peers.
func lastFullCopy(t *testing.T, b *nodetest.Balai) time.Time {
	t.Helper()
	info, err := os.Stat(filepath.Join(b.Dir, "keeping", "parts"))
	if err != nil {
		t.Fatal(err)
	}
	return info.ModTime()
}

// Two of three voters are lost, and one member is off during the recovery.
func TestMembersRejoinByThemselvesAfterARecovery(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 3, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		survivor, off, watched := c.Of("GWA"), c.Join("BTR"), c.Join("BKS")
		watched.Backup()
		before := watched.Open("Sebelum Pemulihan", nil)
		watched.WaitKept()
		fullCopy := lastFullCopy(t, watched)
		off.Stop()
		given(c, survivor, watched, survivor.Open("Selagi Mati", nil).ID)
		virtual.Sleep(time.Minute) // the survivor gets the last events
		c.Kill("SRK", "MGL")
		virtual.Sleep(time.Minute)

		survivor.Stop()
		survivor.Recover()
		survivor.Start()
		during := watched.Open("Selagi Pulih", nil)
		reviveUntilLevel(c, survivor, watched)

		off.Start()
		reviveUntilLevel(c, survivor, off)
		given(c, watched, off, before.ID)
		given(c, watched, survivor, during.ID)
		if !lastFullCopy(t, watched).Equal(fullCopy) {
			t.Error("the rejoin has made a new full copy for the backup peers")
		}
	})
}

// The chain that a rejoin continues must still restore the balai.
func TestABalaiIsRestoredFromItsPeersAfterItRejoinedByItself(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 3, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		key := gwa.Backup()
		gwa.Open("Sebelum Pemulihan", nil)
		gwa.WaitKept()
		virtual.Sleep(time.Minute) // the survivor gets the last events
		c.Kill("SRK", "MGL", "GWA")
		mgl.Recover()
		mgl.Start()
		gwa.Start()
		reviveUntilLevel(c, mgl, gwa)
		srk.Start()
		reviveUntilLevel(c, mgl, srk)
		later := gwa.Open("Sesudah Pemulihan", nil)
		gwa.WaitKept()
		kept := c.Mark()
		c.Kill("GWA")
		if _, err := gwa.ComeBack(nodetest.Comeback{Key: key, Inviter: mgl, Kept: kept}); err != nil {
			t.Fatal(err)
		}
		gwa.Start()
		gwa.WaitLevel()
		given(c, gwa, srk, later.ID)
		c.Check()
	})
}

// Nothing in its ledger shows the revert, because the recovered history has all its events. Only its backup peers know.
func TestARevertedMemberDoesNotRejoinByItselfAfterARecovery(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 3, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		gwa.Backup()
		gwa.WaitKept()
		gwa.Stop()
		snapshot := gwa.Image()
		gwa.Start()
		gwa.Open("Sesudah Snapshot", nil)
		gwa.WaitKept()
		virtual.Sleep(time.Minute) // the survivor gets the last events
		for _, b := range c.Balai {
			b.Stop()
		}
		mgl.Recover()
		mgl.Start()
		srk.Start()
		reviveUntilLevel(c, mgl, srk)
		gwa.PutBackUnreviewed(snapshot)
		gwa.Start()
		c.WaitFor("GWA to hear of the recovery", func() bool { return gwa.Checkup().Has("ledger.superseded") })
		virtual.Sleep(10 * time.Minute)
		if gwa.Gone() {
			t.Error("the reverted machine has rejoined by itself")
		}
	})
}
