package tasklist

import (
	"slices"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of tasks about danger.
const (
	ToProtect     = "safety"         // somebody is in danger, and has no safety plan
	InDanger      = "danger"         // the reader has not said that they know of it
	DangerComes   = "danger comes"   // somebody in danger is expected from another balai, and their file is not here yet
	DangerUnheard = "danger unheard" // the balai to which somebody is offered has not heard of their mark
	ToReassess    = "danger review"  // a mark has stood for a week since its safety plan
	IncidentOpen  = "incident"       // nobody has seen to an incident
)

// anySupervisor stands among the roles of a watch for the supervisors of all units.
const anySupervisor domain.Role = "any supervisor"

// planWithin is how long somebody in danger may wait for a safety plan.
const planWithin = 4 * time.Hour

// isAlarm reports whether t stands above everything else.
func isAlarm(t *todo.TaskItem) bool {
	return len(t.Dangers) > 0 && slices.Contains([]string{ToProtect, InDanger, DangerComes, DangerUnheard, IncidentOpen, ClosedAtRisk}, t.Kind)
}

// isOfArrival reports whether f asks to receive somebody. A suspension hides no such task, because nobody may be turned away.
func (f candidate) isOfArrival() bool {
	isComing := f.on.id == "" || f.on.state == domain.Arriving
	return isComing && slices.Contains([]string{Travels, ToHandOver, DangerComes}, f.Kind)
}

func isDoubt(d care.Due) bool { return d.What == danger.ToCheck }

// A watch is what a marked case asks, and of whom. Each reader sees other signs, so what waits for
// them is decided when they ask.
type watch struct {
	file caseload.DangerFile
	who  todo.Assignees
}

// readDanger adds the mark and the incidents of an open case to its entry.
func (r *reader) readDanger(t *entry, c domain.Case) error {
	file, err := caseload.DangersOf(r.tx, c, r.cfg.Balai)
	if err != nil {
		return err
	}
	for _, e := range file.WaitingIncidents() {
		t.tasks = append(t.tasks, ofIncident(c, e.Data.Reported, r.staff[e.By].NameAt(e.Written), e.Written, r.staff))
	}
	if !file.HasSigns() {
		return nil
	}
	team, err := access.TeamOf(r.tx, c.ID)
	t.watch = &watch{file: file.Lean(), who: todo.Assignees{Users: []domain.UserID{c.Lead}, Roles: chiefsAndDuty()}}
	if c.Unit == "" {
		t.watch.who.Roles = append(t.watch.who.Roles, anySupervisor)
	}
	for _, m := range team {
		t.watch.who.Users = append(t.watch.who.Users, m.User)
	}
	t.watch.who.Users = slices.DeleteFunc(t.watch.who.Users, func(u domain.UserID) bool { return u == "" })
	return err
}

// ofIncident has an incident wait for the worker and the supervisor. The head hears of it if the case has no worker.
func ofIncident(c domain.Case, id, reporter string, since time.Time, staff todo.Staff) todo.Task {
	e := todo.TaskItem{
		Kind: IncidentOpen, Words: reporter, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/kejadian/" + id,
		Since: since, Due: since.Add(todo.AtOnce), Urgency: domain.Within24h,
	}
	if !staff.Works(c.Lead) {
		return todo.Task{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.ReadCase}}
	}
	return todo.Task{
		TaskItem: e, For: todo.Assignees{Users: []domain.UserID{c.Lead}, Roles: []domain.Role{domain.Supervisor}, May: domain.ReadCase},
	}
}

// ofHandoffDanger returns what a mark asks in a handoff: a call to a balai that has not heard of it, and
// attention for somebody who is expected and has no case here to carry the mark. Nobody tells the node
// that either is done, so each waits for a day. Neither is asked about somebody who has died.
func ofHandoffDanger(r *todo.Reader, id domain.HandoffID) ([]todo.Task, error) {
	var rec referral.Stored
	var told referral.Told
	if _, err := referral.StoredHandoffsTable.Get(r.Tx, domain.NodeOwner, id, &rec); err != nil {
		return nil, err
	}
	_, err := referral.ToldTable.Get(r.Tx, rec.Held, id, &told)
	s := told.Current()
	if err != nil || s == nil || len(s.Dangers) == 0 {
		return nil, err
	}
	if r.Case.Died != "" || rec.Died {
		return nil, nil
	}
	e := todo.TaskItem{Handoff: id, Balai: rec.From, Name: s.Initials, Dangers: s.Dangers, Urgency: domain.Within24h}
	e.Since = rec.Ticks.Answered
	if told.Danger != nil && told.Danger.At.After(e.Since) {
		e.Since = told.Danger.At
	}
	switch {
	case told.DangerUnheard:
		takenBack, err := deathTakenBack(r, r.Case.ID)
		if err != nil {
			return nil, err
		}
		e.Kind, e.Balai, e.Since = DangerUnheard, rec.To, told.Danger.At
		until := e.Since.Add(todo.Within)
		if takenBack.After(e.Since) { // a mistaken death must not use up the day for the call
			until = takenBack.Add(todo.Within)
		}
		who := todo.Assignees{Users: r.Staff.Active(r.Case.Lead), Roles: todo.Chiefs, May: domain.ReadCase}
		return []todo.Task{{TaskItem: e, For: who, From: e.Since.Add(telephoneAfter), Until: until}}, nil
	case r.Case.ID == "" && rec.Box == referral.In && (rec.Stage == "accepted" || rec.Stage == "departed"):
		e.Kind = DangerComes
		who := todo.Assignees{Users: r.Staff.Active(rec.Worker, rec.Staff), Roles: chiefsAndDuty(), May: domain.PrepareAnswer}
		return []todo.Task{{TaskItem: e, For: who, Until: e.Since.Add(todo.Within)}}, nil
	}
	return nil, nil
}

// authorizer returns the access check that also judges the parts of a case.
func (x *Index) authorizer() caseload.Authorizer {
	if authorizer, ok := x.cfg.Authorizer.(caseload.Authorizer); ok {
		return authorizer
	}
	return access.Authorizer{Clock: x.cfg.Clock}
}

// ofMark returns what a mark asks of by, if anything. inCase asks what it waits for, whoever can do it.
func (x *Index) ofMark(tx domain.Tx, by domain.Actor, f candidate) (_ candidate, waits bool) {
	file, c := f.watch.file, f.watch.file.Case
	m := file.For(tx, x.authorizer(), by)
	if !m.Stands() {
		return f, false
	}
	newest, at := m.Signs[0], "/kasus/"+string(c.ID)
	reach := caseload.Reach(tx, x.cfg.Authorizer, by, c)
	f.TaskItem = todo.TaskItem{Case: c.ID, Number: c.Number, Dangers: m.Kinds(), Since: newest.Since, Urgency: domain.Within24h, Path: at}
	f.For.May, f.veiled, f.signs = reach, caseload.OnlyWatches(reach), m.Signs
	isResponsible := by.User == c.Lead || slices.Contains(by.Roles, domain.Supervisor)
	answers := f.inCase || isResponsible && reach == domain.ReadCase // the safety plan is in the file, which a suspension can close
	switch review := m.Planned.Add(todo.Week); {
	case c.State == domain.Closed:
		f.Kind, f.Path, f.Since = ClosedAtRisk, at+"/bahaya", c.Ended
	case answers && m.Planned.IsZero() && c.InCare():
		f.Kind, f.Path, f.Due = ToProtect, at+"/formulir/"+forms.SafetyPlan, newest.Since.Add(planWithin)
		if newest.Form == registerimport.ImportedRegister { // the balai knew of it before, and many come at once
			f.Due = newest.Since.Add(todo.Within)
		}
	case !f.inCase && file.KnownTo(by.User, m.Signs).IsZero():
		if f.Kind = InDanger; reach != domain.ReadCase {
			f.Path = "/bahaya/" + string(c.ID)
		}
	case (f.inCase || reach == domain.ReadCase && isChief(by)) && !m.Planned.IsZero() && !review.After(x.cfg.Clock()):
		f.Kind, f.Path, f.Urgency, f.Since, f.Due = ToReassess, at+"/bahaya", "", review, review.Add(todo.Within)
	default:
		return f, false
	}
	if f.inCase && (f.Kind == ToReassess || f.Kind == ClosedAtRisk) {
		f.Roles = todo.Chiefs
	} else if f.inCase {
		f.Users, f.Roles = slices.DeleteFunc([]domain.UserID{c.Lead}, func(u domain.UserID) bool { return u == "" }), []domain.Role{domain.Supervisor}
	}
	return f, true
}

// withMarks puts in place of each marked case what it asks of by. Those who may not know of a danger
// get nothing here: see ofUnattended.
func (x *Index) withMarks(tx domain.Tx, by domain.Actor, list []candidate) []candidate {
	out := make([]candidate, 0, len(list))
	marks := sync.OnceValue(func() map[domain.CaseID][]danger.Kind { return x.markedFor(tx, by) })
	for _, f := range list {
		waits := f.Kind != MissedContact || marks()[f.on.id] != nil
		if f.watch != nil {
			f, waits = x.ofMark(tx, by, f)
		}
		if waits && (f.watch == nil && !isAlarm(&f.TaskItem) || x.may(tx, by, f) == nil) {
			out = append(out, f)
		}
	}
	return foldAlarms(out)
}

// foldAlarms makes one row of a serious incident and the mark that it alone has raised.
func foldAlarms(list []candidate) []candidate {
	folded := map[domain.CaseID]bool{}
	for i := range list {
		mark := &list[i]
		waits := func(s danger.Sign) int {
			return slices.IndexFunc(list, func(f candidate) bool {
				return f.Kind == IncidentOpen && f.Path == "/kasus/"+string(mark.Case)+"/kejadian/"+s.Incident
			})
		}
		if mark.watch == nil || slices.ContainsFunc(mark.signs, func(s danger.Sign) bool { return waits(s) < 0 }) {
			continue
		}
		folded[mark.Case] = true
		for _, s := range mark.signs {
			list[waits(s)].Dangers = mark.Dangers
		}
	}
	return slices.DeleteFunc(list, func(f candidate) bool { return f.watch != nil && folded[f.Case] })
}

// markedFor returns the marks that by sees in the cases that they read.
func (x *Index) markedFor(tx domain.Tx, by domain.Actor) map[domain.CaseID][]danger.Kind {
	marks := map[domain.CaseID][]danger.Kind{}
	for _, file := range x.markedFiles() {
		if caseload.Reach(tx, x.cfg.Authorizer, by, file.Case) != domain.ReadCase || !x.tokenAllows(tx, by, domain.ReadCase, file.Case) {
			continue
		}
		if m := file.For(tx, x.authorizer(), by); m.Stands() {
			marks[file.Case.ID] = m.Kinds()
		}
	}
	return marks
}

// markedOrder lists the open cases among marks.
func (x *Index) markedOrder(marks map[domain.CaseID][]danger.Kind) caseOrder {
	order := caseOrder{byDeadline: true, atRisk: true}
	for k := range x.marked {
		if marks[k.id] != nil && k.isOpenCase() {
			order.insert(k)
		}
	}
	return order
}
