package care

import (
	"context"
	"time"

	"serasi/node/casework"
)

// ID names one record of care. It is an ID like the others.
type ID string

// A Record is one entry that a balai keeps of a case beside its notes: who
// wrote it, where, and what it says. Only the balai that wrote it changes it.
type Record[T any] struct {
	ID      ID                 `json:"id"`
	Case    casework.CaseID    `json:"case"`
	By      casework.UserID    `json:"by,omitempty"` // who wrote it last
	Balai   casework.BalaiCode `json:"balai"`
	Written time.Time          `json:"written"`
	Handoff casework.HandoffID `json:"handoff,omitempty"` // the transfer under way when it was last written, if any: then it is an addendum
	Version uint64             `json:"version"`           // grows by one with each change; the ETag
	Data    T                  `json:"data"`
}

// Checked is a record that can list its own faults.
type Checked interface{ Check() []casework.Fault }

// A Sheet keeps one kind of record of the cases here. Every method decides
// about permissions itself and writes its audit line. The kinds of its errors
// are Invalid with the fields, NotFound, Forbidden, Frozen, and Conflict, which
// carries both versions if an edit was stale.
type Sheet[T Checked] interface {
	// Add writes a new record.
	Add(ctx context.Context, by casework.Actor, id casework.CaseID, data T) (Record[T], error)
	// Edit changes a record of this balai that the caller saw at version.
	Edit(ctx context.Context, by casework.Actor, id casework.CaseID, row ID, version uint64, data T) (Record[T], error)
	// List returns the records of a case, newest first.
	List(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Record[T], error)
}

// Sheets are the kinds of record that are written and corrected one by one.
type Sheets struct {
	Conferences Sheet[Conference]
	Services    Sheet[Service]
	Provisions  Sheet[Provision]
	Incidents   Sheet[Incident]
	Members     Sheet[HouseholdMember]
	Civil       Sheet[CivilPaper]
	Programmes  Sheet[Programme]
	Visits      Sheet[Visit]
}

// Care is all that is kept of a case about its plan, its services, its stay and
// how it ended, as it travels with the case.
type Care struct {
	Conferences []Record[Conference] `json:"conferences,omitempty"`
	Plans       []Record[Plan]       `json:"plans,omitempty"` // oldest first
	Services    []Record[Service]    `json:"services,omitempty"`
	Provisions  []Record[Provision]  `json:"provisions,omitempty"`
	Tasks       []Record[Task]       `json:"tasks,omitempty"`
	Stays       []Record[Stay]       `json:"stays,omitempty"`
	Discharges  []Record[Discharge]  `json:"discharges,omitempty"`
	Visits      []Record[Visit]      `json:"visits,omitempty"`
	Incidents   []Record[Incident]   `json:"incidents,omitempty"`
	Civil       []Record[CivilPaper] `json:"civil,omitempty"`
	Programmes  []Record[Programme]  `json:"programmes,omitempty"`

	Members []Record[HouseholdMember] `json:"members,omitempty"`
}

// The parts of care that are read together. They stand in the audit trail:
// add, never rename.
const (
	PartPlan       = "plan" // with the conferences it rests on
	PartServices   = "services"
	PartConference = "conferences"
	PartTasks      = "tasks"
	PartStay       = "stay"
	PartEnding     = "ending"  // discharge, visits, and the plan whose goals it judges
	PartWelfare    = "welfare" // incidents, civil papers and programmes
)

// A File is one part of the care of a case as its page shows it.
type File struct {
	Case   casework.Case      `json:"case"`
	Person casework.Person    `json:"person"`
	Plan   PlanView           `json:"plan"`
	Care   Care               `json:"care"`
	Dues   []Due              `json:"dues,omitempty"` // with PartTasks, the soonest first
	Today  casework.Day       `json:"today"`
	Here   casework.BalaiCode `json:"here"` // this balai: records of others are only read
	Write  error              `json:"-"`    // why the reader cannot change this part now, or nil
	Decide error              `json:"-"`    // why the reader cannot approve a plan now, or nil
}

// Rows returns how many records c holds.
func (c Care) Rows() int {
	return len(c.Conferences) + len(c.Plans) + len(c.Services) + len(c.Provisions) + len(c.Tasks) + len(c.Stays) + len(c.Discharges) +
		len(c.Visits) + len(c.Incidents) + len(c.Civil) + len(c.Members) + len(c.Programmes)
}

// Addenda returns the records that were written while a transfer was under way.
func (c Care) Addenda() Care {
	return Care{
		Conferences: addenda(c.Conferences),
		Plans:       addenda(c.Plans),
		Services:    addenda(c.Services),
		Provisions:  addenda(c.Provisions),
		Tasks:       addenda(c.Tasks),
		Stays:       addenda(c.Stays),
		Discharges:  addenda(c.Discharges),
		Visits:      addenda(c.Visits),
		Incidents:   addenda(c.Incidents),
		Members:     addenda(c.Members),
		Civil:       addenda(c.Civil),
		Programmes:  addenda(c.Programmes),
	}
}

func addenda[T any](list []Record[T]) (out []Record[T]) {
	for _, r := range list {
		if r.Handoff != "" {
			out = append(out, r)
		}
	}
	return out
}

// IsZero reports whether c holds nothing, so that a case without care is
// written as before there was any.
func (c Care) IsZero() bool { return c.Rows() == 0 }

// Check returns what is wrong with c, which another balai made.
func (c Care) Check() []casework.Fault {
	var f casework.Checker
	if n := c.Rows(); n > casework.MaxRows {
		f.Addf("care", "has %d records; at most %d are possible", n, casework.MaxRows)
		return f
	}
	checkRecords(&f, "care.conferences", c.Conferences)
	checkRecords(&f, "care.plans", c.Plans)
	checkRecords(&f, "care.services", c.Services)
	checkRecords(&f, "care.provisions", c.Provisions)
	checkRecords(&f, "care.tasks", c.Tasks)
	checkRecords(&f, "care.stays", c.Stays)
	checkRecords(&f, "care.discharges", c.Discharges)
	checkRecords(&f, "care.visits", c.Visits)
	checkRecords(&f, "care.incidents", c.Incidents)
	checkRecords(&f, "care.members", c.Members)
	checkRecords(&f, "care.civil", c.Civil)
	checkRecords(&f, "care.programmes", c.Programmes)
	return f
}

func checkRecords[T Checked](f *casework.Checker, field string, list []Record[T]) {
	for i, r := range list {
		at := casework.Indexed(field, i)
		f.Row(field, i, string(r.ID), r.Balai, nil)
		f.Within(at+".data", r.Data.Check())
		if r.Written.IsZero() {
			f.Addf(at+".written", "is missing")
		}
	}
}

func withoutAuthors[T any](list []Record[T]) []Record[T] {
	list = append([]Record[T](nil), list...)
	for i := range list {
		list[i].By = ""
	}
	return list
}

// WithoutAuthors returns a copy of c that does not say who wrote each record.
func (c Care) WithoutAuthors() Care {
	return Care{
		Conferences: withoutAuthors(c.Conferences),
		Plans:       withoutAuthors(c.Plans),
		Services:    withoutAuthors(c.Services),
		Provisions:  withoutAuthors(c.Provisions),
		Tasks:       withoutAuthors(c.Tasks),
		Stays:       withoutAuthors(c.Stays),
		Discharges:  withoutAuthors(c.Discharges),
		Visits:      withoutAuthors(c.Visits),
		Incidents:   withoutAuthors(c.Incidents),
		Members:     withoutAuthors(c.Members),
		Civil:       withoutAuthors(c.Civil),
		Programmes:  withoutAuthors(c.Programmes),
	}
}
