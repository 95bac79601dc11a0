package handoff

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/loop"
)

// BeginStartCheck marks what is under way as unchecked. The function that it returns lifts the mark once this
// node has applied all that the ledger had committed.
func (svc *Service) BeginStartCheck() (finish func(context.Context)) {
	svc.replica.Start.Running.Store(true)
	return func(ctx context.Context) {
		open, err := svc.views.OpenIDs()
		if err == nil {
			svc.replica.Start.Open.Store(&open)
		}
		if err == nil && len(open) == 0 || svc.awaitLedger(ctx) {
			svc.replica.Start.Running.Store(false)
		}
	}
}

// awaitLedger waits until Pull has reached an event that a leader has confirmed as the last. It is false if ctx ends first.
func (svc *Service) awaitLedger(ctx context.Context) bool {
	var last uint64
	for range loop.Every(ctx, svc.cfg.Poll, nil) {
		if last == 0 {
			last = svc.lastCommitted(ctx)
		}
		if at, err := svc.replica.CursorNow(); err == nil && last != 0 && at.N >= last {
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

// MayBeOutdated reports whether the ledger may have moved c without this node knowing it yet.
func (svc *Service) MayBeOutdated(c domain.Case) bool {
	switch c.State {
	case domain.OnOffer, domain.Arriving:
		return svc.replica.Restoring() || svc.replica.Start.Covers(c.Handoff)
	case domain.Open, domain.HandedOver:
		return svc.CheckingCustody(c)
	}
	return false
}
