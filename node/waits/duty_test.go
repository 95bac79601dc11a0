package waits_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/waits"
)

// The team of a case from before categories made it secret reads that the head has yet to
// decide.
func TestTheTeamReadsWhoDecides(t *testing.T) {
	b := newBalai(t)
	b.open("c1", func(c *casework.Case) { c.PPKS = []string{"16"} })
	page, err := b.Errands(t.Context(), casework.Actor{User: user(casework.Worker), Roles: []casework.Role{casework.Worker}}, waits.ErrandQuery{Case: "c1"})
	if err != nil || len(page.Items) != 1 || page.Items[0].Kind != waits.ToClass || !slices.Equal(page.Items[0].Roles, []casework.Role{casework.Head}) {
		t.Errorf("%+v, %v", page.Items, err)
	}
}

// A secret case that nobody looks after stands on the page of the head and of whoever is
// on duty, on top if it is urgent, with initials and nothing of what it is about.
func TestWhoIsOnDuty(t *testing.T) {
	b := newBalai(t)
	b.open("c1", func(c *casework.Case) {
		c.Lead, c.By, c.Secrecy, c.PPKS, c.Urgency = "", user(casework.FrontDesk), []casework.Secrecy{casework.SecretHIV}, []string{"16"}, casework.Within24h
	})
	b.put(table.Persons, "c1", "p", casework.Person{ID: "p", Claims: []casework.Claim{{Kind: casework.ClaimName, Value: "Siti Aminah"}}})
	b.open("c2", func(c *casework.Case) { c.Lead, c.Unit, c.Opened = "", "lansia", now.AddDate(0, 0, -9) })
	told := func(by casework.Role) []casework.Role {
		t.Helper()
		list, err := b.Told(t.Context(), casework.Actor{User: user(by), Roles: []casework.Role{by}}, "c1")
		if err != nil {
			t.Fatal(err)
		}
		var roles []casework.Role
		for _, c := range list {
			roles = append(roles, c.Roles...)
		}
		return roles
	}
	if list := b.asks(casework.Worker); len(list) != 0 {
		t.Errorf("a worker who is not on duty reads %+v", list)
	}
	if got := told(casework.FrontDesk); !slices.Equal(got, []casework.Role{casework.Head}) {
		t.Errorf("without anybody on duty %v are told", got)
	}
	b.put(table.Settings, "", "duty", access.Duty{Users: []casework.UserID{user(casework.Worker), "gone"}})
	if got := told(casework.FrontDesk); !slices.Equal(got, []casework.Role{casework.Worker, casework.Head}) {
		t.Errorf("told are %v", got)
	}
	b.open("c4", func(c *casework.Case) { c.Urgency = casework.Within24h })
	b.put(table.Prepared, "c4", "x", referral.Prepared{ // urgent as well, and waits for longer
		ID: "x", State: referral.PreparedWaiting, Case: "c4", By: user(casework.Worker), Changed: now.Add(-10 * time.Hour), What: referral.NewPrepared{Offer: &referral.NewOffer{}},
	})
	for r, n := range map[casework.Role]int{casework.Worker: 2, casework.Head: 4} { // the head also has last month to sign
		list := b.asks(r)
		if len(list) != n {
			t.Fatalf("the %s has %+v", r, list)
		}
		e := list[0]
		if !e.Secret || e.Name != "S. A." || e.Urgency != casework.Within24h || e.Path != "/kasus/c1/piket" || e.Words != "" || len(e.Groups) != 0 {
			t.Errorf("on top the %s reads %+v", r, e)
		}
		by := casework.Actor{User: user(r), Roles: []casework.Role{r}}
		if page, err := b.Errands(t.Context(), by, waits.ErrandQuery{Case: "c1"}); err != nil || len(page.Items) != 1 || page.Items[0].Name != "S. A." {
			t.Errorf("of the case alone the %s reads %+v, %v", r, page.Items, err)
		}
	}
	if list := b.asks(casework.Supervisor); len(list) != 0 {
		t.Errorf("the supervisor of another unit, without a grant, reads %+v", list)
	}
	stranger := casework.Actor{User: user(casework.Supervisor), Roles: []casework.Role{casework.Supervisor}}
	var refusals []string
	for _, id := range []casework.CaseID{"c1", "unknown"} {
		if list, err := b.Told(t.Context(), stranger, id); list != nil || err != nil {
			t.Errorf("who did not bring %s asks who was told: %v, %v", id, list, err)
		}
		_, err := b.Errands(t.Context(), stranger, waits.ErrandQuery{Case: id})
		if !errors.Is(err, casework.NotFound) {
			t.Fatalf("a stranger asks what waits in %s: %v", id, err)
		}
		refusals = append(refusals, err.Error())
	}
	if refusals[0] != refusals[1] {
		t.Errorf("a secret case can be told from an unknown one: %q", refusals)
	}
	b.open("c3", func(c *casework.Case) {
		c.Lead, c.By, c.Secrecy = "", user(casework.Supervisor), []casework.Secrecy{casework.SecretHIV}
	})
	if list := b.asks(casework.Supervisor); len(list) != 1 || list[0].Secret || list[0].Path != "/kasus/c3/tugaskan" {
		t.Errorf("of a secret case that they typed the supervisor reads %+v", list)
	}
	b.open("c1", func(c *casework.Case) {
		c.By, c.Secrecy = user(casework.FrontDesk), []casework.Secrecy{casework.SecretHIV}
	})
	if got := told(casework.FrontDesk); !slices.Equal(got, []casework.Role{casework.Worker}) {
		t.Errorf("of a case with a worker %v are told", got)
	}
}
