package privacy

import (
	"context"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// holdOf returns why a case must not be erased.
func holdOf(tx domain.Tx, id domain.CaseID) (h Hold, found bool, err error) {
	found, err = tx.Get(table.Holds, string(id), string(id), &h)
	if err != nil {
		return h, false, fmt.Errorf("hold: %w", err)
	}
	return h, found, nil
}

// Hold keeps a case from being erased, because a court or another authority needs
// it. A second one takes the place of the first. The error is Invalid with the
// faulty fields, NotFound or Forbidden.
func (p *Service) Hold(ctx context.Context, by domain.Actor, id domain.CaseID, in NewHold) (Hold, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return Hold{}, err
	}
	h := Hold{Case: id, Since: p.clock().UTC(), By: by.User, NewHold: in}
	err := p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "hold", id, func(tx *domain.GuardedTx, _ domain.Case) error {
		_, err := touchRequestsToErase(tx, id)
		if err != nil {
			return err
		}
		return tx.Put(table.Holds, string(id), string(id), h)
	})
	return stored.ZeroOnError(h, err)
}

// EndHold lets a case be erased again; a second call changes nothing.
func (p *Service) EndHold(ctx context.Context, by domain.Actor, id domain.CaseID) error {
	return p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "hold ended", id, func(tx *domain.GuardedTx, _ domain.Case) error {
		_, err := touchRequestsToErase(tx, id)
		if err != nil {
			return err
		}
		return tx.Delete(table.Holds, string(id), string(id))
	})
}

// Held returns why a case must not be erased. Those who keep the privacy of cases
// may know; without the grant they learn only that it is held.
func (p *Service) Held(ctx context.Context, by domain.Actor, id domain.CaseID) (h Hold, found bool, err error) {
	err = p.guard.ReadCase(ctx, by, domain.KeepPrivacy, "hold", id, func(tx *domain.GuardedTx, c domain.Case) (err error) {
		if h, found, err = holdOf(tx, id); !access.ReadsReasons(by, c) {
			h.NewHold = NewHold{}
		}
		return err
	})
	if err != nil {
		return Hold{}, false, err
	}
	return h, found, nil
}

// InCare reports whether the person of a case is still served here or on the way, so that it cannot be erased yet.
func (p *Service) InCare(ctx context.Context, by domain.Actor, id domain.CaseID) (served bool, err error) {
	err = p.guard.ReadCase(ctx, by, domain.KeepPrivacy, "hold", id, func(_ *domain.GuardedTx, c domain.Case) error {
		served = isInCare(c)
		return nil
	})
	return served, err
}
