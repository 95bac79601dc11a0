package publicrequest

import (
	"context"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
)

// intakeChannel tells the people around a person about their codes.
type intakeChannel struct{}

func (intakeChannel) Shows(tx domain.Tx, ref string) (kept, shows bool, err error) {
	var c storedCard
	found, err := requestCardsTable.Get(tx, domain.NodeOwner, ref, &c)
	kept = found && !c.Deleting
	return kept, kept && !c.Withdrawn && !c.Recalled && !c.Unheard && !c.Replaced, err
}

// Agreed has nothing to do: a code asks for the consent at each look.
func (intakeChannel) Agreed(domain.Tx, string, domain.ConsentID, domain.ConsentID) error { return nil }

// asker is the holder of the code as the case keeps them.
func (s *Service) asker(r *record) care.RelatedPerson {
	said := r.usableContent().Said
	one := care.RelatedPerson{Came: care.ByRequest, Key: s.outsider(r).Key, Ref: string(r.ID), Numbers: r.numbers()}
	one.Name, one.Relation, one.Phone = said.Asker, indonesianCodes[said.Relation], said.Reach
	if said.Need == "" {
		one.Came = care.ByCode
	} else if !r.Withdrawn {
		one.Asked = r.At
	}
	return one
}

// introduce puts the asker among the people around the person of the case.
func (s *Service) introduce(r *record, by domain.Actor) (err error) {
	r.Introduced, err = s.cfg.Cases.Introduce(r.tx, by.User, r.Case, s.asker(r))
	return err
}

// introduceEarlierAskers does that for the requests that an earlier release linked to a case.
func (s *Service) introduceEarlierAskers(ctx context.Context) error {
	var cards []storedCard
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		cards, err = allCards(tx)
		return err
	})
	cards = slices.DeleteFunc(cards, func(c storedCard) bool { return c.Case == "" || c.Introduced })
	if err != nil || len(cards) == 0 {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, c := range cards {
			if err := withRequest(tx, string(c.ID), func(r *record) (err error) {
				if r.Case == "" || r.Introduced {
					return nil
				}
				if r.Introduced, err = s.cfg.Cases.IntroduceLate(tx, r.Case, s.asker(r)); !r.Introduced {
					return err
				}
				// The version stays: staff who have the request open have missed nothing.
				if err != nil {
					return err
				}
				return requestCardsTable.Put(tx, domain.NodeOwner, r.ID, r.storedCard)
			}); err != nil {
				return err
			}
		}
		return nil
	})
}

// GiveCodeTo makes a code for somebody around the person, under the consent that was given for them.
// A code that they had before, and may have lost, shows nothing of the case any more.
//
// The error is Conflict if the person has not agreed.
func (s *Service) GiveCodeTo(ctx context.Context, by domain.Actor, id domain.CaseID, who care.ID) (IssuedCode, error) {
	return s.issue(ctx, by, Submission{}, func(tx *domain.GuardedTx, r *record) error {
		if _, err := tx.Case(domain.WriteCase, id); err != nil {
			return err
		}
		if err := access.NotSuspended(tx); err != nil {
			return err
		}
		to, earlier, err := s.cfg.Cases.HandCode(tx, by, id, who, string(r.ID))
		if err != nil {
			return err
		}
		for _, old := range earlier {
			if err := withRequest(tx, old, func(r *record) error {
				r.Replaced = true
				return r.save()
			}); err != nil {
				return err
			}
		}
		r.Case, r.Counted, r.Introduced, r.Holder, r.Said.Asker = id, true, true, to.Key, to.Name
		r.NoContact = false // the holder was not asked for one
		if err := caseload.IndexSenderNumber(tx, id, r.ID.Number()); err != nil {
			return err
		}
		return s.finish(r, BecameCase)
	})
}
