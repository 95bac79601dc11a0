package tasklist

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// A Listing lets the case list combine the filters and the order of a Worklist with its own. It gives only ids.
type Listing struct {
	Dangers map[domain.CaseID][]danger.Kind // as far as the user may see them

	index *Index
	by    domain.Actor
}

// ListingFor returns the open cases as by sees them.
func (x *Index) ListingFor(ctx context.Context, by domain.Actor) (Listing, error) {
	l := Listing{index: x, by: by}
	if err := x.Refresh(ctx); err != nil {
		return l, err
	}
	err := x.cfg.ViewImpersonal(func(tx domain.Tx) error {
		l.Dangers = x.markedFor(tx, by)
		return nil
	})
	return l, err
}

// EachGroup calls f for groups of cases, with the filters that they pass. f must not keep its arguments.
func (l Listing) EachGroup(f func(filters []string, ids []domain.CaseID)) {
	var filters []string
	var ids []domain.CaseID
	l.index.eachSighting(l.by, l.Dangers, func(s sighting, order caseOrder) {
		filters, ids = filters[:0], ids[:0]
		for _, filter := range caseFilters {
			if filter.passes(s) && s.marked == (filter.name == dangerFilter) {
				filters = append(filters, filter.name)
			}
		}
		for _, k := range order.cases {
			ids = append(ids, k.id)
		}
		f(filters, ids)
	})
}

// ByUrgency returns the wanted cases in the order of a Worklist.
func (l Listing) ByUrgency(wanted func(domain.CaseID) bool) []domain.CaseID {
	var places []listPlace
	l.index.eachSighting(l.by, l.Dangers, func(s sighting, order caseOrder) {
		for _, k := range order.cases {
			if !s.marked && wanted(k.id) {
				places = append(places, order.place(k))
			}
		}
	})
	slices.SortFunc(places, listPlace.compare)
	ids := make([]domain.CaseID, len(places))
	for i, at := range places {
		ids[i] = at.id
	}
	return ids
}
