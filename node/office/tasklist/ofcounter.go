package tasklist

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/platform/access"
)

// The kinds of task at the counter.
const (
	VisitorWaits = "visitor"       // somebody in the queue is urgent, or has waited longer than the standard
	VisitUnended = "visit unended" // somebody was called, and nobody has said how the visit ended
	VisitorLeft  = "visitor left"  // somebody urgent missed the call, and nobody has gone after them
)

func (r *reader) ofTicket(_ *entry, t frontdesk.Ticket) (list []AssignedTask, err error) {
	if list = ofTicket(t, r.staff); t.State == frontdesk.Waiting && t.HasCase {
		of, err := frontdesk.CaseOfVisit(r.tx, t.ID)
		for i := range list {
			list[i].visitOf = of
		}
		return list, err
	}
	return list, nil
}

// foldVisits leaves out the number of an urgent visitor whom another row of the list names already.
func foldVisits(list []candidate) []candidate {
	named := map[domain.CaseID]int{} // how pressing that row is, from 1
	for _, f := range list {
		if f.Urgency != "" && (f.Kind == NoWorker || f.Kind == ToKnow+access.NoticeHere || f.Stage == domain.Access) {
			of := cmp.Or(f.on.id, f.visitOf)
			named[of] = max(named[of], domain.NotUrgent.Rank()-f.Urgency.Rank())
		}
	}
	return slices.DeleteFunc(list, func(f candidate) bool {
		return f.Kind == VisitorWaits && f.Urgency != "" && f.visitOf != "" &&
			named[f.visitOf] >= domain.NotUrgent.Rank()-f.Urgency.Rank()
	})
}

// ofTicket returns for whom a visitor waits. A wait within the standard is shown by the queue alone.
func ofTicket(t frontdesk.Ticket, staff Staff) []AssignedTask {
	e := TaskItem{Kind: VisitorWaits, Number: t.Number, Path: "/loket/nomor/" + string(t.ID), Since: t.Came, Due: t.Due}
	e.Urgency = urgent(t.Urgency) // also with a case: its worker may be away
	if t.State == frontdesk.Called {
		e.Kind, e.Due = VisitUnended, time.Time{}
		return []AssignedTask{{TaskItem: e, For: staff.firstActiveOrChiefs(access.ServeCounter, t.CalledBy), From: t.Called.Add(time.Hour)}}
	}
	forRoles := func(roles ...domain.Role) Assignees { return Assignees{Roles: roles, May: access.ServeCounter} }
	everybody := forRoles(domain.FrontDesk, OnDuty, domain.Supervisor, domain.Head)
	if t.FollowUp {
		e.Kind, e.Since, e.Due = VisitorLeft, t.Ended, t.Came.Add(t.Urgency.Term())
	}
	if e.Urgency != "" {
		return []AssignedTask{{TaskItem: e, For: everybody}}
	}
	nextDay := t.Queued.Add(within)
	return []AssignedTask{
		{TaskItem: e, For: forRoles(domain.FrontDesk), From: t.Due, Until: t.Overlong()},
		{TaskItem: e, For: forRoles(domain.FrontDesk, OnDuty, domain.Supervisor), From: t.Overlong(), Until: nextDay},
		{TaskItem: e, For: everybody, From: nextDay},
	}
}
