package care

import (
	"context"
	"encoding/json"
	"iter"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// ID names one record of care. It is an ID like the others.
type ID string

// A Record is one entry that a balai keeps of a case beside its notes: who
// wrote it, where, and what it says. Only the balai that wrote it changes its words; the balai that
// has the case can end it (see Lasting).
type Record[T any] struct {
	ID      ID               `json:"id"`
	Case    domain.CaseID    `json:"case"`
	By      domain.UserID    `json:"by,omitempty"` // who wrote it last
	Balai   domain.BalaiCode `json:"balai"`
	Written time.Time        `json:"written"`
	Handoff domain.HandoffID `json:"handoff,omitempty"` // the transfer under way when it was last written, if any: then it is an addendum
	Version uint64           `json:"version"`           // grows by one with each change; the ETag
	Data    T                `json:"data"`
	Ends    []End            `json:"ends,omitempty" doc:"Where and when a later balai entered an end in it"`
}

// Checked is a record that can list its own faults.
type Checked interface{ Check() []domain.FieldError }

// A Sheet keeps one kind of record of the cases here. Every method decides
// about permissions itself and writes its audit line. The kinds of its errors
// are Invalid with the fields, NotFound, Forbidden, Frozen, and Conflict, which
// carries both versions if an edit was stale.
type Sheet[T Checked] interface {
	// Add writes a new record.
	Add(ctx context.Context, by domain.Actor, id domain.CaseID, data T) (Record[T], error)
	// Edit changes a record that the caller saw at version. One of another balai
	// only takes its end, or is followed by a new record, which is returned.
	Edit(ctx context.Context, by domain.Actor, id domain.CaseID, row ID, version uint64, data T) (Record[T], error)
	// List returns the records of a case, newest first.
	List(ctx context.Context, by domain.Actor, id domain.CaseID) ([]Record[T], error)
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

	// More has the records of each further table that travels, as a list. See kinds.
	More map[table.Name]json.RawMessage `json:"more,omitempty" doc:"Further records by their kind, each kind as a list"`
}

// The parts of care that are read together. They stand in the audit trail:
// add, never rename.
const (
	PartPlan       = "plan" // with the conferences it rests on
	PartServices   = "services"
	PartConference = "conferences"
	PartTasks      = "tasks"
	PartStay       = "stay"
	PartEnding     = "ending"  // discharge, visits, the plan whose goals it judges, and what else may be unfinished
	PartWelfare    = "welfare" // incidents, civil papers and programmes
)

// A File is one part of the care of a case as its page shows it.
type File struct {
	Case   domain.Case      `json:"case"`
	Person domain.Person    `json:"person"`
	Plan   PlanView         `json:"plan"`
	Care   Care             `json:"care"`
	Dues   []Due            `json:"dues,omitempty"` // with PartTasks, the soonest first
	Today  domain.Day       `json:"today"`
	Here   domain.BalaiCode `json:"here"` // this balai: records of others are only read
	Write  error            `json:"-"`    // why the reader cannot change this part now, or nil
	Decide error            `json:"-"`    // why the reader cannot approve a plan now, or nil
	Away   *Absence         `json:"-"`    // with the stays: where the person is, if not at the balai

	Proposed []Goal `json:"proposed,omitempty" doc:"With the plan: goals that the assessments call for, and that it does not have"`
}

// All gives the records of c by kind. It leaves out tables that this program does not know, and
// lists that do not decode, which Check refuses.
func (c Care) All() iter.Seq2[Kind, []Record[Checked]] {
	return func(yield func(Kind, []Record[Checked]) bool) {
		for _, k := range kinds {
			if list, err := k.get(&c); err == nil && len(list) > 0 && !yield(k.Kind, list) {
				return
			}
		}
	}
}

// changed returns the records that change keeps, as it leaves them.
func (c Care) changed(change func(*Record[Checked]) (keep bool)) (out Care) {
	for k, list := range c.All() {
		kept := list[:0]
		for _, r := range list {
			if change(&r) {
				kept = append(kept, r)
			}
		}
		_ = kindOf(k.Table).set(&out, kept) // what was read as JSON can be written
	}
	return out
}

// Rows returns how many records c holds.
func (c Care) Rows() (n int) {
	for _, list := range c.All() {
		n += len(list)
	}
	return n
}

// Addenda returns the records that were written while a transfer was under way.
func (c Care) Addenda() Care {
	return c.changed(func(r *Record[Checked]) bool { return r.Handoff != "" })
}

// IsVital reports whether a record of kind k follows a person on the road. A ban on contact does, like a risk.
func (k Kind) IsVital(r Record[Checked]) bool {
	someone, _ := r.Data.(RelatedPerson)
	return k.Vital || someone.Barred
}

// Vital returns the vital records.
func (c Care) Vital() (out Care) {
	for k, list := range c.All() {
		if list = slices.DeleteFunc(list, func(r Record[Checked]) bool { return !k.IsVital(r) }); len(list) > 0 {
			_ = kindOf(k.Table).set(&out, list) // what was read as JSON can be written
		}
	}
	return out
}

// IsZero reports whether c holds nothing, so that a case without care is
// written as before there was any.
func (c Care) IsZero() bool { return len(c.More) == 0 && c.Rows() == 0 }

// Check returns what is wrong with c, which another balai made.
func (c Care) Check() []domain.FieldError {
	var f domain.Checker
	if n := c.Rows(); n > domain.MaxRows {
		f.Addf("care", "has %d records; at most %d are possible", n, domain.MaxRows)
		return f
	}
	for _, k := range kinds {
		field := "care." + k.path
		list, err := k.get(&c)
		if err != nil {
			f.Addf(field, "is not a list of records")
			continue
		}
		for i, r := range list {
			at := domain.IndexedFieldName(field, i)
			f.Row(field, i, string(r.ID), r.Balai, nil)
			f.Within(at+".data", r.Data.Check())
			checkEnds(&f, at+".ends", r.Ends)
			if r.Written.IsZero() {
				f.Addf(at+".written", "is missing")
			}
		}
	}
	return f
}

// EnrolmentsTable gives the case of each place in a course.
var EnrolmentsTable = stored.Table[domain.CaseID]{Name: table.Enrolments}
