package replication

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/transport"
	"serasi/replication/ledger"
)

// reachability is who can be dialled and who follows, over time. Being heard is neither: a node
// that lets nothing in still calls out.
type reachability struct {
	leadsSince atomic.Pointer[time.Time]  // nil while it does not lead
	unanswered atomic.Pointer[leadership] // in which the last forwarded command got no answer

	voterHistory atomic.Pointer[ledger.VoterHistory] // as it was last read
	promotions   atomic.Pointer[promotionPlan]

	mu     sync.Mutex // guards closed
	closed map[ledger.NodeID]time.Time
}

func (s *reachability) noteAnswer(asked *leadership, err error) {
	switch {
	case err == nil:
		s.unanswered.Store(nil)
	case !errors.Is(err, context.Canceled):
		s.unanswered.Store(asked)
	}
}

// closedFor says for how long nobody could dial a voter; zero if somebody can.
func (s *reachability) closedFor(code ledger.NodeID) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if since, is := s.closed[code]; is {
		return time.Since(since)
	}
	return 0
}

// noteClosed returns the voters that can be dialled, and remembers since when the others cannot.
func (rep *Replica) noteClosed() (open []ledger.NodeID) {
	closed, group := map[ledger.NodeID]time.Time{}, rep.configuration().Servers
	canLead := func(code ledger.NodeID) bool { // a seat in the ledger is no vote yet: a leader has to give it
		return slices.ContainsFunc(group, func(s raft.Server) bool { return string(s.Address) == string(code) && s.Suffrage == raft.Voter })
	}
	for _, code := range rep.fsm.Roster().Voters() {
		if rep.conf.Closed(code) {
			closed[code] = time.Now().Add(-rep.reachability.closedFor(code))
		} else if code != rep.conf.Self && canLead(code) {
			open = append(open, code)
		}
	}
	rep.reachability.mu.Lock()
	defer rep.reachability.mu.Unlock()
	rep.reachability.closed = closed
	return open
}

// noteFollowers notes at the leader who has all that is committed, or has got further.
func (rep *Replica) noteFollowers() {
	commit := rep.raft.CommitIndex()
	for code := range rep.fsm.Roster().Members {
		rep.transport.Peers.NoteProgress(string(code), commit)
	}
}

// astray says at the leader for how long a peer has not followed, within this leadership.
func (rep *Replica) astray(k transport.Contact) time.Duration {
	since := rep.reachability.leadsSince.Load()
	if since == nil || k.LastProgress.IsZero() {
		return 0
	}
	return min(time.Since(*since), max(time.Since(k.LastFollowed), time.Since(k.LastProgress)))
}

// noteLeading notes since when this node leads, and who follows it.
func (rep *Replica) noteLeading() {
	if rep.role() != Leader {
		rep.reachability.leadsSince.Store(nil)
		return
	}
	rep.reachability.leadsSince.CompareAndSwap(nil, new(time.Now()))
	rep.noteFollowers()
}

// reviewReachability reports the fact Undialable. A leader that nobody can dial any more keeps the lead until a voter
// that can be dialled has the log.
func (rep *Replica) reviewReachability() {
	open := rep.noteClosed()
	isUndialable := rep.reachability.closedFor(rep.conf.Self) > 0 && len(open) > 0
	isNewAtLeader := isUndialable && rep.role() == Leader && !rep.tracker.Reported().Undialable
	if isNewAtLeader && !rep.anyCaughtUp(open) {
		return
	}
	if isNewAtLeader {
		rep.log.Warn("nobody can dial this node: it leaves the lead to another")
	}
	rep.tracker.SetUndialable(isUndialable)
}

func (rep *Replica) anyCaughtUp(codes []ledger.NodeID) bool {
	for _, code := range codes {
		if rep.caughtUp(string(code)) {
			return true
		}
	}
	return false
}
