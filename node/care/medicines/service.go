// Package medicines holds the use cases on what a person takes: orders, doses, returns and allergies.
// It reads and writes the rows, and package medchart says what follows from them.
package medicines

import (
	"context"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Words of the audit trail. They are stored: add, never rename.
const (
	ofMedicines = "medicines"
	ofDose      = "dose"
	// ofAllergyCheck stands in the trail of a confidential case whose allergies name a medicine of another case.
	ofAllergyCheck = "allergy check"
)

var (
	errNotKeeper  = domain.Forbidden.Because("medicines are kept by the nurses of the team and by the lead of the case")
	errNoMedicine = domain.NotFound.Because("there is no such medicine on the list")

	// ErrChanged says that the caller has not seen the newest order, stop or allergy.
	ErrChanged = domain.Conflict.Because("a medicine was changed meanwhile, so nothing was saved; read the list again")
)

// A Service has no state of its own. All methods may be called concurrently.
type Service struct {
	base  feature.Base
	cases *caseload.Cases
}

// Over returns the use cases on the medicines of some cases.
func Over(cases *caseload.Cases) Service { return Service{cases.Base(), cases} }

// Hooks implements feature.Feature.
func (s Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers()}
}

// eventHandlers returns the handlers of domain events.
func (Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("the chart reads the death from the case"),
		Handover:        feature.Ignore[feature.Handover]("orders and doses travel with the case"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the chart reads the closure from the case"),
		Joined:          feature.Ignore[feature.Joined]("the chart reads all cases of the person"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("no dose waits for one account"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("doses are due on holidays too"),
		Retracted:       feature.Ignore[feature.Retracted]("removing an order or a round drops the digest that quotes it"),
	}
}

// upgradedRow is the id of medchart.History.Upgraded in table.Settings.
var upgradedRow = stored.Setting[time.Time]{ID: "doses open since"}

// NoteUpgrade stores when this node first ran with this chart. It must be called at each start. It also repairs a
// time that a wrong clock has put in the future, which would keep every dose from being asked for.
func (s Service) NoteUpgrade(ctx context.Context) error {
	now := s.base.Clock().UTC()
	since, err := stored.In(s.base.ViewImpersonal, upgraded)
	if err != nil || !since.IsZero() && !since.After(now) {
		return err
	}
	return s.base.Store.Update(ctx, func(tx domain.Tx) error { return upgradedRow.Put(tx, now) })
}

func upgraded(tx domain.Tx) (time.Time, error) {
	return upgradedRow.Value(tx)
}

// A change is one use case on the medicines of one case.
type change struct {
	File
	loader Loader
	writer caseload.RecordWriter
	by     domain.Actor
	may    caseload.MedicineAccess
}

// A scope says who may make a change, and what it must read.
type scope struct {
	what     string // ofMedicines for those who keep the list, ofDose for all who give doses
	earliest domain.Day
}

func (s Service) begin(r *domain.GuardedTx, by domain.Actor, c domain.Case, in scope) (*change, error) {
	may, err := s.cases.Assistance().MedicineAccess(r, by, c, false)
	if err != nil {
		return nil, err
	}
	if !may.Gives || in.what == ofMedicines && !may.Keeps {
		return nil, errNotKeeper
	}
	writer, err := caseload.WriterOf(s.cases, r, by.User, c)
	if err != nil {
		return nil, err
	}
	loader := s.loader(r, in.earliest)
	file, err := loader.Load(c)
	if err != nil {
		return nil, err
	}
	file.Chart = file.Without(may.Closed)
	return &change{file, loader, writer, by, may}, nil
}

// loader reads everything for a day that a digest may cover.
func (s Service) loader(tx domain.Tx, earliest domain.Day) Loader {
	now := s.base.Now()
	return Loader{Tx: tx, Here: s.base.Balai, Now: now, Everything: earliest != "" && earliest < digestDay(now)}
}

func (s Service) write(ctx context.Context, by domain.Actor, id domain.CaseID, in scope, do func(*change) error) error {
	return s.base.WriteCase(ctx, by, access.Assist, in.what, id, func(r *domain.GuardedTx, c domain.Case) error {
		ch, err := s.begin(r, by, c, in)
		if err != nil {
			return err
		}
		if err := do(ch); err != nil {
			return err
		}
		return s.loader(r, "").renewDigest(c)
	})
}

// digestDay leaves yesterday out of a digest, because the night shift still writes into it.
func digestDay(now time.Time) domain.Day { return domain.DayOf(now).Plus(-1) }

func (l Loader) renewDigest(c domain.Case) error {
	old, err := medchart.DoseDigestsTable.Row(l.Tx, c.ID, c.ID)
	if err != nil || old.Before == digestDay(l.Now) {
		return err
	}
	return l.putDigest(c)
}

func (l Loader) putDigest(c domain.Case) error {
	file, err := l.Load(c)
	if err != nil || len(file.Lines()) == 0 {
		return err
	}
	return medchart.DoseDigestsTable.Put(l.Tx, c.ID, c.ID, file.Digest(digestDay(l.Now)))
}

// putStep stores a step. One that changes no earlier day keeps the digest, so that no older dose is read.
func (c *change) putStep(row medchart.Step) error {
	l := c.loader
	digest, err := medchart.DoseDigestsTable.Row(l.Tx, row.Case, row.Case)
	if err != nil {
		return err
	}
	if err := caseload.PutRecords(c.writer, care.MedicinesTable, row); err != nil {
		return err
	}
	if digest.Before > digestDay(l.Now) || !digest.Survives(row, l.Now.Location()) {
		return nil
	}
	if err := medchart.DoseDigestsTable.Put(l.Tx, row.Case, row.Case, digest); err != nil {
		return err
	}
	l.First, l.Last = digest.Before.Plus(-countedDays), digest.Before
	return l.putDigest(c.Person.Cases[0])
}

// countedDays cover the 24 hours of a maximum, also if a transfer has moved midnight.
const countedDays = 3
