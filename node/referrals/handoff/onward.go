package handoff

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// onwardOffer returns the offer that sends on somebody who was received here: back to where they came from, or to a
// third balai. It has the texts with which the referral form of that case would begin.
func (svc *Service) onwardOffer(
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
		text, err := svc.referralText(r, rec.Case)
		if err != nil {
			return err
		}
		o = referral.NewOffer{
			Kind:        referral.Transfer,
			Cases:       []domain.CaseID{rec.Case},
			To:          cmp.Or(in.To, rec.From),
			Residential: rec.Residential,
			Follows:     id,
			Reason:      strings.ToUpper(in.Reason[:1]) + in.Reason[1:] + ": " + in.Text,
			Wanted:      cmp.Or(in.Wanted, referral.WantedBack),
			Given:       text.Given,
			Health:      text.Health,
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

func (svc *Service) referralText(tx domain.Tx, id domain.CaseID) (referral.CaseText, error) {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return referral.CaseText{}, err
	}
	return caseload.ReferralText(tx, c, svc.records.Now().In(svc.cfg.Zone))
}

// SendOn offers somebody who was received here to the balai that they came from, or to a third. The errors are those of Offer.
func (svc *Service) SendOn(ctx context.Context, by domain.Actor, id domain.HandoffID, in referral.NewOnward) (referral.Handoff, error) {
	o, err := svc.onwardOffer(ctx, by, id, in)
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
