package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

// A Registration is what the front desk takes down at one go (form F1): one
// person, or several who came together. What Intake says holds for all of them;
// so do the answers.
type Registration struct {
	domain.Intake
	People  []Newcomer              `json:"people"`
	Answers map[string]forms.Values `json:"answers,omitempty"` // sections of form F1, by key
}

// A Newcomer is one of those who came.
type Newcomer struct {
	Claims []domain.IdentityDetail `json:"claims,omitempty"`
	Unborn bool                    `json:"unborn,omitempty"`
	Ragam  []string                `json:"ragam,omitempty"` // beside those of all
	Need   string                  `json:"need,omitempty"`  // instead of that of all
}

// A Registered is one case that a registration opened.
type Registered struct {
	Case     domain.Case      `json:"case"`
	Person   domain.Person    `json:"person"`
	Warnings []domain.Warning `json:"warnings"`

	Told []domain.Colleague `json:"told,omitempty" doc:"Whose page says that the person has come, whoever is on duty first"`
}

// Intakes returns the intake of each person of r.
func (r Registration) Intakes() []domain.Intake {
	out := make([]domain.Intake, len(r.People))
	for i, p := range r.People {
		in := r.Intake
		in.Claims = append(slices.Clone(r.Claims), p.Claims...)
		in.Unborn = r.Unborn || p.Unborn
		in.Ragam = union(r.Ragam, p.Ragam)
		in.Need = cmp.Or(p.Need, r.Need)
		out[i] = in
	}
	return out
}

// AnswerIfAsked adds an answer to r, unless it is empty or the balai's form F1 lacks the question.
func (r *Registration) AnswerIfAsked(form forms.Form, section, field, answer string) {
	s, _ := domain.First(form.Sections, func(s forms.Section) bool { return s.Key == section })
	if answer == "" || !slices.ContainsFunc(s.Fields, func(f forms.Field) bool { return f.Key == field }) {
		return
	}
	if r.Answers == nil {
		r.Answers = map[string]forms.Values{}
	}
	if r.Answers[section] == nil {
		r.Answers[section] = forms.Values{}
	}
	r.Answers[section][field] = []string{answer}
}

// EndsWithInformation reports whether the first decision of form F1 leaves nothing to do. An urgent
// case stays open all the same, until a worker has looked at it.
func (r Registration) EndsWithInformation() bool {
	return r.Answers["putusan"].One("putusan") == "informasi" && r.Urgency == domain.NotUrgent
}

// Check returns what is wrong with r, except for the answers, which need the form.
func (r Registration) Check(known domain.Known) []domain.FieldError {
	f := domain.Checker(r.Intake.Check(known))
	switch n := len(r.People); {
	case n == 0:
		f.Addf("people", "is missing")
	case n > referral.MaxGroup:
		f.Addf("people", "are %d; at most %d are possible at one go", n, referral.MaxGroup)
		return f
	case n > 1 && (r.Again != "" || r.Mother != ""):
		f.Addf("people", "cannot be several with again or mother")
	}
	for i, p := range r.People {
		at := domain.IndexedFieldName("people", i)
		f.Within(at, domain.CheckIdentityDetails("claims", p.Claims))
		f.Codes(at+".ragam", p.Ragam, func(s string) bool { return slices.Contains(domain.Ragams, s) })
		f.Text(at+".need", p.Need, domain.MaxText)
	}
	return f
}

// Register opens a case for each person of r, all or none, and writes down what
// form F1 holds beside the claims. It works as Open does: without a NIK, a name,
// a network or another balai.
//
// The errors are those of Open; faults of one person are named people.N.
func (fs *Forms) Register(ctx context.Context, by domain.Actor, r Registration) ([]Registered, error) {
	return fs.RegisterWith(ctx, by, r, func(domain.Tx, []Registered) error { return nil })
}

// RegisterWith is Register with more to write in its transaction, such as the end of the ticket or
// request that the cases come from. If also fails, no case is opened. It gets a Reader in which
// the new cases are open.
func (fs *Forms) RegisterWith(
	ctx context.Context, by domain.Actor, r Registration, also func(domain.Tx, []Registered) error,
) ([]Registered, error) {
	cs := fs.cs
	now := cs.now()
	if r.At.IsZero() {
		r.At = now
	}
	var unclear string // of what all have in common
	r.Claims, unclear = domain.ResolveRegions(r.Claims)
	r.Claims = cs.stampClaims(r.Claims, by.User, now)
	unclearOf := make([]string, len(r.People))
	for i := range r.People {
		r.People[i].Claims, unclearOf[i] = domain.ResolveRegions(r.People[i].Claims)
		r.People[i].Claims = cs.stampClaims(r.People[i].Claims, by.User, now)
	}
	faults := append(r.Check(domain.Listed(r.At.In(cs.cfg.Zone))), futureTimeFieldErrors(r.At, now)...)
	faults = append(faults, domain.CheckBirths("claims", r.Claims, cs.day(now))...)
	for i, p := range r.People {
		faults = append(faults, domain.CheckBirths(fmt.Sprintf("people.%d.claims", i), p.Claims, cs.day(now))...)
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return nil, err
	}
	intakes := r.Intakes()
	doubles, unseen := make([][]domain.Warning, len(intakes)), make([][]domain.Case, len(intakes))
	for i, in := range intakes {
		var err error
		if doubles[i], unseen[i], err = cs.doubleWarnings(ctx, by, in); err != nil {
			return nil, err
		}
	}
	var out []Registered
	err := cs.cfg.WriteVia(ctx, by, domain.Register, ofCase, func(tx *domain.GuardedTx) error {
		form, err := fs.intakeForm(tx, r)
		if err != nil {
			return cmp.Or(tx.May(domain.Register, nil), err)
		}
		for i, in := range intakes {
			f, p, err := cs.openCase(tx, by, in, now, unseen[i])
			if err == nil {
				err = f.intake(form, r.Answers)
			}
			if err == nil && i < len(intakes)-1 { // the last has the line of the use case
				err = cs.record(tx, by, domain.Register, ofCase, f.c)
			}
			if err != nil {
				return err
			}
			out = append(out, Registered{Case: f.c, Person: p})
		}
		if err := also(tx, out); err != nil {
			return err
		}
		last := out[len(out)-1].Case
		if tx.Line.Case, tx.Line.Person = last.ID, last.Person; r.EndsWithInformation() {
			return cs.settleWithInformation(tx, by, out)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	for i := range out {
		out[i].Warnings = slices.Concat(
			domain.Doubts(out[i].Case, out[i].Person, now.In(cs.cfg.Zone)), domain.UnclearPlace(cmp.Or(unclearOf[i], unclear)), doubles[i],
		)
		if out[i].Case.Lead == by.User {
			continue
		}
		if out[i].Told, err = cs.taskIndex.Told(ctx, by, out[i].Case.ID); err != nil { // the case is open all the same
			cs.cfg.Log.Error("it is not known who was told of a new case", "err", err)
		}
	}
	return out, nil
}

// settleWithInformation closes cases that were just opened, on the day on which their people came.
func (cs *Cases) settleWithInformation(tx domain.Tx, by domain.Actor, opened []Registered) error {
	for i := range opened {
		f, err := cs.loadCase(tx, opened[i].Case.ID, by.User)
		if err != nil {
			return err
		}
		given := care.Settlement{Given: "Informasi", Destination: "Tidak dicatat", Day: f.day(f.c.Opened)}
		if err := f.setEventDay(given.Day); err != nil {
			return err
		}
		r := newRecord(f, given.Record())
		err = f.keepClosure(closureRows, func() error {
			if err := put(tx, care.DischargesTable, f.c.ID, string(r.ID), r); err != nil {
				return err
			}
			if err := f.end(domain.EndedHere); err != nil {
				return err
			}
			return f.Save(true)
		})
		if err != nil {
			return err
		}
		opened[i].Case = f.c
	}
	return nil
}

// intakeForm is the form F1 of today, if there are answers to it.
func (fs *Forms) intakeForm(tx domain.Tx, r Registration) (forms.Form, error) {
	if len(r.Answers) == 0 {
		return forms.Form{}, nil
	}
	all, err := forms.Available(tx)
	if err != nil {
		return forms.Form{}, err
	}
	today := fs.cs.cfg.Now()
	form, ok := forms.Current(all, forms.Intake, today)
	if !ok {
		return form, errors.New("no form F1 is in force")
	}
	return form, domain.JoinFieldErrors(form.CheckAnswers(r.Answers, today)...)
}

// programmes keeps what form F1 says of social programmes, unless more is known of them.
func (f *caseTx) programmes(form forms.Form, section string, answers forms.Values) error {
	if form.Code != forms.Intake || section != sectionProgrammes {
		return nil
	}
	known, err := care.RecordsOf(f.tx, care.ProgrammesTable, f.c.ID)
	if err != nil {
		return err
	}
	for _, p := range programmesFromAnswers(answers, f.day(f.now)) {
		if slices.ContainsFunc(known, func(r care.Record[care.Programme]) bool { return r.Data.Code == p.Code }) {
			continue
		}
		r := newRecord(f, p)
		if err := put(f.tx, care.ProgrammesTable, f.c.ID, string(r.ID), r); err != nil {
			return err
		}
	}
	return nil
}

// intake writes the answers of the registration as a sheet of the new case.
func (f *caseTx) intake(form forms.Form, answers map[string]forms.Values) error {
	if form.Code == "" {
		return nil
	}
	s, err := caseforms.BeginSheet(f, form, forms.FormInstance{})
	if err != nil {
		return err
	}
	classified, err := forms.Classify(f.tx, form)
	if err != nil {
		return err
	}
	for _, section := range form.Sections {
		values := section.Clean(answers[section.Key])
		if len(values) == 0 {
			continue
		}
		a := forms.SavedSection{
			Sheet:           s.ID,
			Case:            f.c.ID,
			Section:         section.Key,
			Version:         1,
			Values:          values,
			Confidentiality: section.Confidentiality,
			At:              f.now,
			By:              f.by,
			Balai:           f.cfg.Balai,
		}
		if err := f.PutAnswer(a); err != nil {
			return err
		}
		if err := f.RecordAnswers(classified, a); err != nil {
			return err
		}
	}
	return nil
}
