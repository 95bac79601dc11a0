package replication

import (
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
)

// A node may be elected and still decide nothing: the others refuse an entry of the future that it holds, or no other
// clock confirms its own. It then reports the fact Stalled, so that another can lead. preference.go has the rule by
// which it leads again if no other does.

// standing is what a node remembers of that. Only the goroutine of housekeeping uses it.
type standing struct {
	future bool      // the log holds an entry of the future
	commit uint64    // the commit index at the last look
	moved  time.Time // when the leader last had nothing to commit, or came nearer to it
	backed time.Time // when another clock last bore the leader's out
}

// In election time-outs: how long a leader may commit nothing, and how long its clock may stand alone.
const (
	commitWithin   = 10
	secondedWithin = 4
)

// reviewProgress reports the fact Stalled. The only voter never stalls.
func (rep *Replica) reviewProgress() {
	s, now, election := &rep.housekeeping.standing, time.Now(), rep.conf.Timing.Election
	conf, leads := rep.configuration(), rep.leads()
	if commit := rep.raft.CommitIndex(); commit != s.commit {
		s.commit, s.moved = commit, now
		if leads || rep.followsAnother() { // a last commit of the leadership that this node has given up does not count
			rep.stalled.Store(false)
		}
	}
	if fsm.HasOneVoter(conf) {
		rep.tracker.SetStalled(false)
		return
	}
	if !leads || rep.raft.LastIndex() <= s.commit {
		s.moved = now
	}
	if !leads || rep.clock.seconded() {
		s.backed = now
	}
	future, why := rep.holdsFutureEntry(), ""
	switch {
	case future && !s.future:
		why = "the log holds an entry of the future"
	case now.Sub(s.backed) > secondedWithin*election:
		why = "no other voter's clock is as far on as this one"
	case min(now.Sub(s.moved), now.Sub(rep.lastCatchUp(conf))) > commitWithin*election+rep.conf.Timing.RPC:
		why = "nothing is committed"
	}
	s.future = future
	if why != "" {
		rep.log.Warn("another node has to lead", "why", why)
	}
	if why != "" && leads {
		rep.stalled.Store(true)
		rep.tracker.SetStandsIn(false)
	}
	rep.tracker.SetStalled(future || rep.stalled.Load())
}

// holdsFutureEntry reports whether an entry that is not known to be committed is stamped
// with the future: a clock ran ahead when this node led, and was set right. The others
// refuse it until that time, and all that is sent with it; only another leader can replace
// it. Raft forgets in a restart what was committed, so the applied index counts as well.
func (rep *Replica) holdsFutureEntry() bool {
	for i := max(rep.fsm.Applied(), rep.raft.CommitIndex()) + 1; i <= rep.raft.LastIndex(); i++ {
		var e raft.Log
		if rep.store.Logs.GetLog(i, &e) != nil {
			return false // it was replaced a moment ago
		}
		if rep.clock.premature(&e) {
			return true
		}
	}
	return false
}

// lastCatchUp is when a voter last took some of the committed entries that it lacks. Over a
// poor line that may take hours, and another leader would be no quicker.
func (rep *Replica) lastCatchUp(conf raft.Configuration) (last time.Time) {
	applied := rep.fsm.Applied()
	for _, s := range conf.Servers {
		if k := rep.transport.Peers.Get(string(s.Address)); s.Suffrage == raft.Voter && k.Match <= applied && k.LastAppended.After(last) {
			last = k.LastAppended
		}
	}
	return last
}
