package handoff

import (
	"context"
	"errors"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// This file has what happens to cases and offers when this balai leaves the federation, or is revoked.

// CheckNotArchived returns Frozen if this balai has left the federation and the ledger knows c. The officers may give such a
// case to another balai, and this node would never hear of that.
func (svc *Service) CheckNotArchived(c domain.Case) error {
	if c.Epoch == 0 || svc.cfg.OwnStanding() != ledger.Left {
		return nil
	}
	return domain.Frozen.Because(
		"this balai has left the federation; a case that was transferred or offered can be read and erased, but not changed")
}

// CountUnclosedCustodies counts the cases for which the ledger names this balai, and that are neither closed here nor erased.
// A case whose file is missing counts, because its person may still need care.
func (svc *Service) CountUnclosedCustodies() (unclosed int, err error) {
	custodies, err := svc.allCustodies()
	if err != nil {
		return 0, err
	}
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		erased, err := erasedHandles(tx)
		if err != nil {
			return err
		}
		for handle, custody := range custodies {
			if custody.Owner != ledger.NodeID(svc.cfg.Balai) {
				continue
			}
			c, isHere, err := svc.caseByHandle(tx, handle)
			if err != nil {
				return err
			}
			hasEnded := c.State == domain.Closed || !isHere && erased[handle]
			if !hasEnded {
				unclosed++
			}
		}
		return nil
	})
	return unclosed, err
}

// erasedHandles returns the handles of the transferred cases that this balai has erased.
func erasedHandles(tx domain.Tx) (map[string]bool, error) {
	erased := map[string]bool{}
	err := record.Each(tx, func(r record.Record) (bool, error) {
		if r.Erased {
			erased[r.Handle] = true
		}
		return true, nil
	})
	return erased, err
}

func (svc *Service) caseByHandle(tx domain.Tx, handle string) (c domain.Case, isHere bool, err error) {
	id, isKnown, err := svc.cfg.Cases.Place(tx, handle)
	if err != nil {
		return c, false, err
	}
	if !isKnown {
		return c, false, nil
	}
	c, err = domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return c, false, nil
	}
	return c, err == nil, err
}

// endOffersIfRevoked gives up the queued offers of a revoked balai, which thaws their cases.
//
// The ledger may have committed such an offer without this node seeing the event. No other balai can have the case even then,
// because a node sends the file only after it has seen the acceptance. A restored node cannot say that of its lost disk.
func (svc *Service) endOffersIfRevoked(ctx context.Context) error {
	isTrusted := svc.replica.Writable() == nil
	if !isTrusted || svc.cfg.OwnStanding() != ledger.Revoked {
		return nil
	}
	var offers []outbox.Row
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		offers, err = outbox.PendingOf(tx, func(row outbox.Row) bool { return row.Offer != nil && row.State == outbox.Pending })
		return err
	})
	if err != nil {
		return err
	}
	for _, offer := range offers {
		if err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.endQueuedOffer(tx, offer.Handoff) }); err != nil {
			return err
		}
	}
	return nil
}

// endQueuedOffer rejects the offer of a handoff, and the withdrawal that may wait behind it.
func (svc *Service) endQueuedOffer(tx domain.Tx, id domain.HandoffID) error {
	rows, err := outbox.OpenOf(tx, id)
	if err != nil {
		return err
	}
	reject := svc.outbox.RejectAndNotify
	if len(rows) > 1 { // staff have withdrawn the offer, and get what they wanted
		reject = svc.outbox.Reject
	}
	for _, row := range rows {
		if err := reject(tx, row, record.InWords(obstacles.ErrNoMember)); err != nil {
			return err
		}
	}
	return nil
}
