package caseload

import (
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
)

// LeadSince returns when a case was last given to a worker, or zero if that never happened.
func LeadSince(tx domain.Tx, id domain.CaseID) (since time.Time, _ error) {
	rows, err := timeline.StepsTable.Rows(tx, id)
	for _, r := range rows {
		if r.NewLead {
			since = later(since, r.At)
		}
	}
	return since, err
}
