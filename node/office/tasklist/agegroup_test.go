package tasklist_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
)

func TestTheChipsCountByAgeToo(t *testing.T) {
	b := newBalai(t)
	for id, born := range map[string]time.Time{
		"old": now.AddDate(-70, 0, 0), "almost": now.AddDate(-60, 0, 3), "adult": now.AddDate(-30, 0, 0), "teen": now.AddDate(-18, 0, 3),
	} {
		b.open(id, func(c *domain.Case) { c.Cluster = "disabilitas" })
		claim := domain.IdentityDetail{Kind: domain.DetailBorn, Value: born.Format(time.DateOnly), Standing: domain.Stated}
		b.put(table.Persons, id, "p", domain.Person{ID: "p", Cases: []domain.CaseID{domain.CaseID(id)}, Claims: []domain.IdentityDetail{claim}})
	}
	head := domain.Actor{User: user(domain.Head), Roles: []domain.Role{domain.Head}}
	for _, want := range []map[string]int{{"elderly": 1, "children": 1}, {"elderly": 2, "children": 0}} {
		for filter, n := range want {
			if list, err := b.Worklist(t.Context(), head, tasklist.WorklistQuery{Filter: filter}); err != nil || list.Total != n {
				t.Errorf("%s: %s counts %d, want %d (%v)", b.now, filter, list.Total, n, err)
			}
		}
		b.now = b.now.AddDate(0, 0, 5) // past two birthdays
	}
}
