package referral

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
)

// Groups are the use cases on several handoffs at once. The id of a group is that of a collective
// referral, or that of a transfer, which stands for it and the transfers of the person's family.
type Groups interface {
	// Group returns the handoffs of a group that by may see, with relatives next to each other.
	Group(ctx context.Context, by domain.Actor, id string) (HandoffGroup, error)
	// ActOnGroup takes a step for all people that in names, or for none. A repeat changes nothing.
	ActOnGroup(ctx context.Context, by domain.Actor, id string, phase Phase, in GroupStep) (HandoffGroup, error)
}

// A HandoffGroup is people who are referred together. Each has their own handoff and custody.
type HandoffGroup struct {
	ID       string    `json:"id"`
	Handoffs []Handoff `json:"handoffs"`
	Beds     int       `json:"beds" doc:"How many beds the open handoffs in this list ask for"`
	Others   int       `json:"others,omitempty" doc:"How many more belong to it, whose cases you may not open. No confidential case is counted"`
}

// A Phase is one piece of work on a group.
type Phase string

// The phases.
const (
	PhaseAnswer    Phase = "answer"
	PhasePlan      Phase = "plan"
	PhaseDeparture Phase = "departure"
	PhaseArrival   Phase = "arrival"
)

// Acts returns the acts that are possible in p, the usual one first. A plan announces a departure.
func (p Phase) Acts() []string {
	switch p {
	case PhaseAnswer:
		return []string{"accept", "wait", "decline", "redirect"}
	case PhasePlan, PhaseDeparture:
		return []string{"depart"}
	case PhaseArrival:
		return []string{"receive"}
	}
	return nil
}

// Awaits reports whether h is ready for p at this balai, whoever may take that step.
func (h Handoff) Awaits(p Phase) bool {
	if h.Pending != "" || h.Turn() == Nobody {
		return false
	}
	switch p {
	case PhaseAnswer:
		return h.Box == In && slices.Contains([]string{"offered", "asked", "waitlisted"}, h.Stage)
	case PhasePlan, PhaseDeparture:
		return h.Box == Out && h.Kind == Transfer && h.Stage == "accepted" && h.Arrived.IsZero()
	case PhaseArrival:
		return h.Box == In && h.Kind == Transfer && slices.Contains([]string{"accepted", "departed", "cancelling"}, h.Stage)
	}
	return false
}

// A GroupStep is an answer, a planned journey, a departure or an arrival of several people.
type GroupStep struct {
	All    StepInput     `json:"all,omitzero" doc:"What holds for everybody, such as the escort in form.handedBy"`
	People []GroupPerson `json:"people" doc:"Whoever is left out stays as they are"`
	When   time.Time     `json:"when,omitzero" doc:"For a plan: the time of the departure"`
}

// A GroupPerson is one person's part of a GroupStep.
type GroupPerson struct {
	Handoff domain.HandoffID `json:"handoff"`
	Act     string           `json:"act,omitempty" doc:"For an answer: accept (if left out), wait, decline or redirect"`
	Said    StepInput        `json:"said,omitzero" doc:"Each field takes the place of the same field of all"`
}

// PersonField is the field of a fault that concerns one person of a GroupStep. A dot and a field of Said may follow.
func PersonField(id domain.HandoffID) string { return "people." + string(id) }

// Check returns what is wrong with s, whatever its handoffs.
func (s GroupStep) Check(phase Phase) []domain.FieldError {
	var f domain.Checker
	if n := len(s.People); n == 0 || n > MaxGroup {
		f.Addf("people", "choose 1 to %d people", MaxGroup)
		return f
	}
	if phase != PhasePlan && !s.When.IsZero() {
		f.Addf("when", "does not go with %s", phase)
	}
	seen := map[domain.HandoffID]bool{}
	for i, p := range s.People {
		at := domain.IndexedFieldName("people", i)
		f.NeedID(at+".handoff", string(p.Handoff))
		f.OneOfOrEmpty(at+".act", p.Act, phase.Acts()...)
		if seen[p.Handoff] {
			f.Addf(at+".handoff", "is there twice")
		}
		seen[p.Handoff] = true
	}
	return f
}

// WithShared fills the empty fields of in from what was said for the whole group, as far as that goes with act.
func (in StepInput) WithShared(all StepInput, act string) StepInput {
	in.Text = cmp.Or(in.Text, all.Text)
	if in.Day == "" && in.At.IsZero() {
		in.Day, in.At = all.Day, all.At
	}
	in.SureOfTime = in.SureOfTime || all.SureOfTime
	in.Separation = cmp.Or(in.Separation, all.Separation)
	if len(all.Form) > 0 {
		form := maps.Clone(all.Form)
		maps.Copy(form, in.Form)
		in.Form = form
	}
	switch act {
	case "accept", "receive":
		in.Worker = cmp.Or(in.Worker, all.Worker)
		in.Conditional = in.Conditional || all.Conditional
	case "wait":
		in.Expected = cmp.Or(in.Expected, all.Expected)
	case "decline":
		in.Reason = cmp.Or(in.Reason, all.Reason)
	case "redirect":
		in.Reason = cmp.Or(in.Reason, all.Reason)
		in.Redirect = cmp.Or(in.Redirect, all.Redirect)
	}
	return in
}
