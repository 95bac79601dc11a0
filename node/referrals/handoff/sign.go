package handoff

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// SignPrepared does what was prepared, in the name of the balai: the offer or the answer goes
// out as if by had made it. Only somebody who may offer or answer may sign; all else is as for
// Offer and Act. The error is Conflict if a case has changed what was shown at version.
func (svc *Service) SignPrepared(ctx context.Context, by domain.Actor, id string, version uint64) (referral.Draft, error) {
	var p referral.Draft
	err := svc.cfg.Peek(ctx, by, domain.Offer, "sign", func(r *domain.GuardedTx) (err error) {
		p, err = svc.drafts.OpenPrepared(r, by, id)
		return err
	})
	if err != nil {
		return referral.Draft{}, err
	}
	done := func(r *domain.GuardedTx, sent ...domain.HandoffID) error {
		if err := svc.drafts.CheckCurrent(r, p); err != nil {
			return err
		}
		return svc.drafts.DecidePrepared(r, by, &p, version, referral.PreparedSent, sent)
	}
	switch w := p.What; {
	case w.Offer != nil:
		_, err = svc.offer(ctx, by, *w.Offer, func(r *domain.GuardedTx, made []referral.Handoff) error {
			ids := make([]domain.HandoffID, 0, len(made))
			for _, h := range made {
				ids = append(ids, h.ID)
			}
			return done(r, ids...)
		})
	case w.Outside != nil:
		err = svc.drafts.SendOutside(ctx, by, p, done)
	default:
		_, err = svc.act(ctx, by, w.Handoff, w.Act, w.Said, func(r *domain.GuardedTx) error { return done(r, w.Handoff) })
	}
	if err != nil {
		return referral.Draft{}, err
	}
	return p, nil
}
