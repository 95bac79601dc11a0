package tasklist

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// The kinds of task between the lead of a case and the supervisor.
const (
	WorkSentBack     = "rework"          // the supervisor has sent back a plan, an assessment or a closure
	ToApproveClosure = "closure approve" // the lead asks to close the case
	ClosedAtRisk     = "danger closed"   // the case was closed while a risk stood
)

// addReview adds what was sent back and what waits for approval to the entry of an open case.
func (r *reader) addReview(t *entry, c domain.Case) error {
	review, err := caseload.ReviewOf(r.tx, c.ID)
	if err != nil || c.State != domain.Open {
		return err
	}
	if review.IsSentBack(caseload.ReviewPlan) {
		t.tasks = slices.DeleteFunc(t.tasks, func(w AssignedTask) bool { return w.Kind == ToApprove })
	}
	at := "/kasus/" + string(c.ID) + "/"
	for _, s := range review.SentBack {
		e := TaskItem{Kind: WorkSentBack, Case: c.ID, Number: c.Number, Path: at + s.Page(), Since: s.At}
		t.tasks = append(t.tasks, AssignedTask{TaskItem: e, For: r.staff.firstActiveOrChiefs(domain.WriteCase, c.Lead)})
	}
	if review.ClosureWaits() {
		since := review.Closure.At
		e := TaskItem{Kind: ToApproveClosure, Case: c.ID, Number: c.Number, Path: at + "terminasi", Since: since, Due: since.Add(within)}
		t.tasks = append(t.tasks, AssignedTask{TaskItem: e, For: Assignees{Roles: chiefs, May: domain.Assign}})
	}
	return nil
}

// watchClosed keeps the risk of a closed case on the list of its supervisor and the head, however it was closed.
func (r *reader) watchClosed(t *entry, c domain.Case) error {
	if c.State != domain.Closed || c.Died != "" {
		return nil
	}
	file, err := caseload.DangersOf(r.tx, c, r.cfg.Balai)
	if err == nil && file.NeedsFollowUp() {
		t.watch = &watch{file: file.Lean(), who: Assignees{Roles: chiefs}}
	}
	return err
}
