package tasklist

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

var (
	reviewers = []domain.Role{domain.Supervisor, domain.DPO}
	erasers   = []domain.Role{domain.Head, domain.DPO}
)

// ofGlass returns who judges a case that was opened in an emergency. The task names nobody.
func ofGlass(g access.Glass) []AssignedTask {
	if g.Verdict != "" {
		return nil
	}
	e := TaskItem{Kind: ToJudge, Number: g.Number, Path: "/privasi/darurat/" + string(g.Case) + "/" + g.ID, Due: g.Due, Since: g.At}
	return append(overdue(e), AssignedTask{TaskItem: e, For: Assignees{Roles: reviewers, Not: g.User, May: domain.Review}})
}

// overdue tells the auditor of a duty of data protection from its deadline on. The auditor
// cannot do it, but asks why nobody did.
func overdue(e TaskItem) []AssignedTask {
	if e.Due.IsZero() {
		return nil
	}
	e.Kind, e.Path = Overdue+e.Kind, "/privasi"
	return []AssignedTask{{TaskItem: e, For: Assignees{Roles: []domain.Role{domain.Auditor}, May: domain.Oversee}, From: e.Due}}
}

// ofErasure returns who is the second person of an erasure, or who judges what a repair has brought back.
func ofErasure(e privacy.Erasure) []AssignedTask {
	if e.AwaitsReview() {
		return []AssignedTask{{
			TaskItem: TaskItem{Kind: ToConfirm, Path: "/privasi/hapus/" + e.ID, Since: e.Returned},
			For:      Assignees{Roles: erasers, May: domain.KeepPrivacy},
		}}
	}
	if !e.Open() {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{Kind: ToConfirm, Path: "/privasi/hapus/" + e.ID, Due: e.Due, Since: e.Asked},
		For:      Assignees{Roles: erasers, Not: e.AskedBy, May: domain.KeepPrivacy},
	}}
}

// ofBreach returns who tells of data that got out.
func ofBreach(b privacy.Breach, staff Staff) []AssignedTask {
	if !b.Closed.IsZero() {
		return nil
	}
	e := TaskItem{Kind: ToTell, Path: "/privasi/insiden/" + b.ID, Since: b.Known}
	if !b.Told() {
		e.Due = b.Due
	}
	return staff.privacyTasks(e)
}

// privacyTasks is for the data protection officer, and on the last day for all who may.
func (s Staff) privacyTasks(e TaskItem) []AssignedTask {
	last := e.Due.Add(-within)
	if e.Due.IsZero() {
		last = e.Since.Add(week)
	}
	return append(overdue(e), s.escalate(e, domain.KeepPrivacy, domain.DPO, guards, last)...)
}

// ofAccount returns who helps a colleague who has yet to set up their account.
func ofAccount(u domain.User) []AssignedTask {
	if !u.Unclaimed || u.Disabled {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{Kind: ToSetUp, Words: u.Name, Path: "/pengguna/" + string(u.ID)},
		For:      Assignees{Roles: []domain.Role{domain.AdminIT}, May: domain.ManageUsers},
	}}
}

// seconds are who may be the second person of an admin IT.
var seconds = []domain.Role{domain.Head, domain.AdminIT, domain.DPO}

// ofSecond returns who confirms what an admin IT asked for, and then whoever asked. If
// nobody is there who could confirm it, all who work here see it.
func ofSecond(s access.TwoPersonRequest, staff Staff) []AssignedTask {
	if !s.Confirmed.IsZero() {
		until := s.Confirmed.Add(access.SecondFor)
		if s.Link.Code != "" && s.AskedBy != "" {
			until = s.Link.Expires // it is carried out, and the link has to reach its owner
		} else if !s.Used.IsZero() || s.Act == access.SecondKeyInUse {
			return nil
		}
		return []AssignedTask{{
			TaskItem: TaskItem{Kind: Seconded, Words: s.Name, Path: "/penegasan", Since: s.Confirmed},
			For:      Assignees{Users: []domain.UserID{s.AskedBy}}, Until: until,
		}}
	}
	if !s.Refused.IsZero() {
		return nil
	}
	w := AssignedTask{
		TaskItem: TaskItem{Kind: ToSecond, Words: s.Asker, Path: "/penegasan", Since: s.Asked},
		For:      Assignees{Roles: seconds, Not: s.AskedBy},
	}
	if s.Act != access.SecondKeyInUse {
		w.Until = s.Asked.Add(access.SecondFor)
	}
	list := []AssignedTask{w}
	if s.AskedBy != "" && !staff.confirms(s) {
		w.Acknowledge = true // they can only know of it
		w.Path, w.For.Roles = "/", slices.DeleteFunc(slices.Clone(staffing.Roles),
			func(r domain.Role) bool { return slices.Contains(seconds, r) })
		list = append(list, w)
	}
	return list
}

// confirms reports whether somebody could be the second person of s.
func (s Staff) confirms(ask access.TwoPersonRequest) bool {
	for id, a := range s {
		able := !a.Disabled && a.SignsIn && id != ask.AskedBy && !strings.HasPrefix(ask.About, string(id))
		if able && slices.ContainsFunc(a.Roles, func(r domain.Role) bool { return slices.Contains(seconds, r) }) {
			return true
		}
	}
	return false
}

// atCounter is how long somebody sits at the counter before it is too long.
const atCounter = time.Hour

// ofNotice returns whom a notice is for. It skips whoever has a task about the same matter.
func ofNotice(n access.Notice, staff Staff) []AssignedTask {
	asked := map[string][]domain.Role{
		access.NoticeGlass:    reviewers,
		access.NoticeErasure:  erasers,
		access.NoticeRequest:  guards,
		access.NoticeIncident: {domain.DPO},
		access.NoticeMerger:   {domain.Head},
	}
	if slices.ContainsFunc(staff[n.To].Roles, func(r domain.Role) bool { return slices.Contains(asked[n.Kind], r) }) {
		return nil
	}
	e := TaskItem{Kind: ToKnow + n.Kind, Number: n.Number, Words: n.By, Path: "/", Since: n.At}
	if n.Day != "" {
		e.Due = n.Day.In(time.UTC) // the morning of that day, anywhere in Indonesia
	}
	if n.Kind == access.NoticeHere {
		e.Due, e.Urgency = n.At.Add(atCounter), urgent(n.Urgency)
	}
	return []AssignedTask{{TaskItem: e, For: Assignees{Users: []domain.UserID{n.To}}, Notice: &n, visitOf: n.Case}}
}
