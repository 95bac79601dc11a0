package replication

import (
	"context"
	"slices"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// Every commit waits for the leader's disk, but only for the quicker half of the other voters' disks. So a leader whose
// disk stays slow leaves the lead to the others, if it has just seen a majority of them store an entry quickly.
// Otherwise it stays: a vote takes several writes, so an election that needs a slow disk may never end.

const (
	slowSync   = 500 * time.Millisecond // a disk is slow from this time for one fsync
	slowFor    = 20 * time.Second       // how long it must stay slow
	probeEvery = 10 * time.Second       // an idle ledger writes nothing, so the leader times a write of its own
	// compareEvery limits how often a slow leader times the other voters, because that costs every member a log entry.
	compareEvery = time.Minute
)

// watchDisk reports the fact SlowDisk. It runs until the log ends.
func (rep *Replica) watchDisk() {
	var compared time.Time
	for rep.pause(max(probeEvery, rep.conf.Timing.Election)) {
		hasMadeWay := rep.tracker.Reported().SlowDisk
		couldMakeWay := rep.leads() && !rep.onlyVoter()
		if !hasMadeWay && !couldMakeWay {
			continue
		}
		sync, staysSlow := rep.probeDisk()
		if !staysSlow {
			rep.tracker.SetSlowDisk(false)
			continue
		}
		if hasMadeWay || time.Since(compared) < compareEvery {
			continue
		}
		compared = time.Now()
		if rep.hasMajorityQuickerThan(min(slowSync, sync/2)) {
			rep.log.Warn("this disk is slow, so this node leaves the lead to another", "fsync", sync)
			rep.tracker.SetSlowDisk(true)
		}
	}
}

// probeDisk writes until one write is quick, or all have been slow for slowFor. It returns the time of one fsync.
func (rep *Replica) probeDisk() (sync time.Duration, staysSlow bool) {
	const syncsOfAWrite = 2 // the file and its folder
	for began := time.Now(); time.Since(began) < slowFor && rep.ctx.Err() == nil; {
		start := time.Now()
		if err := rep.writeProbe(); err != nil { // the next write to the log meets a full or failed disk, and stops the node
			return 0, false
		}
		sync = time.Since(start) / syncsOfAWrite
		if sync < slowSync {
			return sync, false
		}
	}
	return sync, true
}

func (rep *Replica) writeProbe() error {
	if rep.conf.beforeProbe != nil {
		rep.conf.beforeProbe()
	}
	return rep.clock.writeSeenTime()
}

// hasMajorityQuickerThan sends the other voters an entry. It reports whether a majority of all voters has stored it and
// answered within a time, and whether one of those can be dialled.
func (rep *Replica) hasMajorityQuickerThan(limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(rep.ctx, slowFor)
	defer cancel()
	sent := time.Now()
	if err := rep.await(ctx, rep.raft.Barrier(enqueueTimeout)); err != nil {
		return false
	}
	rep.pause(limit) // the barrier has waited only for a majority that includes this node
	voters := fsm.VotersOf(rep.configuration())
	quick := slices.DeleteFunc(rep.otherVoters(), func(code ledger.NodeID) bool {
		contact := rep.transport.Peers.Get(string(code))
		isQuick := contact.LastAppended.After(sent) && contact.AppendTook < limit
		return !isQuick || !rep.follows(code)
	})
	canBeDialled := func(code ledger.NodeID) bool { return !rep.conf.Closed(code) }
	return 2*len(quick) > len(voters) && slices.ContainsFunc(quick, canBeDialled)
}
