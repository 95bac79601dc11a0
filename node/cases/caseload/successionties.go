package caseload

import (
	"errors"
	"slices"

	"serasi/node/domain"
)

// A Tie is what a merged balai has stored between a case and another of its cases. Both carry it, and the one that
// reaches the successor last restores it.
type Tie struct {
	Handle    string            `json:"handle"` // of the other case
	Judgement *domain.Judgement `json:"judgement,omitempty"`
	Relations []Relation        `json:"relations,omitempty"` // without the local case id
}

// TiesOf returns the ties of a case. tx must be the node's own, so that those to confidential cases move too.
func TiesOf(tx domain.Tx, c domain.Case) ([]Tie, error) {
	decisions, err := domain.DecisionsTable.Rows(tx, c.ID)
	if err != nil {
		return nil, err
	}
	relations, err := RelationsTable.Rows(tx, c.ID)
	if err != nil {
		return nil, err
	}
	var others []domain.CaseID
	byCase := map[domain.CaseID]Tie{}
	for _, d := range decisions {
		other, _ := d.Other(c.Person)
		others = append(others, other)
		byCase[other] = Tie{Judgement: &domain.Judgement{Verdict: d.Verdict, Why: d.Why, At: d.At}}
	}
	for _, r := range relations {
		other, tie := r.Other, byCase[r.Other]
		r.Other = ""
		tie.Relations = append(tie.Relations, r)
		others, byCase[other] = append(others, other), tie
	}
	var ties []Tie
	for _, id := range slices.Compact(slices.Sorted(slices.Values(others))) {
		other, err := domain.CaseOf(tx, id)
		if errors.Is(err, domain.NotFound) { // erased since
			continue
		}
		if err != nil {
			return nil, err
		}
		tie := byCase[id]
		tie.Handle = other.Handle
		ties = append(ties, tie)
	}
	return ties, nil
}

func (t Tie) check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("handle", t.Handle)
	if t.Judgement != nil {
		f.Within("judgement", t.Judgement.Check())
	}
	if len(t.Relations) > len(RelationKinds) || slices.ContainsFunc(t.Relations, func(r Relation) bool { return !r.IsWellFormed() }) {
		f.Addf("relations", "has a relation that is not well formed")
	}
	return f
}

// restoreTie ties the case only to one that came from the same balai. Handles are in the ledger, so the sender
// could name any other.
func (m *merger) restoreTie(t Tie) error {
	id, known, err := m.Place(m.tx, t.Handle)
	if err != nil || !known || id == m.c.ID {
		return err
	}
	other, err := domain.CasesTable.Row(m.tx, id, id)
	if err != nil || other.From != m.from {
		return err
	}
	related, err := areRelated(m.tx, m.c.ID, id)
	if err != nil {
		return err
	}
	if !related {
		if err := AdoptRelations(m.tx, m.c.ID, id, t.Relations); err != nil {
			return err
		}
	}
	if t.Judgement == nil || other.Person == m.c.Person {
		return nil
	}
	have, err := domain.DecisionsTable.Row(m.tx, m.c.ID, id)
	if err != nil || have.Verdict != "" && !have.At.Before(t.Judgement.At) {
		return err
	}
	// No event is raised: what followed from the verdict at the merged balai has come with the two files.
	_, err = m.judge(other, domain.Judgement{Verdict: t.Judgement.Verdict, Why: t.Judgement.Why, At: t.Judgement.At})
	return err
}
