package handoff

import (
	"context"
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/views"
)

// Assign says who at this balai sees to handoffs; an empty user, nobody in
// particular. It is for the list of work and gives no right to anything. Of
// several all are assigned or none.
func (svc *Service) Assign(ctx context.Context, by domain.Actor, ids []domain.HandoffID, to domain.UserID) error {
	var f []domain.FieldError
	if n := len(ids); n == 0 || n > views.LongPage {
		f = append(f, domain.FieldError{Field: "ids", Words: "must name 1 to 100 handoffs"})
	}
	if to != "" && !domain.IsID(string(to)) {
		f = append(f, domain.FieldError{Field: "to", Words: "is not an id"})
	}
	if err := domain.JoinFieldErrors(f...); err != nil {
		return err
	}
	return svc.cfg.WriteVia(ctx, by, domain.PrepareAnswer, "assign handoff", func(r *domain.GuardedTx) error {
		if _, faults, err := domain.MayWork(r, "to", to, false); err != nil || len(faults) > 0 {
			return errors.Join(domain.JoinFieldErrors(faults...), err)
		}
		for _, id := range ids {
			if err := svc.permissions.EndLine(r); err != nil {
				return err
			}
			rec, err := permission.NamedRecord(r, id)
			if err != nil {
				return err
			}
			if err := svc.permissions.OpenToPrepare(r, by, rec); err != nil {
				return err
			}
			rec.Staff = to
			if err := record.Put(r, rec); err != nil {
				return err
			}
		}
		return nil
	})
}

// LayAside ends a service referral for this balai alone, when the other one has
// left the federation and will never report: the ledger has no step for that,
// because what the other side does not say cannot be said for it. Should it
// come back and report after all, the handoff goes on. An offer that came to
// nothing is laid aside when the person stays here.
func (svc *Service) LayAside(ctx context.Context, by domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	return svc.writeAndShow(ctx, by, domain.PrepareOffer, "lay aside", id, func(r *domain.GuardedTx, rec record.Record) error {
		if err := svc.permissions.Open(r, by, domain.PrepareOffer, rec); err != nil {
			return err
		}
		if !svc.views.Orphaned(rec) && !rec.NeedsFollowUp() {
			return domain.Conflict.Because("only an offer that came to nothing, or a service referral to a balai that has left, can be laid aside")
		}
		rec.Aside = svc.records.Now()
		return record.Put(r, rec)
	})
}
