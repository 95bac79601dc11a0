package caseload

import (
	"cmp"
	"context"
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The rows that closing a case may write.
var (
	closureRows    = allRowsOf(table.Stays, table.Discharges, table.Tasks, table.Steps, table.Reviews)
	settlementRows = append(allRowsOf(table.Services), closureRows...)
)

// closeCase is Cases.change for a use case that closes the case.
func (cs *Cases) closeCase(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, rows []rowKey, end func(*caseTx) error,
) (c domain.Case, err error) {
	err = cs.write(ctx, by, domain.WriteCase, ofClosing, id, func(f *caseTx) error {
		return f.keepClosure(rows, func() (err error) {
			c, err = f.changeAtVersion(version, cs.editable, end)
			return err
		})
	})
	return stored.ZeroOnError(c, err)
}

// keepClosure runs end, which closes and saves the case, and keeps what that replaces.
func (f *caseTx) keepClosure(rows []rowKey, end func() error) error {
	if f.c.State == domain.Closed {
		return end()
	}
	if err := (versions{f}).drop(ChangeClosure, ChangeReopening); err != nil {
		return err
	}
	return versions{f}.keep(ChangeClosure, rows, end)
}

// Discharge ends a case with its record (form F10). The bed is freed, and what
// is due afterwards follows from the reason.
//
// The error is Invalid with all that is missing, else those of Cases.Close.
func (k *Care) Discharge(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, d care.Discharge) (domain.Case, error) {
	return k.cs.closeCase(ctx, by, id, version, closureRows, func(f *caseTx) error {
		return f.discharge(d)
	})
}

func (f *caseTx) discharge(d care.Discharge) error {
	faults, err := f.dischargeFaults(d)
	if err := cmp.Or(err, domain.JoinFieldErrors(faults...)); err != nil {
		return err
	}
	r := newRecord(f, d)
	if err := put(f.tx, care.DischargesTable, f.c.ID, string(r.ID), r); err != nil {
		return err
	}
	return f.end(d.Reason)
}

// dischargeFaults returns what is missing before the case can end as d says, and sets the day of that.
func (f *caseTx) dischargeFaults(d care.Discharge) (domain.Checker, error) {
	all, err1 := care.RecordsOf(f.tx, care.PlansTable, f.c.ID)
	faults, err2 := f.tryEventDay(d.Day)
	var plan *care.Plan
	if current := care.PlanOf(all).Current; current != nil {
		plan = &current.Data
	}
	return append(faults, d.ToClose(plan)...), errors.Join(err1, err2)
}

// Settle ends a case on the spot: what was given is written down as a service of
// that day, and the case is closed, in one step.
//
// The error is Invalid with the fields, Conflict if the case is served by a plan,
// else those of Cases.Close.
func (k *Care) Settle(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, in care.Settlement) (domain.Case, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return domain.Case{}, err
	}
	return k.cs.closeCase(ctx, by, id, version, settlementRows, func(f *caseTx) error {
		if err := f.mustBeDischarged(); err != nil {
			return err
		}
		if err := f.setEventDay(in.Day); err != nil {
			return err
		}
		if in.Component != "" {
			given := newRecord(f, in.Service(f.day(f.EventTime())))
			if err := put(f.tx, care.ServicesTable, id, string(given.ID), given); err != nil {
				return err
			}
			if err := (aidLog{f}).entered(given); err != nil {
				return err
			}
		}
		r := newRecord(f, in.Record())
		if err := put(f.tx, care.DischargesTable, id, string(r.ID), r); err != nil {
			return err
		}
		return f.end(domain.EndedHere)
	})
}

// mustBeDischarged returns a Conflict if the case was served by a plan: then it
// ends with a record of how.
func (f *caseTx) mustBeDischarged() error {
	all, err := care.RecordsOf(f.tx, care.PlansTable, f.c.ID)
	if err != nil {
		return err
	}
	if care.PlanOf(all).Current != nil {
		return domain.Conflict.Because("case %s was served by a plan; end it with the record of termination", f.c.Number)
	}
	return nil
}
