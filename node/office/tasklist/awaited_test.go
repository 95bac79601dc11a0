package tasklist_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
)

func TestAPageLearnsWhoIsWaitedFor(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	expect := func(waiting bool, names ...string) {
		t.Helper()
		got, does, err := b.Awaited(t.Context(), tasklist.ToSign, "/rujukan/disiapkan/p1")
		if err != nil || does != waiting || !slices.Equal(got, names) {
			t.Errorf("it waits: %t, for %v (%v); want %t, %v", does, got, err, waiting, names)
		}
	}
	head := map[string]any{"id": user(domain.Head), "name": "Hartono", "roles": []domain.Role{domain.Head}, "password": "x"}
	b.put(table.Users, "", string(user(domain.Head)), head)
	expect(false)
	b.put(table.Prepared, "c1", "p1", referral.Draft{ID: "p1", Case: "c1", State: referral.PreparedWaiting, Changed: now})
	expect(true, "Hartono")
	head["disabled"] = true
	b.put(table.Users, "", string(user(domain.Head)), head)
	expect(true)
}
