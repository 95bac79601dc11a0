package peerbackup

import (
	"context"
	"sync"

	"serasi/node/domain"
)

// Flush sends the last revocations and changes to the backup peers that answer, until ctx ends. Call it after Run has returned.
// It makes no base, which could take minutes.
func (s *Service) Flush(ctx context.Context) {
	s.stopped.Store(true)
	if list := s.revocations.Load(); list != nil {
		s.updateList(ctx, list)
	}
	var all sync.WaitGroup
	defer all.Wait()
	hasBatch := s.offerLastBatch(ctx)
	lanes := map[domain.BalaiCode]*lane{}
	for _, peer := range s.knownPeers() {
		lanes[peer] = s.laneForOneCall(peer)
	}
	for _, l := range s.allLanes() {
		lanes[l.peer] = l
	}
	for _, l := range lanes {
		all.Go(func() {
			if err := l.flush(ctx, hasBatch); err != nil {
				s.folder.Log.Warn("a backup peer lacks the last changes until the next start", "keeper", l.peer, "err", err)
			}
		})
	}
}

// CutLastBatch puts the last changes into a batch for the next run, and sends nothing. Call it after Run has returned,
// if the node is about to open again. The store would forget an erasure, and the next run would then need a new base.
func (s *Service) CutLastBatch(ctx context.Context) { s.offerLastBatch(ctx) }

// offerLastBatch reports whether the offer now has all changes.
func (s *Service) offerLastBatch(ctx context.Context) bool {
	c, last := s.cutter, s.offer.Load()
	if c == nil || c.named == nil || last == nil || s.rank.Load() > 0 {
		return false
	}
	if err := c.batch(ctx, false); err != nil {
		s.folder.Log.Warn("the last changes wait for the next start", "err", err)
		return false
	}
	o, ok := c.extend(last)
	if ok {
		s.offer.Store(o)
	}
	return ok
}

// flush sends the revocations first, and also to a peer that has failed before or takes no rows from this node.
func (l *lane) flush(ctx context.Context, hasBatch bool) error {
	if l.mayLackRevocations() {
		newest, _, _, err := l.askHolding(ctx)
		if err != nil {
			return err
		}
		l.top, l.revocations.full = newest.position(), false
		if err := l.sendRevocations(ctx, l.sendSomeRevocations); err != nil {
			return err
		}
	}
	if state := l.state(); !hasBatch || state.trouble != "" || state.heard.IsZero() {
		return nil
	}
	l.known, l.checkDue = false, false // the stop may have interrupted a call
	return l.round(ctx)
}

// mayLackRevocations is false for a peer that was silent since the start, unless the list has grown meanwhile.
// A node without a network would otherwise wait at every stop.
func (l *lane) mayLackRevocations() bool {
	list := l.service.revocations.Load()
	switch {
	case list == nil, l.done:
		return false
	case l.revocations.known:
		return l.revocations.sent < list.count()
	}
	return list.count() > list.atStart
}
