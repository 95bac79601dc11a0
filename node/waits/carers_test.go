package waits_test

import (
	"errors"
	"slices"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
)

// TestWhoIsProposed asks who could look after somebody who comes: whoever knows them, then
// the unit that has such cases, and there whoever has least to do. Nobody who has left.
func TestWhoIsProposed(t *testing.T) {
	b := newBalai(t)
	for id, u := range map[string]map[string]any{
		"ratna": {"unit": "anak"}, "budi": {"unit": "anak"}, "sari": {"unit": "lansia"}, "gone": {"unit": "anak", "disabled": true}, "new": {"unit": "anak", "password": ""},
	} {
		row := map[string]any{"id": id, "name": id, "roles": []casework.Role{casework.Worker}, "password": "x"}
		for k, v := range u {
			row[k] = v
		}
		b.put(table.Users, "", id, row)
	}
	led := func(lead casework.UserID, cluster string) func(*casework.Case) {
		return func(c *casework.Case) { c.Lead, c.Cluster = lead, cluster }
	}
	b.open("c2", led("ratna", "anak"))
	b.open("c3", led("ratna", "anak"))
	b.open("c4", led("budi", "anak"))
	b.open("c5", led(user(casework.Worker), "anak"))
	b.open("c6", led(user(casework.Worker), "anak"))
	b.open("c7", func(c *casework.Case) { c.Lead, c.State = "budi", casework.Closed })
	head := casework.Actor{User: user(casework.Head), Roles: []casework.Role{casework.Head}}
	proposed := func() (ids []casework.UserID) {
		t.Helper()
		list, err := b.Carers(t.Context(), head, "h1")
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range list {
			ids = append(ids, c.ID)
		}
		return ids
	}
	b.put(table.Correspondence, "h1", "h1", map[string]any{"summary": referral.Summary{Cluster: "anak", Secrecy: &[]casework.Secrecy{}}})
	h := map[string]any{"id": "h1", "box": referral.In, "stage": "offered", "held": "h1"}
	b.put(table.Handoffs, "", "h1", h)
	want := []casework.UserID{"budi", user(casework.Worker), "ratna", "sari", user(casework.Supervisor), "new"}
	if got := proposed(); !slices.Equal(got, want) {
		t.Errorf("proposed are %v, want %v", got, want)
	}
	h["worker"] = "sari" // chosen when the offer was accepted
	b.put(table.Handoffs, "", "h1", h)
	if got := proposed(); got[0] != "sari" {
		t.Errorf("chosen was sari, proposed are %v", got)
	}
	b.open("c8", func(c *casework.Case) { c.Lead, c.State = "ratna", casework.HandedOver })
	h["worker"], h["case"] = "", "c8" // the person comes back
	b.put(table.Handoffs, "", "h1", h)
	if got := proposed(); got[0] != "ratna" {
		t.Errorf("ratna had the person before, proposed are %v", got)
	}
	if _, err := b.Carers(t.Context(), casework.Actor{User: "x", Roles: []casework.Role{casework.FrontDesk}}, "h1"); !errors.Is(err, casework.Forbidden) {
		t.Errorf("the counter asks: %v", err)
	}
	if _, err := b.Carers(t.Context(), head, "h2"); !errors.Is(err, casework.NotFound) {
		t.Errorf("of a handoff that is not there: %v", err)
	}
}
