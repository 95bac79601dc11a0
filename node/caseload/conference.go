package caseload

import (
	"context"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// Confer records a conference together with the tasks that it decided on: all of it, or nothing.
// The faults of a task are under "tasks" and its place. The errors are those of care.Sheet.
func (k *Care) Confer(ctx context.Context, by casework.Actor, id casework.CaseID, c care.Conference, tasks []care.Task) error {
	return k.cs.write(ctx, by, casework.WriteCase, ofConference, id, func(f *caseTx) error {
		if err := k.cs.takesRecords(f.c); err != nil {
			return err
		}
		faults := casework.Checker(append(c.Check(), f.futureDayFaults("day", c.Day)...))
		for i, t := range tasks {
			t = care.Task{What: t.What, Due: t.Due, For: t.For}
			_, unfit, err := casework.MayWork(f.tx, "for", t.For, false)
			if err != nil {
				return err
			}
			faults.Within(casework.Indexed("tasks", i), append(t.Check(), unfit...))
			r := newRecord(f, t)
			if err := put(f.tx, table.Tasks, id, string(r.ID), r); err != nil {
				return err
			}
		}
		if err := casework.Faulty(faults...); err != nil {
			return err
		}
		return saveRecord(f, table.Conferences, newRecord(f, c))
	})
}
