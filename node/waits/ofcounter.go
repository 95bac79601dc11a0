package waits

import (
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/counter"
)

// The kinds of errand at the counter.
const (
	VisitorWaits = "visitor"       // somebody in the queue is urgent, or has waited longer than the standard
	VisitUnended = "visit unended" // somebody was called, and nobody has said how the visit ended
)

// ofTicket returns for whom a visitor waits. A wait within the standard is shown by the queue alone.
func ofTicket(t counter.Ticket, staff Staff) []Wait {
	e := Errand{Kind: VisitorWaits, Number: t.Number, Path: "/loket/nomor/" + string(t.ID), Since: t.Came, Due: t.Due}
	e.Urgency = urgent(t.Urgency) // also with a case: its worker may be away
	if t.State == counter.Called {
		e.Kind, e.Due = VisitUnended, time.Time{}
		return []Wait{{Errand: e, For: staff.firstActiveOrChiefs(access.ServeCounter, t.CalledBy), From: t.Called.Add(time.Hour)}}
	}
	forRoles := func(roles ...casework.Role) For { return For{Roles: roles, May: access.ServeCounter} }
	everybody := forRoles(casework.FrontDesk, OnDuty, casework.Supervisor, casework.Head)
	if e.Urgency != "" {
		return []Wait{{Errand: e, For: everybody}}
	}
	nextDay := t.Queued.Add(within)
	return []Wait{
		{Errand: e, For: forRoles(casework.FrontDesk), From: t.Due, Until: t.Overlong()},
		{Errand: e, For: forRoles(casework.FrontDesk, OnDuty, casework.Supervisor), From: t.Overlong(), Until: nextDay},
		{Errand: e, For: everybody, From: nextDay},
	}
}
