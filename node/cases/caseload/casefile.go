package caseload

import (
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// The packages below this one cannot name caseTx, so they take it as an interface: casewrite.File, or caseforms.File and
// registerimport.File, which add to that. This file has the methods that only they call; the interfaces document them.

func (f *caseTx) Tx() domain.Tx           { return f.tx }
func (f *caseTx) Case() *domain.Case      { return &f.c }
func (f *caseTx) By() domain.UserID       { return f.by }
func (f *caseTx) Now() time.Time          { return f.now }
func (f *caseTx) Balai() domain.BalaiCode { return f.cfg.Balai }
func (f *caseTx) Zone() *time.Location    { return f.cfg.Zone }
func (f *caseTx) NewID() string           { return f.cfg.NewID() }

func (f *caseTx) Day(at time.Time) domain.Day { return f.day(at) }

func (f *caseTx) OnDay(day domain.Day, last time.Time) time.Time {
	if at := day.In(f.cfg.Zone).Add(12 * time.Hour); at.After(last) {
		return at.UTC()
	}
	return last.Add(time.Nanosecond).UTC()
}

func (f *caseTx) Knows(c, other domain.Case) bool {
	own, _ := c.OwnCases(f.tx) // what cannot be read is not known
	return other.Among(own)
}

func (f *caseTx) Writer() stored.Writer { return caseWriter{f.tx} }

func (f *caseTx) NewTask(task care.Task) care.Record[care.Task] { return newRecord(f, task) }

func (f *caseTx) PutTask(task care.Record[care.Task]) error {
	return put(f.tx, care.TasksTable, f.c.ID, string(task.ID), task)
}

func (f *caseTx) SaveTask(task care.Record[care.Task]) error {
	return saveRecord(f, care.TasksTable, task)
}

func (f *caseTx) Other(id domain.CaseID) (casewrite.File, error) { return f.loadFile(f.tx, id) }

func (f *caseTx) SetEventTime(at time.Time) { f.at = at }

// loadFile is a casewrite.Loader.
func (cs *Cases) loadFile(tx domain.Tx, id domain.CaseID) (casewrite.File, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return nil, err
	}
	return f, nil
}

// Short names for what this package shares with the packages below it.
var (
	later                 = casewrite.Later
	isResponsible         = casewrite.IsResponsible
	idOfWords             = casewrite.RowID
	checkInCare           = casewrite.CheckInCare
	accountOf             = casewrite.AccountOf
	futureTimeFieldErrors = casewrite.FutureTimeFieldErrors
	tasksOpen             = casewrite.TasksOpen
	hasEnded              = casewrite.HasEnded
)
