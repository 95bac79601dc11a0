package tasklist

import (
	"slices"
	"strings"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// Entries from a phone that could not be filed.
const (
	FieldEntryWaits  = "field entry"
	FieldDangerWaits = "field danger" // an emergency, also if its person is marked already: only filing shows it to the team
)

const fieldEntryPath = "/lapangan/isian/"

// ofFieldCard asks the lead of the case, or else the writer. Supervisors are asked too: at once for danger, else after a week.
func (r *reader) ofFieldCard(t *entry, card fieldwork.Card) ([]AssignedTask, error) {
	c, err := r.about(t, card.Case)
	if err != nil || card.Reason == fieldwork.PersonWaits && !card.Danger {
		return nil, err
	}
	e := TaskItem{Kind: FieldEntryWaits, Words: r.staff[card.Writer].NameAt(card.At), Path: fieldEntryPath + card.ID, Since: card.Received}
	escalates := card.Received.AddDate(0, 0, caseload.UnfiledDays)
	if card.Danger {
		e.Kind, e.Urgency, e.Due = FieldDangerWaits, domain.Within24h, card.Received.Add(atOnce)
	}
	first := Assignees{Users: r.staff.active(card.Writer), May: domain.Find, Still: true}
	if c != nil {
		e.Case, e.Number = c.ID, c.Number
		first.Users, first.May = r.staff.active(c.Lead), domain.WriteCase
	}
	all := first
	all.Roles = []domain.Role{domain.Supervisor}
	if c == nil {
		all.Roles = chiefs // see protectFieldTasks
	}
	if card.Danger || len(first.Users) == 0 {
		return []AssignedTask{{TaskItem: e, For: all}}, nil
	}
	return []AssignedTask{{TaskItem: e, For: first, Until: escalates}, {TaskItem: e, For: all, From: escalates}}, nil
}

func (f candidate) isFieldTask() bool { return f.Kind == FieldEntryWaits || f.Kind == FieldDangerWaits }

// protectFieldTasks leaves out the tasks of the entries that are closed to by. It decides at each read, because no stored row
// says which cases match an entry. The head files no entry, and is only told that one without a case needs a grant.
func (x *Index) protectFieldTasks(tx domain.Tx, by domain.Actor, list []candidate) ([]candidate, error) {
	if !slices.ContainsFunc(list, candidate.isFieldTask) {
		return list, nil
	}
	queue, err := fieldwork.ReadQueue(tx, x.cfg.Authorizer, x.cfg.Match)
	if err != nil {
		return nil, err
	}
	out := list[:0]
	for _, f := range list {
		if !f.isFieldTask() || f.on.lead == by.User {
			out = append(out, f)
			continue
		}
		hasCase, reader := f.on.id != "", by
		isAsked := hasCase || slices.Contains(by.Roles, domain.Supervisor) || slices.Contains(f.For.Users, by.User)
		if !isAsked {
			reader.Grants = nil // the head's own grants file nothing
		}
		opens, err := queue.OpensTo(reader, strings.TrimPrefix(f.Path, fieldEntryPath))
		switch {
		case err != nil:
			return nil, err
		case opens && isAsked:
			out = append(out, f)
		case !opens && !hasCase && x.cfg.Authorizer.Check(tx, by, domain.GrantSecrecy, nil) == nil:
			f.TaskItem = TaskItem{Kind: f.Kind, Since: f.Since, Due: f.Due, Urgency: f.Urgency, Secret: true, Path: "/izin"}
			out = append(out, f)
		}
	}
	return out, nil
}
