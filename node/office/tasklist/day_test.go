package tasklist_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
)

func (b *balai) day(r domain.Role, grants ...domain.ConfidentialityGroup) tasklist.Day {
	b.t.Helper()
	day, err := b.Day(b.t.Context(), domain.Actor{User: user(r), Roles: []domain.Role{r}, Unit: "anak", Grants: grants})
	if err != nil {
		b.t.Fatal(err)
	}
	return day
}

func secretHIV(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} }

func TestALongSectionHidesNoOther(t *testing.T) {
	b := newBalai(t)
	for i := range 40 {
		b.open(fmt.Sprint("n", i), func(c *domain.Case) { c.Lead = "" })
	}
	b.open("c1")
	b.handoff(referral.Out, referral.Transfer, "declined", true) // an emergency
	b.put(table.Prepared, "n1", "p1", referral.Draft{ID: "p1", Case: "n1", State: referral.PreparedWaiting})
	var got []string
	for _, s := range b.day(domain.Head).Sections {
		got = append(got, fmt.Sprintf("%s %d of %d", s.Name, len(s.Items), s.Count))
	}
	if want := []string{"emergency 1 of 1", "unassigned 23 of 40", "sign 1 of 1"}; !slices.Equal(got, want) || b.lines != 1 {
		t.Errorf("sections %q with %d audit lines, want %q with one", got, b.lines, want)
	}
}

func TestNewsIsForThoseWhoReadTheCase(t *testing.T) {
	b := newBalai(t)
	readers := func(want ...domain.Role) {
		t.Helper()
		for _, r := range staffing.Roles {
			if news := b.day(r).News; (len(news) > 0) != slices.Contains(want, r) {
				t.Errorf("the %s reads %+v", r, news)
			}
		}
	}
	b.open("c1")
	note := domain.Note{By: user(domain.Supervisor), Written: now, Confidential: true}
	b.put(table.Notes, "c1", "n1", note)
	readers()
	note.Confidential = false
	b.put(table.Notes, "c1", "n2", note)
	b.open("c1")
	readers(domain.Worker)
	b.handoff(referral.Out, referral.Transfer, "received", true)
	b.open("c2", func(c *domain.Case) { c.By = user(domain.FrontDesk) })
	readers(domain.Worker, domain.Supervisor, domain.Head, domain.FrontDesk)
	b.open("c1", secretHIV)
	b.open("c2", secretHIV, func(c *domain.Case) { c.By = user(domain.FrontDesk) })
	readers(domain.Worker)
	b.now = now.Add(73 * time.Hour)
	readers()
}

func TestTheHeadCountsNoSecretCase(t *testing.T) {
	b := newBalai(t)
	b.put(table.Houses, "", "h", care.Dormitory{Beds: []care.Bed{{ID: "a"}, {ID: "b"}, {ID: "c", Closed: true}}})
	b.put(table.Stays, "c1", "s", care.Record[care.Stay]{Balai: "SRK", Data: care.Stay{Bed: "a"}})
	b.open("c1")
	b.open("c2", secretHIV)
	if day := b.day(domain.Head); day.Workers[0].Cases != 1 || day.Beds != (tasklist.BedCount{Taken: 1, Free: 1}) {
		t.Errorf("without a grant: %+v", day)
	}
	b.open("c1", func(c *domain.Case) { c.State = domain.Closed })
	if day := b.day(domain.Head, domain.SecretHIV); day.Workers[0].Cases != 1 || day.Beds.Free != 2 {
		t.Errorf("with a grant, after the other case was closed: %+v", day)
	}
}
