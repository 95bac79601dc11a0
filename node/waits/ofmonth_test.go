package waits_test

import (
	"slices"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/waits"
)

func TestAMonthThatHasEndedWaitsForTheHead(t *testing.T) {
	b := newBalai(t)
	asked := func(role casework.Role, want ...string) {
		t.Helper()
		var months []string
		for _, e := range b.asks(role) {
			if e.Kind == waits.MonthToSign && e.Path == "/laporan/"+e.Words {
				months = append(months, e.Words)
			}
		}
		if !slices.Equal(months, want) {
			t.Errorf("the %s is asked for %v, want %v", role, months, want)
		}
	}
	b.open("c1")
	asked(casework.Head) // the balai began this month
	b.open("c2", func(c *casework.Case) { c.Opened = now.AddDate(-2, 0, 0) })
	asked(casework.Head, "2026-02")
	asked(casework.Supervisor)
	b.put(table.Reports, casework.NodeOwner, "2026-02", struct{}{})
	asked(casework.Head)
	b.now = now.AddDate(0, 2, 0)
	asked(casework.Head, "2026-03", "2026-04") // what was left out does not go away
}
