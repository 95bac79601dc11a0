package report_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
)

func TestHouseholdsAreCountedWithTheirMembers(t *testing.T) {
	w := newWorld(t)
	c := w.serve(w.open("P", "1980", domain.Intake{}))
	w.figure("2026-01", "nik.none", 1)
	for _, m := range []care.HouseholdMember{
		{Role: "child", Since: "2026-01-31", Until: "2026-04-01"},
		{Role: "resident", Persons: 30, Since: "2026-02-01", Until: "2026-03-31"},
	} {
		w.put(func(tx domain.Tx) error { return tx.Put(table.Members, string(c.ID), w.id(), recordOf(m)) })
	}
	w.figure("2026-01", "nik.none", 0)
	for month, want := range map[report.Month][3]float64{"2026-01": {1, 0, 1}, "2026-02": {0, 1, 31}, "2026-03": {1, 0, 1}, "2026-04": {}} {
		for i, code := range []string{"close.families", "close.communities", "close.members"} {
			w.figure(month, code, want[i])
		}
	}
}

func TestCasesSettledOnTheSpotAreCounted(t *testing.T) {
	w := newWorld(t)
	c := w.open("P", "1980", domain.Intake{})
	c.State, c.Reason, c.Ended = domain.Closed, domain.EndedHere, w.now
	w.put(func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) })
	w.figure("2026-01", "settled", 1)
	w.figure("2026-02", "settled", 0)
}
