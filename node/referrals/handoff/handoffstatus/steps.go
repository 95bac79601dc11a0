package handoffstatus

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain/referral"
)

// A StepName names a step on the way of a handoff.
type StepName string

// The steps.
const (
	StepSent      StepName = "sent"
	StepAnswer    StepName = "answer"
	StepDeparture StepName = "departure"
	StepArrival   StepName = "arrival"
	StepHandover  StepName = "handover"
	StepService   StepName = "service"
	StepOutcome   StepName = "outcome"
	StepClosing   StepName = "closing"
	StepEnd       StepName = "end" // of a handoff that has ended early; its stage says how
)

// A Step is one station of the progress line. One that is not done, and lies before the current one, was never recorded.
type Step struct {
	Name StepName
	Done bool
	At   time.Time // zero if it is not known
}

// stepsOf returns the steps that apply to h, and the index of the current one.
func stepsOf(h referral.Handoff, place journey.Place) (steps []Step, current int) {
	acceptedStages := []string{
		"accepted", "departed", "cancelling", "cancelled", "lapsed", "received", "in-service", "on-hold", "reported", "closed",
	}
	steps = []Step{
		{StepSent, !h.Undelivered() && h.Stage != "rejected", h.Created},
		{StepAnswer, slices.Contains(acceptedStages, h.Stage), cmp.Or(h.Ticks.Accepted, h.Ticks.Answered)},
	}
	if h.Kind == referral.Transfer {
		steps = append(steps, transferSteps(h, place)...)
	} else {
		steps = append(steps, serviceSteps(h)...)
	}
	for i, step := range steps {
		if step.Done {
			current = i + 1
		}
	}
	if journey.HasEnded(h) && current < len(steps) {
		steps = append(steps[:current], Step{Name: StepEnd, At: cmp.Or(h.Ended, h.Aside)})
	}
	return steps, current
}

// transferSteps leave out the journey of somebody who needs no bed, unless it was recorded.
func transferSteps(h referral.Handoff, place journey.Place) (steps []Step) {
	isReceived := h.Stage == "received"
	hasArrived := !h.Arrived.IsZero() && place != journey.Disputed
	departure := Step{StepDeparture, journey.HasDeparture(h), h.SetOut}
	// After a return, an open transfer awaits a new departure. One that has ended keeps the departure that was recorded.
	keepsEarlierDeparture := !departure.Done && !h.SetOutBefore.IsZero() && (journey.HasEnded(h) || hasArrived)
	if keepsEarlierDeparture {
		departure.Done, departure.At = true, h.SetOutBefore
	}
	travels := !h.Merger && (h.Residential || departure.Done)
	if travels {
		steps = append(steps, departure)
	}
	if travels || hasArrived && !isReceived {
		steps = append(steps, Step{StepArrival, hasArrived || isReceived, h.Arrived})
	}
	return append(steps, Step{StepHandover, isReceived, h.Ended})
}

func serviceSteps(h referral.Handoff) []Step {
	isReported := h.Stage == "reported" || h.Stage == "closed"
	if isReported { // an outcome can be reported without a start, so nothing says that the service took place
		return []Step{{Name: StepOutcome, Done: true}, {StepClosing, h.Stage == "closed", h.Ended}}
	}
	hasStarted := h.Stage == "in-service" || h.Stage == "on-hold"
	return []Step{{Name: StepService, Done: hasStarted}, {Name: StepOutcome}, {Name: StepClosing}}
}
