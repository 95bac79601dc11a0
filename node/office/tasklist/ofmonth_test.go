package tasklist_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
)

func TestAMonthThatHasEndedWaitsForTheHead(t *testing.T) {
	b := newBalai(t)
	asked := func(role domain.Role, want ...string) {
		t.Helper()
		var months []string
		for _, e := range b.asks(role) {
			if e.Kind == tasklist.MonthToSign && e.Path == "/laporan/"+e.Words {
				months = append(months, e.Words)
			}
		}
		if !slices.Equal(months, want) {
			t.Errorf("the %s is asked for %v, want %v", role, months, want)
		}
	}
	b.open("c1")
	asked(domain.Head) // the balai began this month
	b.open("c2", func(c *domain.Case) { c.Opened = now.AddDate(-2, 0, 0) })
	asked(domain.Head, "2026-02")
	asked(domain.Supervisor)
	b.put(table.Reports, domain.NodeOwner, "2026-02", struct{}{})
	asked(domain.Head)
	b.now = now.AddDate(0, 2, 0)
	asked(domain.Head, "2026-03", "2026-04") // what was left out does not go away
}
