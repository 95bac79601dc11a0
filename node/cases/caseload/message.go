package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
)

// messageExcerpt is how many characters the task about a note may have.
const messageExcerpt = 160

// tellColleague gives the colleague that n is for a task to read it. The task has the id of the
// note. Every reader of the case sees its tasks, so it repeats nothing of a confidential note.
func (f *caseTx) tellColleague(by domain.Actor, n domain.Note) error {
	if n.For == "" {
		return nil
	}
	readers, err := f.otherReaders(f.tx, by, f.c, n.Confidential)
	if err != nil {
		return err
	}
	if !slices.Contains(readers, n.For) {
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "for",
			Words: "may not read this note: choose somebody of the team of the case",
		})
	}
	return f.addTaskToRead(by, n)
}

func (f *caseTx) addTaskToRead(by domain.Actor, n domain.Note) error {
	what := "Pesan dari " + by.Name
	if !n.Confidential {
		what += ": " + domain.Visible(n.Text)
	}
	if letters := []rune(what); len(letters) > messageExcerpt {
		what = string(letters[:messageExcerpt-1]) + "…"
	}
	task := newRecord(f, care.Task{What: what, Due: f.day(f.now), For: n.For})
	task.ID = care.ID(n.ID)
	return put(f.tx, care.TasksTable, f.c.ID, string(task.ID), task)
}

// otherReaders are the colleagues of by who may read a note of c and mark the task about it as done.
func (cs *Cases) otherReaders(
	tx domain.Tx, by domain.Actor, c domain.Case, confidential bool,
) (ids []domain.UserID, err error) {
	users, err := domain.UsersTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	grants, err := access.GrantsTable.Rows(tx, domain.NodeOwner)
	authorizer := cs.authorizer
	for _, u := range users {
		reader := domain.Actor{User: u.ID, Roles: u.Roles, Unit: u.Unit}
		for _, g := range grants {
			if g.User == u.ID && g.Holds(cs.now()) {
				reader.Grants = append(reader.Grants, g.Group)
			}
		}
		reads := authorizer.Check(tx, reader, domain.AddToCase, &c) == nil &&
			authorizer.Check(tx, reader, domain.ReadCase, &c) == nil &&
			(!confidential || authorizer.MaySee(tx, reader, c, domain.Secret, "") == nil)
		assists := !confidential && authorizer.Check(tx, reader, access.Assist, &c) == nil
		if u.ID != by.User && !u.Disabled && (reads || assists) {
			ids = append(ids, u.ID)
		}
	}
	return ids, err
}
