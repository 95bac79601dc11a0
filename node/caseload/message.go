package caseload

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// messageExcerpt is how many characters the task about a note may have.
const messageExcerpt = 160

// tellColleague gives the colleague that n is for a task to read it. The task has the id of the
// note. Every reader of the case sees its tasks, so it repeats nothing of a confidential note.
func (f *caseTx) tellColleague(by casework.Actor, n casework.Note) error {
	if n.For == "" {
		return nil
	}
	u, faults, err := casework.MayWork(f.tx, "for", n.For, false)
	if err := errors.Join(casework.Faulty(faults...), err); err != nil {
		return err
	}
	if !f.canAnswer(f.tx, u, f.c, n.Confidential) {
		return casework.Faulty(casework.Fault{
			Field: "for",
			Words: "may not read this note: choose somebody of the team of the case",
		})
	}
	what := "Pesan dari " + by.Name
	if !n.Confidential {
		what += ": " + casework.Visible(n.Text)
	}
	if letters := []rune(what); len(letters) > messageExcerpt {
		what = string(letters[:messageExcerpt-1]) + "…"
	}
	task := newRecord(f, care.Task{What: what, Due: f.day(f.now), For: n.For})
	task.ID = care.ID(n.ID)
	return put(f.tx, table.Tasks, f.c.ID, string(task.ID), task)
}

// canAnswer reports whether u may read a note of c and mark the task about it as done.
func (cs *Cases) canAnswer(tx casework.Tx, u casework.User, c casework.Case, confidential bool) bool {
	reader, gate := casework.Actor{User: u.ID, Roles: u.Roles, Unit: u.Unit}, cs.cfg.Gate
	return u.ID != "" && !u.Disabled &&
		gate.Check(tx, reader, casework.AddToCase, &c) == nil &&
		gate.Check(tx, reader, casework.ReadCase, &c) == nil &&
		(!confidential || gate.MaySee(tx, reader, c, casework.Secret, "") == nil)
}
