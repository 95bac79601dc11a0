package replication_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/testdata/long"
)

// compacting starts three voters that keep a short log and call point at each crash point.
func compacting(t *testing.T, point func(name string) error) *group {
	t.Helper()
	return start(t, func(c *replication.Config) {
		c.SnapshotThreshold, c.TrailingLogs, c.WALSegment = 20, 1, 8<<10
		c.FailPoint = point
	}, five[:3]...)
}

// fillLog makes a snapshot due, and lets the time pass in which raft would take it.
func (g *group) fillLog(leader *node, from uint64) {
	g.t.Helper()
	for i := range uint64(30) {
		g.must(leader, g.anchor(leader, from+i))
	}
	virtual.Sleep(5 * time.Minute)
}

func awaitCatchUpBySnapshot(t *testing.T, leader, n *node) {
	t.Helper()
	wait.For(t, "the member to catch up", func() bool { return n.Status().Event == leader.Status().Event })
	if n.Status().SnapshotIndex == 0 {
		t.Error("it caught up without a snapshot; this test shows nothing")
	}
}

// The ledger takes the vote of a lost machine a few seconds before raft does.
func TestNoSnapshotIsTakenWhileRaftHasAFormerVoter(t *testing.T) {
	virtual.Test(t, testNoSnapshotIsTakenWhileRaftHasAFormerVoter)
}

func testNoSnapshotIsTakenWhileRaftHasAFormerVoter(t *testing.T) {
	var delayed atomic.Bool
	g := compacting(t, func(name string) error {
		if name == "leader.before-change" && delayed.Load() {
			return errors.New("not yet")
		}
		return nil
	})
	leader, lost := g.leader(), g.follower().conf.Self
	g.close(lost)
	g.fillLog(leader, 1)
	before := leader.Status().SnapshotIndex

	delayed.Store(true)
	g.mesh.set(string(lost), true)
	replacement := g.reborn(lost, leader)
	g.fillLog(leader, 100)
	if got := leader.Status().SnapshotIndex; got != before {
		t.Errorf("a snapshot was taken at entry %d", got)
	}

	delayed.Store(false)
	g.mesh.set(string(lost), false)
	awaitCatchUpBySnapshot(t, leader, replacement)
	wait.For(t, "the snapshot that was due", func() bool { return leader.Status().SnapshotIndex > before })
}

// An earlier release may have stored a snapshot with a former voter.
func TestARefusedSnapshotIsReplaced(t *testing.T) { virtual.Test(t, testARefusedSnapshotIsReplaced) }

func testARefusedSnapshotIsReplaced(t *testing.T) {
	g := compacting(t, nil)
	leader, voter := g.leader(), g.follower().conf.Self
	g.fillLog(leader, 1)
	files, err := filepath.Glob(filepath.Join(leader.conf.Dir, "raft", "snapshots", "*", "meta.json"))
	if err != nil || len(files) != 1 {
		t.Fatalf("snapshots: %v, %v", files, err)
	}
	meta, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	meta = bytes.ReplaceAll(meta, []byte(raftID(voter, 1).String()), []byte(raftID(voter, 9).String()))
	if err := os.WriteFile(files[0], meta, 0o600); err != nil {
		t.Fatal(err)
	}
	refused := leader.Status().SnapshotIndex

	newcomer := g.join(leader, five[3])
	awaitCatchUpBySnapshot(t, leader, newcomer)
	if got := newcomer.Status().SnapshotIndex; got <= refused {
		t.Errorf("the newcomer took the snapshot of entry %d", got)
	}
}

// The leader must not count the entries that the lost machine had.
func TestAReplacementVotesOnlyWhenItHasTheLog(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAReplacementVotesOnlyWhenItHasTheLog)
}

func testAReplacementVotesOnlyWhenItHasTheLog(t *testing.T) {
	var broken atomic.Bool
	g := compacting(t, func(name string) error {
		if name == "snapshot.sync" && broken.Load() {
			return errors.New("no space left on device")
		}
		return nil
	})
	leader, lost := g.leader(), g.follower().conf.Self
	g.fillLog(leader, 1)
	g.close(lost)

	broken.Store(true)
	replacement := g.reborn(lost, leader)
	virtual.Sleep(15 * time.Minute) // a member that is well gets its vote after ten
	if got := voters(leader); slices.Contains(got, lost) {
		t.Errorf("%v vote, although %s is at event %d", got, lost, replacement.Status().Event)
	}

	broken.Store(false)
	wait.For(t, "its vote", func() bool { return slices.Equal(voters(leader), five[:3]) })
}
