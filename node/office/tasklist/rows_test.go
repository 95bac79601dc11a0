package tasklist_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
)

func TestSixHundredUnassignedCasesAreOneRow(t *testing.T) {
	b := newBalai(t)
	for i := range 605 {
		b.open(fmt.Sprint("c", i), func(c *domain.Case) {
			c.Lead = ""
			if i >= 600 {
				c.Urgency = domain.Within24h
			}
		})
	}
	rows := b.day(domain.Supervisor).Rows
	if len(rows) != 6 || rows[4].Group != "" || rows[4].Part != tasklist.PartFirst || rows[5].Count != 600 {
		t.Fatalf("want five emergencies and one folded row: %+v", rows)
	}
	by := domain.Actor{User: user(domain.Supervisor), Roles: []domain.Role{domain.Supervisor}, Unit: "anak"}
	seen := map[domain.CaseID]bool{}
	for q, more := (tasklist.TaskQuery{Group: rows[5].Group}), true; more; more = q.Cursor != "" {
		page, err := b.TaskItems(t.Context(), by, q)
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
		b.open(fmt.Sprint("c", i), func(c *domain.Case) { c.By = user(domain.FrontDesk) })
	}
	by := domain.Actor{User: user(domain.FrontDesk), Roles: []domain.Role{domain.FrontDesk}}
	page, err := b.TaskItems(t.Context(), by, tasklist.TaskQuery{Group: tasklist.GroupNews, Limit: 10})
	if total := b.day(domain.FrontDesk).NewsTotal; err != nil || total != 12 || len(page.Items) != 10 || page.More != 2 {
		t.Errorf("%d in all, %d listed and %d more: %v", total, len(page.Items), page.More, err)
	}
}
