package handoffui

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/handoffstatus"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

// This file puts a handoffstatus.Status into words.

func (v *pageRequest) stageWords(h referral.Handoff) string {
	return v.Code("handoff.stage", journey.Stage(h))
}

// progressLine calls a step by a noun until it has happened, and then by the fact.
func (v *pageRequest) progressLine(h handoffView) (line []ui.Stage) {
	for i, step := range h.status.Steps {
		stage := ui.Stage{Name: v.T("status.step." + string(step.Name))}
		switch {
		case step.Name == handoffstatus.StepEnd && h.Ended.IsZero(): // it was only set aside here
			stage.Note = v.timeOrBlank(step.At)
		case step.Name == handoffstatus.StepEnd && h.AfterLapse != "": // the words of its stage are too long for a phone
			stage.Name, stage.Note = v.T("status."+h.Stage), v.timeOrBlank(step.At)
		case step.Name == handoffstatus.StepEnd:
			stage.Name, stage.Note = v.stageWords(h.Handoff), v.timeOrBlank(step.At)
		case step.Done:
			stage.Name, stage.Note = v.T("status.done."+string(step.Name)), v.timeOrBlank(step.At)
		case i < h.status.Current:
			stage.Note, stage.Skipped = v.T("status.unrecorded"), true
		case step.Name == handoffstatus.StepSent:
			stage.Name = v.T("handoff.stage.queued")
		case step.Name == handoffstatus.StepDeparture:
			stage.Note = v.TOf("status.planned", "time", v.timeOrBlank(h.Planned))
		}
		line = append(line, stage)
	}
	return line
}

func (v *pageRequest) timeOrBlank(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return v.DayAndTime(t)
}

// keyFacts answer where the person is, who is responsible, and where the file is, as far as each applies.
func (v *pageRequest) keyFacts(h handoffView) (facts []ui.KeyFact) {
	tense := "now"
	if journey.IsOver(h.Handoff) {
		tense = "end"
	}
	if place := h.status.Place; place != journey.NoJourney {
		facts = append(facts, ui.KeyFact{
			Question: v.T("status.ask.place." + tense),
			Answer:   v.T("status.place."+placeWord(h), "balai", v.BalaiName(h.To), "from", v.BalaiName(h.From)),
			Note:     v.placeNote(h),
			Doubt:    place == journey.Disputed || place == journey.LeftAgain || isUnaccounted(h),
		})
	}
	facts = append(facts, ui.KeyFact{
		Question: v.T("status.ask.responsible." + tense), Answer: v.BalaiName(h.status.Responsible), Note: v.responsibleNote(h),
	})
	if h.status.File != "" {
		facts = append(facts, v.fileFact(h))
	}
	return facts
}

// isUnaccounted reports whether the person has departed, and the transfer has ended without an arrival.
func isUnaccounted(h handoffView) bool {
	return h.status.Place == journey.OnTheWay && journey.HasEnded(h.Handoff)
}

// placeWord does not call somebody "on the way" to a balai that no longer expects them.
func placeWord(h handoffView) string {
	if isUnaccounted(h) {
		return "not-arrived"
	}
	return string(h.status.Place)
}

func (v *pageRequest) placeNote(h handoffView) string {
	since, from, to := v.timeOrBlank(h.status.Since), v.BalaiName(h.From), v.BalaiName(h.To)
	switch h.status.Place {
	case journey.NotDeparted:
		return v.TOf("status.where.planned", "time", v.timeOrBlank(h.Planned))
	case journey.OnTheWay:
		return v.TOf("status.where.departed", "time", since)
	case journey.Arrived:
		return v.T("status.where.arrived", "time", since)
	case journey.Disputed:
		if h.Disputed.IsZero() {
			return v.T("status.where.disputed.back", "from", from, "to", to)
		}
		return v.T("status.where.disputed", "from", from, "to", to)
	case journey.LeftAgain, journey.Back:
		return v.TOf("status.where.returned", "time", since)
	default:
		return ""
	}
}

func (v *pageRequest) responsibleNote(h handoffView) string {
	switch {
	case h.Kind != referral.Transfer:
		return v.T("status.responsible.service")
	case h.Stage == "received":
		return v.T("status.responsible.moved")
	case journey.HasEnded(h.Handoff) && !h.CareContinues() || h.Died, h.Stage == "cancelled":
		return v.T("status.responsible.unmoved")
	}
	return v.T("status.responsible.until", "balai", v.BalaiName(h.To))
}

func (v *pageRequest) fileFact(h handoffView) ui.KeyFact {
	file := h.status.File
	answer := v.T("status.file."+string(file), "balai", v.BalaiName(otherBalai(h.Handoff)))
	fact := ui.KeyFact{Question: v.T("handoff.fact.packet"), Answer: answer}
	switch file {
	case handoffstatus.FileStays, handoffstatus.FileSummary:
		fact.Note = v.T("status.file.follows")
	case handoffstatus.FileMissing:
		fact.Note, fact.Doubt = i18n.Sentences(v.missingTitle(h.Delivery), v.missingWords(h.Delivery)), true
		fact.More = dutyPhone(v, h.Delivery.Phone)
	case handoffstatus.FileIncomplete:
		fact.Note, fact.Doubt = referralparts.CopyDoubt(v.PageRequest, h.Copy), true
		fact.More = dutyPhone(v, h.Copy.Phone)
	case handoffstatus.FileHere:
		fact.Note = v.copyAge(h.Copy)
	case handoffstatus.FileLost:
		fact.Doubt = true
	}
	fact.Note = i18n.Sentences(fact.Note, v.documentWords(h.Documents))
	return fact
}

// documentWords tell both balai how many documents have followed the record.
func (v *pageRequest) documentWords(p *referral.DocumentProgress) string {
	if p == nil {
		return ""
	}
	count := v.T("handoff.documents", "arrived", p.Arrived, "total", p.Total)
	switch {
	case p.Pending() > 0:
		return i18n.Sentences(count, v.T("handoff.documents.follow"))
	case p.Lost > 0:
		return i18n.Sentences(count, v.T("handoff.documents.lost", "lost", p.Lost))
	}
	return count
}

// turnWords are the small heading of the state box: whose turn it is, and by when.
func (v *pageRequest) turnWords(h handoffView) string {
	turn := v.T("status.turn."+string(h.status.Turn), "balai", v.BalaiName(otherBalai(h.Handoff)))
	if h.status.Due.IsZero() {
		return turn
	}
	due := "status.due"
	isHandoverDue := !journey.IsUnanswered(h.Handoff) && h.status.State != journey.Cancelling
	if h.Kind == referral.Transfer && isHandoverDue {
		due = "status.due.handover"
	}
	return i18n.Dotted(turn, v.T(due, "time", i18n.Time(v.Ctx, h.status.Due)))
}

// headline is the large sentence of the state box.
func (v *pageRequest) headline(h referral.Handoff, s handoffstatus.Status) string {
	switch {
	case s.State == journey.Ended && h.Died:
		return v.T("status.ended.died")
	case s.State == journey.Ended && h.Ended.IsZero():
		return v.T("handoff.fact.aside")
	case s.State == journey.Ended && h.Box == referral.In && v.HasText("handoff.over."+journey.Stage(h)):
		return v.T("handoff.over." + journey.Stage(h))
	case s.State == journey.Lapsed:
		return v.T("lapse.title")
	case s.State == journey.BringBack && s.Turn == journey.Theirs:
		return v.T("cancel.title")
	case slices.Contains([]journey.State{journey.Ended, journey.Unplaced, journey.Unknown}, s.State):
		return v.stageWords(h)
	case s.State == journey.Undelivered && h.Outage.Cause != "":
		return v.T("delay.unaware", "balai", v.BalaiName(h.To))
	case s.State == journey.Sending && h.Outage.Cause != "":
		return v.T("status.held", "balai", v.BalaiName(otherBalai(h)))
	case s.State == journey.Undelivered, s.State == journey.Sending:
		return v.T("handoff.pending", "balai", v.BalaiName(otherBalai(h)))
	case s.Turn == journey.Theirs:
		return v.T("status.wait."+string(s.State), "balai", v.BalaiName(otherBalai(h)))
	}
	return v.T("status.do."+string(s.State), "balai", v.BalaiName(otherBalai(h)))
}

// standing says in the words of a list how a handoff stands.
func (v *pageRequest) standing(h referral.Handoff) string {
	if h.Conditional && h.Stage == "accepted" {
		return v.T("handoff.fact.conditional")
	}
	return v.stageWords(h)
}

// advice explains the headline. It may be empty.
func (v *pageRequest) advice(h handoffView) string {
	other := v.BalaiName(otherBalai(h.Handoff))
	switch h.status.State {
	case journey.Trouble:
		return v.Say(h.Trouble)
	case journey.Undelivered, journey.Sending, journey.AwaitsFile:
		return v.WordsIf(h.Outage.Cause == "", "handoff.pending.more")
	case journey.InDispute:
		if h.Box == referral.Out {
			return v.T("arrival.disputed.more", "balai", other)
		}
	case journey.AskStillHere:
		return v.T("arrival.ask.more", "balai", other, "time", i18n.Time(v.Ctx, h.Arrived))
	case journey.Lapsed:
		return v.T("lapse."+string(h.Box), "balai", other)
	case journey.BringBack:
		return v.T("cancel."+string(h.Box), "balai", other)
	case journey.Locate:
		return v.WordsIf(h.Box == referral.Out, "status.locate.more")
	case journey.ConfirmReturn:
		return v.T("journey.both", "balai", other)
	case journey.Ended:
		return v.endedAdvice(h)
	case journey.OfferedAgain:
		return v.WordsIf(h.Box == referral.In, "status.in.inbox")
	case journey.Unplaced:
		return v.WordsIf(h.status.Place.IsOnTheRoad(), "status.locate") // it ended before release 1.0
	case journey.Answer, journey.Waitlisted:
		return v.answerAdvice(h)
	}
	return ""
}

// endedAdvice is for the destination of somebody who may still be on the road, and whose file it no longer has.
func (v *pageRequest) endedAdvice(h handoffView) string {
	if h.Box != referral.In || !isUnaccounted(h) || h.Died {
		return ""
	}
	return v.T("status.should.come", "balai", v.BalaiName(h.From))
}

// needsCall reports whether the next step of h begins with a call to the other balai.
func needsCall(h handoffView) bool {
	switch h.status.State {
	case journey.Died, journey.Stopped, journey.Locate, journey.ConfirmReturn, journey.BringBack:
		return true
	default:
		return h.Box == referral.In && isUnaccounted(h) && !h.Died
	}
}

// answerAdvice tells the destination whether it has a bed, and the sender whether anybody has opened the offer.
func (v *pageRequest) answerAdvice(h handoffView) string {
	if h.Box == referral.Out {
		isUnread := h.Stage == "offered" && h.Ticks.Read.IsZero() && h.Ticks.Answered.IsZero()
		return v.WordsIf(isUnread && h.Resend.Outgoing == "", "status.unread")
	}
	if !h.awaitsAnswer() || h.Summary == nil {
		return ""
	}
	if !h.ArrivedBefore.IsZero() {
		return v.T("status.lives.here")
	}
	return i18n.Sentences(v.placeFor(h))
}

// stateFacts are the details that belong to the state.
func (v *pageRequest) stateFacts(h referral.Handoff) (f parts.Facts) {
	if h.Reason != "" {
		f.Add(v.T("handoff.why"), i18n.Reason(v.Ctx, h.Reason))
	}
	f.Add(v.T("handoff.fact.redirect"), v.BalaiName(h.Redirect))
	switch h.Stage {
	case "waitlisted":
		f.At(v.T("handoff.fact.expected"), h.Expected)
	case "asked":
		f.Prose(v.T("handoff.act.ask"), v.lastRemark(h, "ask"))
	case "reported":
		f.Prose(v.T("handoff.act.report"), v.lastRemark(h, "report"))
	case "accepted", "departed":
		if h.Conditional {
			f.Prose(v.T("handoff.fact.conditional"), cmp.Or(v.lastRemark(h, "accept"), v.T("handoff.yes")))
		}
		if h.Arrived.IsZero() && !h.Died && !journey.FollowsReturn(h) {
			f.Add(v.T("handoff.note.escort"), departureRecord(h)["handedBy"])
		}
	}
	return f
}

func (v *pageRequest) lastRemark(h referral.Handoff, act string) string {
	for _, r := range slices.Backward(h.Talk) {
		if r.Act == act {
			return v.remarkText(h, r)
		}
	}
	return ""
}

// boxActs are the buttons of the state box. The question whether somebody is still here has two answers, and proposes neither.
func (v *pageRequest) boxActs(h handoffView) []ui.Act {
	if h.status.State == journey.AskStillHere && h.mayNote(referral.NoteStillHere) {
		acts := []ui.Act{v.noteAct(h, referral.NoteStillHere)}
		if h.can(departSlug) {
			acts = append(acts, ui.GoTo(h.path()+"/"+departSlug, v.T("arrival.ask.left")))
		}
		return acts
	}
	if next := v.nextAct(h); !next.IsZero() {
		return []ui.Act{next}
	}
	return nil
}
