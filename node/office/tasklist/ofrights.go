package tasklist

import (
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// The kinds of task that a person's rights over their data give to those who work on the case.
const (
	ToDecideBasis     = "basis"         // the consent to be served was withdrawn
	ToCloseForErasure = "erasure close" // the person asks to be erased, which needs a closed case
	ToCorrect         = "correct"       // the person asks for a correction
)

// ofRequest returns who answers a data subject request, and who must work on the case first.
func ofRequest(r *todo.Reader, q privacy.SubjectRequest) ([]todo.Task, error) {
	if !q.Done.IsZero() {
		return nil, nil
	}
	e := todo.TaskItem{Kind: ToAnswerAsked, Number: q.Number, Path: "/privasi/permintaan/" + r.Owner + "/" + q.ID, Due: q.Due, Since: q.At}
	list := privacyTasks(r.Staff, e)
	if q.Kind != privacy.AskErase && q.Kind != privacy.AskMend {
		return list, nil
	}
	c, err := domain.CaseOf(r.Tx, q.Case)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	step, c, err := privacy.NextStep(r.Tx, c, q)
	r.Case, r.Groups = c, c.Groups()
	work := todo.TaskItem{Case: c.ID, Number: c.Number, Due: q.Due, Since: q.At}
	switch {
	case step == privacy.StepConfirm: // the erasure has its own task
		return overdue(e), err
	case step == privacy.StepClose && c.Lapsed != "" && c.Died == "": // there is a task to refer again, or to bring the person back
		return list, err
	case step == privacy.StepClose && c.State == domain.Open:
		work.Kind, work.Path = ToCloseForErasure, "/kasus/"+string(c.ID)+"/terminasi"
	case step == privacy.StepCorrect && (c.State == domain.Open || c.State == domain.Closed):
		work.Kind, work.Path, work.Words = ToCorrect, "/kasus/"+string(c.ID)+"/klaim", q.Words
	default:
		return list, err
	}
	return append(list, todo.Task{TaskItem: work, For: r.Staff.FirstActiveOrChiefs(domain.WriteCase, c.Lead)}), err
}

// addWithdrawal asks the lead and the data protection officer about a withdrawn consent to be served.
// On the last day it also asks the supervisor and the head.
func (r *reader) addWithdrawal(t *entry, c domain.Case) error {
	w, err := caseload.UndecidedWithdrawal(r.tx, c)
	if w == nil {
		return err
	}
	e := todo.TaskItem{Kind: ToDecideBasis, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/dasar", Due: w.Due, Since: w.At}
	if !c.NeedsGrant() { // the two may lack the grant
		t.tasks = append(t.tasks, todo.Task{TaskItem: e, For: todo.Assignees{Roles: []domain.Role{domain.DPO}, May: domain.KeepPrivacy}})
		t.tasks = append(t.tasks, overdue(e)...)
	}
	e.Case = c.ID
	lastDay := w.Due.Add(-todo.Within)
	t.tasks = append(t.tasks,
		todo.Task{TaskItem: e, For: r.staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead), Until: lastDay},
		todo.Task{TaskItem: e, For: todo.Assignees{Users: r.staff.Active(c.Lead), Roles: todo.Chiefs, May: domain.ReadCase}, From: lastDay},
	)
	return nil
}

// AwaitingBasis returns the cases in which a withdrawn consent waits for a decision. The caller checks access to each.
func (x *Index) AwaitingBasis(ctx context.Context) (ids []domain.CaseID, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.whom.of(addressee{role: domain.Head}) { // each comes to the head on its last day
		if slices.ContainsFunc(k.allTasks(), func(w todo.Task) bool { return w.Kind == ToDecideBasis }) {
			ids = append(ids, k.id)
		}
	}
	slices.Sort(ids)
	return ids, nil
}

// isOversight reports whether t is the overseers' side of a task that a case lists already, or that is not its business.
func isOversight(t todo.Task) bool {
	kind := strings.TrimPrefix(t.Kind, Overdue)
	return kind == ToAnswerAsked || kind == SentAfterWithdrawal || kind == ToDecideBasis && t.For.May != domain.ReadCase
}
