package caseload

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
)

// carerKinds are the relatives who are taken to care for a child.
var carerKinds = []string{"parent", "guardian", "grandparent", "household"}

// Kin is a relative's current case at this balai, with all that they are or were to a person.
type Kin struct {
	Case          domain.Case
	Relations     []Relation
	ChildAndCarer bool // one of the two is a child whom the other cares for
}

// Reversed returns r as the other person sees it, without the other case.
func (r Relation) Reversed() Relation {
	return Relation{Kind: cmp.Or(oppositeKinds[r.Kind], r.Kind), From: r.From, Until: r.Until}
}

// VisibleCase returns a case, or the zero Case if it was erased. If tx is a user's domain.GuardedTx, that is
// also the answer for a case that they may neither read nor follow up.
func VisibleCase(tx domain.Tx, id domain.CaseID) (domain.Case, error) {
	if r, forUser := tx.(*domain.GuardedTx); forUser {
		c, _, err := r.Seen(id)
		return c, err
	}
	return domain.CasesTable.Row(tx, id, id)
}

// KinOf returns the living relatives of the person of a case, also from the person's earlier cases.
// It knows only the cases that VisibleCase gives.
func KinOf(tx domain.Tx, id domain.CaseID, now time.Time) ([]Kin, error) {
	c, err := VisibleCase(tx, id)
	if c.ID == "" {
		return nil, err
	}
	own, err := c.OwnCases(tx)
	if err != nil {
		return nil, err
	}
	var list []Kin
	for _, episode := range own {
		rows, err := visibleRelations(tx, episode.ID)
		if err != nil {
			return nil, err
		}
		for _, r := range rows {
			switch other, err := currentCase(tx, r.Other); {
			case err != nil:
				return nil, err
			case other.ID != "" && other.Died == "" && !other.Among(own):
				list = addKin(list, other, r)
			}
		}
	}
	for i, k := range list {
		if list[i].ChildAndCarer, err = isChildAndCarer(tx, c, k, now); err != nil {
			return nil, err
		}
	}
	return list, nil
}

func visibleRelations(tx domain.Tx, id domain.CaseID) ([]Relation, error) {
	if c, err := VisibleCase(tx, id); c.ID == "" {
		return nil, err
	}
	return RelationsTable.Rows(tx, id)
}

func addKin(list []Kin, other domain.Case, r Relation) []Kin {
	i := slices.IndexFunc(list, func(k Kin) bool { return k.Case.ID == other.ID })
	if i < 0 {
		return append(list, Kin{Case: other, Relations: []Relation{r}})
	}
	if !slices.ContainsFunc(list[i].Relations, func(have Relation) bool { return besideKin[have.Kind] == besideKin[r.Kind] }) {
		list[i].Relations = append(list[i].Relations, r)
	}
	return list
}

// currentCase returns a case or, if that has ended here, the person's newer one. A relation of a
// confidential case never passes to a case that more people may read.
func currentCase(tx domain.Tx, id domain.CaseID) (domain.Case, error) {
	noted, err := VisibleCase(tx, id)
	if noted.ID == "" || isResponsible(noted) {
		return noted, err
	}
	all, err := domain.CasesIncludingConfidential(tx, noted)
	current := noted
	for _, c := range all {
		own, err1 := c.OwnCases(tx)
		visible, err2 := VisibleCase(tx, c.ID)
		switch err := cmp.Or(err1, err2); {
		case err != nil:
			return noted, err
		case visible.ID == "" || !noted.Among(own):
		case isResponsible(c):
			return c, nil
		case c.State == domain.HandedOver && c.Ended.After(current.Ended):
			current = c
		}
	}
	return current, err
}

func isChildAndCarer(tx domain.Tx, c domain.Case, k Kin, now time.Time) (bool, error) {
	ownIsChild, err1 := mayBeChild(tx, c, now)
	otherIsChild, err2 := mayBeChild(tx, k.Case, now)
	return slices.ContainsFunc(k.Relations, func(r Relation) bool {
		cares := ownIsChild && slices.Contains(carerKinds, r.Kind) || otherIsChild && slices.Contains(carerKinds, oppositeKinds[r.Kind])
		return cares && r.holdsOn(domain.DayOf(now))
	}), cmp.Or(err1, err2)
}

// mayBeChild is also true without a date of birth: a needless question costs less than a baby left behind.
func mayBeChild(tx domain.Tx, c domain.Case, now time.Time) (bool, error) {
	const adultAge = 18
	p, err := domain.PersonOf(tx, c)
	born, known := p.Born()
	if !known {
		return true, err
	}
	youngest, _ := born.Age(now)
	return youngest < adultAge, err
}

// IsWellFormed reports whether kind and days of a relation from another balai can be stored.
func (r Relation) IsWellFormed() bool {
	var f domain.Checker
	f.OneOf("kind", r.Kind, RelationKinds...)
	f.Day("from", r.From)
	f.Day("until", r.Until)
	f.InOrder("until", r.From, r.Until)
	return len(f) == 0
}

// AdoptRelations stores the relations between two cases that came with a transfer.
func AdoptRelations(tx domain.Tx, id, other domain.CaseID, relations []Relation) error {
	err := makeRoomForKin(tx, id, other)
	if err != nil {
		return err
	}
	for _, r := range relations {
		r.Other = other
		if err := putRelation(tx, id, r); err != nil {
			return err
		}
	}
	return nil
}
