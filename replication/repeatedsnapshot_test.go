package replication_test

import (
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

func TestASlowFollowerCatchesUpByASnapshot(t *testing.T) {
	virtual.Test(t, testASlowFollowerCatchesUpByASnapshot)
}

func testASlowFollowerCatchesUpByASnapshot(t *testing.T) {
	g, late := far(t)
	conf := &g.nodes[late].conf
	tooLong := wanTimeout * 3 / 2
	var installs atomic.Int64
	conf.FailPoint = func(name string) error {
		if name == "snapshot.before-rename" {
			<-time.After(tooLong) // the slow machine
			installs.Add(1)
		}
		return nil
	}
	n := g.open(late)
	wait.For(t, "the first installation", func() bool { return installs.Load() > 0 })
	r := g.must(g.leader(), g.anchor(g.leader(), 100)) // no snapshot holds this
	wait.For(t, "the entry after the snapshot", func() bool { return n.Status().Event >= r.Event || len(n.fatal) > 0 })
	if len(n.fatal) > 0 {
		t.Fatalf("after %d installations: %v", installs.Load(), <-n.fatal)
	}
	g.settled(r.Event)
}

// slowToInstall opens a member that needs a snapshot, and calls slow while it installs one.
func slowToInstall(t *testing.T, slow func()) (*group, *node) {
	g, late := far(t)
	g.nodes[late].conf.FailPoint = func(name string) error {
		if name == "snapshot.before-rename" {
			slow()
		}
		return nil
	}
	return g, g.open(late)
}

// workUntil proposes at each interval, and reports whether done said yes within the limit.
func (g *group) workUntil(interval, limit time.Duration, done func() bool) bool {
	for i := range uint64(limit / interval) {
		g.must(g.leader(), g.anchor(g.leader(), 1000+i))
		virtual.Sleep(interval)
		if done() {
			return true
		}
	}
	return false
}

// The leader would make a new snapshot every two to four minutes.
func TestASlowFollowerCatchesUpWithABusyLeader(t *testing.T) {
	virtual.Test(t, testASlowFollowerCatchesUpWithABusyLeader)
}

func testASlowFollowerCatchesUpWithABusyLeader(t *testing.T) {
	var installs atomic.Int64
	g, n := slowToInstall(t, func() {
		installs.Add(1)
		virtual.Sleep(5 * time.Minute)
	})
	first := g.leader().Status().SnapshotIndex
	level := g.workUntil(5*time.Second, 30*time.Minute, func() bool { return n.Status().Event == g.leader().Status().Event })
	if !level || installs.Load() != 1 {
		t.Fatalf("level: %v, after %d snapshots", level, installs.Load())
	}
	wait.For(t, "the leader to compact its log again", func() bool { return g.leader().Status().SnapshotIndex > first })
}

func TestAFollowerThatHangsPutsSnapshotsOffForAnHour(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAFollowerThatHangsPutsSnapshotsOffForAnHour)
}

func testAFollowerThatHangsPutsSnapshotsOffForAnHour(t *testing.T) {
	g, _ := slowToInstall(t, func() { <-t.Context().Done() })
	first, begun := g.leader().Status().SnapshotIndex, time.Now()
	made := g.workUntil(20*time.Second, 80*time.Minute, func() bool { return g.leader().Status().SnapshotIndex > first })
	if !made || time.Since(begun) < time.Hour {
		t.Errorf("a snapshot was made: %v, after %v", made, time.Since(begun))
	}
}
