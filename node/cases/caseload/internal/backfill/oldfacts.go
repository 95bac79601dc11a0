// Package backfill applies, once, the consequences of deaths and merged records that earlier releases stored without them.
package backfill

import (
	"cmp"
	"context"
	"errors"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/feature"
)

// An Upgrade raises the facts of one store.
type Upgrade struct {
	Store domain.Store
	Balai domain.BalaiCode
	Facts *feature.Facts
	Load  casewrite.Loader

	AskToConfirm  string // the task for a death that may not be true
	WhyNewEpisode string // the reason of a decision that joined no records

	IsClosedByDeath func(domain.Case) bool
	// NoteDeath records a death in a case, with all that follows.
	NoteDeath func(tx domain.Tx, c domain.Case, day domain.Day, noted time.Time) error
	// LeaveOneBed frees all beds of one person but one.
	LeaveOneBed func(tx domain.Tx, all []domain.Case) error
}

// Run raises the deaths and the joined records that earlier releases stored without
// consequences. Each has a transaction of its own, and a start that is cut short begins again.
func (u Upgrade) Run(ctx context.Context) error {
	var work []func(domain.Tx) error
	err := u.Store.View(func(tx domain.Tx) (err error) {
		work, err = u.findWork(ctx, tx)
		return err
	})
	for _, raise := range work {
		if failed := u.Store.Update(ctx, raise); !errors.Is(failed, domain.NotFound) { // erased since
			err = errors.Join(err, failed)
		}
	}
	return err
}

func (u Upgrade) findWork(ctx context.Context, tx domain.Tx) (work []func(domain.Tx) error, err error) {
	inCase := func(id string, do func(casewrite.File) error) {
		work = append(work, func(tx domain.Tx) error {
			f, err := u.Load(tx, domain.CaseID(id))
			if err != nil {
				return err
			}
			return do(f)
		})
	}
	if err := eachRow(ctx, tx, care.StaysTable, func(owner string, r care.Record[care.Stay]) {
		if r.Data.Left == care.LeftByDeath && r.Balai == u.Balai {
			inCase(owner, func(f casewrite.File) error { return u.noteOldDeathInBed(f, r.Data) })
		} else if r.Data.Until == "" {
			inCase(owner, u.leaveOneOldBed)
		}
	}); err != nil {
		return nil, err
	}
	if err := eachRow(ctx, tx, domain.CasesTable, func(owner string, c domain.Case) {
		if u.IsClosedByDeath(c) {
			inCase(owner, u.noteOldClosingByDeath)
		}
	}); err != nil {
		return nil, err
	}
	if err := eachRow(ctx, tx, domain.DecisionsTable, func(owner string, d domain.PairDecision) {
		if d.Verdict == domain.SameOne && d.Why != u.WhyNewEpisode && owner == string(d.Cases[0]) {
			inCase(owner, func(f casewrite.File) error {
				other, err := domain.CaseOf(f.Tx(), d.Cases[1])
				if err != nil {
					return err
				}
				return feature.Raise(u.Facts, f.Tx(), feature.Joined{Cases: [2]domain.Case{*f.Case(), other}})
			})
		}
	}); err != nil {
		return nil, err
	}
	return work, nil
}

func eachRow[T any](ctx context.Context, tx domain.Tx, t stored.Table[T], see func(owner string, row T)) error {
	return t.All(tx, func(owner, _ string, row T) error {
		see(owner, row)
		return ctx.Err()
	})
}

// noteOldClosingByDeath dates the knowledge by the step that closed the case.
func (u Upgrade) noteOldClosingByDeath(f casewrite.File) error {
	steps, err := domain.StepsTable.Rows(f.Tx(), f.Case().ID)
	if err != nil || !u.IsClosedByDeath(*f.Case()) {
		return err
	}
	noted := f.Case().Ended
	for _, s := range steps {
		if s.What == domain.WasClosed && s.Written.After(noted) {
			noted = s.Written
		}
	}
	return u.noteOldDeath(f, f.Day(f.Case().Ended), noted)
}

// noteOldDeathInBed leaves a case alone that has ended for another reason: earlier releases had no other
// way to say that it was a mistake.
func (u Upgrade) noteOldDeathInBed(f casewrite.File, s care.Stay) error {
	if !casewrite.IsResponsible(*f.Case()) && !u.IsClosedByDeath(*f.Case()) {
		return nil
	}
	return u.noteOldDeath(f, s.Until, s.Until.Plus(1).In(f.Zone()))
}

// noteOldDeath asks instead if the person was seen alive afterwards: somebody reopened a case, opened
// a new one, or gave them a bed.
func (u Upgrade) noteOldDeath(f casewrite.File, day domain.Day, noted time.Time) error {
	all, err := domain.CasesIncludingConfidential(f.Tx(), *f.Case())
	if err != nil || f.Case().Died != "" && !u.IsClosedByDeath(*f.Case()) {
		return err
	}
	for _, c := range all {
		if alive, err := goesOnAfter(f, c, day); err != nil {
			return err
		} else if alive && f.Case().Died == "" {
			if f.Knows(c, *f.Case()) {
				return casewrite.Of(f).AskIn(c.ID, u.AskToConfirm, u.AskToConfirm)
			}
			return casewrite.Of(f).Ask(u.AskToConfirm, u.AskToConfirm)
		}
	}
	return u.NoteDeath(f.Tx(), *f.Case(), cmp.Or(f.Case().Died, day), noted)
}

// goesOnAfter reports whether c, a case of the person of f, has gone on after a day.
func goesOnAfter(f casewrite.File, c domain.Case, day domain.Day) (bool, error) {
	if !casewrite.IsResponsible(c) {
		return false, nil
	}
	stays, err1 := care.RecordsOf(f.Tx(), care.StaysTable, c.ID)
	steps, err2 := domain.StepsTable.Rows(f.Tx(), c.ID)
	stay, hasBed := care.CurrentStay(stays, f.Balai())
	_, reopened := domain.First(steps, func(s domain.HistoryEntry) bool { return s.What == domain.WasReopened && f.Day(s.At) >= day })
	return reopened || f.Day(c.Opened) > day || hasBed && stay.Data.From > day, cmp.Or(err1, err2)
}

func (u Upgrade) leaveOneOldBed(f casewrite.File) error {
	all, err := domain.CasesIncludingConfidential(f.Tx(), *f.Case())
	if err != nil {
		return err
	}
	return u.LeaveOneBed(f.Tx(), all)
}
