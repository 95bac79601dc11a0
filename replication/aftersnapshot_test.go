package replication_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
)

// While the log after a snapshot is empty, Raft takes entry 1 for a new entry.
func TestAnAppliedIndexBringsNoConfigurationAfterASnapshot(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, func(c *replication.Config) { c.SnapshotThreshold, c.TrailingLogs, c.WALSegment = 1, 1, tinySegment }, nil)
		leader := c.leader()
		victim, fallen := c.others(leader)[0], c.others(leader)[1]
		c.switchOff(victim)
		for range 5 {
			c.requireCommit(leader)
			c.pass(time.Minute) // so the call that waits for the victim has only the first entries
		}
		hasEmptyLog := func(code ledger.NodeID) bool {
			s := c.at(code).Status()
			return s.SnapshotIndex == s.Last && s.Event == c.at(leader).Status().Event
		}
		c.within(progressWithin, func() bool { return hasEmptyLog(leader) })
		c.switchOn(victim)
		c.within(progressWithin, func() bool { return hasEmptyLog(victim) })
		c.switchOff(victim)
		c.switchOn(victim)
		c.pass(time.Minute)
		s := c.at(victim).Status()
		if s.First != 0 {
			t.Fatalf("this test shows nothing, because the log is not empty: %+v", s)
		}

		voter := func(code ledger.NodeID) raft.Server {
			return raft.Server{ID: raft.ServerID(raftID(code, 1).String()), Address: raft.ServerAddress(code)}
		}
		r := (&group{t: t, fed: c.fed, mesh: c.mesh}).newRogue(fallen, raftID(fallen, 1), s.Term, s.Last)
		forged := &raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: configuration(voter(victim), voter(fallen), voter("GGG"))}
		request := &raft.AppendEntriesRequest{RPCHeader: r.header(), Term: s.Term, Entries: []*raft.Log{forged}}
		c.require(r.AppendEntries(voter(victim).ID, voter(victim).Address, request, new(raft.AppendEntriesResponse)))
		if got := c.at(victim).Status().RaftVoters(); slices.Contains(got, "GGG") {
			t.Errorf("a stranger votes at %s: %v", victim, got)
		}
		c.requireCommit(leader)
		c.requireLevel(c.members)
	})
}

// A former leader has many entries that were never committed. It loses power while a snapshot replaces them.
func TestACrashWhileASnapshotReplacesALongerDivergedLog(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, func(c *replication.Config) { c.SnapshotThreshold, c.TrailingLogs, c.WALSegment = 4, 1, tinySegment }, nil)
		former := c.leader()
		c.mesh.set(string(former), true)
		for range 30 {
			_, _ = c.tryAt(former, c.anyCommand(former), time.Millisecond) // it gets no answer
		}
		c.switchOff(former)
		leader := c.leader()
		for range 8 {
			c.requireCommit(leader)
		}
		c.pass(5 * time.Minute) // both voters compact their logs
		c.switchOff(leader)     // its waiting call would bring the entries that the snapshot has replaced
		c.switchOn(leader)
		c.requireCommit(leader)
		c.servers[former].conf.FailPoint = func(name string) error {
			if name == "snapshot.before-rename" {
				return errPowerCut
			}
			return nil
		}
		c.mesh.set(string(former), false)
		c.switchOn(former)
		wait.For(t, "the installation", func() bool { return len(c.servers[former].fatal) > 0 })
		<-c.servers[former].fatal
		c.switchOff(former)
		if log, snapshot := c.logOf(former).end[1], c.at(leader).Status().SnapshotIndex; log <= snapshot {
			t.Fatalf("this test shows nothing: the log ends at %d, and the snapshot at %d", log, snapshot)
		}
		c.servers[former].conf.FailPoint = nil
		c.switchOn(former)
		c.requireCommit(leader)
		c.requireLevel(c.members)
	})
}

var errPowerCut = errors.New("power cut")

// tinySegment holds about two entries. The log still serves the compacted entries of its last segment, which would spare
// a follower the snapshot.
const tinySegment = 512
