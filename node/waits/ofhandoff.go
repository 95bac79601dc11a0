package waits

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// The kinds of errands that notes on a handoff cause.
const (
	JourneyOut  = "journey out" // somebody is planned to set out from here
	JourneyIn   = "journey in"  // or from another balai, to come here
	ToHandOver  = "handover"    // somebody has arrived, and the handover record is missing
	ToReconcile = "reconcile"   // paper and program disagree
)

// The kinds of errands after an offer was accepted that asks for a bed.
const (
	ToArrange = "journey"   // the sender has yet to plan the journey
	BedAhead  = "bed ahead" // the receiver gets a bed ready
)

// ToTelephone is an emergency offer that has not reached the other balai after telephoneAfter.
const ToTelephone = "telephone"

const telephoneAfter = 15 * time.Minute

// formsOfStages are the steps that have a page of their own and are the only way on.
var formsOfStages = map[string]string{"asked": "/jawab", "in-service": "/lapor"}

// ofHandoff returns what waits for this balai in a handoff. Here is the case, if there is one here.
func ofHandoff(h referral.Handoff, here *casework.Case, staff Staff) (list []Wait) {
	e := Errand{Handoff: h.ID, Balai: h.From, Due: h.Deadline, Since: h.Created}
	if h.Box == referral.Out {
		e.Balai = h.To
	}
	e.NeedsBed = h.Box == referral.In && h.Residential && h.Ended.IsZero()
	if s := h.Summary; s != nil {
		e.Name, e.Number, e.Urgency = s.Initials, s.Number, urgent(s.Urgency)
		if here == nil { // a case has a row of its own for that
			e.Dangers = s.Dangers
		}
	}
	who := For{Roles: workers, May: casework.PrepareAnswer}
	if here != nil {
		who = For{Roles: chiefs, May: casework.ReadCase}
		if staff.Works(here.Lead) {
			who.Users = append(who.Users, here.Lead)
		}
	}
	who.Users = append(who.Users, staff.active(h.Staff)...)
	heads := For{Roles: []casework.Role{casework.Head}, May: who.May}
	if !h.Unreconciled.IsZero() {
		differs := e
		differs.Kind, differs.Urgency = ToReconcile, ""
		differs.Since, differs.Due = h.Unreconciled, h.Unreconciled.Add(within)
		list = append(list, Wait{Errand: differs, For: heads})
	}
	if !h.Ended.IsZero() || !h.Aside.IsZero() {
		return list
	}
	if h.Trouble != "" {
		trouble := e
		trouble.Kind, trouble.Due = Troubled, e.Since
		list = append(list, Wait{Errand: trouble, For: heads})
	}
	if h.Merger { // the nodes take its steps
		return list
	}
	if !h.Died && hasDiedAtDestination(h, here) { // the sender's answer may be days away
		e.Kind, e.Urgency = ToTellOfDeath, ""
		return append(list, Wait{Errand: e, For: heads})
	}
	if !h.Stopped.IsZero() {
		stop := e
		stop.Kind, stop.Since, stop.Due = ToStop, h.Stopped, h.Stopped.Add(within)
		if h.Died { // and no other step is asked for
			stop.Kind, stop.Urgency = ToTellOfDeath, ""
			return append(list, Wait{Errand: stop, For: heads})
		}
		list = append(list, Wait{Errand: stop, For: heads})
	}
	if e.Urgency == casework.Within24h && undelivered(h) {
		call := e
		call.Kind, call.Due = ToTelephone, h.Created.Add(telephoneAfter)
		list = append(list, Wait{Errand: call, For: who, From: call.Due})
	}
	if e.Kind = nextErrandKind(h); e.Kind != "" {
		switch e.Kind {
		case JourneyOut, JourneyIn:
			e.Due = h.Planned
		case ToHandOver:
			if due := h.Arrived.Add(within); e.Due.IsZero() || due.Before(e.Due) {
				e.Due = due
			}
		}
		if step := formsOfStages[h.Stage]; step != "" {
			e.Form = "/rujukan/" + string(h.ID) + step
		}
		if e.Kind == Travels || e.Kind == ToHandOver {
			e.Path = handoverPath(h.ID)
		}
		list = append(list, Wait{Errand: e, For: who})
	}
	return list
}

func hasDiedAtDestination(h referral.Handoff, here *casework.Case) bool {
	return h.Box == referral.In && here != nil && here.Died != ""
}

func handoverPath(id casework.HandoffID) string { return "/rujukan/" + string(id) + "/serah-terima" }

// undelivered reports whether an offer is still in the outbox here, or in the ledger without a
// sign that the other balai has it.
func undelivered(h referral.Handoff) bool {
	t := h.Ticks
	return h.Box == referral.Out && (h.Stage == "queued" || h.Stage == "offered") && t.Delivered.IsZero() && t.Read.IsZero() && t.Answered.IsZero()
}

// nextErrandKind is what this balai has to do next in h, or "" while it is the turn of the
// other one.
func nextErrandKind(h referral.Handoff) string {
	switch state, out := h.JourneyState(), h.Box == referral.Out; {
	case state == referral.NotePlanned && out:
		return JourneyOut
	case state == referral.NotePlanned:
		return JourneyIn
	case state == referral.NoteArrived && out:
		return ""
	case state == referral.NoteArrived:
		return ToHandOver
	}
	residential := h.Kind == referral.Transfer && h.Residential
	if h.Box == referral.Out {
		switch {
		case h.Stage == "accepted" && residential:
			return ToArrange
		case h.Stage == "asked" || h.Stage == "reported":
			return Answered
		}
		return ""
	}
	switch h.Stage {
	case "offered", "waitlisted", "cancelling":
		return ToAnswer
	case "departed":
		return Travels
	case "accepted":
		switch {
		case h.Kind == referral.Referral:
			return Serves
		case residential:
			return BedAhead
		}
		return Travels
	case "in-service", "on-hold":
		return Serves
	}
	return ""
}

// ofPrepared returns for whom an offer, a letter to a partner or an answer waits before
// it leaves the balai.
func ofPrepared(p referral.Prepared, c *casework.Case, staff Staff) []Wait {
	e := Errand{Balai: p.To, Since: p.Changed, Path: "/rujukan/disiapkan/" + p.ID}
	if p.Partner != "" {
		e.Balai, e.Words = "", p.Partner
	}
	if c != nil {
		e.Case, e.Number, e.Urgency = c.ID, c.Number, urgent(c.Urgency)
	}
	who := staff.firstActiveOrChiefs(casework.PrepareOffer, p.By)
	if p.What.Handoff != "" {
		who.May = casework.PrepareAnswer
	}
	switch p.State {
	case referral.PreparedWaiting:
		e.Kind, e.Due = ToSign, p.Changed.Add(within)
		who = For{Roles: []casework.Role{casework.Head}, May: who.May}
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
	return []Wait{{Errand: e, For: who, Prepares: p.What.Handoff}}
}
