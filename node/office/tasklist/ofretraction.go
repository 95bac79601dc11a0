package tasklist

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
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
func (r *reader) ofRetraction(t *entry, row caseload.RetractionRow) ([]AssignedTask, error) {
	waits, not := row.Waits()
	if !waits {
		return nil, nil
	}
	c, err := r.about(t, row.Case)
	if c == nil {
		return nil, err
	}
	e := TaskItem{
		Kind: RetractionToReview, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/salah-input?tinjau=" + row.ID,
		Since: row.At, Due: row.Until,
	}
	oneUnit, err := access.HasOneUnit(r.tx)
	if err != nil {
		return nil, err
	}
	supervisors := Staff{}
	if row.Lost {
		e.Kind, e.Due = RecordLost, time.Time{}
	}
	if row.UndoAsked != "" {
		e.Kind = RetractionToUndo
	} else if (c.Unit != "" || oneUnit) && !c.NeedsGrant() {
		for id, account := range r.staff {
			if id != not && account.Unit == c.Unit {
				supervisors[id] = account
			}
		}
	}
	if e.Kind == RecordLost {
		return []AssignedTask{{TaskItem: e, For: Assignees{Roles: chiefs, May: domain.Assign, Not: not}}}, nil
	}
	list := supervisors.escalate(e, domain.Assign, domain.Supervisor, chiefs, row.At.Add(week))
	for i := range list {
		list[i].For.Not = not
	}
	return list, err
}

// ofKeptChange asks for the second person who takes a change back.
func (r *reader) ofKeptChange(t *entry, change caseload.KeptChange) ([]AssignedTask, error) {
	asked := change.Asked
	if asked == nil {
		return nil, nil
	}
	c, err := r.about(t, change.Case)
	if c == nil {
		return nil, err
	}
	e := TaskItem{
		Kind: RetractionToConfirm, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/salah-input?entri=" + asked.Entry,
		Since: asked.At, Due: asked.At.Add(within),
	}
	who := Assignees{Roles: chiefs, May: domain.Assign, Not: asked.By}
	if asked.Supervises && change.By != "" { // a small balai may have no other chief
		who.Users, who.May = r.staff.active(change.By), domain.ReadCase
	}
	return []AssignedTask{{TaskItem: e, For: who}}, err
}
