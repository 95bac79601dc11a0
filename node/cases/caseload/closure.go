package caseload

import (
	"cmp"
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// ofClosureRequest is stored in the audit trail.
const ofClosureRequest = "closure request"

// askToFollowUp begins the task that an approved closure leaves.
const askToFollowUp = "Tindak lanjut sesudah terminasi, hubungi "

// A NewClosure asks the supervisor to close a case.
type NewClosure struct {
	care.Discharge
	Contact    string     `json:"contact" doc:"Whom staff will contact afterwards, and how"`
	ContactDay domain.Day `json:"contactDay" doc:"When they will"`
}

// A ClosureRequest is a NewClosure as it is kept until it is approved.
type ClosureRequest struct {
	NewClosure
	ID care.ID       `json:"id" doc:"Each new wording gets a new one"`
	By domain.UserID `json:"by"`
	At time.Time     `json:"at"`
}

// RequestClosure keeps the record of termination for approval, in place of an earlier request. The case stays open.
// The errors are those of Discharge.
func (k *Care) RequestClosure(ctx context.Context, by domain.Actor, id domain.CaseID, in NewClosure) (r ClosureRequest, err error) {
	err = k.cs.write(ctx, by, domain.WriteCase, ofClosureRequest, id, func(f *caseTx) error {
		faults, err := f.dischargeFaults(in.Discharge)
		faults.Need("contact", in.Contact, domain.MaxValue-len(askToFollowUp))
		faults.NeedDay("contactDay", in.ContactDay)
		if in.ContactDay.Valid() && in.ContactDay < f.day(f.now) {
			faults.Addf("contactDay", "must be today or a later day")
		}
		if err := cmp.Or(err, f.editable(f.c), f.checkNotAtDestination(in.Reason), domain.JoinFieldErrors(faults...)); err != nil {
			return err
		}
		r = ClosureRequest{NewClosure: in, ID: care.ID(f.cfg.NewID()), By: f.by, At: f.now}
		return f.setClosureRequest(&r)
	})
	return stored.ZeroOnError(r, err)
}

// WithdrawClosure says that the case goes on. It ends a request to close it, and an objection to its closure.
// A second call changes nothing. The error is NotFound or Forbidden.
func (k *Care) WithdrawClosure(ctx context.Context, by domain.Actor, id domain.CaseID) error {
	return k.cs.write(ctx, by, domain.WriteCase, ofClosureRequest, id, func(f *caseTx) error { return f.setClosureRequest(nil) })
}

func (f *caseTx) setClosureRequest(request *ClosureRequest) error {
	return f.changeReview(func(r *reviewRow) {
		r.Closure = request
		r.dropObjection(ReviewClosure, "")
	})
}

// ApproveClosure closes the case as requested, and gives its lead the follow-up contact as a task. Only a supervisor or
// the head may. The error is Conflict if that request waits no longer, or one of Discharge.
func (k *Care) ApproveClosure(ctx context.Context, by domain.Actor, id domain.CaseID, request care.ID) (c domain.Case, err error) {
	err = k.cs.write(ctx, by, domain.Assign, ofClosing, id, func(f *caseTx) error {
		row, err := reviewRowOf(f.tx, id)
		if err := cmp.Or(err, f.editable(f.c)); err != nil {
			return err
		}
		if f.c.Died != "" {
			return errDied
		}
		if !row.ClosureWaits() || row.Closure.ID != request {
			return domain.Conflict.Because("someone else changed this meanwhile")
		}
		task := newRecord(f, care.Task{What: askToFollowUp + row.Closure.Contact, Kind: care.DueTask, Due: row.Closure.ContactDay})
		err = f.keepClosure(closureRows, func() error {
			if err := put(f.tx, care.TasksTable, id, string(task.ID), task); err != nil {
				return err
			}
			if err := f.discharge(row.Closure.Discharge); err != nil {
				return err
			}
			return f.Save(false)
		})
		c = f.c
		return err
	})
	return stored.ZeroOnError(c, err)
}
