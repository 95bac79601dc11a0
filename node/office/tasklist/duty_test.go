package tasklist_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
)

// The team of a case from before categories made it secret reads that the head has yet to
// decide.
func TestTheTeamReadsWhoDecides(t *testing.T) {
	b := newBalai(t)
	b.open("c1", func(c *domain.Case) { c.PPKS = []string{"16"} })
	page, err := b.TaskItems(t.Context(), domain.Actor{User: user(domain.Worker), Roles: []domain.Role{domain.Worker}},
		tasklist.TaskQuery{Case: "c1"})
	if err != nil || len(page.Items) != 1 || page.Items[0].Kind != tasklist.ToClass || !slices.Equal(page.Items[0].Roles, []domain.Role{domain.Head}) {
		t.Errorf("%+v, %v", page.Items, err)
	}
}

// A secret case that nobody looks after stands on the page of the head and of whoever is
// on duty, on top if it is urgent, with initials and nothing of what it is about.
func TestWhoIsOnDuty(t *testing.T) {
	b := newBalai(t)
	b.open("c1", func(c *domain.Case) {
		c.Lead, c.By, c.Confidentiality, c.PPKS, c.Urgency = "", user(domain.FrontDesk), []domain.ConfidentialityGroup{domain.SecretHIV}, []string{"16"}, domain.Within24h
	})
	b.put(table.Persons, "c1", "p", domain.Person{ID: "p", Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Siti Aminah"}}})
	b.open("c2", func(c *domain.Case) { c.Lead, c.Unit, c.Opened = "", "lansia", now.AddDate(0, 0, -9) })
	told := func(by domain.Role) []domain.Role {
		t.Helper()
		list, err := b.Told(t.Context(), domain.Actor{User: user(by), Roles: []domain.Role{by}}, "c1")
		if err != nil {
			t.Fatal(err)
		}
		var roles []domain.Role
		for _, c := range list {
			roles = append(roles, c.Roles...)
		}
		return roles
	}
	if list := b.asks(domain.Worker); len(list) != 0 {
		t.Errorf("a worker who is not on duty reads %+v", list)
	}
	if got := told(domain.FrontDesk); !slices.Equal(got, []domain.Role{domain.Head}) {
		t.Errorf("without anybody on duty %v are told", got)
	}
	b.put(table.Settings, "", "duty", access.Duty{Users: []domain.UserID{user(domain.Worker), "gone"}})
	if got := told(domain.FrontDesk); !slices.Equal(got, []domain.Role{domain.Worker, domain.Head}) {
		t.Errorf("told are %v", got)
	}
	b.open("c4", func(c *domain.Case) { c.Urgency = domain.Within24h })
	b.put(table.Prepared, "c4", "x", referral.Draft{ // urgent as well, and waits for longer
		ID: "x", State: referral.PreparedWaiting, Case: "c4", By: user(domain.Worker), Changed: now.Add(-10 * time.Hour),
		What: referral.NewDraft{Offer: &referral.NewOffer{}},
	})
	for r, n := range map[domain.Role]int{domain.Worker: 2, domain.Head: 4} { // the head also has last month to sign
		list := b.asks(r)
		if len(list) != n {
			t.Fatalf("the %s has %+v", r, list)
		}
		e := list[0]
		if !e.Secret || e.Name != "S. A." || e.Urgency != domain.Within24h || e.Path != "/kasus/c1/piket" || e.Words != "" || len(e.Groups) != 0 {
			t.Errorf("on top the %s reads %+v", r, e)
		}
		by := domain.Actor{User: user(r), Roles: []domain.Role{r}}
		if page, err := b.TaskItems(t.Context(), by, tasklist.TaskQuery{Case: "c1"}); err != nil ||
			len(page.Items) != 1 || page.Items[0].Name != "S. A." {
			t.Errorf("of the case alone the %s reads %+v, %v", r, page.Items, err)
		}
	}
	if list := b.asks(domain.Supervisor); len(list) != 0 {
		t.Errorf("the supervisor of another unit, without a grant, reads %+v", list)
	}
	stranger := domain.Actor{User: user(domain.Supervisor), Roles: []domain.Role{domain.Supervisor}}
	var refusals []string
	for _, id := range []domain.CaseID{"c1", "unknown"} {
		if list, err := b.Told(t.Context(), stranger, id); list != nil || err != nil {
			t.Errorf("who did not bring %s asks who was told: %v, %v", id, list, err)
		}
		_, err := b.TaskItems(t.Context(), stranger, tasklist.TaskQuery{Case: id})
		if !errors.Is(err, domain.NotFound) {
			t.Fatalf("a stranger asks what waits in %s: %v", id, err)
		}
		refusals = append(refusals, err.Error())
	}
	if refusals[0] != refusals[1] {
		t.Errorf("a secret case can be told from an unknown one: %q", refusals)
	}
	b.open("c3", func(c *domain.Case) {
		c.Lead, c.By, c.Confidentiality = "", user(domain.Supervisor), []domain.ConfidentialityGroup{domain.SecretHIV}
	})
	if list := b.asks(domain.Supervisor); len(list) != 1 || list[0].Secret || list[0].Path != "/kasus/c3/tugaskan" {
		t.Errorf("of a secret case that they typed the supervisor reads %+v", list)
	}
	b.open("c1", func(c *domain.Case) {
		c.By, c.Confidentiality = user(domain.FrontDesk), []domain.ConfidentialityGroup{domain.SecretHIV}
	})
	if got := told(domain.FrontDesk); !slices.Equal(got, []domain.Role{domain.Worker}) {
		t.Errorf("of a case with a worker %v are told", got)
	}
}
