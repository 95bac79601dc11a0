package waits_test

import (
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/internal/merger"
	"serasi/node/waits"
)

func TestAMergerIsTheHeadsTaskUntilItIsApproved(t *testing.T) {
	b := newBalai(t)
	for _, role := range []casework.Role{casework.Head, casework.AdminIT} {
		n := access.Notice{ID: "1", To: user(role), Kind: access.NoticeMerger, At: now}
		b.put(table.Notices, casework.NodeOwner, string(n.To)+" 1", n)
	}
	taskOf := func(role casework.Role) (found []waits.Errand) {
		for _, e := range b.asks(role) {
			if e.Kind == waits.MergerToApprove || e.Kind == waits.ToKnow+access.NoticeMerger {
				found = append(found, e)
			}
		}
		return found
	}
	store := func(field string, value any) {
		b.put(table.Settings, casework.NodeOwner, merger.SettingsRow, []map[string]any{{"from": "MGL", "to": "SRK", field: value}})
	}
	for field, value := range map[string]any{"approved": now, "done": true} {
		store("done", false)
		if got := taskOf(casework.Head); len(got) != 1 || got[0].Kind != waits.MergerToApprove || got[0].Acknowledge {
			t.Errorf("the head has %+v", got)
		}
		if got := taskOf(casework.AdminIT); len(got) != 1 || !got[0].Acknowledge {
			t.Errorf("the IT admin has %+v", got)
		}
		store(field, value)
		if got := taskOf(casework.Head); len(got) > 0 {
			t.Errorf("%s, and the head still has %+v", field, got)
		}
	}
}
