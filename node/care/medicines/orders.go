package medicines

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// A MedicineConfirmation says that a medicine goes on as it is.
type MedicineConfirmation struct {
	DespiteAllergy bool      `json:"despiteAllergy,omitempty" doc:"The prescriber knows that the allergies name this medicine"`
	Alongside      []care.ID `json:"alongside,omitempty" doc:"Other lines of the substance that are meant to go on too"`
	Basis          string    `json:"basis,omitempty" doc:"From getMedicines. Without it, the stop of another line still holds this one"`
}

// A MedicineStop ends a line with its planned orders.
type MedicineStop struct {
	Why string `json:"why" doc:"Who decided it, and why"`

	At         time.Time `json:"at,omitzero" doc:"If it was stopped earlier: the doses since then count as cancelled by you"`
	OthersGoOn bool      `json:"othersGoOn,omitempty" doc:"The other lines of the substance go on. Otherwise each waits for a confirmation"`
}

// A draft is the next step of a line.
type draft struct {
	*change
	line    *medchart.Line // nil: a new one
	step    medchart.Step
	checked []domain.CaseID // the confidential cases whose allergies name it
}

// draft begins with the line's newest order. "" makes a new line.
func (c *change) draft(id care.ID) (*draft, error) {
	first := care.Medicine{Step: 1, Format: care.MedicineFormat, UTCOffset: offsetMinutes(c.loader.Now)}
	d := &draft{change: c, line: c.Line(id), step: caseload.NewRecord(c.writer, first)}
	m := &d.step.Data
	switch {
	case d.line != nil:
		m.Line, m.Step, m.Prescription = id, d.line.Version()+1, d.line.Head().Data.Prescription
	case id != "":
		return nil, errNoMedicine
	case c.Person.Cases[0].Died != "":
		return nil, domain.Conflict.Because("the person has died; nothing more is put on the list of medicines")
	default:
		m.Line = d.step.ID
	}
	return d, nil
}

func (d *draft) isStopped() bool { return d.line != nil && d.line.Head().Data.Stopped != "" }

// writeStep saves what edit makes of the next step of a line that the caller saw at a version, unless it says nothing new.
func (s Service) writeStep(
	ctx context.Context, by domain.Actor, id domain.CaseID, line care.ID, version uint64, edit func(*draft) error,
) (saved medchart.Step, err error) {
	var d *draft
	err = s.write(ctx, by, id, scope{what: ofMedicines}, func(c *change) (err error) {
		if d, err = c.draft(line); err != nil {
			return err
		}
		if err := edit(d); err != nil {
			return err
		}
		saved, err = d.save(version)
		return err
	})
	if failed := s.auditAllergyCheck(ctx, by, d); failed != nil {
		return medchart.Step{}, failed
	}
	return stored.ZeroOnError(saved, err)
}

// auditAllergyCheck has its own transaction, because a refusal has undone that of the order.
func (s Service) auditAllergyCheck(ctx context.Context, by domain.Actor, d *draft) error {
	if d == nil {
		return nil
	}
	var lines []domain.AuditEntry
	for _, id := range slices.Compact(d.checked) {
		line := by.Did(domain.ReadCase, ofAllergyCheck)
		line.Case = id
		lines = append(lines, line)
	}
	return s.base.RecordApart(context.WithoutCancel(ctx), lines...)
}

func (d *draft) save(version uint64) (medchart.Step, error) {
	if d.line != nil && d.saysNothingNew() {
		return d.line.Head(), nil
	}
	if d.line != nil && version != d.line.Version() {
		return d.step, domain.Stale(d.line.Head().Data, d.step.Data)
	}
	row := d.Encoded(d.step)
	if err := domain.JoinFieldErrors(row.Data.Check()...); err != nil {
		return d.step, err
	}
	return d.step, d.putStep(row)
}

func (d *draft) saysNothingNew() bool {
	m, now := d.step.Data, d.loader.Now
	if !m.Confirms {
		return m.Stopped != "" && m.Stopped == d.line.Head().Data.Stopped
	}
	after := d.With([]medchart.Step{d.step}, nil).Line(m.Line)
	isNewPair := func(other care.ID) bool { return !slices.Contains(d.line.Head().Data.Alongside, other) }
	answersNothing := slices.Equal(after.Holds(now), d.line.Holds(now)) && d.line.AwaitsTimeCheck(now).IsZero()
	return d.isStopped() || answersNothing && !slices.ContainsFunc(m.Alongside, isNewPair)
}

// see names what the author has seen, and reports whether an allergy still stands against the step (rule 7).
// Whoever begins a medicine has had the stops before them in the list.
func (d *draft) see(in MedicineConfirmation, begins bool) (isAllergic bool, _ error) {
	if in.Basis != "" && in.Basis != d.basis(d.may) {
		return false, ErrChanged
	}
	m := &d.step.Data
	names := []string{m.Name}
	if m.Confirms {
		for _, o := range d.line.Orders(d.loader.Now) {
			names = append(names, o.Name)
		}
	}
	for _, name := range names {
		blocks := d.Blocks(m.Line, name, d.loader.Here)
		m.Seen = slices.Concat(m.Seen, blocks.OwnLine, blocks.Cleared)
		if begins || in.Basis != "" {
			m.Seen = append(m.Seen, blocks.Stops...)
		}
		if in.DespiteAllergy {
			m.Seen = append(m.Seen, blocks.Allergies...)
		}
		if m.Confirms { // an unconfirmed allergy only warns of a running order
			blocks.Allergies = slices.DeleteFunc(blocks.Allergies, d.Person.Allergies.IsUnconfirmed)
		}
		for _, allergy := range blocks.Allergies {
			isAllergic = isAllergic || !slices.Contains(m.Seen, allergy)
			m.DespiteAllergy = !isAllergic
			if hidden := d.Person.HiddenIn[allergy]; hidden != "" {
				d.checked = append(d.checked, hidden)
			}
		}
	}
	m.Seen, m.Alongside = slices.Compact(slices.Sorted(slices.Values(m.Seen))), slices.Compact(slices.Sorted(slices.Values(in.Alongside)))
	return isAllergic, nil
}

// word writes a prescription into the draft, and returns its faults. The same words again are a confirmation.
func (d *draft) word(in NewPrescription) domain.Checker {
	m, was := &d.step.Data, d.step.Data.Prescription
	m.Prescription, m.Alongside = completed(in, d.line, d.loader.Now), in.Alongside
	if faults := d.checkPrescription(*m, was); len(faults) > 0 {
		return faults
	}
	repeated := m.Prescription
	repeated.StartsAt = cmp.Or(m.StartsAt, was.StartsAt)
	if d.line != nil && !d.isStopped() && medchart.SamePrescription(repeated, was) {
		m.Prescription, m.Confirms = was, true
	} else if m.StartsAt.IsZero() {
		m.StartsAt = d.DefaultStart(d.step)
	}
	return nil
}

var faultAllergic = domain.FieldError{
	Field: "despiteAllergy", Words: "the allergies of this person name this medicine; ask the prescriber first",
}

func (d *draft) prescribe(in NewPrescription) error {
	begins := d.isStopped() || d.step.Data.Name != strings.TrimSpace(in.Name)
	faults := d.word(in)
	isAllergic := !in.DespiteAllergy && care.Allergies{To: d.allergyText(d.may)}.Name(in.Name)
	if len(faults) == 0 { // only a real prescription is held against a confidential case
		var err error
		isAllergic, err = d.see(MedicineConfirmation{in.DespiteAllergy, in.Alongside, in.Basis}, begins)
		if err != nil {
			return err
		}
	}
	if isAllergic && begins {
		faults = append(faults, faultAllergic)
	}
	if in.AllergiesCompared != nil && !*in.AllergiesCompared && d.allergyText(d.may) != "" {
		faults.Addf("allergiesCompared", "compare this medicine with the allergies of this person, and confirm that")
	}
	return domain.JoinFieldErrors(faults...)
}

// Add puts a medicine on the list. The error is Invalid with the fields, also if it is on the list
// already or the allergies name it; else NotFound, Forbidden, or Conflict if the case has ended.
func (s Service) Add(ctx context.Context, by domain.Actor, id domain.CaseID, in NewPrescription) (medchart.Step, error) {
	return s.Change(ctx, by, id, "", 0, in)
}

// Change revises a medicine that the caller saw at a version, or begins it again. The order before it holds until
// it starts. The errors are those of Add, and Stale.
func (s Service) Change(
	ctx context.Context, by domain.Actor, id domain.CaseID, line care.ID, version uint64, in NewPrescription,
) (medchart.Step, error) {
	if err := checkLength(in.Prescription); err != nil {
		return medchart.Step{}, err
	}
	return s.writeStep(ctx, by, id, line, version, func(d *draft) error { return d.prescribe(in) })
}

// Preview shows what Add or Change would lead to, and saves nothing. line is "" for a new medicine.
// It checks only the allergies that the caller sees, because it leaves no line in the audit trail of a confidential case.
func (s Service) Preview(
	ctx context.Context, by domain.Actor, id domain.CaseID, line care.ID, in NewPrescription,
) (preview medchart.Preview, err error) {
	if err := checkLength(in.Prescription); err != nil {
		return preview, err
	}
	err = s.base.ForReading().ReadCase(ctx, by, access.Assist, ofMedicines, id, func(r *domain.GuardedTx, c domain.Case) error {
		ch, err := s.begin(r, by, c, scope{what: ofMedicines})
		if err != nil {
			return err
		}
		d, err := ch.draft(line)
		if err != nil {
			return err
		}
		if faults := d.word(in); len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		// With every allergy overruled, the holds of the preview tell nothing of a confidential case.
		if _, err := d.see(MedicineConfirmation{DespiteAllergy: true, Alongside: in.Alongside}, true); err != nil {
			return err
		}
		preview = d.Chart.Preview(d.step)
		preview.Allergic = care.Allergies{To: d.allergyText(d.may)}.Name(in.Name)
		return nil
	})
	return stored.ZeroOnError(preview, err)
}

// Confirm lifts the holds of a medicine that the caller has seen, such as after a transfer. The errors are those of Change.
func (s Service) Confirm(
	ctx context.Context, by domain.Actor, id domain.CaseID, line care.ID, version uint64, in MedicineConfirmation,
) (medchart.Step, error) {
	return s.writeStep(ctx, by, id, line, version, func(d *draft) error {
		if d.line == nil {
			return errNoMedicine
		}
		if d.isStopped() && version != d.line.Version() {
			return domain.Stale(d.line.Head().Data, d.step.Data)
		}
		d.step.Data.Confirms = true
		isAllergic, err := d.see(in, false)
		if isAllergic && in.Basis != "" {
			return domain.JoinFieldErrors(faultAllergic)
		}
		return err
	})
}

// Stop ends a medicine, whichever balai began it. The errors are those of Change.
func (s Service) Stop(
	ctx context.Context, by domain.Actor, id domain.CaseID, line care.ID, version uint64, in MedicineStop,
) (medchart.Step, error) {
	return s.writeStep(ctx, by, id, line, version, func(d *draft) error {
		m, now := &d.step.Data, d.loader.Now
		m.Stopped, m.StoppedAt = strings.TrimSpace(in.Why), cmp.Or(in.At, now).UTC()
		var faults domain.Checker
		faults.Need("why", m.Stopped, domain.MaxValue)
		if m.StoppedAt.After(now) || m.StoppedAt.Before(now.Add(-maxBackdating)) {
			faults.Addf("at", "must be a time in the last 31 days")
		}
		for _, other := range d.Related(line, m.Name, now).Others {
			if in.OthersGoOn {
				m.Alongside = append(m.Alongside, other.Line)
			}
		}
		return domain.JoinFieldErrors(faults...)
	})
}
