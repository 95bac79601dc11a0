package partnerintake

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/feature"
)

// intakeChannel tells the people around a person about the referrals that they sent.
type intakeChannel struct{}

func (intakeChannel) Shows(tx domain.Tx, ref string) (kept, shows bool, err error) {
	cards, err := cardsByID(tx, []string{ref})
	if len(cards) == 0 || cards[0].Shredded {
		return false, false, err
	}
	return true, cards[0].mayShowNews(), err
}

// Agreed opens this referral, and keeps open those that the consent before had opened.
func (intakeChannel) Agreed(tx domain.Tx, ref string, was, now domain.ConsentID) error {
	cards, err := cardsByID(tx, []string{ref})
	if was != "" {
		cards, err = allCards(tx)
	}
	if err != nil {
		return err
	}
	for _, k := range cards {
		if k.mayShowNews() && (k.ID == ID(ref) || was != "" && k.Consent == was) {
			k.Consent = now
			if err := putCard(tx, k); err != nil {
				return err
			}
		}
	}
	return nil
}

// referrer is whoever wrote a referral, as its case keeps them. Of one on paper only the office is known.
func (svc *StaffService) referrer(rec *record) care.RelatedPerson {
	s := care.RelatedPerson{
		Came:    care.ByReferral,
		Office:  rec.sender.Name,
		Numbers: []string{rec.Number},
		Key:     rec.Outsider(svc.cfg.Balai, "").Key,
		Ref:     string(rec.ID),
		Asked:   rec.Sent,
	}
	if s.Phone = rec.sender.Phone; len(rec.file.Steps) > 0 {
		s.Name = rec.file.Steps[0].By
	}
	for _, c := range rec.sender.Contacts {
		if feature.SameName(c.Name, s.Name) {
			s.Phone = cmp.Or(c.Phone, s.Phone)
		}
	}
	if rec.Consent != "" || rec.Recalled {
		s.Answered = rec.Answered
	}
	return s
}

// introduceEarlierReferrers puts on their cases those whose referrals an earlier release accepted.
func (svc *StaffService) introduceEarlierReferrers(ctx context.Context) error {
	var cards []Card
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		cards, err = allCards(tx)
		return err
	})
	cards = slices.DeleteFunc(cards, func(k Card) bool { return k.Case == "" || k.Introduced || k.Shredded })
	if err != nil || len(cards) == 0 {
		return err
	}
	slices.SortFunc(cards, func(a, b Card) int { return b.Sent.Compare(a.Sent) }) // a partner's line is of its newest
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, k := range cards {
			rec, err := svc.load(tx, k.ID)
			if err == nil && rec.Case != "" {
				rec.Introduced, err = svc.cfg.Cases.IntroduceLate(tx, rec.Case, svc.referrer(rec))
			}
			if err != nil {
				return err
			}
			if err := putCard(tx, rec.Card); err != nil {
				return err
			}
		}
		return nil
	})
}
