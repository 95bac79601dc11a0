package tasklist

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

var (
	reviewers = []domain.Role{domain.Supervisor, domain.DPO}
	erasers   = []domain.Role{domain.Head, domain.DPO}
)

// overdue tells the auditor of a duty of data protection from its deadline on. The auditor
// cannot do it, but asks why nobody did.
func overdue(e todo.TaskItem) []todo.Task {
	if e.Due.IsZero() {
		return nil
	}
	e.Kind, e.Path = Overdue+e.Kind, "/privasi"
	return []todo.Task{{TaskItem: e, For: todo.Assignees{Roles: []domain.Role{domain.Auditor}, May: domain.Oversee}, From: e.Due}}
}

// privacyTasks is for the data protection officer, and on the last day for all who may.
func privacyTasks(s todo.Staff, e todo.TaskItem) []todo.Task {
	last := e.Due.Add(-todo.Within)
	if e.Due.IsZero() {
		last = e.Since.Add(todo.Week)
	}
	return append(overdue(e), s.Escalate(e, domain.KeepPrivacy, domain.DPO, todo.Guards, last)...)
}

// ofAccount returns who helps a colleague who has yet to set up their account.
func ofAccount(u domain.User) []todo.Task {
	if !u.Unclaimed || u.Disabled {
		return nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{Kind: ToSetUp, Words: u.Name, Path: "/pengguna/" + string(u.ID)},
		For:      todo.Assignees{Roles: []domain.Role{domain.AdminIT}, May: domain.ManageUsers},
	}}
}

// confirms reports whether somebody could be the second person of s.
func confirms(s todo.Staff, ask access.TwoPersonRequest) bool {
	for id, a := range s {
		able := !a.Disabled && a.SignsIn && id != ask.AskedBy && !strings.HasPrefix(ask.About, string(id))
		if able && slices.ContainsFunc(a.Roles, func(r domain.Role) bool { return slices.Contains(todo.Seconds, r) }) {
			return true
		}
	}
	return false
}

// atCounter is how long somebody sits at the counter before it is too long.
const atCounter = time.Hour

// ofGlass returns who judges a case that was opened in an emergency. The task names nobody.
func ofGlass(_ *todo.Reader, g access.Glass) ([]todo.Task, error) {
	if g.Verdict != "" {
		return nil, nil
	}
	e := todo.TaskItem{Kind: ToJudge, Number: g.Number, Path: "/privasi/darurat/" + string(g.Case) + "/" + g.ID, Due: g.Due, Since: g.At}
	return append(overdue(e), todo.Task{TaskItem: e, For: todo.Assignees{Roles: reviewers, Not: g.User, May: domain.Review}}), nil
}

// ofErasure returns who is the second person of an erasure, or who judges what a repair has brought back.
func ofErasure(_ *todo.Reader, e privacy.Erasure) ([]todo.Task, error) {
	if e.AwaitsReview() {
		return []todo.Task{{
			TaskItem: todo.TaskItem{Kind: ToConfirm, Path: "/privasi/hapus/" + e.ID, Since: e.Returned},
			For:      todo.Assignees{Roles: erasers, May: domain.KeepPrivacy},
		}}, nil
	}
	if !e.Open() {
		return nil, nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{Kind: ToConfirm, Path: "/privasi/hapus/" + e.ID, Due: e.Due, Since: e.Asked},
		For:      todo.Assignees{Roles: erasers, Not: e.AskedBy, May: domain.KeepPrivacy},
	}}, nil
}

// ofBreach returns who tells of data that got out.
func ofBreach(r *todo.Reader, b privacy.Breach) ([]todo.Task, error) {
	if !b.Closed.IsZero() {
		return nil, nil
	}
	e := todo.TaskItem{Kind: ToTell, Path: "/privasi/insiden/" + b.ID, Since: b.Known}
	if !b.Told() {
		e.Due = b.Due
	}
	return privacyTasks(r.Staff, e), nil
}

// ofSecond returns who confirms what an admin IT asked for, and then whoever asked. If
// nobody is there who could confirm it, all who work here see it.
func ofSecond(r *todo.Reader, s access.TwoPersonRequest) ([]todo.Task, error) {
	if !s.Confirmed.IsZero() {
		until := s.Confirmed.Add(access.SecondFor)
		if s.Link.Code != "" && s.AskedBy != "" {
			until = s.Link.Expires // it is carried out, and the link has to reach its owner
		} else if !s.Used.IsZero() || s.Act == access.SecondKeyInUse {
			return nil, nil
		}
		return []todo.Task{{
			TaskItem: todo.TaskItem{Kind: Seconded, Words: s.Name, Path: "/penegasan", Since: s.Confirmed},
			For:      todo.Assignees{Users: []domain.UserID{s.AskedBy}}, Until: until,
		}}, nil
	}
	if !s.Refused.IsZero() {
		return nil, nil
	}
	w := todo.Task{
		TaskItem: todo.TaskItem{Kind: ToSecond, Words: s.Asker, Path: "/penegasan", Since: s.Asked},
		For:      todo.Assignees{Roles: todo.Seconds, Not: s.AskedBy},
	}
	if s.Act != access.SecondKeyInUse {
		w.Until = s.Asked.Add(access.SecondFor)
	}
	list := []todo.Task{w}
	if s.AskedBy != "" && !confirms(r.Staff, s) {
		w.Acknowledge = true // they can only know of it
		w.Path, w.For.Roles = "/", slices.DeleteFunc(slices.Clone(staffing.Roles),
			func(role domain.Role) bool { return slices.Contains(todo.Seconds, role) })
		list = append(list, w)
	}
	return list, nil
}

// ofNotice returns whom a notice is for. It skips whoever has a task about the same matter.
func ofNotice(r *todo.Reader, n access.Notice) ([]todo.Task, error) {
	asked := map[string][]domain.Role{
		access.NoticeGlass:    reviewers,
		access.NoticeErasure:  erasers,
		access.NoticeRequest:  todo.Guards,
		access.NoticeIncident: {domain.DPO},
		access.NoticeMerger:   {domain.Head},
	}
	if slices.ContainsFunc(r.Staff[n.To].Roles, func(role domain.Role) bool { return slices.Contains(asked[n.Kind], role) }) {
		return nil, nil
	}
	e := todo.TaskItem{Kind: ToKnow + n.Kind, Number: n.Number, Words: n.By, Path: "/", Since: n.At}
	if n.Day != "" {
		e.Due = n.Day.In(time.UTC) // the morning of that day, anywhere in Indonesia
	}
	if n.Kind == access.NoticeHere {
		e.Due, e.Urgency = n.At.Add(atCounter), todo.Urgent(n.Urgency)
	}
	notice := &todo.Notice{ID: n.ID, Kind: n.Kind, About: n.About, To: n.To, Case: n.Case}
	return []todo.Task{{TaskItem: e, For: todo.Assignees{Users: []domain.UserID{n.To}}, Notice: notice}}, nil
}
