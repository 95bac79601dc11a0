package replication

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/replication/internal/instance"
	"serasi/replication/internal/storage"
	"serasi/replication/participation"
)

// awaitMajority asks for a rejoin as soon as that loses nothing. Until then this node's ledger may be the only one
// with the last events, and the officers can recover the federation from it.
func (rep *Replica) awaitMajority() {
	for wait := rep.pollInterval(); ; wait = min(2*wait, 3*rep.conf.Timing.Heartbeat) {
		select {
		case <-rep.ctx.Done():
			return
		case <-time.After(wait):
		}
		rep.Learn()
		if rep.tracker.Decide().Abstention != participation.Damaged || !rep.majorityHoldsAll() {
			continue
		}
		err := rep.tracker.Update(func(s *instance.State) { s.Repairs.Rejoined, s.Repairs.RejoinedFrom = rep.conf.Clock(), rep.conf.Raft })
		if err != nil {
			rep.log.Warn("the node does not rejoin while it cannot note that", "err", err)
			continue
		}
		rep.fail(fmt.Errorf("%w: %w", ErrRejoin, storage.ErrUnusable))
		return
	}
}

// majorityHoldsAll reports whether a leader has a majority, which this node is no part of, and all of its events.
// Members compare only the newest event. If the histories differ further back, the witness stops the next instance.
func (rep *Replica) majorityHoldsAll() bool {
	events := rep.fsm.Flushed().Event
	if w := rep.pendingWitness(); w != nil {
		events = max(events, w.Event)
	}
	if _, isSuperseded, _ := Superseded(rep.conf.Dir); isSuperseded || rep.conf.Forward == nil {
		return false
	}
	for _, code := range rep.learner.knownPeers() {
		ctx, cancel := context.WithTimeout(rep.ctx, rep.conf.Timing.RPC)
		at, err := rep.conf.Forward.ReadIndex(ctx, string(code))
		cancel()
		if err == nil {
			return at.Event >= events && !slices.Contains(rep.histories.divergentPeers(), string(code))
		}
	}
	return false
}
