package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

const ofRelations = "relations" // in the audit trail

// RelationKinds are what one registered person can be to another.
var RelationKinds = []string{
	"parent", "child", "spouse", "sibling", "grandparent", "grandchild", "guardian", "ward", "relative", "household", "member",
}

// oppositeKinds holds the kinds that differ at the other end.
var oppositeKinds = map[string]string{
	"parent": "child", "child": "parent",
	"grandparent": "grandchild", "grandchild": "grandparent",
	"guardian": "ward", "ward": "guardian",
	"household": "member", "member": "household",
}

// A Relation says what the person of another case is to the person of this one.
//
// Only whoever may read both cases learns of it. It therefore changes neither case, has no limit
// that a hidden one could reach, and stays out of the file that travels or is handed out.
type Relation struct {
	Other casework.CaseID `json:"other"`
	Kind  string          `json:"kind" enum:"parent,child,spouse,sibling,grandparent,grandchild,guardian,ward,relative,household,member"`
	From  casework.Day    `json:"from,omitempty"`
	Until casework.Day    `json:"until,omitempty"`
}

// A Relative is a relation with the card of the other case.
type Relative struct {
	Relation
	Case casework.CaseID `json:"case" doc:"The case of this person in which it was noted, perhaps an earlier one"`
	Card casework.Card   `json:"card"`
}

// Relate notes a relation at both ends, in place of an earlier one between these cases.
func (cs *Cases) Relate(ctx context.Context, by casework.Actor, id casework.CaseID, r Relation) error {
	var f casework.Checker
	f.Need("other", string(r.Other), casework.MaxValue)
	f.ID("other", string(r.Other))
	f.OneOf("kind", r.Kind, RelationKinds...)
	f.Day("from", r.From)
	f.Day("until", r.Until)
	f.InOrder("until", r.From, r.Until)
	if err := casework.Faulty(f...); err != nil {
		return err
	}
	return cs.changeRelation(ctx, by, id, r.Other, func(tx casework.Tx) error { return putRelation(tx, id, r) })
}

// Unrelate removes a relation that was a mistake.
func (cs *Cases) Unrelate(ctx context.Context, by casework.Actor, id, other casework.CaseID) error {
	return cs.changeRelation(ctx, by, id, other, func(tx casework.Tx) error {
		return errors.Join(
			tx.Delete(table.Relations, string(id), string(other)),
			tx.Delete(table.Relations, string(other), string(id)),
		)
	})
}

func putRelation(tx casework.Tx, id casework.CaseID, r Relation) error {
	back := r
	back.Other, back.Kind = id, cmp.Or(oppositeKinds[r.Kind], r.Kind)
	return errors.Join(put(tx, table.Relations, id, string(r.Other), r), put(tx, table.Relations, r.Other, string(id), back))
}

func (cs *Cases) changeRelation(
	ctx context.Context, by casework.Actor, id, otherID casework.CaseID, change func(casework.Tx) error,
) error {
	return cs.cfg.WriteCase(ctx, by, casework.WriteCase, ofRelations, id, func(r *casework.Reader, c casework.Case) error {
		if err := cs.checkInCareOrClosed(c); err != nil {
			return err
		}
		other, readable, err := r.Listed(casework.ReadCase, otherID)
		switch {
		case err != nil:
			return err
		case !readable:
			return errNoCase
		case other.Person == c.Person:
			return casework.Faulty(casework.Fault{Field: "other", Words: "is a case of the same person"})
		}
		// The line names the person and no case: readers of a case see its trail, and
		// would learn from it that there is a relation.
		r.Line.Case = ""
		return change(r)
	})
}

// ReadableCase returns a case if by may read it. A forbidden case and a missing one give the
// same answer. The caller writes the audit line.
func (cs *Cases) ReadableCase(tx casework.Tx, by casework.Actor, id casework.CaseID) (casework.Case, bool, error) {
	return cs.listed(tx, by, casework.ReadCase, id)
}

// Relatives returns the relations of a person from all of their cases and joined records, as far
// as by may read both ends.
func (cs *Cases) Relatives(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Relative, error) {
	return read(ctx, cs, by, ofCase, id, func(r *casework.Reader, c casework.Case) ([]Relative, error) {
		return cs.relatives(r, by, c)
	})
}

func (cs *Cases) relatives(tx casework.Tx, by casework.Actor, c casework.Case) (list []Relative, err error) {
	episodes, err := cs.relatedCards(tx, by, c)
	if err != nil {
		return nil, err
	}
	for _, episode := range append(episodes, casework.Card{ID: c.ID}) {
		if episode.Initials {
			continue // by may find that case, but not read it
		}
		more, err := cs.relativesNotedIn(tx, by, episode.ID)
		if err != nil {
			return nil, err
		}
		list = append(list, more...)
	}
	slices.SortStableFunc(list, func(a, b Relative) int {
		byKind := slices.Index(RelationKinds, a.Kind) - slices.Index(RelationKinds, b.Kind)
		return cmp.Or(byKind, cmp.Compare(a.Card.Number, b.Card.Number))
	})
	return list, nil
}

func (cs *Cases) relativesNotedIn(tx casework.Tx, by casework.Actor, id casework.CaseID) (list []Relative, err error) {
	rows, err := casework.RowsOf[Relation](tx, table.Relations, id)
	for _, r := range rows {
		other, readable, err := cs.ReadableCase(tx, by, r.Other)
		if err != nil {
			return nil, err
		}
		if !readable {
			continue
		}
		card, err := cs.cardFor(tx, by, other)
		if err != nil {
			return nil, err
		}
		list = append(list, Relative{r, id, card})
	}
	return list, err
}
