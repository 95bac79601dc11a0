package tasklist

import (
	"cmp"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// The kinds of tasks that notes on a handoff cause.
const (
	JourneyOut  = "journey out" // somebody is planned to set out from here
	JourneyIn   = "journey in"  // or from another balai, to come here
	ToHandOver  = "handover"    // somebody has arrived, and the handover record is missing
	ToReconcile = "reconcile"   // paper and program disagree
)

// The kinds of tasks after an offer was accepted that asks for a bed.
const (
	ToArrange = "journey"   // the sender has yet to plan the journey
	BedAhead  = "bed ahead" // the receiver gets a bed ready
)

// ToAgreeToCancel is the sender's request to cancel an accepted transfer.
const ToAgreeToCancel = "cancel request"

// ToTelephone is an emergency offer that has not reached the other balai after telephoneAfter.
const ToTelephone = "telephone"

const telephoneAfter = 15 * time.Minute

// formsOfStages are the steps that have a page of their own and are the only way on.
var formsOfStages = map[string]string{"asked": "/jawab", "in-service": "/lapor"}

// kindsOfSteps are the tasks for the ordinary way of a handoff. ofJourney has those about where the person is.
var kindsOfSteps = map[journey.State]string{
	journey.Answer: ToAnswer, journey.Waitlisted: ToAnswer, journey.Question: Answered, journey.Reported: Answered,
	journey.Departure: ToArrange, journey.Arrival: Travels, journey.Handover: ToHandOver, journey.Cancelling: ToAgreeToCancel,
	journey.Start: Serves, journey.InService: Serves, journey.OnHold: Serves,
}

// ordinaryKind is the kind of task for this balai's step on the ordinary way, or "". While the destination waits
// for a departure, it is the task to get ready.
func ordinaryKind(h referral.Handoff, j journey.Journey) string {
	isPlanned := !h.Planned.IsZero()
	for _, step := range j.OurSteps() {
		switch kind := kindsOfSteps[step.State]; {
		case kind == ToArrange && isPlanned:
			return JourneyOut
		case kind != "":
			return kind
		}
	}
	awaitsDeparture := j.Has(journey.Departure)
	switch {
	case awaitsDeparture && isPlanned:
		return JourneyIn
	case awaitsDeparture && h.Residential:
		return BedAhead
	}
	return ""
}

// ofHandoff returns the paperwork that waits for this balai in a handoff. Here is the case, if there is one here.
func ofHandoff(h referral.Handoff, here *domain.Case, staff todo.Staff) (list []todo.Task) {
	e, j := taskOfHandoff(h, here), journey.Of(h)
	who := todo.Assignees{Roles: todo.Workers, May: domain.PrepareAnswer}
	if here != nil {
		who = todo.Assignees{Roles: todo.Chiefs, May: domain.ReadCase}
		if staff.Works(here.Lead) {
			who.Users = append(who.Users, here.Lead)
		}
	}
	who.Users = append(who.Users, staff.Active(h.Staff)...)
	for _, step := range j.OurSteps() {
		if task, isForHeads := taskForHeads(h, step.State, e); isForHeads {
			list = append(list, todo.Task{TaskItem: task, For: todo.Assignees{Roles: []domain.Role{domain.Head}, May: who.May}})
		}
	}
	if e.Urgency == domain.Within24h && j.Has(journey.Undelivered) {
		call := e
		call.Kind, call.Due = ToTelephone, h.Created.Add(telephoneAfter)
		list = append(list, todo.Task{TaskItem: call, For: who, From: call.Due})
	}
	if e.Kind = ordinaryKind(h, j); e.Kind != "" {
		list = append(list, todo.Task{TaskItem: withDeadlineAndForm(e, h, j), For: who})
	}
	return list
}

// taskOfHandoff is what all tasks of a handoff have in common.
func taskOfHandoff(h referral.Handoff, here *domain.Case) todo.TaskItem {
	e := todo.TaskItem{Handoff: h.ID, Balai: h.From, Due: h.Deadline, Since: h.Created}
	if h.Box == referral.Out {
		e.Balai = h.To
	}
	e.NeedsBed = h.Box == referral.In && h.Residential && h.Ended.IsZero()
	if s := h.Summary; s != nil {
		e.Name, e.Number, e.Urgency = s.Initials, s.Number, todo.Urgent(s.Urgency)
		if here == nil { // a case has a row of its own for that
			e.Dangers = s.Dangers
		}
	}
	if h.Died {
		e.NeedsBed, e.Urgency, e.Dangers = false, "", nil
	}
	return e
}

// taskForHeads returns the task for a step that only a head can take, and reports whether state is such a step.
func taskForHeads(h referral.Handoff, state journey.State, e todo.TaskItem) (_ todo.TaskItem, isForHeads bool) {
	switch state {
	case journey.Reconcile:
		e.Kind, e.Urgency, e.Since, e.Due = ToReconcile, "", h.Unreconciled, h.Unreconciled.Add(todo.Within)
	case journey.Trouble:
		e.Kind, e.Due = Troubled, e.Since
	case journey.Stopped:
		e.Kind, e.Since, e.Due = todo.ToStop, h.Stopped, h.Stopped.Add(todo.Within)
	case journey.Died:
		e.Kind, e.Urgency = todo.ToTellOfDeath, ""
		if !h.Stopped.IsZero() { // it is zero at a destination whose sender has not heard of the death
			e.Since, e.Due = h.Stopped, h.Stopped.Add(todo.Within)
		}
		return e, !h.CareContinues() // ofDeathInCare has that task
	default:
		return e, false
	}
	return e, true
}

// withDeadlineAndForm completes the task for a step on the ordinary way. People's deadlines come before the ledger's.
func withDeadlineAndForm(e todo.TaskItem, h referral.Handoff, j journey.Journey) todo.TaskItem {
	dueBy := func(due time.Time) {
		if e.Due.IsZero() || due.Before(e.Due) {
			e.Due = due
		}
	}
	switch {
	case e.Kind == JourneyOut, e.Kind == JourneyIn:
		e.Due = h.Planned
	case e.Kind == Answered && j.Has(journey.Question):
		e.Act = "answer"
	case e.Kind == Answered:
		e.Act = "close"
	case e.Kind == ToHandOver:
		dueBy(j.Since.Add(todo.Within))
	case e.Kind == ToAgreeToCancel:
		e.Since, e.NeedsBed = cmp.Or(h.CancelAsked, h.Created), false
		dueBy(journey.DueOf(h, journey.Cancelling))
	case e.Kind == Travels && j.Place == journey.OnTheWay && !j.Since.IsZero():
		e.Departed = j.Since
		dueBy(j.Since.Add(journeyTakes))
	}
	if step := formsOfStages[h.Stage]; step != "" {
		e.Form = "/rujukan/" + string(h.ID) + step
	}
	if e.Kind == Travels || e.Kind == ToHandOver {
		e.Path = handoverPath(h.ID)
	}
	return e
}

func handoverPath(id domain.HandoffID) string { return "/rujukan/" + string(id) + "/serah-terima" }

// ofPrepared returns for whom an offer, a letter to a partner or an answer waits before
// it leaves the balai.
func ofPrepared(p referral.Draft, c *domain.Case, staff todo.Staff) []todo.Task {
	e := todo.TaskItem{Balai: p.To, Since: p.Changed, Path: "/rujukan/disiapkan/" + p.ID}
	if p.Partner != "" {
		e.Balai, e.Words = "", p.Partner
	}
	if c != nil {
		e.Case, e.Number, e.Urgency = c.ID, c.Number, todo.Urgent(c.Urgency)
	}
	who := staff.FirstActiveOrChiefs(domain.PrepareOffer, p.By)
	if p.What.Handoff != "" {
		who.May = domain.PrepareAnswer
	}
	switch p.State {
	case referral.PreparedWaiting:
		e.Kind, e.Act, e.Due = ToSign, p.What.Act, p.Changed.Add(todo.Within)
		who = todo.Assignees{Roles: []domain.Role{domain.Head}, May: who.May}
	case referral.PreparedReturned:
		e.Kind = SentBack
	case referral.PreparedDraft:
		e.Kind = Unfinished
		if offer := p.What.Offer; offer != nil && len(offer.Cases) == 1 {
			e.Form = "/kasus/" + string(p.Case) + "/rujuk?siapan=" + p.ID
		}
	default:
		return nil
	}
	return []todo.Task{{TaskItem: e, For: who, Prepares: p.What.Handoff}}
}
