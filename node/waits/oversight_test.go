package waits_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/waits"
)

func TestTheAuditorHearsOfMissedDeadlines(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	due := now.Add(time.Hour)
	b.put(table.BreakGlass, "c1", "x", access.Glass{ID: "x", Due: due})
	b.put(table.Requests, "c1", "x", access.SubjectRequest{ID: "x", Due: due.Add(time.Minute)})
	b.put(table.Incidents, "", "x", access.Breach{ID: "x", Due: due.Add(2 * time.Minute)})
	want := func(when string, kinds ...string) {
		t.Helper()
		if got := b.told()[casework.Auditor]; !slices.Equal(got, kinds) {
			t.Errorf("%s the auditor reads %v, want %v", when, got, kinds)
		}
	}
	want("before the deadlines")
	b.now = due.Add(time.Hour)
	want("after them", "overdue judge", "overdue asked", "overdue tell")
	b.put(table.BreakGlass, "c1", "x", access.Glass{ID: "x", Due: due, Verdict: access.Justified})
	b.put(table.Incidents, "", "x", access.Breach{ID: "x", Due: due, ToldAgency: now, ToldPeople: now})
	want("once two are done", "overdue asked")
}

func TestAnAccountWaitsUntilItIsSetUp(t *testing.T) {
	b := newBalai(t)
	for _, u := range []casework.User{{Unclaimed: true}, {}, {Unclaimed: true}, {Unclaimed: true, Disabled: true}} {
		u.ID = "new"
		b.put(table.Users, "", "new", u)
		told := b.told()
		waits := slices.Equal(told[casework.AdminIT], []string{waits.ToSetUp})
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
		ID: id, User: user(casework.DPO), Scopes: []access.Scope{access.ScopeRead}, Created: now, Expires: now.Add(time.Hour),
	})
	by := casework.Actor{User: user(casework.DPO), Roles: []casework.Role{casework.DPO}, Token: id}
	for _, more := range []bool{false, true} {
		page, err := b.Errands(t.Context(), by, waits.ErrandQuery{})
		if err != nil || len(page.Items) > 0 || page.Partial != more {
			t.Errorf("more waits: %t; the token reads %+v, %v", more, page, err)
		}
		b.put(table.Incidents, "", "x", access.Breach{ID: "x"})
	}
}
