package tasklist

import (
	"time"

	"serasi/node/care/outreach"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// The kinds of task about a trip.
const (
	TripAhead   = "trip"         // it begins within a week, or is under way
	TripTeam    = "trip team"    // another balai has invited this one after a disaster
	TripPeople  = "trip people"  // somebody who was met has not been taken on
	TripReport  = "trip report"  // it is over and not closed
	TripUnheard = "trip unheard" // another balai on its list does not get what this one writes
)

// ofTrip returns what a trip waits for. What the team leaves undone also goes to the chiefs.
func ofTrip(t outreach.Trip, zone *time.Location, staff Staff) []AssignedTask {
	team := Assignees{Users: staff.active(append([]domain.UserID{t.By}, t.Team...)...), May: access.Outreach}
	all := team
	if all.Roles = chiefs; len(team.Users) == 0 {
		team = all
	}
	e := TaskItem{Words: t.Place, Path: "/penjangkauan/" + t.ID}
	list := ofTripWork(t, e, zone, team, all)
	if share, failed := domain.First(t.Shares, outreach.TripShare.Failed); failed && t.Closed == "" {
		e.Kind, e.Balai = TripUnheard, share.Balai
		list = append(list, AssignedTask{TaskItem: e, For: team})
	}
	return list
}

func ofTripWork(t outreach.Trip, e TaskItem, zone *time.Location, team, all Assignees) []AssignedTask {
	switch {
	case t.Waiting > 0:
		e.Kind, e.Since, e.Due = TripPeople, t.Since, t.Since.Add(week)
		if t.Urgent {
			e.Urgency, e.Due = domain.Within24h, time.Time{}
			return []AssignedTask{{TaskItem: e, For: all}}
		}
		return []AssignedTask{{TaskItem: e, For: team, Until: e.Due}, {TaskItem: e, For: all, From: e.Due}}
	case t.Closed != "":
		return nil
	case len(t.Team) == 0:
		e.Kind, e.Balai, e.Urgency = TripTeam, t.Host, domain.Within3d
		return []AssignedTask{{TaskItem: e, For: all}}
	}
	over := t.LastDay().Plus(1).In(zone)
	firstNight := t.Day.Plus(1).In(zone)
	ahead, underWay := e, e
	ahead.Kind, ahead.Due = TripAhead, firstNight.Add(-time.Minute)
	underWay.Kind = TripAhead
	e.Kind, e.Due = TripReport, over.Add(week-time.Minute)
	return []AssignedTask{
		{TaskItem: ahead, For: team, From: firstNight.Add(-week), Until: firstNight},
		{TaskItem: underWay, For: team, From: firstNight, Until: over},
		{TaskItem: e, For: team, From: over, Until: e.Due},
		{TaskItem: e, For: all, From: e.Due},
	}
}
