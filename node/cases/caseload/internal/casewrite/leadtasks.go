// This file gives the lead of a case one task for each matter that the node cannot decide by itself.
package casewrite

import (
	"crypto/sha256"
	"encoding/hex"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// IDAbout is the id of the one row that the node writes in a case about a matter.
func IDAbout(c domain.Case, matter string) string {
	sum := sha256.Sum256([]byte(c.Handle + "\x00asked\x00" + matter))
	return hex.EncodeToString(sum[:16])
}

// A List is the tasks that the node writes for the lead of one case. Their words go into the file, which is
// Indonesian, and must name nobody: every reader of the case reads them.
type List struct{ File }

// Of returns the list of a case.
func Of(f File) List { return List{f} }

// Ask gives the lead a task for today, once for each matter.
func (l List) Ask(matter, what string) error { return l.AskBy(matter, what, l.Day(l.Now())) }

// AskBy is Ask for any day.
func (l List) AskBy(matter, what string, due domain.Day) error {
	task := l.NewTask(care.Task{What: what, Kind: care.DueTask, Due: due})
	task.ID, task.By = care.ID(IDAbout(*l.Case(), matter)), ""
	if asked, err := stored.Has(l.Tx(), table.Tasks, l.Case().ID, task.ID); err != nil || asked {
		return err
	}
	return l.SaveTask(task)
}

// AskIn is Ask in another case.
func (l List) AskIn(id domain.CaseID, matter, what string) error {
	other, err := l.Other(id)
	if err != nil {
		return err
	}
	return Of(other).Ask(matter, what)
}

// Drop removes the task about a matter from a case, which is not the worse for having none.
func (l List) Drop(c domain.Case, matter string) error {
	id := IDAbout(c, matter)
	if asked, err := stored.Has(l.Tx(), table.Tasks, c.ID, id); err != nil || !asked {
		return err
	}
	return l.Tx().Delete(table.Tasks, string(c.ID), id)
}
