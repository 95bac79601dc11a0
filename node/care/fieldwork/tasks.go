package fieldwork

import (
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// Entries from a phone that could not be filed.
const (
	FieldEntryWaits  = "field entry"
	FieldDangerWaits = "field danger" // an emergency, also if its person is marked already: only filing shows it to the team
)

var taskKinds = map[string]todo.Kind{
	FieldDangerWaits: {Harm: todo.HarmSafety, Untaken: true},
	FieldEntryWaits:  {Harm: todo.HarmCare},
}

// Tasks returns what the feature adds to the task lists.
func Tasks(cases *caseload.Cases) todo.Provider {
	return todo.Provider{
		Kinds:   taskKinds,
		Sources: []todo.Source{todo.Rows(fieldCardsTable.ReadOnly, ofFieldCard, todo.OutlivesDeath)},
		Filter: func(tx domain.Tx, authorizer domain.Authorizer, by domain.Actor) (todo.Filter, error) {
			queue, err := ReadQueue(tx, authorizer, cases.Assistance().Match)
			return func(t *todo.Task, id domain.CaseID, lead domain.UserID) (bool, error) {
				return queue.showsTask(by, t, id, lead)
			}, err
		},
	}
}

const fieldEntryPath = "/lapangan/isian/"

// ofFieldCard asks the lead of the case, or else the writer. Supervisors are asked too: at once for danger, else after a week.
func ofFieldCard(r *todo.Reader, card Card) ([]todo.Task, error) {
	c, err := r.About(card.Case)
	if err != nil {
		return nil, err
	}
	if card.Reason == PersonWaits && !card.Danger {
		return nil, nil
	}
	e := todo.TaskItem{Kind: FieldEntryWaits, Words: r.Staff[card.Writer].NameAt(card.At), Since: card.Received}
	e.Path = fieldEntryPath + card.ID
	escalates := card.Received.AddDate(0, 0, caseload.UnfiledDays)
	if card.Danger {
		e.Kind, e.Urgency, e.Due = FieldDangerWaits, domain.Within24h, card.Received.Add(todo.AtOnce)
	}
	first := todo.Assignees{Users: r.Staff.Active(card.Writer), May: domain.Find, Still: true}
	if c != nil {
		e.Case, e.Number = c.ID, c.Number
		first.Users, first.May = r.Staff.Active(c.Lead), domain.WriteCase
	}
	all := first
	all.Roles = []domain.Role{domain.Supervisor}
	if c == nil {
		all.Roles = todo.Chiefs // see showsTask
	}
	if card.Danger || len(first.Users) == 0 {
		return []todo.Task{{TaskItem: e, For: all}}, nil
	}
	return []todo.Task{{TaskItem: e, For: first, Until: escalates}, {TaskItem: e, For: all, From: escalates}}, nil
}

// showsTask leaves out the task of an entry that is closed to by. It decides at each read, because no stored row
// says which cases match an entry. The head files no entry, and is only told that one without a case needs a grant.
func (q *Queue) showsTask(by domain.Actor, t *todo.Task, id domain.CaseID, lead domain.UserID) (bool, error) {
	if lead == by.User {
		return true, nil
	}
	hasCase, asker := id != "", by
	isAsked := hasCase || slices.Contains(by.Roles, domain.Supervisor) || slices.Contains(t.For.Users, by.User)
	if !isAsked {
		asker.Grants = nil // the head's own grants file nothing
	}
	opens, err := q.OpensTo(asker, strings.TrimPrefix(t.Path, fieldEntryPath))
	switch {
	case err != nil:
		return false, err
	case opens:
		return isAsked, nil
	case hasCase, q.authorizer.Check(q.tx, by, domain.GrantSecrecy, nil) != nil:
		return false, nil
	}
	t.TaskItem = todo.TaskItem{Kind: t.Kind, Since: t.Since, Due: t.Due, Urgency: t.Urgency, Secret: true, Path: "/izin"}
	return true, nil
}
