package handoffui

import (
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// The use cases refuse a move before the previous step. The pages ask the same rule first, so that a form shows all its faults at
// once, and names the time of that step.
const fieldSureOfTime = journey.FieldSureOfTime

// typedTime joins the day in a field with the field "clock". It is zero if either cannot be read.
func (v *pageRequest) typedTime(f *ui.Form, dayField string) time.Time {
	when, _ := time.ParseInLocation("2006-01-02 15:04", f.Date(dayField)+" "+parts.TypedTimeOfDay(f.Trim("clock")), v.Zone)
	return when
}

// questionArrivalTime puts a fault into f for an arrival before the previous step, until that is confirmed.
func (v *pageRequest) questionArrivalTime(f *ui.Form, dayField string, h referral.Handoff) {
	v.questionMove(f, h, journey.MoveTime{IsArrival: true, At: v.typedTime(f, dayField)})
}

// questionHandoverTime also refuses a later hour of today. The use case cannot, because the record has its time as free text.
func (v *pageRequest) questionHandoverTime(f *ui.Form, h referral.Handoff) {
	if at := v.typedTime(f, "day"); v.DayOf(at) == v.Today() && journey.IsInFuture(at, v.Now()) {
		addFaultOnce(f, "clock", v.T("move.future"))
	}
	v.questionArrivalTime(f, "day", h)
}

// questionDepartureDay is questionArrivalTime for a departure, which has only a day.
func (v *pageRequest) questionDepartureDay(f *ui.Form, h referral.Handoff) {
	v.questionMove(f, h, journey.MoveTime{Day: domain.Day(f.Date("day"))})
}

func isSureOfTime(f *ui.Form) bool { return f.Value(fieldSureOfTime) != "" }

func (v *pageRequest) questionMove(f *ui.Form, h referral.Handoff, move journey.MoveTime) {
	previous := move.StepAfter(h, v.Now().In(v.Zone))
	if !previous.IsZero() && !isSureOfTime(f) {
		addFaultOnce(f, fieldSureOfTime, v.T("move.early", "when", i18n.Time(v.Ctx, previous)))
	}
}

// addFaultOnce is for a field that all people of a group share.
func addFaultOnce(f *ui.Form, field, words string) {
	if !slices.ContainsFunc(f.FieldErrors, func(x domain.FieldError) bool { return x.Field == field }) {
		f.AddFault(field, words)
	}
}
