package caseload

import (
	"context"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// withAge returns a consent that is about to be recorded as it will count.
func (f *caseTx) withAge(c casework.Consent) (casework.Consent, error) {
	born, err := standing.BornOf(f.tx, f.c)
	return born.ApplyAge([]casework.Consent{c})[0], err
}

// checkGiver refuses a child's own consent, for a step that would have no effect with it.
func (f *caseTx) checkGiver(c casework.Consent) error {
	c, err := f.withAge(c)
	if err != nil || !c.NeedsGuardian {
		return err
	}
	return casework.Faulty(casework.Fault{Field: "givenBy", Words: "must be a parent or guardian, because the person is under 18"})
}

// renews reports whether a new consent is the adult's answer to one that was given in childhood.
func (f *caseTx) renews(c, earlier casework.Consent) (bool, error) {
	c, err := f.withAge(c)
	return !earlier.Lapses.IsZero() && c.Lapses.IsZero() && !c.NeedsGuardian, err
}

// ConsentsToRenew returns the consents that a balai must ask for again because of the person's age. It leaves out
// sharing that another balai asked about, and updates to outsiders, which are asked for with each contact.
func ConsentsToRenew(self casework.BalaiCode, born casework.Born, consents []casework.Consent, at time.Time) []casework.Consent {
	consents = slices.DeleteFunc(slices.Clone(consents), func(c casework.Consent) bool {
		_, isForOutsider := outsiderOf(c)
		return isForOutsider || c.Scope == casework.ForSharing && c.Balai != "" && c.Balai != self
	})
	slices.SortStableFunc(consents, func(a, b casework.Consent) int { return a.At.Compare(b.At) })
	return born.ConsentsToRenew(consents, at)
}

// A Renewal is what must be asked for again in a case.
type Renewal struct {
	IsChild  bool      // a parent or guardian must answer
	GraceEnd time.Time // of the consents from childhood
	Consents []casework.Consent
}

// Renewal returns the consents of a case that must be asked for again now, to whoever may record them.
// The error is NotFound or Forbidden.
func (cs *Cases) Renewal(ctx context.Context, by casework.Actor, id casework.CaseID) (out Renewal, err error) {
	err = cs.cfg.ReadCase(ctx, by, casework.ReadCase, ofConsents, id, func(tx *casework.Reader, c casework.Case) error {
		if err := tx.May(casework.WriteCase, &c); err != nil {
			return err
		}
		born, err := standing.BornOf(tx, c)
		if err != nil {
			return err
		}
		consents, err := stored.Rows[casework.Consent](tx, table.Consents, id)
		out = Renewal{IsChild: born.IsChild(cs.now()), GraceEnd: born.GraceEnd()}
		out.Consents = ConsentsToRenew(cs.cfg.Balai, born, consents, cs.now())
		return err
	})
	return stored.UnlessFailed(out, err)
}
