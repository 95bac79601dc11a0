package caseload

import (
	"cmp"
	"context"
	"errors"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// oldFactsRow in Settings says that raiseOldFacts is through. The backup of an earlier release lacks it.
const oldFactsRow = "old facts raised"

// raiseOldFacts raises the deaths and the joined records that earlier releases stored without
// consequences. Each has a transaction of its own, and a start that is cut short begins again.
func (cs *Cases) raiseOldFacts(ctx context.Context) error {
	var through bool
	var work []func(casework.Tx) error
	err := cs.cfg.Store.View(func(tx casework.Tx) (err error) {
		if _, err = tx.Get(table.Settings, casework.NodeOwner, oldFactsRow, &through); err == nil && !through {
			work, err = cs.oldFacts(ctx, tx)
		}
		return err
	})
	if through {
		return nil
	}
	for _, raise := range work {
		if failed := cs.cfg.Store.Update(ctx, raise); !errors.Is(failed, casework.NotFound) { // erased since
			err = errors.Join(err, failed)
		}
	}
	if err != nil {
		return err
	}
	return cs.cfg.Store.Update(ctx, func(tx casework.Tx) error { return tx.Put(table.Settings, casework.NodeOwner, oldFactsRow, true) })
}

func (cs *Cases) oldFacts(ctx context.Context, tx casework.Tx) (work []func(casework.Tx) error, err error) {
	inCase := func(id string, do func(*caseTx) error) {
		work = append(work, func(tx casework.Tx) error {
			f, err := cs.loadCase(tx, casework.CaseID(id), "")
			if err != nil {
				return err
			}
			return do(f)
		})
	}
	err = errors.Join(
		eachRow(ctx, tx, table.Stays, func(owner string, r care.Record[care.Stay]) {
			if r.Data.Left == care.LeftByDeath && r.Balai == cs.cfg.Balai {
				inCase(owner, func(f *caseTx) error { return f.noteOldDeathInBed(r.Data) })
			} else if r.Data.Until == "" {
				inCase(owner, (*caseTx).leaveOneOldBed)
			}
		}),
		eachRow(ctx, tx, table.Cases, func(owner string, c casework.Case) {
			if isClosedByDeath(c) {
				inCase(owner, (*caseTx).noteOldClosingByDeath)
			}
		}),
		eachRow(ctx, tx, table.Decisions, func(owner string, d casework.PairDecision) {
			if d.Verdict == casework.SameOne && d.Why != whyNewEpisode && owner == string(d.Cases[0]) {
				inCase(owner, func(f *caseTx) error {
					other, err := casework.CaseOf(f.tx, d.Cases[1])
					if err != nil {
						return err
					}
					return raise(f, room.Joined{Cases: [2]casework.Case{f.c, other}})
				})
			}
		}),
	)
	return work, err
}

func eachRow[T any](ctx context.Context, tx casework.Tx, t table.Name, see func(owner string, row T)) error {
	return stored.All(tx, t, func(owner, _ string, row T) error {
		see(owner, row)
		return ctx.Err()
	})
}

// noteOldClosingByDeath dates the knowledge by the step that closed the case.
func (f *caseTx) noteOldClosingByDeath() error {
	steps, err := stored.Rows[casework.Step](f.tx, table.Steps, f.c.ID)
	if err != nil || !isClosedByDeath(f.c) {
		return err
	}
	noted := f.c.Ended
	for _, s := range steps {
		if s.What == casework.WasClosed && s.Written.After(noted) {
			noted = s.Written
		}
	}
	return f.noteOldDeath(f.day(f.c.Ended), noted)
}

// noteOldDeathInBed leaves a case alone that has ended for another reason: earlier releases had no other
// way to say that it was a mistake.
func (f *caseTx) noteOldDeathInBed(s care.Stay) error {
	if !isResponsible(f.c) && !isClosedByDeath(f.c) {
		return nil
	}
	return f.noteOldDeath(s.Until, s.Until.Plus(1).In(f.cfg.Zone))
}

// noteOldDeath asks instead if the person was seen alive afterwards: somebody reopened a case, opened
// a new one, or gave them a bed.
func (f *caseTx) noteOldDeath(day casework.Day, noted time.Time) error {
	all, err := casework.CasesWithSecret(f.tx, f.c)
	if err != nil || f.c.Died != "" && !isClosedByDeath(f.c) {
		return err
	}
	for _, c := range all {
		if alive, err := f.caseIn(f.tx, c, "").goesOnAfter(day); err != nil {
			return err
		} else if alive && f.c.Died == "" {
			if f.knows(c, f.c) {
				return f.askIn(c.ID, askToConfirm, askToConfirm)
			}
			return f.ask(askToConfirm, askToConfirm)
		}
	}
	return f.noteDeath(cmp.Or(f.c.Died, day), noted)
}

func (f *caseTx) goesOnAfter(day casework.Day) (bool, error) {
	if !isResponsible(f.c) {
		return false, nil
	}
	stay, err1 := f.stayNow()
	steps, err2 := stored.Rows[casework.Step](f.tx, table.Steps, f.c.ID)
	_, reopened := casework.First(steps, func(s casework.Step) bool { return s.What == casework.WasReopened && f.day(s.At) >= day })
	return reopened || f.day(f.c.Opened) > day || stay != nil && stay.Data.From > day, cmp.Or(err1, err2)
}

func (f *caseTx) leaveOneOldBed() error {
	all, err := casework.CasesWithSecret(f.tx, f.c)
	if err != nil {
		return err
	}
	return f.leaveOneBed(f.tx, all)
}
