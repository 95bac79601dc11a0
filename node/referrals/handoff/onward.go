package handoff

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Onward returns the offer that sends on somebody who was received here: back
// to where they came from, or to a third balai. Nothing is sent by it: it is the
// beginning of an Offer or of something prepared.
func (svc *Service) Onward(
	ctx context.Context, by domain.Actor, id domain.HandoffID, in referral.NewOnward,
) (o referral.NewOffer, err error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return o, err
	}
	err = svc.cfg.Peek(ctx, by, domain.PrepareOffer, "onward", func(r *domain.GuardedTx) error {
		rec, err := permission.NamedRecord(r, id)
		if err != nil {
			return err
		}
		if err := svc.permissions.Open(r, by, domain.PrepareOffer, rec); err != nil {
			return err
		}
		if rec.Box != referral.In || rec.Stage != ledger.Received.String() || rec.Case == "" {
			return domain.Conflict.Because("only somebody who was received here can be sent back or on")
		}
		if err := record.CheckNotSentOn(r, rec); err != nil {
			return err
		}
		o = referral.NewOffer{
			Kind:        referral.Transfer,
			Cases:       []domain.CaseID{rec.Case},
			To:          cmp.Or(in.To, rec.From),
			Residential: rec.Residential,
			Follows:     id,
			Reason:      in.Reason + ": " + in.Text,
			Wanted:      cmp.Or(in.Wanted, "menerima kembali PM yang dirujuk"),
			Basis:       in.Basis,
			BasisWhy:    in.BasisWhy,
		}
		came, err := record.LoadCorrespondence(r, rec)
		if came.Summary != nil && slices.Contains(referral.AllBidang, came.Summary.Bidang) { // a newer node may know more fields
			o.Bidang = came.Summary.Bidang
		}
		return err
	})
	if err != nil {
		return referral.NewOffer{}, err
	}
	return o.WithDefaults(), nil
}

// SendOn is Onward and Offer in one step.
func (svc *Service) SendOn(ctx context.Context, by domain.Actor, id domain.HandoffID, in referral.NewOnward) (referral.Handoff, error) {
	o, err := svc.Onward(ctx, by, id, in)
	if err != nil {
		return referral.Handoff{}, err
	}
	made, err := svc.Offer(ctx, by, o)
	if err != nil {
		return referral.Handoff{}, err
	}
	return made[0], nil
}

// linkToPrevious ties a new handoff to the one it goes on from.
func linkToPrevious(r *domain.GuardedTx, rec record.Record) error {
	if rec.Follows == "" {
		return nil
	}
	old, err := record.Need(r, rec.Follows)
	if err != nil {
		return err
	}
	if err := obstacles.CheckFollows(r, rec.Follows, rec.Case); err != nil {
		return err
	}
	old.Next = rec.ID
	return record.Put(r, old)
}
