package waits_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/outreach"
	"serasi/node/waits"
)

func TestATripWaitsForItsTeamAndThenForTheHead(t *testing.T) {
	in := func(days int) outreach.TripPlan {
		return outreach.TripPlan{Day: casework.DayOf(now).Plus(days), Team: []casework.UserID{user(casework.Worker)}}
	}
	for name, row := range map[string]struct {
		trip         outreach.Trip
		worker, head string
	}{
		"far ahead":  {outreach.Trip{TripPlan: in(9)}, "", ""},
		"today":      {outreach.Trip{TripPlan: in(0)}, waits.TripAhead, ""},
		"over":       {outreach.Trip{TripPlan: in(-1)}, waits.TripReport, ""},
		"long over":  {outreach.Trip{TripPlan: in(-9)}, waits.TripReport, waits.TripReport},
		"closed":     {outreach.Trip{TripPlan: in(-9), Closed: "2026-03-01"}, "", ""},
		"invited":    {outreach.Trip{Host: "MGL"}, "", waits.TripTeam},
		"one waits":  {outreach.Trip{TripPlan: in(0), Waiting: 1, Since: now}, waits.TripPeople, ""},
		"waits long": {outreach.Trip{TripPlan: in(0), Waiting: 1, Since: now.AddDate(0, 0, -8)}, waits.TripPeople, waits.TripPeople},
		"urgent":     {outreach.Trip{TripPlan: in(0), Waiting: 1, Since: now, Urgent: true}, waits.TripPeople, waits.TripPeople},
	} {
		b := newBalai(t)
		b.put(table.Trips, "", "trip", row.trip)
		for role, want := range map[casework.Role]string{casework.Worker: row.worker, casework.Head: row.head, casework.FrontDesk: ""} {
			page, err := b.Errands(t.Context(), casework.Actor{User: user(role), Roles: []casework.Role{role}, Unit: "anak"}, waits.ErrandQuery{})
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
