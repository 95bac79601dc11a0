// Package casesearch adapts the search index to package caseload.
package casesearch

import (
	"iter"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
)

// Over returns the index as package caseload asks it.
func Over(index *search.Index) caseload.Index { return caseIndex{index} }

type caseIndex struct{ index *search.Index }

func (x caseIndex) Put(e domain.Entry) error { return x.index.Add(e) }

func (x caseIndex) Load(entries iter.Seq[domain.Entry]) error { return x.index.Load(entries) }

func filter(q domain.Query) search.Filter {
	return search.Filter{Stage: q.Stage, State: q.State, Lead: q.Lead, Hide: q.Hide}
}

func (x caseIndex) Find(q domain.Query) (ids []domain.CaseID) {
	for _, h := range x.index.Find(search.Query{Text: q.Text, Filter: filter(q), Limit: q.Limit}) {
		ids = append(ids, h.ID)
	}
	return ids
}

func (x caseIndex) List(q domain.Query) (ids []domain.CaseID, next string, err error) {
	refs, next, err := x.index.List(filter(q), q.Cursor, q.Limit)
	for _, r := range refs {
		ids = append(ids, r.ID)
	}
	return ids, next, err
}

func (x caseIndex) Doubles(p domain.Person, limit int) (out []caseload.Match) {
	for _, d := range x.index.Doubles(search.CandidateOf(p), nil, limit) {
		out = append(out, caseload.Match{Case: d.ID, Strong: d.Band == search.Strong, Reasons: d.Reasons, Plain: !d.Secret})
	}
	return out
}
