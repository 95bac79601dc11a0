package tasklist_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
)

func TestTheAuditorHearsOfMissedDeadlines(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	due := now.Add(time.Hour)
	b.put(table.BreakGlass, "c1", "x", access.Glass{ID: "x", Due: due})
	b.put(table.Requests, "c1", "x", privacy.SubjectRequest{ID: "x", Due: due.Add(time.Minute)})
	b.put(table.Incidents, "", "x", privacy.Breach{ID: "x", Due: due.Add(2 * time.Minute)})
	want := func(when string, kinds ...string) {
		t.Helper()
		if got := b.told()[domain.Auditor]; !slices.Equal(got, kinds) {
			t.Errorf("%s the auditor reads %v, want %v", when, got, kinds)
		}
	}
	want("before the deadlines")
	b.now = due.Add(time.Hour)
	want("after them", "overdue judge", "overdue asked", "overdue tell")
	b.put(table.BreakGlass, "c1", "x", access.Glass{ID: "x", Due: due, Verdict: access.Justified})
	b.put(table.Incidents, "", "x", privacy.Breach{ID: "x", Due: due, ToldAgency: now, ToldPeople: now})
	want("once two are done", "overdue asked")
}

func TestAnAccountWaitsUntilItIsSetUp(t *testing.T) {
	b := newBalai(t)
	for _, u := range []domain.User{{Unclaimed: true}, {}, {Unclaimed: true}, {Unclaimed: true, Disabled: true}} {
		u.ID = "new"
		b.put(table.Users, "", "new", u)
		told := b.told()
		waits := slices.Equal(told[domain.AdminIT], []string{tasklist.ToSetUp})
		if waits != (u.Unclaimed && !u.Disabled) || len(told) > 1 {
			t.Errorf("%+v: %v", u, told)
		}
	}
}

// A token that may only read is not shown what its owner has to do, and is told so.
func TestANarrowTokenIsToldThatMoreWaits(t *testing.T) {
	b := newBalai(t)
	const id = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
	b.put(table.Tokens, "", id, access.Token{
		ID: id, User: user(domain.DPO), Scopes: []access.Scope{access.ScopeRead}, Created: now, Expires: now.Add(time.Hour),
	})
	by := domain.Actor{User: user(domain.DPO), Roles: []domain.Role{domain.DPO}, Token: id}
	for _, more := range []bool{false, true} {
		page, err := b.TaskItems(t.Context(), by, tasklist.TaskQuery{})
		if err != nil || len(page.Items) > 0 || page.Partial != more {
			t.Errorf("more waits: %t; the token reads %+v, %v", more, page, err)
		}
		b.put(table.Incidents, "", "x", privacy.Breach{ID: "x"})
	}
}
