package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// Confer records a conference together with the tasks that it decided on: all of it, or nothing.
// The faults of a task are under "tasks" and its place. The errors are those of care.Sheet.
func (k *Care) Confer(ctx context.Context, by domain.Actor, id domain.CaseID, c care.Conference, tasks []care.Task) error {
	return k.cs.write(ctx, by, domain.WriteCase, ofConference, id, func(f *caseTx) error {
		if err := k.cs.takesRecords(f.c); err != nil {
			return err
		}
		faults := domain.Checker(append(c.Check(), f.futureDayFieldErrors("day", c.Day)...))
		for i, t := range tasks {
			t = care.Task{What: t.What, Due: t.Due, For: t.For}
			unfit, err := f.assigneeFieldErrors(t.For)
			if err != nil {
				return err
			}
			faults.Within(domain.IndexedFieldName("tasks", i), append(t.Check(), unfit...))
			r := newRecord(f, t)
			if err := put(f.tx, care.TasksTable, id, string(r.ID), r); err != nil {
				return err
			}
		}
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		return saveRecord(f, care.ConferencesTable, newRecord(f, c))
	})
}
