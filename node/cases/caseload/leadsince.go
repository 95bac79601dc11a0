package caseload

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// LeadSince returns when a case was last given to a worker, or zero if that never happened.
func LeadSince(tx domain.Tx, id domain.CaseID) (since time.Time, _ error) {
	rows, err := stored.Rows[stepRow](tx, table.Steps, id)
	for _, r := range rows {
		if r.NewLead {
			since = later(since, r.At)
		}
	}
	return since, err
}
