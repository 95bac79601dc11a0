package caseload

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// LeadSince returns when a case was last given to a worker, or zero if that never happened.
func LeadSince(tx casework.Tx, id casework.CaseID) (since time.Time, _ error) {
	rows, err := stored.Rows[stepRow](tx, table.Steps, id)
	for _, r := range rows {
		if r.NewLead {
			since = later(since, r.At)
		}
	}
	return since, err
}
