package replication

import (
	"slices"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// A voter with a skewed clock, a stall, a slow disk or no address that others can dial leaves the lead to the others.
// But Raft elects only a voter with the longest log, and that may be this one. So all four are only preferences, and
// give way by one rule: a voter that has seen no leader for some time stands in. It then tries now and then to pass
// the lead on, and stays twice as long after each attempt, because the others may be no fitter.

// In election time-outs: how long a voter waits for another to lead, and how long it first leads as a stand-in.
const (
	standInAfter = 6
	// lastLeaderWaits is added for the voter that has led last. It knows first that nobody leads, and would otherwise
	// always stand in before the others, although it may be the one that can commit nothing.
	lastLeaderWaits = 3
	firstStay       = 3
)

// longestStay bounds the time between two attempts of a stand-in to pass the lead on. A vain one costs standInAfter.
const longestStay = time.Hour

// standIn is the memory of that rule. Only watchPreferences uses it.
type standIn struct {
	ledAt      time.Time     // when this node last knew of a leader
	hasLedLast bool          // that leader was this node
	stay       time.Duration // how long it leads as a stand-in before the next attempt
	stood      time.Time     // when it last considered standing without a vote
}

// watchPreferences runs until the log ends.
func (rep *Replica) watchPreferences() {
	s := standIn{ledAt: time.Now()}
	for {
		rep.noteLeading()
		rep.reviewReachability()
		rep.reviewStandIn(&s)
		if rep.tracker.Reported().StandsIn && time.Since(s.stood) > rep.conf.Timing.Election {
			s.stood = time.Now()
			rep.standAsFormerVoter()
		}
		pause := rep.conf.Timing.Housekeeping
		if rep.tracker.Facts().PrefersToFollow() || rep.leader() == "" { // the lead may have to move
			pause = min(pause, time.Second)
		}
		if !rep.pause(pause) {
			return
		}
	}
}

func (rep *Replica) reviewStandIn(s *standIn) {
	now, election, facts := time.Now(), rep.conf.Timing.Election, rep.tracker.Facts()
	if !facts.PrefersToFollow() {
		s.stay = 0
	}
	if !rep.leads() && !rep.followsAnother() { // Raft leaves an only voter its role, also while it may not lead
		wait := standInAfter * election
		if s.hasLedLast {
			wait += lastLeaderWaits * election
		}
		rep.tracker.SetStandsIn(now.Sub(s.ledAt) >= wait)
		return
	}
	s.ledAt, s.hasLedLast = now, !rep.followsAnother()
	leadsSince := rep.reachability.leadsSince.Load()
	if rep.followsAnother() || !facts.PrefersToFollow() {
		rep.tracker.SetStandsIn(false)
		return
	}
	s.stay = max(s.stay, firstStay*election)
	hasStayed := leadsSince != nil && now.Sub(*leadsSince) >= s.stay
	if facts.StandsIn && hasStayed && rep.hasSuccessor(facts) {
		rep.log.Warn("this node has led because no other did, and now leaves the lead to another")
		rep.tracker.SetStandsIn(false)
		s.stay = min(2*s.stay, longestStay)
	}
}

// hasSuccessor reports whether another voter has the log, and is not known to have the same drawback as this leader.
func (rep *Replica) hasSuccessor(own participation.Facts) bool {
	return slices.ContainsFunc(fsm.VotersOf(rep.configuration()), func(code ledger.NodeID) bool {
		isNoBetter := code == rep.conf.Self || own.Undialable && rep.conf.Closed(code)
		return !isNoBetter && rep.follows(code)
	})
}

// pause waits, and reports false if the log has ended meanwhile.
func (rep *Replica) pause(d time.Duration) bool {
	select {
	case <-rep.ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
