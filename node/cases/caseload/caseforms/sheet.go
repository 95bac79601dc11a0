package caseforms

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// Sheet returns a form as it was filled in, with the sections that are asked of the case. A section
// that is closed to by comes without its answers, and looks the same whatever they are.
//
// The error is NotFound or Forbidden.
func (fs *Service) Sheet(ctx context.Context, by domain.Actor, id domain.CaseID, sheet forms.InstanceID) (forms.InstanceView, error) {
	return fs.readSheet(ctx, by, id, func(r *domain.GuardedTx, c domain.Case) (forms.InstanceView, error) {
		return fs.view(r, by, c, sheet)
	})
}

func (fs *Service) view(tx domain.Tx, by domain.Actor, c domain.Case, sheet forms.InstanceID) (forms.InstanceView, error) {
	s, form, err := SheetOf(tx, c.ID, sheet)
	if err != nil {
		return forms.InstanceView{}, err
	}
	if s, err = withSigners(tx, s); err != nil {
		return forms.InstanceView{}, err
	}
	return fs.viewOf(tx, by, c, s, form)
}

func (fs *Service) viewOf(
	tx domain.Tx, by domain.Actor, c domain.Case, s forms.FormInstance, form forms.Classified,
) (forms.InstanceView, error) {
	all, err := forms.FormAnswersTable.Rows(tx, c.ID)
	if err != nil {
		return forms.InstanceView{}, err
	}
	return fs.viewWith(tx, by, c, s, form, all)
}

func (fs *Service) viewWith(
	tx domain.Tx, by domain.Actor, c domain.Case, s forms.FormInstance, form forms.Classified, all []forms.SavedSection,
) (forms.InstanceView, error) {
	var v forms.InstanceView
	p, err := domain.PersonOf(tx, c)
	if err != nil {
		return v, err
	}
	sees := fs.sightOf(tx, by, c)
	v = forms.InstanceView{Sheet: s, Form: form.Form, Open: s.Ended().IsZero() && CheckWritable(c, s) == nil, Ready: true}
	for _, g := range s.Signatures {
		if g.Profession != forms.SocialWorker {
			v.Team++
		}
	}
	v.Form.Sections = nil
	open := map[string]forms.SavedSection{}
	for _, section := range sectionsFor(form, c, p, fs.cfg.Now(), forms.Latest(all, s.ID), sees) {
		one := forms.SectionView{Key: section.Key, State: forms.Untouched, Hidden: true}
		if !section.hidden {
			one = sectionView(form, section.Section, section.answer, sees)
		}
		v.Ready = v.Ready && len(one.Missing) == 0 && !section.hidesRequired
		v.Sections = append(v.Sections, one)
		v.Form.Sections = append(v.Form.Sections, section.Section)
		open[section.Key] = section.answer
	}
	v.Domains = v.Form.DomainsOf(open)
	v.Requests, err = requestsOn(tx, v)
	return v, err
}

// A shownSection is a section as one reader gets it.
type shownSection struct {
	forms.Section                    // without its closed questions, unless all are closed
	answer        forms.SavedSection // without the answers to them
	hidden        bool               // all questions are closed
	hidesAny      bool
	hidesRequired bool
}

// sectionsFor removes the closed answers of a sheet before it chooses the sections and questions, because an answer keeps
// its question on the sheet.
func sectionsFor(
	form forms.Classified, c domain.Case, p domain.Person, at time.Time, latest map[string]forms.SavedSection, sees forms.Sight,
) (list []shownSection) {
	answers := map[string]forms.SavedSection{}
	for _, section := range form.Sections {
		if _, a := form.Open(section, latest[section.Key], sees); a.Version > 0 {
			answers[section.Key] = a
		}
	}
	for _, section := range askedOf(form.Form, c, p, at, answers) {
		open, _ := form.Open(section, latest[section.Key], sees)
		shown := shownSection{answer: answers[section.Key], hidden: len(open.Fields) == 0, hidesAny: len(open.Fields) < len(section.Fields)}
		shown.hidesRequired = slices.ContainsFunc(section.Fields, func(question forms.Field) bool {
			_, isOpen := open.Field(question.Key)
			return question.Required && !isOpen
		})
		if shown.hidden {
			open = section
		}
		shown.Section = form.Marked(open, shown.answer)
		list = append(list, shown)
	}
	return list
}

// FilledDomains counts the domains of an assessment that have their answers, as a reader without grants sees them.
func FilledDomains(f File, p domain.Person, s forms.FormInstance, form forms.Classified, latest map[string]forms.SavedSection) int {
	domains := map[string]bool{}
	for _, section := range sectionsFor(form, *f.Case(), p, f.Now().In(f.Zone()), latest, forms.WithoutGrants) {
		// Readers without a grant see the milestone, so the signature stands in for confidential answers.
		signedFor := section.hidesAny && !s.Ended().IsZero()
		if section.Domain != "" && (signedFor || section.Completion(section.answer.Values) == forms.Filled) {
			domains[section.Domain] = true
		}
	}
	return len(domains)
}

// sectionView takes a section and an answer from which the closed questions were removed.
func sectionView(form forms.Classified, section forms.Section, a forms.SavedSection, sees forms.Sight) forms.SectionView {
	v := forms.SectionView{
		Key:    section.Key,
		State:  section.Completion(a.Values),
		Scores: form.OpenScores(a, section.Key, sees),
	}
	if a.Version > 0 {
		v.Answer = &a
	}
	for _, f := range section.Missing(a.Values) {
		v.Missing = append(v.Missing, f.Key)
	}
	return v
}

// askedOf are the sections asked of a case, and those answered while the case had other
// categories: what was written does not go away with a category.
func askedOf(
	form forms.Form, c domain.Case, p domain.Person, at time.Time, latest map[string]forms.SavedSection,
) (sections []forms.Section) {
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

// openSection is Classified.Open for by. If all questions are closed, it returns the refusal of the access check.
func (fs *Service) openSection(
	tx domain.Tx, by domain.Actor, c domain.Case, form forms.Classified, s forms.Section, a forms.SavedSection,
) (forms.Section, forms.SavedSection, error) {
	var refusal error
	s, a = form.Open(s, a, func(group domain.ConfidentialityGroup) bool {
		err := fs.cfg.MaySeeGroup(tx, by, c, group)
		if err != nil {
			refusal = err
		}
		return err == nil
	})
	if len(s.Fields) == 0 {
		return s, a, refusal
	}
	return s, a, nil
}

// CheckWritable returns nil if s may be written on: during a transfer only what was begun here since the offer.
func CheckWritable(c domain.Case, s forms.FormInstance) error {
	if c.InCare() && c.Freezes(s.Balai, s.Handoff) {
		return domain.Frozen.Because("this form stays as it was offered; begin a new one, which follows the case")
	}
	return casewrite.CheckInCare(c)
}

// SheetOf returns a sheet with its form. The error is NotFound if the case has no such sheet.
func SheetOf(tx domain.Tx, id domain.CaseID, sheet forms.InstanceID) (forms.FormInstance, forms.Classified, error) {
	s, err := forms.FormSheetsTable.Need(tx, id, sheet, domain.NotFound.Because("there is no such form of this case"))
	if err != nil {
		return s, forms.Classified{}, err
	}
	form, err := forms.ClassifiedOfCase(tx, id, s.Form)
	return s, form, err
}

// Save stores the answers to one section that the caller saw at version; 0 is a
// section without answers. The same answers again change nothing. What must be
// answered may be missing: that is asked when the sheet is signed.
//
// The error is Invalid with the fields at fault, Stale if a colleague was
// quicker (see domain.BothVersions, two forms.SavedSection), Conflict if the
// sheet is signed, Frozen, Forbidden or NotFound.
func (fs *Service) Save(
	ctx context.Context, by domain.Actor, id domain.CaseID, sheet forms.InstanceID, section string, version uint64, values forms.Values,
) (forms.SavedSection, error) {
	var a forms.SavedSection
	err := fs.write(ctx, by, domain.AddToCase, PartAnswers, id, func(f File) error {
		s, form, err := SheetOf(f.Tx(), id, sheet)
		if err == nil {
			err = CheckWritable(*f.Case(), s)
		}
		if err != nil {
			return err
		}
		if !s.Ended().IsZero() {
			return domain.Conflict.Because("this form is signed; begin a new one to write on")
		}
		part, ok := form.Section(section)
		if !ok {
			return domain.NotFound.Because("there is no such section in this form")
		}
		a, err = fs.answer(f, by, s, form, part, version, values)
		return err
	})
	return stored.ZeroOnError(a, err)
}

func (fs *Service) answer(
	f File, by domain.Actor, s forms.FormInstance, form forms.Classified, part forms.Section, version uint64, values forms.Values,
) (forms.SavedSection, error) {
	all, err := forms.FormAnswersTable.Rows(f.Tx(), f.Case().ID)
	if err != nil {
		return forms.SavedSection{}, err
	}
	whole := forms.Latest(all, s.ID)[part.Key]
	open, was, err := fs.openSection(f.Tx(), by, *f.Case(), form, part, whole)
	if err != nil {
		return was, err
	}
	faults := form.CheckAnswer(open, values, was.Values, f.EventTime().In(f.Zone()))
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return was, err
	}
	a := forms.SavedSection{
		Sheet:           s.ID,
		Case:            f.Case().ID,
		Section:         part.Key,
		Version:         was.Version + 1,
		Values:          open.Clean(values),
		Confidentiality: cmp.Or(part.Confidentiality, was.Confidentiality),
		At:              f.EventTime(),
		By:              f.By(),
		Balai:           f.Balai(),
	}
	switch {
	case was.Version > 0 && maps.EqualFunc(a.Values, was.Values, slices.Equal):
		return was, nil
	case version != was.Version:
		return was, domain.Stale(was, a)
	}
	section, _ := form.Section(part.Key) // part has fewer questions if a colleague was asked
	saved := a
	saved.Values = section.Clean(withClosed(open, a.Values, whole.Values))
	if err := f.PutAnswer(saved); err != nil {
		return a, err
	}
	if err := f.RecordAnswers(form, a); err != nil {
		return a, err
	}
	if err := f.NotePlanned(s); err != nil {
		return a, err
	}
	if form.Code == forms.Assessment {
		*f.Case() = forms.WithAssessedConfidentiality(*f.Case(), was.Values, a.Values)
	}
	return a, f.Save(true)
}

// withClosed adds to what somebody typed the stored answers to the questions that they were not shown.
func withClosed(open forms.Section, typed, before forms.Values) forms.Values {
	all := maps.Clone(typed)
	for key, values := range before {
		if _, shown := open.At(key); !shown {
			all[key] = values
		}
	}
	return all
}

// Sign puts a signature under a sheet. That of the social worker ends it, and
// is refused while an answer is missing, or if a required question is closed to by. Members of the team may sign before
// and after. The same profession by the same name signs once.
//
// The error is Invalid with the fields, Conflict with what is missing as
// faults, Frozen, Forbidden or NotFound.
func (fs *Service) Sign(
	ctx context.Context, by domain.Actor, id domain.CaseID, sheet forms.InstanceID, g forms.Signature,
) (forms.FormInstance, error) {
	var s forms.FormInstance
	g.By, g.Balai, g.Name = by.User, fs.cfg.Balai, strings.TrimSpace(g.Name)
	act := domain.AddToCase
	if g.Profession == forms.SocialWorker {
		act, g.Name = domain.WriteCase, ""
	}
	if g.Signer, g.TypedBy = by.Name, ""; g.Name != "" {
		g.Signer, g.TypedBy = "", by.Name
	}
	if err := domain.JoinFieldErrors(g.Check()...); err != nil {
		return s, err
	}
	err := fs.write(ctx, by, act, ofSignature, id, func(f File) error {
		var form forms.Classified
		var err error
		if s, form, err = SheetOf(f.Tx(), id, sheet); err == nil {
			err = CheckWritable(*f.Case(), s)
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
			if err := checkComplete(f, s, form, fs.sightOf(f.Tx(), by, *f.Case())); err != nil {
				return err
			}
			if err := EndRequests(f, func(r forms.Request) bool { return r.Sheet == s.ID }, forms.RequestWithdrawn, ""); err != nil {
				return err
			}
			if err := f.Step(domain.HistoryEntry{What: domain.FormSigned, Words: form.Code}); err != nil {
				return err
			}
		}
		g.At = f.Now()
		return addSignature(f, &s, g)
	})
	return stored.ZeroOnError(s, err)
}

// checkComplete returns what is missing before the social worker may sign. The field
// of a fault is section.field, so that a page can lead there.
func checkComplete(f File, s forms.FormInstance, form forms.Classified, sees forms.Sight) error {
	p, err := domain.PersonOf(f.Tx(), *f.Case())
	if err != nil {
		return err
	}
	all, err := forms.FormAnswersTable.Rows(f.Tx(), f.Case().ID)
	if err != nil {
		return err
	}
	var faults []domain.FieldError
	for _, section := range sectionsFor(form, *f.Case(), p, f.Now().In(f.Zone()), forms.Latest(all, s.ID), sees) {
		if section.hidesRequired {
			return domain.Forbidden.Because("this form has required questions that you may not see; ask the lead of the case to sign it")
		}
		if section.hidden {
			continue
		}
		for _, field := range section.Missing(section.answer.Values) {
			faults = append(faults, domain.FieldError{Field: section.Key + "." + field.Key, Words: "is missing"})
		}
	}
	return domain.JoinFieldErrors(faults...)
}
