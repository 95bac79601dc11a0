package tasklist_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/merger"
)

func TestAMergerIsTheHeadsTaskUntilItIsApproved(t *testing.T) {
	b := newBalai(t)
	for _, role := range []domain.Role{domain.Head, domain.AdminIT} {
		n := access.Notice{ID: "1", To: user(role), Kind: access.NoticeMerger, At: now}
		b.put(table.Notices, domain.NodeOwner, string(n.To)+" 1", n)
	}
	taskOf := func(role domain.Role) (found []todo.TaskItem) {
		for _, e := range b.asks(role) {
			if e.Kind == merger.MergerToApprove || e.Kind == tasklist.ToKnow+access.NoticeMerger {
				found = append(found, e)
			}
		}
		return found
	}
	store := func(field string, value any) {
		b.put(table.Settings, domain.NodeOwner, merger.SettingsRow.ID, []map[string]any{{"from": "MGL", "to": "SRK", field: value}})
	}
	for field, value := range map[string]any{"approved": now, "done": true} {
		store("done", false)
		if got := taskOf(domain.Head); len(got) != 1 || got[0].Kind != merger.MergerToApprove || got[0].Acknowledge {
			t.Errorf("the head has %+v", got)
		}
		if got := taskOf(domain.AdminIT); len(got) != 1 || !got[0].Acknowledge {
			t.Errorf("the IT admin has %+v", got)
		}
		store(field, value)
		if got := taskOf(domain.Head); len(got) > 0 {
			t.Errorf("%s, and the head still has %+v", field, got)
		}
	}
}
