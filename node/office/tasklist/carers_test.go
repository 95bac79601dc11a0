package tasklist_test

import (
	"errors"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// TestWhoIsProposed asks who could look after somebody who comes: whoever knows them, then
// the unit that has such cases, and there whoever has least to do. Nobody who has left.
func TestWhoIsProposed(t *testing.T) {
	b := newBalai(t)
	for id, u := range map[string]map[string]any{
		"ratna": {"unit": "anak"}, "budi": {"unit": "anak"}, "sari": {"unit": "lansia"}, "gone": {"unit": "anak", "disabled": true}, "new": {"unit": "anak", "password": ""},
	} {
		row := map[string]any{"id": id, "name": id, "roles": []domain.Role{domain.Worker}, "password": "x"}
		for k, v := range u {
			row[k] = v
		}
		b.put(table.Users, "", id, row)
	}
	led := func(lead domain.UserID, cluster string) func(*domain.Case) {
		return func(c *domain.Case) { c.Lead, c.Cluster = lead, cluster }
	}
	b.open("c2", led("ratna", "anak"))
	b.open("c3", led("ratna", "anak"))
	b.open("c4", led("budi", "anak"))
	b.open("c5", led(user(domain.Worker), "anak"))
	b.open("c6", led(user(domain.Worker), "anak"))
	b.open("c7", func(c *domain.Case) { c.Lead, c.State = "budi", domain.Closed })
	head := domain.Actor{User: user(domain.Head), Roles: []domain.Role{domain.Head}}
	proposed := func() (ids []domain.UserID) {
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
	b.put(table.Correspondence, "h1", "h1",
		map[string]any{"summary": referral.Summary{Cluster: "anak", Confidentiality: &[]domain.ConfidentialityGroup{}}})
	h := map[string]any{"id": "h1", "box": referral.In, "stage": "offered", "held": "h1"}
	b.put(table.Handoffs, "", "h1", h)
	want := []domain.UserID{"budi", user(domain.Worker), "ratna", "sari", user(domain.Supervisor), "new"}
	if got := proposed(); !slices.Equal(got, want) {
		t.Errorf("proposed are %v, want %v", got, want)
	}
	h["worker"] = "sari" // chosen when the offer was accepted
	b.put(table.Handoffs, "", "h1", h)
	if got := proposed(); got[0] != "sari" {
		t.Errorf("chosen was sari, proposed are %v", got)
	}
	b.open("c8", func(c *domain.Case) { c.Lead, c.State = "ratna", domain.HandedOver })
	h["worker"], h["case"] = "", "c8" // the person comes back
	b.put(table.Handoffs, "", "h1", h)
	if got := proposed(); got[0] != "ratna" {
		t.Errorf("ratna had the person before, proposed are %v", got)
	}
	if _, err := b.Carers(t.Context(), domain.Actor{User: "x", Roles: []domain.Role{domain.FrontDesk}}, "h1"); !errors.Is(err, domain.Forbidden) {
		t.Errorf("the counter asks: %v", err)
	}
	if _, err := b.Carers(t.Context(), head, "h2"); !errors.Is(err, domain.NotFound) {
		t.Errorf("of a handoff that is not there: %v", err)
	}
}
