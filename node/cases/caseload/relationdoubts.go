package caseload

import (
	"cmp"
	"context"

	"serasi/node/domain"
)

// DoubtAge says that the ages of two people do not fit what they are said to be to each other.
const DoubtAge = "age"

// olderBy holds by how many years the other person must at least be older, for each kind that says so.
var olderBy = map[string]int{"parent": 10, "grandparent": 22}

// guardianAge is the least age of a guardian that is taken without a question.
const guardianAge = 17

// DoubtOfRelation returns DoubtAge or "", so that a page can ask before it calls Relate. A relation
// that Relate would refuse has no doubt.
func (cs *Cases) DoubtOfRelation(ctx context.Context, by domain.Actor, id domain.CaseID, r Relation) (string, error) {
	return read(ctx, cs, by, ofCase, id, func(tx *domain.GuardedTx, c domain.Case) (string, error) {
		other, readable, err := tx.Listed(domain.ReadCase, r.Other)
		if !readable {
			return "", err
		}
		return cs.doubtAbout(tx, c, other, []Relation{r})
	})
}

func (cs *Cases) doubtAbout(tx domain.Tx, c, other domain.Case, relations []Relation) (string, error) {
	p, err1 := domain.PersonOf(tx, c)
	q, err2 := domain.PersonOf(tx, other)
	for _, r := range relations {
		if cs.isTooYoung(q, p, r.Kind) || cs.isTooYoung(p, q, oppositeKinds[r.Kind]) {
			return DoubtAge, cmp.Or(err1, err2)
		}
	}
	return "", cmp.Or(err1, err2)
}

// isTooYoung reports whether p cannot be the parent, grandparent or guardian of another, however a
// birth that is not exact is read.
func (cs *Cases) isTooYoung(p, of domain.Person, kind string) bool {
	born, known := p.Born()
	if !known {
		return false
	}
	_, age := born.Age(cs.cfg.Now())
	if kind == "guardian" {
		return age < guardianAge
	}
	theirs := 0
	if born, known := of.Born(); known {
		theirs, _ = born.Age(cs.cfg.Now())
	}
	return olderBy[kind] > 0 && age-theirs < olderBy[kind]
}
