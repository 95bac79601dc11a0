package tasklist

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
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
		t.tasks = slices.DeleteFunc(t.tasks, func(w todo.Task) bool { return w.Kind == ToApprove })
	}
	at := "/kasus/" + string(c.ID) + "/"
	for _, s := range review.SentBack {
		e := todo.TaskItem{Kind: WorkSentBack, Case: c.ID, Number: c.Number, Path: at + s.Page(), Since: s.At}
		t.tasks = append(t.tasks, todo.Task{TaskItem: e, For: r.staff.FirstActiveOrChiefs(domain.WriteCase, c.Lead)})
	}
	if review.ClosureWaits() {
		since := review.Closure.At
		e := todo.TaskItem{Kind: ToApproveClosure, Case: c.ID, Number: c.Number, Path: at + "terminasi", Since: since}
		e.Due = since.Add(todo.Within)
		t.tasks = append(t.tasks, todo.Task{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.Assign}})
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
		t.watch = &watch{file: file.Lean(), who: todo.Assignees{Roles: todo.Chiefs}}
	}
	return err
}
