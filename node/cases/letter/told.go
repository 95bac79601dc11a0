package letter

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
)

// revokedWords stand in the register for a reason that its reader may not know.
const revokedWords = "Dicabut"

// kept loads a letter whoever asks, for the register and the lists, which outlive their letters. It
// returns nil for one that was erased. Callers ask the authorizer for each word of it that they tell.
func kept(tx domain.Tx, id ID) (*file, error) {
	f, err := load(domain.UnguardedTx(tx), id)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	return f, err
}

// addressee is whom a letter is for, as told to by, who reads a list under the right act. After a
// handover only another balai is named, and only to those who follow the case up.
func (svc *Service) addressee(f *file, by domain.Actor, act domain.Action) string {
	if f == nil || act == domain.Find && svc.hidesDestination(f, by) {
		return NotTold
	}
	c, err := f.guarded()
	if c.HandedOver() {
		if act = domain.FollowUp; f.l.To.Balai == "" {
			return NotTold
		}
	}
	if err != nil || c.May(f.tx, svc.cfg.Authorizer, by, act) != nil {
		return NotTold
	}
	return f.l.PublicTo()
}

// hidesDestination reports whether the letter says where a person went or is offered to, and by may
// not follow that up.
func (svc *Service) hidesDestination(f *file, by domain.Actor) bool {
	if f.l.Handoff == "" || f.c == nil {
		return false
	}
	_, err := f.c.Unopened().Sees(f.tx, svc.cfg.Authorizer, by)
	return err != nil
}

// addresseeForStranger answers for a case that is secret, handed over or erased as for a letter to
// a private person.
func (svc *Service) addresseeForStranger(tx domain.Tx, id ID) (string, error) {
	f, err := kept(tx, id)
	if err != nil || f == nil {
		return NotTold, err
	}
	c := f.c
	if c == nil && f.l.Handoff != "" {
		c, err = referral.StandIn(f.tx, f.l.Handoff)
	}
	if err != nil || c != nil && (disclosure.Secret(f.tx, *c) || c.State == domain.HandedOver) {
		return NotTold, err
	}
	return f.l.PublicTo(), nil
}

// CardFor adds the addressee to k, if by may know it.
func (svc *Service) CardFor(tx domain.Tx, by domain.Actor, k Filing) (Card, error) {
	f, err := kept(tx, k.ID)
	if err != nil {
		return Card{}, err
	}
	card := Card{Filing: k, To: svc.addressee(f, by, domain.Find)}
	noteTold(tx, f, card.To)
	return card, nil
}

// noteTold puts the case of a letter under the audit line of a list that names its addressee.
func noteTold(tx domain.Tx, f *file, addressee string) {
	if r, isAudited := tx.(*domain.GuardedTx); isAudited && addressee != NotTold && f.c != nil {
		r.Shows(f.c.ID)
	}
}

// entryFor adds to a row of the register what by may know of its letter. Why that was revoked is
// for those who may read it.
func (svc *Service) entryFor(tx domain.Tx, by domain.Actor, row issueRow) (RegisterEntry, error) {
	e := RegisterEntry{Issue: row.Issue, Cancelled: row.Skipped}
	if row.Kind == PrivacyLetter {
		e.To = NotTold
	}
	if row.Letter == "" {
		return e, nil
	}
	f, err := kept(tx, row.Letter)
	if err != nil {
		return e, err
	}
	if e.To = svc.addressee(f, by, domain.Find); !row.Revoked.IsZero() {
		if e.Cancelled = revokedWords; f != nil && svc.mayRead(by, f) == nil {
			e.Cancelled = f.l.RevokedWhy
		}
	}
	noteTold(tx, f, e.To)
	return e, nil
}
