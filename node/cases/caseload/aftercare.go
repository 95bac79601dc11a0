package caseload

import (
	"errors"

	"serasi/node/cases/caseload/aftercare"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

func isAftercare(d care.Due) bool { return d.Kind == care.DueAftercare }

// withoutAftercareIfBack leaves out the visits to somebody who is back in care, as far as all readers of c may know.
func (cs *Cases) withoutAftercareIfBack(tx domain.Tx, c domain.Case, dues []care.Due) ([]care.Due, error) {
	kept := dues[:0]
	for _, d := range dues {
		if isAftercare(d) {
			replacements, err := cs.visitOn(d.Due, c).Replacements(tx)
			if err != nil {
				return nil, err
			}
			if len(replacements) > 0 {
				continue
			}
		}
		kept = append(kept, d)
	}
	return kept, nil
}

func (cs *Cases) visitOn(day domain.Day, closed domain.Case) aftercare.Visit {
	return aftercare.Visit{After: closed, Due: day.In(cs.cfg.Zone)}
}

// isBackInConfidence reports whether a more confidential case that by may read replaces a visit.
// For everybody else the visits stay due, or their end would reveal that case.
func (cs *Cases) isBackInConfidence(tx domain.Tx, by domain.Actor, visit aftercare.Visit) (bool, error) {
	person, err := personFileOf(tx, visit.After)
	if err != nil {
		return false, err
	}
	for _, other := range person.Hidden() {
		// Without links, only several confidential cases together say that it is the same person.
		if len(other.Links) == 0 || !visit.IsReplacedBy(other.Case) {
			continue
		}
		err := cs.mayReadAll(tx, by, append(other.Links, other.Case))
		if !errors.Is(err, domain.Forbidden) {
			return err == nil, err
		}
	}
	return false, nil
}

func (cs *Cases) mayReadAll(tx domain.Tx, by domain.Actor, cases []domain.Case) error {
	for _, c := range cases {
		if _, err := c.Unopened().Sees(tx, cs.authorizer, by); err != nil {
			return err
		}
	}
	return nil
}
