package tasklist_test

import (
	"testing"

	"serasi/node/care/outreach"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
)

func TestATripWaitsForItsTeamAndThenForTheHead(t *testing.T) {
	in := func(days int) outreach.TripPlan {
		return outreach.TripPlan{Day: domain.DayOf(now).Plus(days), Team: []domain.UserID{user(domain.Worker)}}
	}
	for name, row := range map[string]struct {
		trip         outreach.Trip
		worker, head string
	}{
		"far ahead":  {outreach.Trip{TripPlan: in(9)}, "", ""},
		"today":      {outreach.Trip{TripPlan: in(0)}, outreach.TripAhead, ""},
		"over":       {outreach.Trip{TripPlan: in(-1)}, outreach.TripToReport, ""},
		"long over":  {outreach.Trip{TripPlan: in(-9)}, outreach.TripToReport, outreach.TripToReport},
		"closed":     {outreach.Trip{TripPlan: in(-9), Closed: "2026-03-01"}, "", ""},
		"invited":    {outreach.Trip{Host: "MGL"}, "", outreach.TripTeam},
		"one waits":  {outreach.Trip{TripPlan: in(0), Waiting: 1, Since: now}, outreach.TripPeople, ""},
		"waits long": {outreach.Trip{TripPlan: in(0), Waiting: 1, Since: now.AddDate(0, 0, -8)}, outreach.TripPeople, outreach.TripPeople},
		"urgent":     {outreach.Trip{TripPlan: in(0), Waiting: 1, Since: now, Urgent: true}, outreach.TripPeople, outreach.TripPeople},
	} {
		b := newBalai(t)
		b.put(table.Trips, "", "trip", row.trip)
		for role, want := range map[domain.Role]string{domain.Worker: row.worker, domain.Head: row.head, domain.FrontDesk: ""} {
			page, err := b.TaskItems(t.Context(), domain.Actor{User: user(role), Roles: []domain.Role{role}, Unit: "anak"}, tasklist.TaskQuery{})
			got := ""
			for _, e := range page.Items {
				got += e.Kind
			}
			if err != nil || got != want {
				t.Errorf("%s, %s: %q, want %q; %v", name, role, got, want, err)
			}
		}
	}
}
