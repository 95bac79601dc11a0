package caseload

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/dependants"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// endedByDeath is the result of a task that a death has ended.
const endedByDeath = "Dibatalkan: meninggal dunia"

// answerDeath ends the tasks and the stay of one case, or brings back what can be.
func (cs *Cases) answerDeath(tx domain.Tx, d feature.Death) error {
	if err := cs.spreadDeath(tx, d); err != nil {
		return err
	}
	f, err := cs.loadCase(tx, d.Case.ID, "")
	if err != nil {
		return err
	}
	if f.c.Died == "" {
		return f.undoDeath()
	}
	if f.c.State == domain.HandedOver {
		return f.dependants().AskAfterDeath()
	}
	end := func() error {
		if err := f.endTasks(d.Noted); err != nil {
			return err
		}
		return f.endStay(f.c.Died, care.LeftByDeath)
	}
	if d.Noted.IsZero() { // only the day was corrected
		err = end()
	} else {
		err = versions{f}.keep(ChangeDeath, allRowsOf(table.Tasks, table.Stays), end)
	}
	if err != nil {
		return err
	}
	return f.dependants().AskAfterDeath()
}

// endTasks spares what was written down after the death, such as the burial.
func (f *caseTx) endTasks(noted time.Time) error {
	tasks, err := care.RecordsOf(f.tx, care.TasksTable, f.c.ID)
	if err != nil {
		return err
	}
	for _, r := range tasks {
		if r.Data.Done.IsZero() && !r.Written.After(noted) && !followsDeath(r) {
			r.Data.Done, r.Data.Result, r.Version = f.now, endedByDeath, r.Version+1
			if err := saveRecord(f, care.TasksTable, r); err != nil {
				return err
			}
		}
	}
	return nil
}

func followsDeath(r care.Record[care.Task]) bool {
	return r.By == "" && (r.Data.What == dependants.AskForThoseLeft || r.Data.What == askToTellBalai)
}

// endStay frees the bed of the case, if it has one, on a day or as soon after it as it was taken.
func (f *caseTx) endStay(day domain.Day, why string) error {
	r, err := f.stayNow()
	if err != nil || r == nil {
		return err
	}
	if err := f.leave(r, max(day, r.Data.From), why); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil // the clock is behind the stay; the bed is freed with the end of the case
}

// undoDeath removes all that says in this case that the person has died.
func (f *caseTx) undoDeath() error {
	if err := f.tx.Delete(table.Deaths, string(f.c.ID), string(f.c.ID)); err != nil {
		return err
	}
	// The death may have been taken back in another case of the person, which must not reopen an archived one.
	if isClosedByDeath(f.c) && f.checkNotArchived(f.c) == nil {
		if err := f.takeBackClosure(""); err != nil {
			return err
		}
	}
	known, err := versions{f}.restoreState(ChangeDeath, "")
	if err != nil {
		return err
	}
	if err := f.dropTasksAboutDeath(); err != nil {
		return err
	}
	if err := f.strikeDeathFromRecords(); err != nil {
		return err
	}
	if err := f.dependants().UndoDeath(); err != nil || f.c.State == domain.HandedOver {
		return err
	}
	if !known && f.c.InCare() {
		if err := (versions{f}).sayUnknown(); err != nil {
			return err
		}
	}
	if err := casewrite.Of(f).Drop(f.c, askAfterMistake); err != nil {
		return err
	}
	return casewrite.Of(f).Ask(askAfterMistake, askAfterMistake)
}

// dropTasksAboutDeath also drops the request to confirm it, which has been answered.
func (f *caseTx) dropTasksAboutDeath() error {
	tasks, err := care.RecordsOf(f.tx, care.TasksTable, f.c.ID)
	if err != nil {
		return err
	}
	for _, r := range tasks {
		if followsDeath(r) || r.Data.What == askToConfirm && r.Data.Done.IsZero() {
			if err := f.tx.Delete(table.Tasks, string(f.c.ID), string(r.ID)); err != nil {
				return err
			}
			if err := f.Save(true); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f *caseTx) strikeDeathFromRecords() error {
	stays, err1 := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	visits, err2 := care.RecordsOf(f.tx, care.VisitsTable, f.c.ID)
	err := cmp.Or(err1, err2)
	if err != nil {
		return err
	}
	for _, r := range slices.DeleteFunc(stays, func(r care.Record[care.Stay]) bool { return r.Data.Left != care.LeftByDeath }) {
		r.Data.Left, r.Version = "lainnya", r.Version+1
		if err := saveRecord(f, care.StaysTable, r); err != nil {
			return err
		}
	}
	for _, r := range slices.DeleteFunc(visits, func(r care.Record[care.Visit]) bool { return r.Data.Died == "" }) {
		r.Data.Died, r.Version = "", r.Version+1
		if err := saveRecord(f, care.VisitsTable, r); err != nil {
			return err
		}
	}
	return nil
}
