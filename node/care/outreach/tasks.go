package outreach

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of task about a trip.
const (
	TripAhead    = "trip"         // it begins within a week, or is under way
	TripTeam     = "trip team"    // another balai has invited this one after a disaster
	TripPeople   = "trip people"  // somebody who was met has not been taken on
	TripToReport = "trip report"  // it is over and not closed
	TripUnheard  = "trip unheard" // another balai on its list does not get what this one writes
)

var taskKinds = map[string]todo.Kind{
	TripTeam:     {Harm: todo.HarmCare, Audited: true},
	TripPeople:   {Harm: todo.HarmCare, Audited: true},
	TripToReport: {Harm: todo.HarmRoutine, Audited: true},
	TripAhead:    {Harm: todo.HarmCare, Acknowledged: true, Audited: true},
	TripUnheard:  {Harm: todo.HarmCare, Acknowledged: true, Audited: true},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(TripsTable, ofTrip, 0)}}
}

// ofTrip returns what a trip waits for. What the team leaves undone also goes to the chiefs.
func ofTrip(r *todo.Reader, t Trip) ([]todo.Task, error) {
	team := todo.Assignees{Users: r.Staff.Active(append([]domain.UserID{t.By}, t.Team...)...), May: access.Outreach}
	all := team
	if all.Roles = todo.Chiefs; len(team.Users) == 0 {
		team = all
	}
	e := todo.TaskItem{Words: t.Place, Path: "/penjangkauan/" + t.ID}
	list := ofTripWork(t, e, r.Zone, team, all)
	if share, failed := domain.First(t.Shares, TripShare.Failed); failed && t.Closed == "" {
		e.Kind, e.Balai = TripUnheard, share.Balai
		list = append(list, todo.Task{TaskItem: e, For: team})
	}
	return list, nil
}

func ofTripWork(t Trip, e todo.TaskItem, zone *time.Location, team, all todo.Assignees) []todo.Task {
	switch {
	case t.Waiting > 0:
		e.Kind, e.Since, e.Due = TripPeople, t.Since, t.Since.Add(todo.Week)
		if t.Urgent {
			e.Urgency, e.Due = domain.Within24h, time.Time{}
			return []todo.Task{{TaskItem: e, For: all}}
		}
		return []todo.Task{{TaskItem: e, For: team, Until: e.Due}, {TaskItem: e, For: all, From: e.Due}}
	case t.Closed != "":
		return nil
	case len(t.Team) == 0:
		e.Kind, e.Balai, e.Urgency = TripTeam, t.Host, domain.Within3d
		e.Form = e.Path + "/ubah"
		return []todo.Task{{TaskItem: e, For: all}}
	}
	over := t.LastDay().Plus(1).In(zone)
	firstNight := t.Day.Plus(1).In(zone)
	ahead, underWay := e, e
	ahead.Kind, ahead.Due = TripAhead, firstNight.Add(-time.Minute)
	underWay.Kind = TripAhead
	e.Kind, e.Due = TripToReport, over.Add(todo.Week-time.Minute)
	e.Form = e.Path + "/tutup"
	return []todo.Task{
		{TaskItem: ahead, For: team, From: firstNight.Add(-todo.Week), Until: firstNight},
		{TaskItem: underWay, For: team, From: firstNight, Until: over},
		{TaskItem: e, For: team, From: over, Until: e.Due},
		{TaskItem: e, For: all, From: e.Due},
	}
}
