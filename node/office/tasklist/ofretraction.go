package tasklist

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of task about an entry that was marked as entered in error.
const (
	RetractionToReview = "retraction review"
	RetractionToUndo   = "retraction undo" // one person has asked to bring it back

	RetractionToConfirm = "retraction confirm" // one person has asked to take a refusal or a withdrawal back
	RecordLost          = "record lost"        // an earlier release may have taken out more than a slip
)

// ofRetraction asks the supervisor, and after a week the head too. Where no other supervisor
// is sure to see it, it asks the head at once.
func ofRetraction(r *todo.Reader, row caseload.RetractionRow) ([]todo.Task, error) {
	waits, not := row.Waits()
	if !waits {
		return nil, nil
	}
	c, err := r.About(row.Case)
	if c == nil {
		return nil, err
	}
	e := todo.TaskItem{
		Kind: RetractionToReview, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/salah-input?tinjau=" + row.ID,
		Since: row.At, Due: row.Until,
	}
	oneUnit, err := access.HasOneUnit(r.Tx)
	if err != nil {
		return nil, err
	}
	supervisors := todo.Staff{}
	if row.Lost {
		e.Kind, e.Due = RecordLost, time.Time{}
	}
	if row.UndoAsked != "" {
		e.Kind = RetractionToUndo
	} else if (c.Unit != "" || oneUnit) && !c.NeedsGrant() {
		for id, account := range r.Staff {
			if id != not && account.Unit == c.Unit {
				supervisors[id] = account
			}
		}
	}
	if e.Kind == RecordLost {
		return []todo.Task{{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.Assign, Not: not}}}, nil
	}
	list := supervisors.Escalate(e, domain.Assign, domain.Supervisor, todo.Chiefs, row.At.Add(todo.Week))
	for i := range list {
		list[i].For.Not = not
	}
	return list, err
}

// ofKeptChange asks for the second person who takes a change back.
func ofKeptChange(r *todo.Reader, change caseload.KeptChange) ([]todo.Task, error) {
	asked := change.Asked
	if asked == nil {
		return nil, nil
	}
	c, err := r.About(change.Case)
	if c == nil {
		return nil, err
	}
	e := todo.TaskItem{
		Kind: RetractionToConfirm, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/salah-input?entri=" + asked.Entry,
		Since: asked.At, Due: asked.At.Add(todo.Within),
	}
	who := todo.Assignees{Roles: todo.Chiefs, May: domain.Assign, Not: asked.By}
	if asked.Supervises && change.By != "" { // a small balai may have no other chief
		who.Users, who.May = r.Staff.Active(change.By), domain.ReadCase
	}
	return []todo.Task{{TaskItem: e, For: who}}, err
}
