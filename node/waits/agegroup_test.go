package waits_test

import (
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/waits"
)

func TestTheChipsCountByAgeToo(t *testing.T) {
	b := newBalai(t)
	for id, born := range map[string]time.Time{
		"old": now.AddDate(-70, 0, 0), "almost": now.AddDate(-60, 0, 3), "adult": now.AddDate(-30, 0, 0), "teen": now.AddDate(-18, 0, 3),
	} {
		b.open(id, func(c *casework.Case) { c.Cluster = "disabilitas" })
		claim := casework.Claim{Kind: casework.ClaimBorn, Value: born.Format(time.DateOnly), Standing: casework.Stated}
		b.put(table.Persons, id, "p", casework.Person{ID: "p", Cases: []casework.CaseID{casework.CaseID(id)}, Claims: []casework.Claim{claim}})
	}
	head := casework.Actor{User: user(casework.Head), Roles: []casework.Role{casework.Head}}
	for _, want := range []map[string]int{{"elderly": 1, "children": 1}, {"elderly": 2, "children": 0}} {
		for filter, n := range want {
			if list, err := b.Worklist(t.Context(), head, waits.WorklistQuery{Filter: filter}); err != nil || list.Total != n {
				t.Errorf("%s: %s counts %d, want %d (%v)", b.now, filter, list.Total, n, err)
			}
		}
		b.now = b.now.AddDate(0, 0, 5) // past two birthdays
	}
}
