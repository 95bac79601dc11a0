package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
)

// FinishVisit is FinishTask for a visit: its result becomes a note of the case. The task keeps no copy,
// which would outlive a correction of that note. The error is Conflict if the task is already done, so that
// the result is neither lost nor written twice.
func (k *Care) FinishVisit(
	ctx context.Context, by domain.Actor, id domain.CaseID, task care.ID, result string,
) (care.Record[care.Task], error) {
	return k.finishVisit(ctx, by, id, task, result, "")
}

func (k *Care) finishVisit(
	ctx context.Context, by domain.Actor, id domain.CaseID, task care.ID, result string, fears danger.Kind,
) (r care.Record[care.Task], err error) {
	faults := domain.Checker(fears.Check())
	faults.Need("result", result, domain.MaxText)
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return r, err
	}
	err = k.cs.write(ctx, by, domain.AddToCase, ofTask, id, func(f *caseTx) (err error) {
		if _, err := care.TasksTable.Get(f.tx, id, task, &r); err != nil {
			return err
		}
		if !r.Data.Done.IsZero() {
			return domain.Conflict.Because("this task is already done; write the visit as a note of the case")
		}
		if r, err = k.finishTask(f, by, task, ""); err != nil {
			return err
		}
		return f.addVisitNote(by, result, fears)
	})
	return stored.ZeroOnError(r, err)
}

func (f *caseTx) addVisitNote(by domain.Actor, text string, fears danger.Kind) error {
	how, err := f.addition(f.c, true)
	if err != nil {
		return err
	}
	n := domain.Note{
		ID: domain.NoteID(f.cfg.NewID()), Case: f.c.ID, Kind: "visit", Text: text,
		At: f.now, Written: f.now, By: by.User, Balai: f.cfg.Balai, Version: 1,
		Addendum: how.addendum, Handoff: how.under, Epoch: how.epoch,
	}
	if err := f.putNote(n, fears); err != nil {
		return err
	}
	return f.Save(true)
}
