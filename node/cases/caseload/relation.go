package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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

// besideKin holds the kinds that two people can be to each other beside their kinship, with what ends
// the id of such a row. So a grandmother can be a guardian too, but not a sister.
var besideKin = map[string]string{"guardian": " care", "ward": " care", "household": " home", "member": " home"}

// A Relation says what the person of another case is to the person of this one.
//
// Only whoever may read both cases learns of it. It therefore changes neither case, has no limit
// that a hidden one could reach, and stays out of the file that travels or is handed out. Package handoff
// sends it beside the offer if the destination has both people.
type Relation struct {
	Other domain.CaseID `json:"other"`
	Kind  string        `json:"kind" enum:"parent,child,spouse,sibling,grandparent,grandchild,guardian,ward,relative,household,member"`
	From  domain.Day    `json:"from,omitempty"`
	Until domain.Day    `json:"until,omitempty"`
}

var RelationsTable = stored.Table[Relation]{Name: table.Relations}

func (r Relation) holdsOn(day domain.Day) bool { return r.Until == "" || day < r.Until }

func (r Relation) rowID() string { return string(r.Other) + besideKin[r.Kind] }

// How a relative stands.
const (
	RelativeHere       = "here"
	RelativeDied       = "died"
	RelativeHandedOver = "handed over" // Card.To says where, if the reader may know
	RelativeClosed     = "closed"
)

// A Relative is all that the person of another case is to this one, with the card of that case. The
// embedded Relation is the one that lasts longest.
type Relative struct {
	Relation
	Also   []Relation    `json:"also,omitempty" doc:"What else they are to this person, such as guardian"`
	Case   domain.CaseID `json:"case" doc:"The case of this person in which it was noted, perhaps an earlier one"`
	Card   domain.Card   `json:"card"`
	Stands string        `json:"stands" enum:"here,died,handed over,closed"`
	Since  domain.Day    `json:"since,omitempty" doc:"When they died, were handed over, or their case was closed"`
	Doubt  string        `json:"doubt,omitempty" doc:"age: their ages do not fit this relation"`
}

// Relations returns the first relation and the others.
func (r Relative) Relations() []Relation { return append([]Relation{r.Relation}, r.Also...) }

// Relate notes a relation at both ends. It takes the place of an earlier one that cannot hold beside it.
func (cs *Cases) Relate(ctx context.Context, by domain.Actor, id domain.CaseID, r Relation) error {
	var f domain.Checker
	f.Need("other", string(r.Other), domain.MaxValue)
	f.ID("other", string(r.Other))
	f.OneOf("kind", r.Kind, RelationKinds...)
	f.Day("from", r.From)
	f.Day("until", r.Until)
	f.InOrder("until", r.From, r.Until)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return err
	}
	return cs.changeRelation(ctx, by, id, r.Other, func(tx domain.Tx, c, other domain.Case) error {
		own, err := cs.relatedCards(tx, by, c)
		if err != nil {
			return err
		}
		if other.Person == c.Person || hasCard(own, other.ID) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "other", Words: "is a case of the same person"})
		}
		if err := makeRoomForKin(tx, id, r.Other); err != nil {
			return err
		}
		return putRelation(tx, id, r)
	})
}

// makeRoomForKin moves a guardian or a household out of the row for kinship, where earlier releases kept all.
func makeRoomForKin(tx domain.Tx, id, other domain.CaseID) error {
	var old Relation
	if _, err := RelationsTable.Get(tx, id, other, &old); err != nil || besideKin[old.Kind] == "" {
		return err
	}
	if err := deleteRelation(tx, id, other, ""); err != nil {
		return err
	}
	return putRelation(tx, id, old)
}

// Unrelate removes all relations between two cases, which were a mistake.
func (cs *Cases) Unrelate(ctx context.Context, by domain.Actor, id, other domain.CaseID) error {
	return cs.changeRelation(ctx, by, id, other, func(tx domain.Tx, _, _ domain.Case) error {
		err := deleteRelation(tx, id, other, "")
		if err != nil {
			return err
		}
		for _, end := range besideKin {
			if err := deleteRelation(tx, id, other, end); err != nil {
				return err
			}
		}
		return nil
	})
}

func deleteRelation(tx domain.Tx, id, other domain.CaseID, end string) error {
	if err := tx.Delete(table.Relations, string(id), string(other)+end); err != nil {
		return err
	}
	return tx.Delete(table.Relations, string(other), string(id)+end)
}

func putRelation(tx domain.Tx, id domain.CaseID, r Relation) error {
	back := r
	back.Other, back.Kind = id, cmp.Or(oppositeKinds[r.Kind], r.Kind)
	if err := put(tx, RelationsTable, id, r.rowID(), r); err != nil {
		return err
	}
	return put(tx, RelationsTable, r.Other, back.rowID(), back)
}

func (cs *Cases) changeRelation(
	ctx context.Context, by domain.Actor, id, otherID domain.CaseID, change func(tx domain.Tx, c, other domain.Case) error,
) error {
	return cs.cfg.WriteCase(ctx, by, domain.WriteCase, ofRelations, id, func(r *domain.GuardedTx, c domain.Case) error {
		if err := checkResponsible(c); err != nil {
			return err
		}
		other, _, err := r.Seen(otherID)
		if other.ID == "" {
			return cmp.Or(err, errNoCase)
		}
		// The line names the person and no case: readers of a case see its trail, and
		// would learn from it that there is a relation.
		r.Line.Case = ""
		return change(r, c, other)
	})
}

// ReadableCase returns a case if by may read it. A forbidden case and a missing one give the
// same answer. The caller writes the audit line.
func (cs *Cases) ReadableCase(tx domain.Tx, by domain.Actor, id domain.CaseID) (domain.Case, bool, error) {
	return cs.listed(tx, by, domain.ReadCase, id)
}

// seenCase is ReadableCase, and also returns a case that by follows up after a handover.
func (cs *Cases) seenCase(tx domain.Tx, by domain.Actor, id domain.CaseID) (c domain.Case, seen bool, err error) {
	if c, seen, err = cs.ReadableCase(tx, by, id); seen || err != nil {
		return c, seen, err
	}
	c, seen, err = cs.listed(tx, by, domain.FollowUp, id)
	return c, seen && c.State == domain.HandedOver, err
}

// Relatives returns the relations of a person from all of their cases and joined records, as far
// as by may read both ends or follow them up. A relative who died or left stays in the list.
func (cs *Cases) Relatives(ctx context.Context, by domain.Actor, id domain.CaseID) (list []Relative, err error) {
	err = cs.readOrFollowUp(ctx, by, ofCase, id, func(tx domain.Tx, c domain.Case, _ bool) (err error) {
		list, err = cs.relatives(tx, by, c)
		return err
	})
	return stored.ZeroOnError(list, err)
}

func hasCard(cards []domain.Card, id domain.CaseID) bool {
	return slices.ContainsFunc(cards, func(c domain.Card) bool { return c.ID == id })
}

func (cs *Cases) relatives(tx domain.Tx, by domain.Actor, c domain.Case) (list []Relative, err error) {
	own, err := cs.relatedCards(tx, by, c)
	if err != nil {
		return nil, err
	}
	own = slices.Insert(own, 0, domain.Card{ID: c.ID})
	for _, episode := range own {
		if episode.Shut || episode.Initials && episode.State != domain.HandedOver {
			continue // by may find that case, but not read it
		}
		rows, err := RelationsTable.Rows(tx, episode.ID)
		if err != nil {
			return nil, err
		}
		for _, r := range rows {
			if i := slices.IndexFunc(list, func(have Relative) bool { return have.Other == r.Other }); i >= 0 {
				list[i].add(r)
			} else if !hasCard(own, r.Other) { // else the two were joined since
				list = append(list, Relative{Relation: r, Case: episode.ID})
			}
		}
	}
	for i := range list {
		if err := cs.describe(tx, by, c, &list[i]); err != nil {
			return nil, err
		}
	}
	if list = slices.DeleteFunc(list, func(r Relative) bool { return r.Stands == "" }); len(list) == 0 {
		return nil, nil // as without any relation
	}
	slices.SortStableFunc(list, func(a, b Relative) int {
		return cmp.Or(a.compare(b.Relation), cmp.Compare(a.Card.Number, b.Card.Number))
	})
	return list, nil
}

func (r Relation) compare(other Relation) int {
	return slices.Index(RelationKinds, r.Kind) - slices.Index(RelationKinds, other.Kind)
}

func (r *Relative) add(more Relation) {
	all := r.Relations()
	if slices.ContainsFunc(all, func(have Relation) bool { return have.Kind == more.Kind }) {
		return
	}
	all = append(all, more)
	slices.SortStableFunc(all, func(a, b Relation) int {
		return cmp.Or(cmp.Compare(cmp.Or(b.Until, "~"), cmp.Or(a.Until, "~")), a.compare(b)) // "~" sorts behind each day
	})
	r.Relation, r.Also = all[0], all[1:]
}

// describe says who a relative of the person of c is and how they stand, if by may know.
func (cs *Cases) describe(tx domain.Tx, by domain.Actor, c domain.Case, r *Relative) error {
	other, seen, err := cs.seenCase(tx, by, r.Other)
	if !seen {
		return err
	}
	if r.Card, err = cs.cardFor(tx, by, other); err != nil {
		return err
	}
	later, err := cs.relatedCards(tx, by, other)
	isBack := slices.ContainsFunc(later, func(c domain.Card) bool { return !c.Initials && isResponsible(domain.Case{State: c.State}) })
	switch {
	case err != nil:
		return err
	case other.Died != "":
		r.Stands, r.Since = RelativeDied, other.Died
	case other.State == domain.HandedOver && !isBack:
		r.Stands, r.Since = RelativeHandedOver, cs.day(cmp.Or(other.Ended, other.Changed))
	case other.State == domain.Closed && !isBack:
		r.Stands, r.Since = RelativeClosed, cs.day(other.Ended)
	default:
		r.Stands = RelativeHere
	}
	if c.State != domain.HandedOver && other.State != domain.HandedOver { // else the births are no longer ours to read
		r.Doubt, err = cs.doubtAbout(tx, c, other, r.Relations())
	}
	return err
}
