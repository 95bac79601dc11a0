package caseload

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Words of the audit trail. They are stored: add, never rename.
const (
	ofMedicines = "medicines"
	ofDose      = "dose"
)

// Medicines holds the use cases on what a person takes. The nurses of the team and the lead of the case
// keep the list, and read all of it. Other readers of the case need to work with health, and for a
// medicine that gives a secret away its grant. No other profession reads it.
type Medicines struct{ cs *Cases }

// Medicines returns the use cases of medicines on the cases of cs.
func (cs *Cases) Medicines() Medicines { return Medicines{cs} }

// A MedicineChart is the list of medicines, and the doses of one day.
type MedicineChart struct {
	Day       casework.Day                 `json:"day"`
	Rows      []care.ChartRow              `json:"rows,omitempty" doc:"What is taken on that day"`
	List      []care.Record[care.Medicine] `json:"list,omitempty" doc:"The step of each medicine that counts, also of those that have ended"`
	Brought   []care.ID                    `json:"brought,omitempty" doc:"Lines from another balai: go on with each, or stop it"`
	Open      []care.OpenDose              `json:"open,omitempty" doc:"What is asked for now, of today and yesterday"`
	Allergies *care.Record[care.Allergies] `json:"allergies,omitempty" doc:"Absent: nobody has asked"`
	Keeps     bool                         `json:"keeps,omitempty" doc:"You may change the list and write doses now"`
	InPart    bool                         `json:"inPart,omitempty" doc:"You would not see a medicine whose grant you lack; this does not say that there is one"`

	Named []forms.NamedMedicine `json:"-"` // by an assessment, and not on the list; REST reads the assessment

	Allergic []care.ID `json:"allergic,omitempty" doc:"Lines that an allergy names: stop each, or change it with despiteAllergy"`
}

// A NewPrescription is what a nurse writes on the list.
type NewPrescription struct {
	care.Prescription
	DespiteAllergy bool `json:"despiteAllergy,omitempty" doc:"The prescriber knows that the allergies name this medicine"`

	AllergiesCompared *bool `json:"allergiesCompared,omitempty" doc:"false is refused if the person has an allergy; left out: not asked"`
}

// MedicationOf reads the medicines of a case with the doses from one day to another. It is for those who have asked the gate.
func MedicationOf(tx casework.Tx, c casework.Case, here casework.BalaiCode, zone *time.Location, from, until casework.Day) (care.Medication, error) {
	m, err := medicinesAndDoses(tx, c.ID, from, until)
	m.Zone, m.Gone = zone, c.Died != "" || !isInCare(c)
	if len(m.Lines) == 0 || err != nil {
		return m, err
	}
	stays, err := records[care.Stay](tx, table.Stays, c.ID)
	if err == nil {
		m.Arrived, err = lastArrival(tx, c, here)
	}
	if err != nil {
		return m, err
	}
	if stay, found := care.CurrentStay(stays, here); found {
		m.Away = stay.Data.Away
	}
	return withOtherCases(tx, c, m, from, until)
}

// withOtherCases counts the doses that the person got in their other cases. If two open cases list a dose, the one
// whose list was written last asks for it. A confidential case always leaves that to an ordinary one, which cannot know of it.
func withOtherCases(tx casework.Tx, c casework.Case, m care.Medication, from, until casework.Day) (care.Medication, error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return m, err
	}
	for _, other := range p.Known()[1:] {
		theirs, err := medicinesAndDoses(p.Rows, other.ID, from, until)
		if err != nil {
			return m, err
		}
		m.CountDosesOf(theirs)
		isNewer := cmp.Or(theirs.LastChange().Compare(m.LastChange()), cmp.Compare(other.Number, c.Number)) > 0
		if isInCare(other) && other.Lead != "" && (isNewer || !other.Covers(c)) {
			m.AskedElsewhere = append(m.AskedElsewhere, theirs.Lines...)
		}
	}
	return m, nil
}

func medicinesAndDoses(tx casework.Tx, of casework.CaseID, from, until casework.Day) (m care.Medication, _ error) {
	steps, err := stored.Rows[care.Record[care.Medicine]](tx, table.Medicines, of)
	if len(steps) == 0 || err != nil {
		return m, err
	}
	m.Lines = care.MedicineLines(steps)
	err = tx.Each(table.Rounds, string(of), care.RoundPrefix(from), func(id string, decode func(any) error) (bool, error) {
		if id >= care.RoundPrefix(until.Plus(1)) {
			return false, nil
		}
		var r care.Record[care.Round]
		err := decode(&r)
		m.Rounds = append(m.Rounds, r)
		return true, err
	})
	return m, err
}

// lastArrival is when the file of c last came to this balai; zero if it never did.
func lastArrival(tx casework.Tx, c casework.Case, here casework.BalaiCode) (last time.Time, err error) {
	if c.From == "" {
		return last, nil
	}
	steps, err := stored.Rows[casework.Step](tx, table.Steps, c.ID)
	for _, s := range steps {
		if at := cmp.Or(s.Written, s.At); s.What == casework.Came && s.Balai == here && at.After(last) {
			last = at
		}
	}
	return last, err
}

func (cs *Cases) medication(tx casework.Tx, c casework.Case, from, until casework.Day) (care.Medication, error) {
	return MedicationOf(tx, c, cs.cfg.Balai, cs.cfg.Zone, from, until)
}

// isMedicineKeeper reports whether by is a nurse of the team of c, or its lead. One who is only asked for a section is not.
func isMedicineKeeper(m access.TeamMember, by casework.Actor, c casework.Case) bool {
	return m.ProfessionFor(by) == access.Nurse && !m.Guest || by.User == c.Lead
}

func (cs *Cases) keepsMedicines(tx casework.Tx, by casework.Actor, c casework.Case) error {
	m, _, err := cs.Assistance().gate().MemberOf(tx, by, c.ID)
	if err == nil && !isMedicineKeeper(m, by, c) {
		return casework.Forbidden.Because("medicines are kept by the nurses of the team and by the lead of the case")
	}
	return err
}

// Chart returns the medicines of a case that by may know of, with the doses of a day; "" is today.
// The error is Invalid for the day, NotFound or Forbidden.
func (ms Medicines) Chart(ctx context.Context, by casework.Actor, id casework.CaseID, day casework.Day) (chart MedicineChart, err error) {
	var faults casework.Checker
	if faults.Day("day", day); len(faults) > 0 {
		return chart, casework.Faulty(faults...)
	}
	act := access.Assist
	if (access.Gate{}).Ever(by, casework.ReadCase) {
		act = casework.ReadCase
	}
	err = ms.cs.cfg.ForReading().ReadVia(ctx, by, act, ofMedicines, func(r *casework.Reader) error {
		c, err := r.Case(act, id)
		reads := err == nil && act == casework.ReadCase
		if errors.Is(err, casework.Forbidden) && act == casework.ReadCase { // a worker who is the nurse of this team
			c, err = r.Case(access.Assist, id)
		}
		if err == nil {
			chart, err = ms.chart(r, by, c, reads, cmp.Or(day, ms.cs.cfg.Today()))
		}
		return err
	})
	return stored.UnlessFailed(chart, err)
}

func (ms Medicines) chart(r *casework.Reader, by casework.Actor, c casework.Case, reads bool, day casework.Day) (chart MedicineChart, err error) {
	refused := ms.cs.keepsMedicines(r, by, c)
	if refused == nil && reads { // by may read the case in an emergency only
		refused = r.May(access.Assist, &c)
	}
	switch {
	case !reads && c.State == casework.Closed:
		err = casework.Forbidden.Because("case %s is closed", c.Number)
	case !reads:
		err = refused
	case refused != nil:
		if err = ms.cs.gate.MaySee(r, by, c, casework.Specific, ""); errors.Is(err, casework.Forbidden) {
			return MedicineChart{Day: day, InPart: true}, nil
		}
	}
	if err != nil {
		return chart, err
	}
	today, now := ms.cs.cfg.Today(), ms.cs.now()
	m, err1 := ms.cs.medication(r, c, day, day)
	near, err2 := ms.cs.medication(r, c, today.Plus(-1), today)
	allergies, err3 := allergyCheckOf(r, c)
	if err := errors.Join(err1, err2, err3); err != nil {
		return chart, err
	}
	closed := func(g casework.Secrecy) bool {
		return refused != nil && ms.cs.gate.MaySee(r, by, c, casework.Secret, g) != nil
	}
	m.Lines = slices.DeleteFunc(m.Lines, func(line care.MedicineLine) bool { return line.Tells(closed) })
	near.Lines = m.Lines
	chart = MedicineChart{
		Day: day, Rows: m.Chart(day, now), Open: near.Open(now), Allergies: allergies.known.shown(closed),
		Keeps: refused == nil && ms.cs.checkInCare(c) == nil, InPart: refused != nil && by.User != c.Lead,
	}
	for _, line := range m.Lines {
		chart.List = append(chart.List, line.Now())
		if x := line.Now().Data; chart.Keeps && !x.EndedBefore(today) && allergies.stops(x) {
			chart.Allergic = append(chart.Allergic, x.Line)
		}
	}
	for _, r := range m.Brought(ms.cs.cfg.Balai, today) {
		chart.Brought = append(chart.Brought, r.Data.Line)
	}
	chart.Named, err = ms.cs.unlistedMedicines(r, by, c, chart)
	return chart, err
}

// keep runs a change by somebody who keeps the list, with the doses of a day.
func (ms Medicines) keep(
	ctx context.Context, by casework.Actor, what string, id casework.CaseID, day casework.Day, change func(*caseTx, care.Medication) error,
) error {
	return ms.cs.write(ctx, by, access.Assist, what, id, func(f *caseTx) error {
		if err := cmp.Or(ms.cs.keepsMedicines(f.tx, by, f.c), ms.cs.checkInCare(f.c)); err != nil {
			return err
		}
		m, err := ms.cs.medication(f.tx, f.c, day, day)
		if err != nil {
			return err
		}
		return change(f, m)
	})
}

// Add puts a medicine on the list. The error is Invalid with the fields, also if it is on the list
// already or the allergies name it; else NotFound, Forbidden, or Conflict if the case has ended.
func (ms Medicines) Add(ctx context.Context, by casework.Actor, id casework.CaseID, in NewPrescription) (r care.Record[care.Medicine], err error) {
	var checked []casework.CaseID
	err = ms.keep(ctx, by, ofMedicines, id, ms.cs.cfg.Today(), func(f *caseTx, m care.Medication) error {
		if f.c.Died != "" {
			return casework.Conflict.Because("the person has died; nothing more is put on the list of medicines")
		}
		r = newRecord(f, care.Medicine{Step: 1})
		r.Data.Line = r.ID
		checked, err = f.prescribe(m, &r.Data, in)
		if err != nil {
			return err
		}
		return f.saveMedicine(r)
	})
	return stored.UnlessFailed(r, cmp.Or(ms.cs.recordAllergyChecks(ctx, by, checked), err))
}

func (f *caseTx) saveMedicine(r care.Record[care.Medicine]) error {
	r.Data.Prescription = r.Data.Encoded()
	return saveRecord(f, table.Medicines, r)
}

// Change writes the next step of a medicine that the caller saw at a step. The errors are those of Add, and Stale.
func (ms Medicines) Change(
	ctx context.Context, by casework.Actor, id casework.CaseID, line care.ID, step uint64, in NewPrescription,
) (care.Record[care.Medicine], error) {
	var checked []casework.CaseID
	r, err := ms.nextStep(ctx, by, id, line, step, func(f *caseTx, m care.Medication, x *care.Medicine) (err error) {
		checked, err = f.prescribe(m, x, in)
		return err
	})
	return stored.UnlessFailed(r, cmp.Or(ms.cs.recordAllergyChecks(ctx, by, checked), err))
}

// Continue says that this balai goes on with a medicine that came with the person, as it is.
func (ms Medicines) Continue(ctx context.Context, by casework.Actor, id casework.CaseID, line care.ID, step uint64) (care.Record[care.Medicine], error) {
	return ms.nextStep(ctx, by, id, line, step, func(*caseTx, care.Medication, *care.Medicine) error { return nil })
}

// Stop ends a medicine, whichever balai began it. Nothing of it is due from now on.
func (ms Medicines) Stop(
	ctx context.Context, by casework.Actor, id casework.CaseID, line care.ID, step uint64, why string,
) (care.Record[care.Medicine], error) {
	return ms.nextStep(ctx, by, id, line, step, func(_ *caseTx, _ care.Medication, x *care.Medicine) error {
		var faults casework.Checker
		x.Stopped = strings.TrimSpace(why)
		faults.Need("why", x.Stopped, casework.MaxValue)
		return casework.Faulty(faults...)
	})
}

var errNoMedicine = casework.NotFound.Because("there is no such medicine on the list")

func lineOf(m care.Medication, id care.ID) (care.MedicineLine, bool) {
	return casework.First(m.Lines, func(l care.MedicineLine) bool { return l.Now().Data.Line == id })
}

func (ms Medicines) nextStep(
	ctx context.Context, by casework.Actor, id casework.CaseID, line care.ID, step uint64, edit func(*caseTx, care.Medication, *care.Medicine) error,
) (r care.Record[care.Medicine], err error) {
	err = ms.keep(ctx, by, ofMedicines, id, ms.cs.cfg.Today(), func(f *caseTx, m care.Medication) error {
		steps, found := lineOf(m, line)
		if !found {
			return errNoMedicine
		}
		r = steps.Now()
		next := r.Data
		switch err := edit(f, m, &next); {
		case err != nil:
			return err
		case m.IsOwn(r, f.cfg.Balai) && reflect.DeepEqual(next, r.Data):
			return nil
		case step != r.Data.Step:
			return casework.Stale(r.Data, next)
		}
		next.Step++
		r = newRecord(f, next)
		return f.saveMedicine(r)
	})
	return stored.UnlessFailed(r, err)
}

// prescribe writes a prescription into x. It returns the confidential cases whose allergies name the medicine.
func (f *caseTx) prescribe(m care.Medication, x *care.Medicine, in NewPrescription) (checked []casework.CaseID, _ error) {
	allergies, err := allergyCheckOf(f.tx, f.c)
	if err != nil {
		return nil, err
	}
	p, faults := f.completePrescription(m, *x, in.Prescription)
	if len(faults) > 0 { // only a real prescription is held against a confidential case
		allergies.hidden = nil
	}
	isNew := p.Name != x.Name || x.Stopped != ""
	isNamed := allergies.stops(care.Medicine{Prescription: p})
	x.Prescription, x.Stopped = p, ""
	x.DespiteAllergy = in.DespiteAllergy && isNamed || x.DespiteAllergy && !isNew
	if isNamed && isNew && !in.DespiteAllergy {
		faults.Addf("despiteAllergy", "the allergies of this person name this medicine; ask the prescriber first")
	}
	if in.AllergiesCompared != nil && !*in.AllergiesCompared && allergies.known.Data.To != "" {
		faults.Addf("allergiesCompared", "compare this medicine with the allergies of this person, and confirm that")
	}
	return allergies.hiddenCasesAgainst(p.Name), casework.Faulty(faults...)
}

// completePrescription completes and checks what is to stand in place of was, which is empty for a new medicine.
func (f *caseTx) completePrescription(m care.Medication, was care.Medicine, p care.Prescription) (care.Prescription, casework.Checker) {
	today := f.day(f.now)
	switch {
	case p.EveryDays == 0 && p.EveryMonths == 0 && len(p.Times) > 0: // a program that knows no interval must not make it daily
		p.EveryDays, p.EveryMonths = was.EveryDays, was.EveryMonths
	case p.EveryDays == 1 && p.EveryMonths == 0:
		p.EveryDays = 0
	}
	p.Name, p.From = strings.TrimSpace(p.Name), cmp.Or(p.From, was.From, today)
	p.Times = slices.Compact(slices.Sorted(slices.Values(p.Times)))
	p.Secrecy = cmp.Or(p.Secrecy, care.SecrecyOfMedicine(p.Name), was.Secrecy)
	faults := casework.Checker(p.Check())
	for _, line := range m.Lines {
		other := line.Now().Data
		sameTime := len(p.Times)+len(other.Times) == 0 || slices.ContainsFunc(p.Times, func(t string) bool { return slices.Contains(other.Times, t) })
		sameDays := !other.EndedBefore(max(today, p.From)) && (p.Until == "" || other.From <= p.Until) && p.SharesDayWith(other.Prescription)
		if other.Line != was.Line && care.SameMedicine(other.Name, p.Name) && sameTime && sameDays {
			faults.Addf("name", "is on the list already for that time; change that line")
			break
		}
	}
	return p, faults
}
