package caseload

import (
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/dependants"
)

// StayBehind returns the relatives who are in the care of this balai, as far as by may read their
// cases: they stay if the person is handed over.
func (cs *Cases) StayBehind(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Relative, error) {
	list, err := cs.Relatives(ctx, by, id)
	return slices.DeleteFunc(list, func(r Relative) bool { return !r.staysOn(cs.cfg.Today()) }), err
}

func (r Relative) staysOn(day casework.Day) bool {
	return r.Stands == RelativeHere && r.holdsOn(day) // the first kind lasts longest
}

func (f *caseTx) dependants() dependants.Notifier {
	return dependants.Notifier{File: f.file(), RelationsOn: relationsOn}
}

func relationsOn(tx casework.Tx, id casework.CaseID, day casework.Day) (list []dependants.Relation, _ error) {
	rows, err := stored.Rows[Relation](tx, table.Relations, id)
	for _, r := range rows {
		list = append(list, dependants.Relation{Other: r.Other, Kind: r.Kind, Holds: r.holdsOn(day)})
	}
	return list, err
}
