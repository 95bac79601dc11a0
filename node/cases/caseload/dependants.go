package caseload

import (
	"context"
	"slices"

	"serasi/node/cases/caseload/internal/dependants"
	"serasi/node/domain"
)

// StayBehind returns the relatives who are in the care of this balai, as far as by may read their
// cases: they stay if the person is handed over.
func (cs *Cases) StayBehind(ctx context.Context, by domain.Actor, id domain.CaseID) ([]Relative, error) {
	list, err := cs.Relatives(ctx, by, id)
	return slices.DeleteFunc(list, func(r Relative) bool { return !r.staysOn(cs.cfg.Today()) }), err
}

func (r Relative) staysOn(day domain.Day) bool {
	return r.Stands == RelativeHere && r.holdsOn(day) // the first kind lasts longest
}

func (f *caseTx) dependants() dependants.Notifier {
	return dependants.Notifier{File: f, RelationsOn: relationsOn}
}

func relationsOn(tx domain.Tx, id domain.CaseID, day domain.Day) (list []dependants.Relation, _ error) {
	rows, err := RelationsTable.Rows(tx, id)
	for _, r := range rows {
		list = append(list, dependants.Relation{Other: r.Other, Kind: r.Kind, Holds: r.holdsOn(day)})
	}
	return list, err
}
