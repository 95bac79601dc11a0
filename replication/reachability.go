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

// standInAfter is how many election time-outs a voter that nobody can dial waits for another
// to lead. Then it stands after all, for it may be the only one with the whole log.
const standInAfter = 6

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
func (l *Log) noteClosed() (open []ledger.NodeID) {
	closed, group := map[ledger.NodeID]time.Time{}, l.configuration().Servers
	canLead := func(code ledger.NodeID) bool { // a seat in the ledger is no vote yet: a leader has to give it
		return slices.ContainsFunc(group, func(s raft.Server) bool { return string(s.Address) == string(code) && s.Suffrage == raft.Voter })
	}
	for _, code := range l.fsm.Roster().Voters() {
		if l.conf.Closed(code) {
			closed[code] = time.Now().Add(-l.reachability.closedFor(code))
		} else if code != l.conf.Self && canLead(code) {
			open = append(open, code)
		}
	}
	l.reachability.mu.Lock()
	defer l.reachability.mu.Unlock()
	l.reachability.closed = closed
	return open
}

// noteFollowers notes at the leader who has all that is committed, or has got further.
func (l *Log) noteFollowers() {
	commit := l.raft.CommitIndex()
	for code := range l.fsm.Roster().Members {
		l.transport.Peers.NoteProgress(string(code), commit)
	}
}

// astray says at the leader for how long a peer has not followed, within this leadership.
func (l *Log) astray(k transport.Contact) time.Duration {
	since := l.reachability.leadsSince.Load()
	if since == nil || k.LastProgress.IsZero() {
		return 0
	}
	return min(time.Since(*since), max(time.Since(k.LastFollowed), time.Since(k.LastProgress)))
}

// watchReachability keeps ways until the log ends. A node that nobody can dial does not
// stand for election, and a leader that becomes one lets its lease run out as soon as a
// voter that can be dialled has the log. Each time that nobody takes over, it stays twice as long.
func (l *Log) watchReachability() {
	s, ledAt, stay := &l.reachability, time.Now(), time.Duration(0)
	for {
		open, since := l.noteClosed(), s.leadsSince.Load()
		closed := s.closedFor(l.conf.Self) > 0 && len(open) > 0
		switch now := time.Now(); {
		case l.role() == Leader:
			if ledAt = now; since == nil {
				since = &now
				s.leadsSince.Store(since)
			}
			l.noteFollowers()
			if !closed {
				l.tracker.SetUndialable(false)
			} else if now.Sub(*since) >= stay && !l.tracker.Reported().Undialable && l.anyCaughtUp(open) {
				l.log.Warn("nobody can dial this node: it leaves the lead to another")
				l.tracker.SetUndialable(true)
				stay = min(max(2*stay, l.conf.Timing.Election), l.conf.Timing.AwayAfter)
			}
		case l.leader() != "":
			s.leadsSince.Store(nil)
			ledAt, stay = now, 0
			l.tracker.SetUndialable(closed)
		default:
			s.leadsSince.Store(nil)
			l.tracker.SetUndialable(closed && now.Sub(ledAt) < standInAfter*l.conf.Timing.Election)
		}
		pause := l.conf.Timing.Housekeeping
		if closed || l.leader() == "" { // the lead may have to move
			pause = min(pause, time.Second)
		}
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

func (l *Log) anyCaughtUp(codes []ledger.NodeID) bool {
	for _, code := range codes {
		if l.caughtUp(string(code)) {
			return true
		}
	}
	return false
}
