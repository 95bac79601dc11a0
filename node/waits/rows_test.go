package waits_test

import (
	"fmt"
	"testing"

	"serasi/node/casework"
	"serasi/node/waits"
)

func TestSixHundredUnassignedCasesAreOneRow(t *testing.T) {
	b := newBalai(t)
	for i := range 605 {
		b.open(fmt.Sprint("c", i), func(c *casework.Case) {
			c.Lead = ""
			if i >= 600 {
				c.Urgency = casework.Within24h
			}
		})
	}
	rows := b.day(casework.Supervisor).Rows
	if len(rows) != 6 || rows[4].Group != "" || rows[4].Part != waits.PartFirst || rows[5].Count != 600 {
		t.Fatalf("want five emergencies and one folded row: %+v", rows)
	}
	by := casework.Actor{User: user(casework.Supervisor), Roles: []casework.Role{casework.Supervisor}, Unit: "anak"}
	seen := map[casework.CaseID]bool{}
	for q, more := (waits.ErrandQuery{Group: rows[5].Group}), true; more; more = q.Cursor != "" {
		page, err := b.Errands(t.Context(), by, q)
		if err != nil || page.Total != 600 {
			t.Fatalf("a page of %d: %v", page.Total, err)
		}
		for _, e := range page.Items {
			seen[e.Case] = true
		}
		q.Cursor = page.Next
	}
	if len(seen) != 600 {
		t.Errorf("the row leads to %d cases", len(seen))
	}
}

func TestNewsBeyondTheFirstIsCountedAndListed(t *testing.T) {
	b := newBalai(t)
	for i := range 12 {
		b.open(fmt.Sprint("c", i), func(c *casework.Case) { c.By = user(casework.FrontDesk) })
	}
	by := casework.Actor{User: user(casework.FrontDesk), Roles: []casework.Role{casework.FrontDesk}}
	page, err := b.Errands(t.Context(), by, waits.ErrandQuery{Group: waits.GroupNews, Limit: 10})
	if total := b.day(casework.FrontDesk).NewsTotal; err != nil || total != 12 || len(page.Items) != 10 || page.More != 2 {
		t.Errorf("%d in all, %d listed and %d more: %v", total, len(page.Items), page.More, err)
	}
}
