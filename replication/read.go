package replication

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Since returns at most limit events after number n, oldest first. They are on
// disk here: no crash takes them back. If one is missing, the error wraps ErrDamaged and a repair starts.
func (l *Log) Since(n uint64, limit int) (events []ledger.Event, err error) {
	err = l.View(func(v ledger.View) error {
		events, err = v.EventsSince(n, limit)
		return err
	})
	return events, err
}

// View calls f with the ledger as it is on disk here, in one read transaction.
// f must be quick, and keep nothing but what it copied; the keys and certificates of
// members are shared, and must not be changed. It returns f's error.
func (l *Log) View(f func(ledger.View) error) error {
	return l.fsm.View(f)
}

// ReadIndex says how far a node must have applied the log to answer like the
// leader at this moment. The error is a NotLeader elsewhere.
//
// Whatever this leader acknowledged, its state machine has applied; what
// earlier leaders acknowledged lies before the barrier of this term.
func (l *Log) ReadIndex(ctx context.Context) (ReadPoint, error) {
	if !l.leads() {
		return ReadPoint{}, NotLeader{l.leader()}
	}
	if err := l.settle(ctx); err != nil {
		return ReadPoint{}, err
	}
	at := ReadPoint{Index: l.fsm.Applied(), Event: l.fsm.Flushed().Event}
	for term, now := l.barrierTerm.Load(), time.Now(); !l.majorityFollowed(term, now); {
		if err := l.await(ctx, l.raft.VerifyLeader()); err != nil {
			return ReadPoint{}, notLeading(err)
		}
	}
	return at, nil
}

// majorityFollowed reports whether most voters have followed this node, as the leader of a
// term, in a call that it made after a moment. VerifyLeader sends such calls at
// once, but is content with answers of members without a vote, and with answers
// to calls made before it: so a leader that is cut off would pass.
func (l *Log) majorityFollowed(term uint64, since time.Time) bool {
	voters, yes := 0, 0
	for _, s := range l.configuration().Servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		k := l.transport.Peers.Get(string(s.Address))
		hasFollowed := k.Term == term && k.LastFollowed.After(since)
		if s.Address == raft.ServerAddress(l.conf.Self) || hasFollowed {
			yes++
		}
	}
	return 2*yes > voters
}

func notLeading(err error) error {
	if errors.Is(err, raft.ErrNotLeader) || errors.Is(err, raft.ErrLeadershipLost) {
		return NotLeader{}
	}
	return err
}

// settle passes one barrier a term, so that all that was committed before this
// leader is applied here.
func (l *Log) settle(ctx context.Context) error {
	term := l.raft.CurrentTerm()
	if l.barrierTerm.Load() == term {
		return nil
	}
	if err := l.await(ctx, l.raft.Barrier(enqueueTimeout)); err != nil {
		return notLeading(err)
	}
	if l.raft.CurrentTerm() != term || l.raft.State() != raft.Leader {
		return NotLeader{}
	}
	l.barrierTerm.Store(term)
	return nil
}

// Fresh waits until View shows all that anyone was told before the call, and
// returns the event up to which it does. It asks the leader; without one it
// fails with ErrUnknown, and the caller may answer from View with its event
// number.
func (l *Log) Fresh(ctx context.Context) (asOf uint64, err error) {
	at, err := l.readPoint(ctx)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	wake, cancel := l.Subscribe()
	defer cancel()
	for {
		if here := l.fsm.Flushed(); here.Index >= at.Index {
			return here.Event, nil
		}
		if l.fsm.Applied() >= at.Index {
			l.fsm.Flush()
			if here := l.fsm.Flushed(); here.Index >= at.Index {
				return here.Event, nil
			}
		}
		select {
		case <-wake:
		case <-ctx.Done():
			return 0, fmt.Errorf("%w: %w", ErrUnknown, ctx.Err())
		case <-l.ctx.Done():
			return 0, ErrStopped
		}
	}
}

func (l *Log) readPoint(ctx context.Context) (ReadPoint, error) {
	if l.leads() {
		return l.ReadIndex(ctx)
	}
	leader := l.leader()
	if leader == "" || l.conf.Forward == nil {
		return ReadPoint{}, NotLeader{}
	}
	ctx, end := l.whileLeads(ctx, leader)
	defer end()
	return l.conf.Forward.ReadIndex(ctx, leader)
}

// IsCatchingUp reports whether View is known to be old, so that a balai that it lacks may be a member all the same.
// Ask before you read. A node that hears nobody cannot know what it has missed.
func (l *Log) IsCatchingUp() bool {
	hasOwnAdmission := false
	err := l.View(func(v ledger.View) error {
		self, _ := v.Member(l.conf.Self)
		hasOwnAdmission = self.Raft == l.conf.Raft || v.HadIncarnation(l.conf.Raft)
		return nil
	})
	if err != nil {
		return false // the caller's own read fails too
	}
	if !hasOwnAdmission {
		return true
	}
	if l.isHalted() {
		return false
	}
	last := l.raft.LastIndex()
	ahead := l.histories.claimants(func(c claim) bool { return c.applied > last })
	present := l.learner.Present()
	return present.Event > l.fsm.Roster().Event || areMostOf(present.Voters(), ahead)
}
