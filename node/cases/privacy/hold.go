package privacy

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// holdRows returns the newest hold of each balai on a case, also those that have ended. This balai's own comes first.
// It reads both rows by their ids, because a search passes over a row that damage has destroyed.
func holdRows(tx domain.Tx, id domain.CaseID) ([]holdRow, error) {
	var own holdRow
	hasOwn, err := holdsTable.Get(tx, id, id, &own)
	if err != nil {
		return nil, fmt.Errorf("hold: %w", err)
	}
	others, err := otherHoldsTable.Row(tx, id, otherHoldsRow)
	if err != nil {
		return nil, fmt.Errorf("hold: %w", err)
	}
	if !hasOwn {
		return others.Holds, nil
	}
	return append([]holdRow{own}, others.without("")...), nil
}

func standingHolds(tx domain.Tx, id domain.CaseID) ([]holdRow, error) {
	rows, err := holdRows(tx, id)
	return slices.DeleteFunc(rows, func(r holdRow) bool { return !r.stands() }), err
}

// holdOf returns one reason why a case must not be erased.
func holdOf(tx domain.Tx, id domain.CaseID) (h holdRow, found bool, err error) {
	all, err := standingHolds(tx, id)
	if len(all) == 0 {
		return h, false, err
	}
	return all[0], true, nil
}

// reasonFor is empty unless by has the grants of c, and also those that the case needed at the balai which sent the hold.
func (r holdRow) reasonFor(by domain.Actor, c domain.Case) NewHold {
	c.Confidentiality = joinGroups(c.Confidentiality, r.Groups)
	if !access.ReadsReasons(by, c) {
		return NewHold{}
	}
	return r.NewHold
}

// Hold keeps a case from being erased, because a court or another authority needs
// it. A second one of this balai takes the place of its first. The error is Invalid with the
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
		earlier, err := knownHold(tx, id, "", "")
		if err != nil {
			return err
		}
		if !h.Since.After(earlier.Since) { // other balai tell the newer hold by its time, and the clock may have been set back
			h.Since = earlier.Since.Add(time.Millisecond)
		}
		return holdRow{Case: id, Since: h.Since, By: h.By, NewHold: in}.put(tx)
	})
	return stored.ZeroOnError(h, err)
}

// EndHold lets a case be erased again at this balai, whichever balai its holds are from. A second call changes nothing.
func (p *Service) EndHold(ctx context.Context, by domain.Actor, id domain.CaseID) error {
	return p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "hold ended", id, func(tx *domain.GuardedTx, _ domain.Case) error {
		_, err := touchRequestsToErase(tx, id)
		if err != nil {
			return err
		}
		all, err := standingHolds(tx, id)
		if err != nil {
			return err
		}
		for _, row := range all {
			if err := row.end(tx, p.clock()); err != nil {
				return err
			}
		}
		return nil
	})
}

// Held returns why a case must not be erased. Those who keep the privacy of cases
// may know; without the grant they learn only that it is held.
func (p *Service) Held(ctx context.Context, by domain.Actor, id domain.CaseID) (h Hold, found bool, err error) {
	err = p.guard.ReadCase(ctx, by, domain.KeepPrivacy, "hold", id, func(tx *domain.GuardedTx, c domain.Case) error {
		all, err := standingHolds(tx, id)
		if len(all) == 0 {
			return err
		}
		first := all[0]
		h = Hold{Case: id, Since: first.Since, By: first.By, NewHold: first.reasonFor(by, c), From: first.From, EndedBy: first.EndedBy}
		for _, r := range all[1:] {
			h.Further = append(h.Further, FurtherHold{Since: r.Since, NewHold: r.reasonFor(by, c), From: r.From, EndedBy: r.EndedBy})
		}
		found = true
		return nil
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
