package frontdesk

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of task at the counter.
const (
	VisitorWaits = "visitor"       // somebody in the queue is urgent, or has waited longer than the standard
	VisitUnended = "visit unended" // somebody was called, and nobody has said how the visit ended
	VisitorLeft  = "visitor left"  // somebody urgent missed the call, and nobody has gone after them
)

var taskKinds = map[string]todo.Kind{
	VisitorWaits: {Harm: todo.HarmCare, LeadsOn: true, Untaken: true},
	VisitorLeft:  {Harm: todo.HarmSafety, Untaken: true},
	VisitUnended: {Harm: todo.HarmCare},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(openTicketsTable.ReadOnly, ofOpenTicket, 0)}}
}

func ofOpenTicket(r *todo.Reader, t Ticket) (list []todo.Task, err error) {
	if list = ofTicket(t, r.Staff); t.State == Waiting && t.HasCase && !t.FollowUp {
		of, err := CaseOfVisit(r.Tx, t.ID)
		for i := range list {
			list[i].Repeats = of
		}
		return list, err
	}
	return list, nil
}

// ofTicket returns for whom a visitor waits. A wait within the standard is shown by the queue alone.
func ofTicket(t Ticket, staff todo.Staff) []todo.Task {
	e := todo.TaskItem{Kind: VisitorWaits, Number: t.Number, Path: "/loket/nomor/" + string(t.ID), Since: t.Came, Due: t.Due}
	e.Urgency = todo.Urgent(t.Urgency) // also with a case: its worker may be away
	if t.State == Called {
		e.Kind, e.Due = VisitUnended, time.Time{}
		return []todo.Task{{TaskItem: e, For: staff.FirstActiveOrChiefs(access.ServeCounter, t.CalledBy), From: t.Called.Add(time.Hour)}}
	}
	forRoles := func(roles ...domain.Role) todo.Assignees {
		return todo.Assignees{Roles: roles, May: access.ServeCounter}
	}
	everybody := forRoles(domain.FrontDesk, todo.OnDuty, domain.Supervisor, domain.Head)
	if t.FollowUp {
		e.Kind, e.Since, e.Due = VisitorLeft, t.Ended, t.Came.Add(t.Urgency.Term())
	}
	if e.Urgency != "" {
		return []todo.Task{{TaskItem: e, For: everybody}}
	}
	nextDay := t.Queued.Add(todo.Within)
	return []todo.Task{
		{TaskItem: e, For: forRoles(domain.FrontDesk), From: t.Due, Until: t.Overlong()},
		{TaskItem: e, For: forRoles(domain.FrontDesk, todo.OnDuty, domain.Supervisor), From: t.Overlong(), Until: nextDay},
		{TaskItem: e, For: everybody, From: nextDay},
	}
}
