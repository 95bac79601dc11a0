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
func (l *Log) awaitMajority() {
	for wait := l.pollInterval(); ; wait = min(2*wait, 3*l.conf.Timing.Heartbeat) {
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(wait):
		}
		l.Learn()
		if l.tracker.Decide().Abstention != participation.Damaged || !l.majorityHoldsAll() {
			continue
		}
		err := l.tracker.Update(func(s *instance.State) { s.Repairs.Rejoined, s.Repairs.RejoinedFrom = l.conf.Clock(), l.conf.Raft })
		if err != nil {
			l.log.Warn("the node does not rejoin while it cannot note that", "err", err)
			continue
		}
		l.fail(fmt.Errorf("%w: %w", ErrRejoin, storage.ErrUnusable))
		return
	}
}

// majorityHoldsAll reports whether a leader has a majority, which this node is no part of, and all of its events.
// Members compare only the newest event. If the histories differ further back, the witness stops the next instance.
func (l *Log) majorityHoldsAll() bool {
	events := l.fsm.Flushed().Event
	if w := l.pendingWitness(); w != nil {
		events = max(events, w.Event)
	}
	if _, isSuperseded, _ := Superseded(l.conf.Dir); isSuperseded || l.conf.Forward == nil {
		return false
	}
	for _, code := range l.learner.knownPeers() {
		ctx, cancel := context.WithTimeout(l.ctx, l.conf.Timing.RPC)
		at, err := l.conf.Forward.ReadIndex(ctx, string(code))
		cancel()
		if err == nil {
			return at.Event >= events && !slices.Contains(l.histories.divergentPeers(), string(code))
		}
	}
	return false
}
