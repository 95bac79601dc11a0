package letter

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
)

// Along writes the letter that an act on a handoff calls for, with what was said with
// it, in the transaction of that act: the referral letter of an offer, the answer of an
// answer, the record of a handover. Whoever may do the act signs the letter by it, unless
// the settings say that others check letters of this kind first. A letter that somebody
// began before stays as they left it.
//
// The error may be a refusal, such as that of a letter that lacks something, or of a day
// on which no numbering holds. Then the letter is a draft, or there is none, and the act
// need not wait for it.
func (svc *Service) Along(tx domain.Tx, by domain.Actor, h referral.Handoff, act string, said referral.StepInput) error {
	kind, wanted := kindForAct(act)
	if !wanted {
		return nil
	}
	return svc.along(tx, by, draftRequest{in: NewLetter{Kind: kind, Handoff: h.ID, Case: h.Case}, h: &h, act: act, said: said})
}

// ToPartner is Along for a referral to a partner. The letter tells the reply code.
func (svc *Service) ToPartner(tx domain.Tx, by domain.Actor, o referral.PartnerReferral, address string) error {
	l := o.Letter
	h := referral.Handoff{
		ID: o.ID, Box: referral.Out, From: svc.cfg.Balai, To: o.Partner, Case: o.Case, Deadline: o.Due.In(svc.cfg.Zone),
		Summary: &referral.Summary{
			Initials: o.Initials,
			Reason:   l.Reason,
			Wanted:   l.Wanted,
			Given:    l.Given,
			Health:   l.Health,
			Journey:  l.Journey,
			Contact:  l.Contact,
			Basis:    l.Basis,
		},
	}
	return svc.along(tx, by, draftRequest{
		in: NewLetter{Kind: ReferralLetter, Handoff: o.ID, Case: o.Case}, h: &h, reply: o.Code,
		to: Addressee{Name: o.Name, Place: address},
	})
}

func (svc *Service) along(tx domain.Tx, by domain.Actor, b draftRequest) error {
	if there, err := svc.existingLetter(tx, b); err != nil || there != "" {
		return err
	}
	if err := checkHandoff(b.in, *b.h); err != nil {
		return err
	}
	f, err := svc.begin(tx, by, b)
	if err != nil {
		return err
	}
	line := by.Did(domain.PrepareOffer, ofLetter) // beside that of the act
	line.Why = string(Write)
	f.nameIn(&line)
	s, err := svc.settings(tx)
	if err == nil && !slices.Contains(s.Checked, b.in.Kind) {
		if err = svc.signNow(f, by, *b.h); err == nil {
			line.Why = string(Sign)
		}
	}
	if lost := svc.cfg.Record(tx, line); lost != nil {
		return lost
	}
	return err
}

// signNow signs a draft without check and initials: by has read what it says.
func (svc *Service) signNow(f *file, by domain.Actor, h referral.Handoff) error {
	to := disclosure.Addressee()
	if f.l.Kind == HandoverLetter { // whatever the person has said since, that balai must learn that they are here
		to = disclosure.Custodian(h.From)
	}
	permit, err := svc.release(f, to)
	if err := cmp.Or(err, svc.checkComplete(f)); err != nil {
		return err
	}
	signed := *f // a refusal leaves the draft as it is
	signed.l.State = Signed
	svc.addStep(&signed, by, Sign, "")
	if err := svc.sign(&signed, by, permit); err != nil {
		return err
	}
	return signed.save()
}

// Void revokes the letter that was signed with an act, because the act does not count.
func (svc *Service) Void(tx domain.Tx, id domain.HandoffID, act, why string) error {
	kind, wanted := kindForAct(act)
	if !wanted {
		return nil
	}
	have, err := svc.existingLetter(tx, draftRequest{in: NewLetter{Kind: kind, Handoff: id}, h: &referral.Handoff{}, act: act})
	if have == "" && !errors.Is(err, domain.NotFound) {
		return err
	}
	f, err := kept(tx, have)
	if err != nil || f == nil || !Revoke.Fits(f.l) {
		return err
	}
	why = domain.Indonesian.Words(why) // letters are in Indonesian
	svc.addStep(f, domain.Actor{Name: "SERASI"}, Revoke, why)
	f.l.Changed = svc.cfg.Clock()
	if err := svc.revoke(f, why); err != nil {
		return err
	}
	return f.save()
}
