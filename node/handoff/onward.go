package handoff

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/replication/ledger"
)

// Onward returns the offer that sends on somebody who was received here: back
// to where they came from, or to a third balai. Nothing is sent by it: it is the
// beginning of an Offer or of something prepared.
func (svc *Service) Onward(ctx context.Context, by casework.Actor, id casework.HandoffID, in referral.NewOnward) (o referral.NewOffer, err error) {
	if err := casework.Faulty(in.Check()...); err != nil {
		return o, err
	}
	err = svc.cfg.Peek(ctx, by, casework.PrepareOffer, "onward", func(r *casework.Reader) error {
		rec, err := namedRecord(r, id)
		if err != nil {
			return err
		}
		if err := svc.open(r, by, casework.PrepareOffer, rec); err != nil {
			return err
		}
		if rec.Box != referral.In || rec.Stage != ledger.Received.String() || rec.Case == "" {
			return casework.Conflict.Because("only somebody who was received here can be sent back or on")
		}
		if err := notSentOn(r, rec); err != nil {
			return err
		}
		o = referral.NewOffer{
			Kind:        referral.Transfer,
			Cases:       []casework.CaseID{rec.Case},
			To:          cmp.Or(in.To, rec.From),
			Residential: rec.Residential,
			Follows:     id,
			Reason:      in.Reason + ": " + in.Text,
			Wanted:      cmp.Or(in.Wanted, "menerima kembali PM yang dirujuk"),
			Basis:       in.Basis,
			BasisWhy:    in.BasisWhy,
		}
		came, err := loadCorrespondence(r, rec)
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
func (svc *Service) SendOn(ctx context.Context, by casework.Actor, id casework.HandoffID, in referral.NewOnward) (referral.Handoff, error) {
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

// notSentOn refuses a second journey while the first is under way.
func notSentOn(tx casework.Tx, rec record) error {
	if rec.Next == "" {
		return nil
	}
	next, found, err := loadRecord(tx, rec.Next)
	if err == nil && found && (!next.ended() || next.Stage == ledger.Received.String()) {
		err = casework.Conflict.Because("this person was sent on already")
	}
	return err
}

// linkToPrevious ties a new handoff to the one it goes on from.
func linkToPrevious(r *casework.Reader, rec record) error {
	if rec.Follows == "" {
		return nil
	}
	old, err := needRecord(r, rec.Follows)
	if err != nil {
		return err
	}
	if err := checkFollows(r, rec.Follows, rec.Case); err != nil {
		return err
	}
	old.Next = rec.ID
	return putRecord(r, old)
}
