package caseload

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
)

// withAge returns a consent that is about to be recorded as it will count.
func (f *caseTx) withAge(c domain.Consent) (domain.Consent, error) {
	born, err := disclosure.BornOf(f.tx, f.c)
	return born.ApplyAge([]domain.Consent{c})[0], err
}

// checkGiver refuses a child's own consent, for a step that would have no effect with it.
func (f *caseTx) checkGiver(c domain.Consent) error {
	c, err := f.withAge(c)
	if err != nil || !c.NeedsGuardian {
		return err
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: "givenBy", Words: "must be a parent or guardian, because the person is under 18"})
}

// renews reports whether a new consent is the adult's answer to one that was given in childhood.
func (f *caseTx) renews(c, earlier domain.Consent) (bool, error) {
	c, err := f.withAge(c)
	return !earlier.Lapses.IsZero() && c.Lapses.IsZero() && !c.NeedsGuardian, err
}

// ConsentsToRenew returns the consents that a balai must ask for again because of the person's age. It leaves out
// sharing that another balai asked about, and updates to outsiders, which are asked for with each contact.
func ConsentsToRenew(self domain.BalaiCode, born domain.Born, consents []domain.Consent, at time.Time) []domain.Consent {
	consents = slices.DeleteFunc(slices.Clone(consents), func(c domain.Consent) bool {
		_, isForOutsider := outsiderOf(c)
		return isForOutsider || c.Scope == domain.ForSharing && c.Balai != "" && c.Balai != self
	})
	slices.SortStableFunc(consents, func(a, b domain.Consent) int { return a.At.Compare(b.At) })
	return born.ConsentsToRenew(consents, at)
}

// A Renewal is what must be asked for again in a case.
type Renewal struct {
	IsChild  bool      // a parent or guardian must answer
	GraceEnd time.Time // of the consents from childhood
	Consents []domain.Consent
}

// Renewal returns the consents of a case that must be asked for again now, to whoever may record them.
// The error is NotFound or Forbidden.
func (cs *Cases) Renewal(ctx context.Context, by domain.Actor, id domain.CaseID) (out Renewal, err error) {
	err = cs.cfg.ReadCase(ctx, by, domain.ReadCase, ofConsents, id, func(tx *domain.GuardedTx, c domain.Case) error {
		if err := tx.May(domain.WriteCase, &c); err != nil {
			return err
		}
		born, err := disclosure.BornOf(tx, c)
		if err != nil {
			return err
		}
		consents, err := domain.ConsentsTable.Rows(tx, id)
		out = Renewal{IsChild: born.IsChild(cs.now()), GraceEnd: born.GraceEnd()}
		out.Consents = ConsentsToRenew(cs.cfg.Balai, born, consents, cs.now())
		return err
	})
	return stored.ZeroOnError(out, err)
}
