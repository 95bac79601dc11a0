package replication

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// A recovery ends the instance of every member but one. A member whose events are all in the recovered history loses
// nothing by a rejoin, so it asks for one by itself. Any other member waits for its IT admin.

var errOtherEvents = errors.New("replication: this node has events that the recovered ledger lacks")

// AwaitsReturn reports whether a recovery has ended the instance of an active member, and no other has followed it yet.
func (rep *Replica) AwaitsReturn(code ledger.NodeID) bool {
	m := rep.fsm.Roster().Members[code]
	return m.Standing == ledger.Active && m.Raft == ledger.RaftID{}
}

// rejoinAfterRecovery waits until this node is superseded, and ends it with ErrRejoin once that is safe.
func (rep *Replica) rejoinAfterRecovery() {
	select {
	case <-rep.ctx.Done():
		return
	case <-rep.superseded:
	}
	for wait := rep.pollInterval(); ; wait = min(2*wait, 3*rep.conf.Timing.Heartbeat) {
		select {
		case <-rep.ctx.Done():
			return
		case <-time.After(wait):
		}
		rep.Learn()
		err := rep.checkRejoinLosesNothing()
		if errors.Is(err, errOtherEvents) {
			rep.log.Warn("the node does not rejoin by itself; serasi restore shows what the federation lacks", "why", err)
			return
		}
		if err != nil {
			rep.log.Debug("the node does not rejoin yet", "why", err)
			continue
		}
		if rep.conf.MayRejoin(rep.ctx) {
			rep.fail(fmt.Errorf("%w: the federation was recovered, and has all events of this node", ErrRejoin))
			return
		}
	}
}

// checkRejoinLosesNothing returns nil if a member proves that the recovered history continues this node's. A member can
// lie about other events, so only this node's own files make the error errOtherEvents.
func (rep *Replica) checkRejoinLosesNothing() error {
	facts := rep.tracker.Facts()
	mayBeOldCopy := facts.Copied || facts.Reverted
	isUnreliable := facts.Damaged || facts.Contradicted || rep.pendingWitness() != nil
	if mayBeOldCopy || isUnreliable {
		return errors.New("this data folder may not be the balai's latest")
	}
	listed := rep.learner.Present().Members[rep.conf.Self].Raft
	if listed != rep.conf.Raft && listed != (ledger.RaftID{}) {
		return errors.New("the balai has returned on another machine")
	}
	recovery, err := readMarkFile(rep.learner.supersededPath())
	if err != nil {
		return err
	}
	own := rep.appliedHead()
	if own.Event > recovery.Event {
		return errOtherEvents
	}
	err = errNoEvidence
	for _, code := range rep.learner.knownPeers() {
		err = rep.proveContinuation(code, own, recovery)
		if err == nil {
			break
		}
	}
	if err == nil && rep.appliedHead() != own { // Raft may still have been applying when it was told to stop
		return errors.New("the ledger here has moved on")
	}
	return err
}

// appliedHead returns the zero Mark if the ledger cannot be read.
func (rep *Replica) appliedHead() (at fsm.Mark) {
	_ = rep.fsm.ViewApplied(func(v ledger.View) error {
		at.Event, at.Head, _ = v.Head()
		return nil
	})
	return at
}

// proveContinuation asks a member for the events between this node's last and the recovery. Their hashes must lead to the
// hash that the officers have signed, so the member need not be trusted. recovery holds the number of the last event
// that the officers saw, and the hash of their command.
func (rep *Replica) proveContinuation(code ledger.NodeID, at, recovery fsm.Mark) error {
	for {
		events, err := rep.eventsAfter(code, at, recovery)
		if err != nil {
			return err
		}
		for _, e := range events {
			if e.N > recovery.Event {
				return checkRecoveryFollows(at.Head, e, recovery.Head)
			}
			at.Event, at.Head = e.N, e.Hash
		}
	}
}

// eventsAfter returns at least one event, and none after the recovery unless the member sends more than it is asked for.
func (rep *Replica) eventsAfter(code ledger.NodeID, at, recovery fsm.Mark) ([]ledger.Event, error) {
	ctx, cancel := context.WithTimeout(rep.ctx, rep.conf.Timing.RPC+Carrying(evidenceSize))
	defer cancel()
	wanted := min(recovery.Event+1-at.Event, evidenceEvents)
	answer, err := rep.conf.Forward.Evidence(ctx, string(code), at.Event, int(wanted))
	if err != nil {
		return nil, err
	}
	e, err := decodeEvidence(answer)
	if err != nil {
		return nil, err
	}
	if e.recovery != recovery.Head || len(e.continuation) == 0 {
		return nil, fmt.Errorf("%w: it is not of this recovery", errNoEvidence)
	}
	return ledger.ChainContinuation(at.Event, at.Head, e.continuation)
}

// checkRecoveryFollows returns nil if e is the recovery with this hash, and the officers signed it for a history with this head.
func checkRecoveryFollows(head ledger.Hash, e ledger.Event, recovery ledger.Hash) error {
	if e.Derived() || e.Signed.Hash() != recovery {
		return fmt.Errorf("%w: another event stands in the place of the recovery", errNoEvidence)
	}
	command, err := ledger.DecodeCommand(e.Signed.Bytes)
	if err != nil {
		return err
	}
	body, isRecovery := command.Body.(*ledger.RecoverBody)
	if !isRecovery || body.BaseHash != head {
		return errors.New("the events that a member has shown do not lead from this node's to the recovery")
	}
	return nil
}
