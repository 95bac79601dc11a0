package tasklist

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// A caseFile holds the records that decide what waits in a case, apart from its tasks.
type caseFile struct {
	Case     domain.Case
	Since    time.Time // it has been at this balai since then
	Plans    []care.Record[care.Plan]
	Handoffs []referral.Handoff // of the case, with the summary of each
	Stays    []care.Record[care.Stay]
	Houses   bool             // this balai keeps a register of its beds
	OldBed   string           // at a merged balai
	Underway time.Time        // somebody began last then to refer the person elsewhere, and that is not over
	Balai    domain.BalaiCode // this one

	InBacklog bool      // it was imported, and its file is not complete yet
	Doubted   time.Time // the day, in the zone of the balai, on which words that may tell of a danger are to be checked
}

func chiefsAndDuty() []domain.Role { return append(slices.Clone(todo.Chiefs), todo.OnDuty) }

func isBacklog(d care.Due) bool { return d.Backlog }

// ofCase returns what waits in a case that this balai answers for or is about to.
func ofCase(f caseFile, staff todo.Staff) (list []todo.Task) {
	c := f.Case
	if c.State != domain.Open && c.State != domain.OnOffer && c.State != domain.Arriving {
		return nil
	}
	about := todo.TaskItem{Case: c.ID, Number: c.Number}
	at := "/kasus/" + string(c.ID)
	if !staff.Works(c.Lead) {
		e := about
		e.Kind, e.Path, e.Urgency, e.Since = NoWorker, at+"/tugaskan", todo.Urgent(c.Urgency), f.Since
		if c.Lead != "" {
			e.Kind = WorkerLeft
			if left := staff[c.Lead].Left; left.After(e.Since) {
				e.Since = left
			}
		}
		if e.Due = e.Since.Add(todo.Within); c.Urgency == domain.Within24h {
			e.Due = e.Since.Add(todo.AtOnce)
		} else if f.InBacklog && e.Kind == NoWorker && e.Urgency == "" { // somebody looks after them already, on paper
			e.Due = e.Since.Add(todo.Week)
		}
		if !f.Doubted.IsZero() {
			e = e.Doubting(f.Doubted, f.Doubted.Location())
		}
		list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Roles: chiefsAndDuty(), May: domain.Assign}})
	}
	if f.needsBed() {
		e := about
		e.Kind, e.Path, e.Urgency, e.Since, e.Due = NoBed, at+"/layanan#hunian", todo.Pressing(c), f.Since, f.Since.Add(todo.Within)
		e.Form = at + "/hunian/masuk"
		list = append(list, todo.Task{TaskItem: e, For: staff.FirstActiveOrChiefs(domain.AddToCase, c.Lead)})
	}
	if c.State != domain.Open {
		return list
	}
	if d := care.PlanOf(f.Plans).Draft; d != nil && d.Balai == f.Balai && len(d.Data.ToApprove()) == 0 {
		e := about
		e.Kind, e.Path, e.Since = ToApprove, at+"/rencana", d.Written
		list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.Assign}})
	}
	if h, still := f.refused(); still {
		e := about
		e.Kind, e.Path, e.Balai, e.Reason, e.Since = Ended+h.Stage, at+"/rujuk", h.To, h.Reason, h.Ended
		if h.Summary != nil {
			e.Urgency = todo.Urgent(h.Summary.Urgency)
		}
		e.Due = h.Ended.Add(domain.Urgency(e.Urgency).Term())
		who := todo.Assignees{Roles: todo.Chiefs, May: domain.ReadCase}
		if staff.Works(c.Lead) {
			who.Users = []domain.UserID{c.Lead}
		}
		list = append(list, todo.Task{TaskItem: e, For: who})
	}
	return list
}

// needsBed reports whether the person has come to live here, and has not been given a bed since.
func (f caseFile) needsBed() bool {
	c := f.Case
	cameToStay := func(h referral.Handoff) bool {
		came := c.State == domain.Open && h.Stage == "received" || c.AwaitsHandover() && h.ID == c.Handoff
		return came && h.Box == referral.In && h.Kind == referral.Transfer && h.Residential
	}
	givenSince := func(s care.Record[care.Stay]) bool {
		return s.Balai == f.Balai && (!s.Written.Before(f.Since) || s.Data.Until == "" || s.Handoff != "" && s.Handoff == c.Handoff)
	}
	isResident := f.OldBed != "" && c.State == domain.Open || slices.ContainsFunc(f.Handoffs, cameToStay)
	return f.Houses && isResident && !slices.ContainsFunc(f.Stays, givenSince)
}

// bed is the bed that the person has at this balai, or "".
func (f caseFile) bed() care.ID {
	for _, s := range f.Stays {
		if s.Balai == f.Balai && s.Data.Until == "" {
			return s.Data.Bed
		}
	}
	return ""
}

// isUnclassed reports whether the kepala balai has yet to say if a case is secret: its category or
// assessment is secret, but was recorded before that made a case secret. Until then whoever saw the
// case still sees it.
func isUnclassed(c domain.Case) bool {
	return (c.State == domain.Open || c.State == domain.Closed) && len(c.Undecided()) > 0
}

// ofClasses returns who decides about n such cases, which wait as one.
func ofClasses(n int) todo.Task {
	return todo.Task{
		TaskItem: todo.TaskItem{Kind: ToClass, Count: n, Path: "/rahasia"},
		For:      todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.GrantSecrecy},
	}
}

// refused returns the offer of this balai that came to nothing, if nobody has done
// anything about it since: offered the person elsewhere, or laid it aside.
func (f caseFile) refused() (last referral.Handoff, still bool) {
	for _, h := range f.Handoffs {
		if h.CameToNothing() && !h.Merger && h.Aside.IsZero() && h.Ended.After(last.Ended) {
			last = h
		}
	}
	for _, h := range f.Handoffs {
		if h.Created.After(last.Ended) {
			return last, false
		}
	}
	return last, last.ID != "" && !f.Underway.After(last.Ended)
}
