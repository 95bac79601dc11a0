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
func (rep *Replica) Since(n uint64, limit int) (events []ledger.Event, err error) {
	err = rep.View(func(v ledger.View) error {
		events, err = v.EventsSince(n, limit)
		return err
	})
	return events, err
}

// View calls f with the ledger as it is on disk here, in one read transaction.
// f must be quick, and keep nothing but what it copied; the keys and certificates of
// members are shared, and must not be changed. It returns f's error.
func (rep *Replica) View(f func(ledger.View) error) error {
	return rep.fsm.View(f)
}

// ReadIndex says how far a node must have applied the log to answer like the
// leader at this moment. The error is a NotLeader elsewhere.
//
// Whatever this leader acknowledged, its state machine has applied; what
// earlier leaders acknowledged lies before the barrier of this term.
func (rep *Replica) ReadIndex(ctx context.Context) (ReadPoint, error) {
	if !rep.leads() {
		return ReadPoint{}, NotLeader{rep.leader()}
	}
	if err := rep.settle(ctx); err != nil {
		return ReadPoint{}, err
	}
	at := ReadPoint{Index: rep.fsm.Applied(), Event: rep.fsm.Flushed().Event}
	for term, now := rep.barrierTerm.Load(), time.Now(); !rep.majorityFollowed(term, now); {
		if err := rep.await(ctx, rep.raft.VerifyLeader()); err != nil {
			return ReadPoint{}, notLeading(err)
		}
	}
	return at, nil
}

// majorityFollowed reports whether most voters have followed this node, as the leader of a
// term, in a call that it made after a moment. VerifyLeader sends such calls at
// once, but is content with answers of members without a vote, and with answers
// to calls made before it: so a leader that is cut off would pass.
func (rep *Replica) majorityFollowed(term uint64, since time.Time) bool {
	voters, yes := 0, 0
	for _, s := range rep.configuration().Servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		k := rep.transport.Peers.Get(string(s.Address))
		hasFollowed := k.Term == term && k.LastFollowed.After(since)
		if s.Address == raft.ServerAddress(rep.conf.Self) || hasFollowed {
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
func (rep *Replica) settle(ctx context.Context) error {
	term := rep.raft.CurrentTerm()
	if rep.barrierTerm.Load() == term {
		return nil
	}
	if err := rep.await(ctx, rep.raft.Barrier(enqueueTimeout)); err != nil {
		return notLeading(err)
	}
	if rep.raft.CurrentTerm() != term || rep.raft.State() != raft.Leader {
		return NotLeader{}
	}
	rep.barrierTerm.Store(term)
	return nil
}

// Fresh waits until View shows all that anyone was told before the call, and
// returns the event up to which it does. It asks the leader; without one it
// fails with ErrUnknown, and the caller may answer from View with its event
// number.
func (rep *Replica) Fresh(ctx context.Context) (asOf uint64, err error) {
	at, err := rep.readPoint(ctx)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	wake, cancel := rep.Subscribe()
	defer cancel()
	for {
		if here := rep.fsm.Flushed(); here.Index >= at.Index {
			return here.Event, nil
		}
		if rep.fsm.Applied() >= at.Index {
			rep.fsm.Flush()
			if here := rep.fsm.Flushed(); here.Index >= at.Index {
				return here.Event, nil
			}
		}
		select {
		case <-wake:
		case <-ctx.Done():
			return 0, fmt.Errorf("%w: %w", ErrUnknown, ctx.Err())
		case <-rep.ctx.Done():
			return 0, ErrStopped
		}
	}
}

func (rep *Replica) readPoint(ctx context.Context) (ReadPoint, error) {
	if rep.leads() {
		return rep.ReadIndex(ctx)
	}
	leader := rep.leader()
	if leader == "" || rep.conf.Forward == nil {
		return ReadPoint{}, NotLeader{}
	}
	ctx, end := rep.whileLeads(ctx, leader)
	defer end()
	return rep.conf.Forward.ReadIndex(ctx, leader)
}

// IsCatchingUp reports whether View is known to be old, so that a balai that it lacks may be a member all the same.
// Ask before you read. A node that hears nobody cannot know what it has missed.
func (rep *Replica) IsCatchingUp() bool {
	hasOwnAdmission := false
	err := rep.View(func(v ledger.View) error {
		self, _ := v.Member(rep.conf.Self)
		hasOwnAdmission = self.Raft == rep.conf.Raft || v.HadIncarnation(rep.conf.Raft)
		return nil
	})
	if err != nil {
		return false // the caller's own read fails too
	}
	if !hasOwnAdmission {
		return true
	}
	if rep.isHalted() {
		return false
	}
	last := rep.raft.LastIndex()
	ahead := rep.histories.claimants(func(c claim) bool { return c.applied > last })
	present := rep.learner.Present()
	return present.Event > rep.fsm.Roster().Event || areMostOf(present.Voters(), ahead)
}
