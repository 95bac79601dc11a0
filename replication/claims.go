package replication

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
)

// While a member's claim stands, this node does not lead, and votes only for a candidate that has the member's events.
// An honest member shows only committed events, and Raft elects no candidate without those. So a claim changes the
// outcome of an election only if a voter has forgotten something.

// ErrNoClaim means that the member has shown this node no events that it lacks.
var ErrNoClaim = errors.New("replication: that member has shown no events that this node lacks")

// standingClaims never waits for the disk.
func (rep *Replica) standingClaims() []instance.Claim {
	return rep.tracker.State().StandingClaims(rep.fsm.Flushed().Event)
}

// storeClaim keeps a claim on disk, so that a restart while the member is off does not end it.
func (rep *Replica) storeClaim(c instance.Claim) {
	if had := rep.tracker.State(); had.Overrules(c) || slices.Contains(had.Claims, c) {
		return
	}
	rep.log.Info("a member has events that this node lacks", "peer", c.Member, "event", c.Event)
	rep.tracker.TryUpdate(func(s *instance.State) { s.SetClaim(c) })
}

// dropEndedClaims removes the claims whose events have arrived. It also removes an overruling whose events have arrived
// after all, so that the member counts again.
func (rep *Replica) dropEndedClaims() {
	var ended []instance.Claim
	for _, c := range rep.tracker.State().Claims {
		if rep.hasEnded(c) {
			ended = append(ended, c)
		}
	}
	if len(ended) > 0 {
		rep.tracker.TryUpdate(func(s *instance.State) {
			s.DropClaims(func(c instance.Claim) bool { return slices.Contains(ended, c) })
		})
	}
}

func (rep *Replica) hasEnded(c instance.Claim) (hasEnded bool) {
	look := func(v ledger.View) error {
		hasEnded = hasEvent(v, c.Event, c.Hash)
		return nil
	}
	if c.Overruled {
		return rep.View(look) == nil && hasEnded
	}
	if rep.fsm.Flushed().Event >= c.Event { // it is that event, or the member's history does not continue this one any more
		return true
	}
	var entry raft.Log
	if err := rep.store.WAL.Peek(c.Index, &entry); err != nil {
		return false
	}
	return entry.Term == c.Term && rep.viewWholeLog(look) == nil && hasEnded
}

// checkCandidate returns why this node must not help to elect a candidate whose log ends with an entry of that term and index.
func (rep *Replica) checkCandidate(code string, term, index uint64) error {
	defer rep.poll.noteElection()
	if len(rep.standingClaims()) == 0 {
		return nil
	}
	rep.dropEndedClaims()
	ownTerm, ownIndex := rep.End()
	candidate := position{head: rep.poll.headOf(ledger.NodeID(code))}
	// A log that is no longer than this one lacks the events too, whatever position a member has named.
	if slices.Compare([]uint64{term, index}, []uint64{ownTerm, ownIndex}) > 0 {
		candidate.term, candidate.index = term, index
	}
	for _, c := range rep.standingClaims() {
		if !candidate.meets(c) {
			return fmt.Errorf("the candidate lacks events that %s has", c.Member)
		}
	}
	return nil
}

// Overrule makes the stopped node in c.Dir vote without the events that a member has shown it. The error is ErrNoClaim
// if there are none.
func Overrule(c Config, member ledger.NodeID) error {
	return withStoppedReplica(c, func(l *Replica) error {
		standing := l.standingClaims()
		i := slices.IndexFunc(standing, func(c instance.Claim) bool { return c.Member == member })
		if i < 0 {
			return ErrNoClaim
		}
		claim := standing[i]
		claim.Overruled = true
		return l.tracker.Update(func(s *instance.State) { s.SetClaim(claim) })
	})
}
