package truth

import (
	"slices"
	"time"
)

var (
	componentCodes = map[string]string{
		"K1": "k1", "K2": "k2", "K3": "k3", "K4a": "k4", "K4b": "k4", "K4c": "k4", "K5": "k5", "K6": "k6", "K7": "k7",
	}
	baseCodes = map[string]string{
		"keluarga": "base.family", "komunitas": "base.community", "residensial": "base.residential", "harian": "base.day",
	}
	countedEachTime = map[EventKind][]string{
		Assessment: {"assessed"}, Conference: {"conferences"}, PlanApproval: {"planned"},
		Illness: {"incidents"}, Violence: {"incidents", "violence"}, AftercareVisit: {"aftercare.done"},
	}
	countedPerPerson = map[EventKind]string{
		Service: "served", NIKRecording: "nik.recording", NIKIssue: "nik.issued",
		ProgrammeProposal: "programme.proposed", ProgrammeGrant: "programme.received",
	}
)

// assessmentDeadline is in working days after the admission.
const assessmentDeadline = 14

// countWork counts what the balai did in an episode.
func (t *tally) countWork(e *Episode) {
	if e.ResponseHours > 0 && t.Has(e.Came) {
		t.figures["response"]++
		t.addToMedian("response.hours", e.ResponseHours)
	}
	t.addIf(e.Exit == Settled && t.Has(e.Left), "settled")
	if e.Exit.HasAftercare() {
		t.countAftercareDue(e)
	}
	for _, event := range e.Events {
		if t.Has(event.Day) && event.ForgottenUntil <= t.asOf {
			t.countEvent(e, event)
		}
	}
	t.countAssessmentDue(e)
	if d := e.Device; d != nil {
		t.addIf(t.Has(d.Asked), "devices.asked")
		t.addIf(t.Has(d.Made), "devices.made")
		t.addIf(t.Has(d.Delivered), "devices.given")
		t.addIf(t.endsBetween(d.Asked, d.Delivered), "devices.queued")
	}
	if course := e.Training; course != nil {
		t.addOnceIf(course.Began <= t.Last && course.Passed >= t.First, e.Person, "vocational")
		t.addOnceIf(t.Has(course.Passed), e.Person, "vocational.done")
		t.addOnceIf(t.Has(course.Employed) && !course.OwnBusiness, e.Person, "vocational.work")
		t.addOnceIf(t.Has(course.Employed) && course.OwnBusiness, e.Person, "vocational.business")
	}
}

// countAssessmentDue counts an assessment when it is completed on time, or else when its deadline has passed.
func (t *tally) countAssessmentDue(e *Episode) {
	if e.Admitted == Never || !e.beginsUnassessed() {
		return
	}
	assessed, deadline := e.assessedOn(), e.Admitted
	for t.history.workingDays(e.Admitted, deadline) <= assessmentDeadline { // the first working day does not count
		deadline++
	}
	switch {
	case assessed <= deadline && t.Has(assessed):
		t.addToShare("assessed.on time", true)
	case assessed > deadline && e.Left > deadline && t.Has(deadline) && deadline < t.asOf:
		t.addToShare("assessed.on time", false)
	}
}

func (e *Episode) assessedOn() Day {
	if i := slices.IndexFunc(e.Events, func(event Event) bool { return event.Kind == Assessment }); i >= 0 {
		return e.Events[i].Day
	}
	return Never
}

// beginsUnassessed follows the file through its transfers. Clients from the register are past their assessment.
func (e *Episode) beginsUnassessed() bool {
	if e.Arrival != ByTransfer {
		return e.Arrival != InRegister
	}
	before := e.Person.Episodes[slices.Index(e.Person.Episodes, e)-1]
	return before.assessedOn() == Never && before.beginsUnassessed()
}

// givesDevice is false for the first wheelchair within a week of the one from the workshop, which is the same one.
func (e *Episode) givesDevice(service Event) bool {
	isFromWorkshop := func(event Event) bool {
		return event.Item == "kursi roda" && e.Device != nil && max(event.Day-e.Device.Delivered, e.Device.Delivered-event.Day) <= 7
	}
	if isFromWorkshop(service) {
		return slices.ContainsFunc(e.Events, func(other Event) bool { return isFromWorkshop(other) && other.Day < service.Day })
	}
	return service.Item == "kursi roda" || service.Component == "K7"
}

// countAftercareDue expects no visit to somebody who has come back to the balai, unless they have gone home again.
func (t *tally) countAftercareDue(e *Episode) {
	later := e.Person.Episodes[slices.Index(e.Person.Episodes, e)+1:]
	for _, months := range []int{3, 6} {
		month := e.Left.Month(months)
		due := min(month.First+e.Left-e.Left.Month(0).First, month.Last)
		isBack := slices.ContainsFunc(later, func(next *Episode) bool {
			wentHome := next.Left < due && next.Exit != Died && next.Exit != Transferred
			return next.Balai == e.Balai && next.Came <= due && !wentHome
		})
		t.addIf(t.Has(due) && !isBack, "aftercare.due")
	}
}

func (t *tally) countEvent(e *Episode, event Event) {
	t.addIf(true, countedEachTime[event.Kind]...)
	code, perPerson := countedPerPerson[event.Kind]
	t.addOnceIf(perPerson, e.Person, code)
	if event.Kind == Service {
		component := componentCodes[event.Component]
		t.figures[component]++
		t.isFirst(e.Person, component) // the national totals count people
		t.addOnceIf(true, e.Person, baseCodes[event.Base])
		t.figures["aid.rupiah"] += float64(event.rupiahKnownOn(t.asOf))
		t.addOnceIf(event.Rupiah > 0, e.Person, "aid.people")
		t.addOnceIf(event.Activity == FamilyTracing, e.Person, "traced")
		for range max(event.Amount, 1) {
			t.addIf(e.givesDevice(event), "devices.given")
		}
	}
}

func (event Event) rupiahKnownOn(day Day) int64 {
	if day < event.CorrectedOn {
		return event.MistypedRupiah
	}
	return event.Rupiah
}

// countFunctioning counts a person once, by their last reassessment in the period.
func (t *tally) countFunctioning(p *Person) {
	for _, e := range slices.Backward(p.Episodes) {
		if first, last := e.Scores(t.Period); e.Balai == t.balai && last > 0 {
			t.addToShare("functioning", last > first)
			return
		}
	}
}

// Scores returns the first assessment of the episode, and its last reassessment in a period. 0 means none.
func (e *Episode) Scores(p Period) (first, last int) {
	for _, event := range e.Events {
		if event.Kind == Assessment {
			first = event.Score
		}
		if event.Kind == Reassessment && p.Has(event.Day) {
			last = event.Score
		}
	}
	return first, last
}

func (h *History) workingDays(first, last Day) (n int) {
	for d := first; d <= last; d++ {
		if weekday := d.At(0).Weekday(); weekday != time.Saturday && weekday != time.Sunday && !h.Holidays[d.String()] {
			n++
		}
	}
	return n
}
