package caseload

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Sheet returns a form as it was filled in, with the sections that are asked of the case. A
// section that needs a grant that by lacks comes without its answers.
//
// The error is NotFound or Forbidden.
func (fs *Forms) Sheet(ctx context.Context, by casework.Actor, id casework.CaseID, sheet forms.SheetID) (forms.SheetView, error) {
	return read(ctx, fs.cs, by, ofAnswers, id, func(r *casework.Reader, c casework.Case) (forms.SheetView, error) {
		return fs.view(r, by, c, sheet)
	})
}

func (fs *Forms) view(tx casework.Tx, by casework.Actor, c casework.Case, sheet forms.SheetID) (forms.SheetView, error) {
	s, form, err := sheetOf(tx, c.ID, sheet)
	if err != nil {
		return forms.SheetView{}, err
	}
	if s, err = withSigners(tx, s); err != nil {
		return forms.SheetView{}, err
	}
	return fs.viewOf(tx, by, c, s, form)
}

func (fs *Forms) viewOf(tx casework.Tx, by casework.Actor, c casework.Case, s forms.Sheet, form forms.Form) (forms.SheetView, error) {
	all, err := stored.Rows[forms.Answer](tx, table.FormAnswers, c.ID)
	if err != nil {
		return forms.SheetView{}, err
	}
	return fs.viewWith(tx, by, c, s, form, all)
}

func (fs *Forms) viewWith(
	tx casework.Tx, by casework.Actor, c casework.Case, s forms.Sheet, form forms.Form, all []forms.Answer,
) (forms.SheetView, error) {
	var v forms.SheetView
	p, err := casework.PersonOf(tx, c)
	if err != nil {
		return v, err
	}
	latest := forms.Latest(all, s.ID)
	v = forms.SheetView{Sheet: s, Form: form, Open: s.Ended().IsZero() && fs.writable(c, s) == nil}
	v.Form.Sections = askedOf(form, c, p, fs.cs.cfg.Now(), latest)
	v.Domains = v.Form.DomainsOf(latest)
	for _, g := range s.Signatures {
		if g.Profession != forms.SocialWorker {
			v.Team++
		}
	}
	v.Ready = true
	for _, section := range v.Form.Sections {
		a, answered := latest[section.Key]
		one := sectionView(form, section, a, answered)
		v.Ready = v.Ready && len(one.Missing) == 0
		if err := fs.maySee(tx, by, c, section, a); errors.Is(err, casework.Forbidden) {
			one = forms.SectionView{Key: section.Key, State: one.State, Hidden: true}
		} else if err != nil {
			return v, err
		}
		v.Sections = append(v.Sections, one)
	}
	v.Requests, err = requestsOn(tx, v)
	return v, err
}

func sectionView(form forms.Form, section forms.Section, a forms.Answer, answered bool) forms.SectionView {
	v := forms.SectionView{
		Key:    section.Key,
		State:  section.Completion(a.Values),
		Scores: form.ScoresOf(section.Key, a.Values),
	}
	if answered {
		v.Answer = &a
	}
	for _, f := range section.Missing(a.Values) {
		v.Missing = append(v.Missing, f.Key)
	}
	return v
}

// askedOf are the sections asked of a case, and those answered while the case had other
// categories: what was written does not go away with a category.
func askedOf(form forms.Form, c casework.Case, p casework.Person, at time.Time, latest map[string]forms.Answer) (sections []forms.Section) {
	traits := forms.TraitsOf(c, p, at)
	asked := form.Asked(traits)
	for _, s := range form.Sections {
		answer, answered := latest[s.Key]
		fits := slices.ContainsFunc(asked, func(a forms.Section) bool { return a.Key == s.Key })
		if s = s.Asking(traits, answer.Values); len(s.Fields) > 0 && (fits || answered) {
			sections = append(sections, s)
		}
	}
	return sections
}

// maySee returns nil if by may see a section, by its definition or as its
// answer was written.
func (fs *Forms) maySee(tx casework.Tx, by casework.Actor, c casework.Case, s forms.Section, a forms.Answer) error {
	class, group := s.Class, s.Secrecy
	if group == "" && a.Secrecy != "" {
		class, group = casework.Secret, a.Secrecy
	}
	return fs.cs.gate.MaySee(tx, by, c, class, group)
}

// writable returns nil if s may be written on: during a transfer only what was begun here since the offer.
func (fs *Forms) writable(c casework.Case, s forms.Sheet) error {
	if c.InCare() && c.Freezes(s.Balai, s.Handoff) {
		return casework.Frozen.Because("this form stays as it was offered; begin a new one, which follows the case")
	}
	return fs.cs.checkInCare(c)
}

func sheetOf(tx casework.Tx, id casework.CaseID, sheet forms.SheetID) (forms.Sheet, forms.Form, error) {
	s, err := stored.Need[forms.Sheet](tx, table.FormSheets, id, sheet, casework.NotFound.Because("there is no such form of this case"))
	if err != nil {
		return s, forms.Form{}, err
	}
	form, err := forms.OfCase(tx, id, s.Form)
	return s, form, err
}

// Save stores the answers to one section that the caller saw at version; 0 is a
// section without answers. The same answers again change nothing. What must be
// answered may be missing: that is asked when the sheet is signed.
//
// The error is Invalid with the fields at fault, Stale if a colleague was
// quicker (see casework.BothVersions, two forms.Answer), Conflict if the
// sheet is signed, Frozen, Forbidden or NotFound.
func (fs *Forms) Save(
	ctx context.Context, by casework.Actor, id casework.CaseID, sheet forms.SheetID, section string, version uint64, values forms.Values,
) (forms.Answer, error) {
	var a forms.Answer
	err := fs.cs.write(ctx, by, casework.AddToCase, ofAnswers, id, func(f *caseTx) error {
		s, form, err := sheetOf(f.tx, id, sheet)
		if err == nil {
			err = fs.writable(f.c, s)
		}
		if err != nil {
			return err
		}
		if !s.Ended().IsZero() {
			return casework.Conflict.Because("this form is signed; begin a new one to write on")
		}
		part, ok := form.Section(section)
		if !ok {
			return casework.NotFound.Because("there is no such section in this form")
		}
		a, err = fs.answer(f, by, s, form, part, version, values)
		return err
	})
	return stored.UnlessFailed(a, err)
}

func (fs *Forms) answer(
	f *caseTx, by casework.Actor, s forms.Sheet, form forms.Form, part forms.Section, version uint64, values forms.Values,
) (forms.Answer, error) {
	all, err := stored.Rows[forms.Answer](f.tx, table.FormAnswers, f.c.ID)
	if err != nil {
		return forms.Answer{}, err
	}
	was := forms.Latest(all, s.ID)[part.Key]
	if err := fs.maySee(f.tx, by, f.c, part, was); err != nil {
		return was, err
	}
	faults := form.CheckAnswer(part, values, was.Values, f.eventTime().In(f.cfg.Zone))
	if err := casework.Faulty(faults...); err != nil {
		return was, err
	}
	a := forms.Answer{
		Sheet:   s.ID,
		Case:    f.c.ID,
		Section: part.Key,
		Version: was.Version + 1,
		Values:  part.Clean(values),
		Secrecy: part.Secrecy,
		At:      f.eventTime(),
		By:      f.by,
		Balai:   f.cfg.Balai,
	}
	switch {
	case was.Version > 0 && maps.EqualFunc(a.Values, was.Values, slices.Equal):
		return was, nil
	case version != was.Version:
		return was, casework.Stale(was, a)
	}
	if err := errors.Join(putAnswer(f.tx, a), f.recordAnswers(form, part.Key, a.Values), f.notePlanned(s)); err != nil {
		return a, err
	}
	if form.Code == forms.Assessment {
		f.c = forms.WithAssessedSecrecy(f.c, was.Values, a.Values)
	}
	return a, f.save(true)
}

// Sign puts a signature under a sheet. That of the social worker ends it, and
// is refused while an answer is missing; members of the team may sign before
// and after. The same profession by the same name signs once.
//
// The error is Invalid with the fields, Conflict with what is missing as
// faults, Frozen, Forbidden or NotFound.
func (fs *Forms) Sign(ctx context.Context, by casework.Actor, id casework.CaseID, sheet forms.SheetID, g forms.Signature) (forms.Sheet, error) {
	var s forms.Sheet
	g.By, g.Balai, g.Name = by.User, fs.cs.cfg.Balai, strings.TrimSpace(g.Name)
	act := casework.AddToCase
	if g.Profession == forms.SocialWorker {
		act, g.Name = casework.WriteCase, ""
	}
	if g.Signer, g.TypedBy = by.Name, ""; g.Name != "" {
		g.Signer, g.TypedBy = "", by.Name
	}
	if err := casework.Faulty(g.Check()...); err != nil {
		return s, err
	}
	err := fs.cs.write(ctx, by, act, ofSignature, id, func(f *caseTx) error {
		var form forms.Form
		var err error
		if s, form, err = sheetOf(f.tx, id, sheet); err == nil {
			err = fs.writable(f.c, s)
		}
		if err != nil {
			return err
		}
		if slices.ContainsFunc(s.Signatures, func(have forms.Signature) bool {
			return have.Profession == g.Profession && (g.Profession == forms.SocialWorker || have.By == g.By && have.Name == g.Name && have.Section == "")
		}) {
			return nil
		}
		if g.Profession == forms.SocialWorker {
			if err := f.checkComplete(s, form); err != nil {
				return err
			}
			if err := f.endRequests(func(r forms.Request) bool { return r.Sheet == s.ID }, forms.RequestWithdrawn, ""); err != nil {
				return err
			}
			if err := f.step(casework.Step{What: casework.FormSigned, Words: form.Code}); err != nil {
				return err
			}
		}
		g.At = f.now
		return f.addSignature(&s, g)
	})
	return stored.UnlessFailed(s, err)
}

// checkComplete returns what is missing before the social worker may sign. The field
// of a fault is section.field, so that a page can lead there.
func (f *caseTx) checkComplete(s forms.Sheet, form forms.Form) error {
	p, err := casework.PersonOf(f.tx, f.c)
	if err != nil {
		return err
	}
	all, err := stored.Rows[forms.Answer](f.tx, table.FormAnswers, f.c.ID)
	if err != nil {
		return err
	}
	latest := forms.Latest(all, s.ID)
	var faults []casework.Fault
	for _, section := range askedOf(form, f.c, p, f.now.In(f.cfg.Zone), latest) {
		for _, field := range section.Missing(latest[section.Key].Values) {
			faults = append(faults, casework.Fault{Field: section.Key + "." + field.Key, Words: "is missing"})
		}
	}
	return casework.Faulty(faults...)
}
