package care

import (
	"math"
	"slices"
	"time"

	"serasi/node/domain"
)

// Imported tells when a case came from a register. It is zero for any other case.
type Imported struct {
	At time.Time `json:"at"`
	// Backlog is the day on which it is this file's turn to be completed. It is empty unless the person was being served.
	Backlog domain.Day `json:"backlog,omitempty"`
}

// The backlog in days after the import. People at risk have the first two weeks of it to themselves.
const (
	backlogBegins    = 7
	backlogOfOthers  = 21
	backlogEnds      = 180
	backlogStageDays = 10 // working days between consent, assessment and plan
)

// BacklogDay returns the turn of the file with a serial number. Steps of the golden ratio spread any run of numbers
// evenly, so the load is level for each worker, and also when a register comes in several files.
func BacklogDay(imported domain.Day, serial int, atRisk bool) domain.Day {
	first, end := backlogOfOthers, backlogEnds
	if atRisk {
		first, end = backlogBegins, backlogOfOthers
	}
	_, share := math.Modf(float64(serial) * math.Phi)
	return imported.Plus(first + int(share*float64(end-first)))
}

// backlogFrom is the first deadline of the backlog, or "". It starts anew for somebody who has come back from another balai.
func (b *dueCollector) backlogFrom() domain.Day {
	if b.d.Imported.Backlog == "" {
		return ""
	}
	from := b.d.Imported.Backlog
	if received := b.received(); received != "" {
		from = max(from, received.Plus(backlogBegins))
	}
	return b.c.After(from, 0)
}

// missingWork asks for what should have come before the services. An imported file is asked for one thing at a time.
// Before stage 5, the task of the stage does that.
func (b *dueCollector) missingWork() {
	c, from := b.d.Case, b.backlogFrom()
	if c.State != domain.Open { // a case on offer takes no plan
		return
	}
	if from == "" || c.Stage != domain.Implementation && c.Stage != domain.Monitoring {
		b.planAfterService()
		return
	}
	ask := func(kind string, position int) {
		b.put(Due{ID: dueID(c, kind, "backlog"), Kind: kind, Due: b.c.After(from, position*backlogStageDays), Backlog: true})
	}
	if !b.hasConsent() {
		ask(DueConsent, 0)
	} else if !b.d.Assessed {
		ask(DueAssessment, 1)
	}
	if b.lacksPlan() && (b.hasConsent() && b.d.Assessed || b.firstUnplannedService() != "") {
		ask(DuePlan, 2)
	}
}

// planAfterService leaves the time that assessment and planning usually get.
func (b *dueCollector) planAfterService() {
	first := b.firstUnplannedService()
	if first == "" || !b.lacksPlan() || b.d.Case.Stage == domain.Planning {
		return
	}
	from := max(first, b.received(), b.backlogFrom())
	b.addDerived(DuePlan, 0, "service", b.c.After(from, b.c.Deadlines.Assessment+b.c.Deadlines.Planning), "", "")
}

// hasConsent also holds for a withdrawn one, which has a task of its own.
func (b *dueCollector) hasConsent() bool {
	return slices.ContainsFunc(b.d.Consents, func(x domain.Consent) bool { return x.Scope == domain.ForProcessing })
}

// lacksPlan is false once a draft waits for approval: the supervisor has the task then.
func (b *dueCollector) lacksPlan() bool {
	plan := PlanOf(b.d.Care.Plans)
	submitted := plan.Draft != nil && plan.Draft.Balai == b.d.Balai && len(plan.Draft.Data.ToApprove()) == 0
	return plan.Current == nil && !submitted
}

// firstUnplannedService is the day on which this balai first recorded a service that needs a plan, or "".
func (b *dueCollector) firstUnplannedService() domain.Day {
	for _, r := range b.d.Care.Services {
		if r.Balai == b.d.Balai && r.Data.Component != Emergency {
			return b.dayOf(r.Written)
		}
	}
	return ""
}
