package handoff

import (
	"context"
	"sync/atomic"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/loop"
)

// A node cannot always tell that its disk was reverted: that start looks like any other. So after every start,
// the handoffs that were under way count as unchecked until the node has caught up with the ledger. This only
// marks answers, and forbids nothing.

// startCheck is the state of that check.
type startCheck struct {
	running atomic.Bool
	open    atomic.Pointer[map[casework.HandoffID]bool] // under way at the start; nil until they are read
}

func (s *startCheck) covers(id casework.HandoffID) bool {
	open := s.open.Load()
	return s.running.Load() && (open == nil || (*open)[id])
}

// BeginStartCheck marks what is under way as unchecked. The function that it returns lifts the mark once this
// node has applied all that the ledger had committed.
func (svc *Service) BeginStartCheck() (finish func(context.Context)) {
	svc.start.running.Store(true)
	return func(ctx context.Context) {
		open, err := svc.openIDs()
		if err == nil {
			svc.start.open.Store(&open)
		}
		if err == nil && len(open) == 0 || svc.awaitLedger(ctx) {
			svc.start.running.Store(false)
		}
	}
}

func (svc *Service) openIDs() (map[casework.HandoffID]bool, error) {
	ids := map[casework.HandoffID]bool{}
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		open, err := svc.listEntries(tx, referral.HandoffQuery{State: "open"}, svc.now())
		for _, e := range open {
			ids[e.id] = true
		}
		return err
	})
	return ids, err
}

// awaitLedger waits until Pull has reached an event that a leader has confirmed as the last. It is false if ctx ends first.
func (svc *Service) awaitLedger(ctx context.Context) bool {
	var last uint64
	for range loop.Every(ctx, svc.cfg.Poll, nil) {
		if last == 0 {
			last = svc.lastCommitted(ctx)
		}
		if at, err := svc.cursorNow(); err == nil && last != 0 && at.N >= last {
			return true
		}
	}
	return false
}

// lastCommitted is 0 if no leader answers.
func (svc *Service) lastCommitted(ctx context.Context) uint64 {
	ctx, cancel := context.WithTimeout(ctx, svc.cfg.AnswerWithin)
	defer cancel()
	last, err := svc.cfg.Ledger.Fresh(ctx)
	if err != nil {
		return 0
	}
	return last
}

// isUnchecked reports whether the ledger may have a later stage of a handoff than this node shows.
func (svc *Service) isUnchecked(rec record) bool {
	return !rec.ended() && (svc.Restoring() || svc.start.covers(rec.ID))
}

// MayBeOutdated reports whether the ledger may have moved c without this node knowing it yet.
func (svc *Service) MayBeOutdated(c casework.Case) bool {
	switch c.State {
	case casework.OnOffer, casework.Arriving:
		return svc.Restoring() || svc.start.covers(c.Handoff)
	case casework.Open, casework.HandedOver:
		return svc.CheckingCustody(c)
	}
	return false
}
