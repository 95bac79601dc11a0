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

// questionDepartureTime is questionHandoverTime for a departure, whose hour may be left out. A group's form
// also plans, and then keeps the planned hour if none is typed.
func (v *pageRequest) questionDepartureTime(f *ui.Form, h referral.Handoff) {
	move := journey.MoveTime{Day: domain.Day(f.Date("day"))}
	if isPlan := f.Value("jadwal") == "1"; isPlan {
		v.keepPlannedHour(f, h)
	} else {
		move.At = v.typedTime(f, "day")
		switch {
		case move.At.IsZero() && f.Trim("clock") != "":
			addFaultOnce(f, "clock", v.T("departure.clock.unreadable"))
		case v.DayOf(move.At) == v.Today() && journey.IsInFuture(move.At, v.Now()):
			addFaultOnce(f, "clock", v.T("move.future"))
		}
	}
	v.questionMove(f, h, move)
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
