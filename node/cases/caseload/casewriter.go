package caseload

import (
	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

// file gives the case to a package that owns one of its subjects.
func (f *caseTx) file() casewrite.File {
	return casewrite.File{
		Writer: caseWriter{f}, Tx: f.tx, Case: &f.c, By: f.by, Now: f.now, Balai: f.cfg.Balai, Zone: f.cfg.Zone, NewID: f.cfg.NewID,
	}
}

// loadFile is a casewrite.Loader.
func (cs *Cases) loadFile(tx domain.Tx, id domain.CaseID) (casewrite.File, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return casewrite.File{}, err
	}
	return f.file(), nil
}

// caseWriter is a casewrite.Writer.
type caseWriter struct{ f *caseTx }

func (w caseWriter) Put(t table.Name, id string, row any) error {
	return put(w.f.tx, t, w.f.c.ID, id, row)
}

func (w caseWriter) Step(s domain.Step) error { return w.f.step(s) }

func (w caseWriter) Save(touched bool) error { return w.f.save(touched) }

func (w caseWriter) NewTask(task care.Task) care.Record[care.Task] { return newRecord(w.f, task) }

func (w caseWriter) PutTask(task care.Record[care.Task]) error {
	return put(w.f.tx, table.Tasks, w.f.c.ID, string(task.ID), task)
}

func (w caseWriter) SaveTask(task care.Record[care.Task]) error {
	return saveRecord(w.f, table.Tasks, task)
}

func (w caseWriter) TasksChanged(id domain.CaseID) { w.f.tx.After(func() { w.f.waits.Changed(id) }) }

func (w caseWriter) OutgoingTransfer() domain.HandoffID { return w.f.outgoingTransfer() }

func (w caseWriter) Other(id domain.CaseID) (casewrite.File, error) {
	return w.f.loadFile(w.f.tx, id)
}

// Short names for what this package shares with those packages.
var (
	later         = casewrite.Later
	isResponsible = casewrite.IsResponsible
	idOfWords     = casewrite.RowID
)
