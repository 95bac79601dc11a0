package caseforms

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/cases/caseload/internal/carelists"
	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

// ofSectionRequest is a word of the audit trail.
const ofSectionRequest = "section request"

// requestDays is how many working days a colleague has, unless the worker names a day.
const requestDays = 3

// A NewSectionRequest asks a colleague for a section.
type NewSectionRequest struct {
	Section  string        `json:"section" doc:"Its key"`
	To       domain.UserID `json:"to" doc:"An account of a profession: psikolog, perawat, terapis, pengasuh, instruktur or pendamping"`
	Question string        `json:"question,omitempty" doc:"What you want to know"`
	Due      domain.Day    `json:"due,omitempty" doc:"Without it: in three working days"`
}

// An AskedSection is all that a colleague sees of a sheet.
type AskedSection struct {
	Request forms.Request     `json:"request"`
	Asker   string            `json:"asker,omitempty" doc:"Name of the colleague who asks"`
	Form    forms.Form        `json:"form" doc:"With that section only"`
	Section forms.SectionView `json:"section"`
	Known   forms.Values      `json:"-"` // see Summary.KnownAnswers
}

// AskForSection asks a colleague to fill in a section and to sign it. Until she has, she gets the narrow
// view of her profession, as a member of the team does. Asking her again changes nothing. What is signed
// stays as it is: she is then asked on the next sheet, which begins with its answers.
//
// The error is Invalid with the fields, also if she may not see the case or the section; else Conflict,
// Frozen, NotFound or Forbidden.
func (fs *Service) AskForSection(
	ctx context.Context, by domain.Actor, id domain.CaseID, sheet forms.InstanceID, in NewSectionRequest,
) (r forms.Request, err error) {
	err = fs.write(ctx, by, domain.WriteCase, ofSectionRequest, id, func(f File) error {
		s, form, err := SheetOf(f.Tx(), id, sheet)
		if err == nil && !s.Ended().IsZero() {
			s, form, err = fs.continued(f, form)
		}
		if err := cmp.Or(err, stillOpen(*f.Case(), s)); err != nil {
			return err
		}
		if r, err = newRequest(f, s, form, in); err != nil {
			return err
		}
		all, err := RequestsOf(f.Tx(), id)
		if err != nil {
			return err
		}
		if open, found := domain.First(all, func(o forms.Request) bool { return o.IsOpen() && o.Sheet == s.ID && o.Section == r.Section }); found {
			if r = open; open.To != in.To {
				return domain.JoinFieldErrors(domain.FieldError{Field: "section", Words: "was asked of another colleague; withdraw that first"})
			}
		}
		if r.As, err = fs.letIn(f, by, s, form, r); err != nil {
			return err
		}
		return putRequest(f, r)
	})
	return stored.ZeroOnError(r, err)
}

// continued returns the open sheet of a form, and begins one if there is none.
func (fs *Service) continued(f File, form forms.Classified) (forms.FormInstance, forms.Classified, error) {
	s, err := LastSheet(f.Tx(), f.Case().ID, form.Code)
	if err = cmp.Or(err, casewrite.CheckInCare(*f.Case())); err == nil && stillOpen(*f.Case(), s) != nil {
		all, failed := LibraryFor(f.Tx(), *f.Case(), fs.cfg.Now())
		if now, found := forms.Current(all, form.Code, f.Now().In(f.Zone())); found {
			form.Form = now
		}
		s, err = BeginSheet(f, form.Form, s)
		err = cmp.Or(failed, err)
	}
	if err != nil {
		return s, form, err
	}
	return SheetOf(f.Tx(), f.Case().ID, s.ID)
}

func stillOpen(c domain.Case, s forms.FormInstance) error {
	if !s.Ended().IsZero() {
		return domain.Conflict.Because("this form is signed; begin a new one to write on")
	}
	return CheckWritable(c, s)
}

func newRequest(f File, s forms.FormInstance, form forms.Classified, in NewSectionRequest) (forms.Request, error) {
	calendar, err := carelists.CalendarOf(f.Tx())
	if err != nil {
		return forms.Request{}, err
	}
	section, found := form.Section(in.Section)
	r := forms.Request{
		ID: forms.RequestID(f.NewID()), Case: f.Case().ID, Sheet: s.ID, Section: section.Key, Title: section.Title, To: in.To,
		Question: strings.TrimSpace(in.Question), Due: cmp.Or(in.Due, calendar.After(f.Day(f.Now()), requestDays)), By: f.By(), At: f.Now(),
	}
	var faults domain.Checker
	if !found {
		faults.Addf("section", "is not a section of this form")
	}
	faults.Need("to", string(r.To), domain.MaxValue)
	faults.Text("question", r.Question, domain.MaxText)
	if faults.Day("due", r.Due); r.Due.Valid() && r.Due < f.Day(f.Now()) {
		faults.Addf("due", "lies in the past")
	}
	return r, domain.JoinFieldErrors(faults...)
}

// letIn opens the case to the colleague of r, if both she and by may see its section.
func (fs *Service) letIn(f File, by domain.Actor, s forms.FormInstance, form forms.Classified, r forms.Request) (domain.Role, error) {
	section, _ := form.Section(r.Section)
	answer, err1 := latestAnswer(f.Tx(), s, r.Section)
	u, err2 := casewrite.AccountOf(f.Tx(), r.To)
	grants, err3 := access.GrantsTable.Rows(f.Tx(), domain.NodeOwner)
	_, _, refusal := fs.openSection(f.Tx(), by, *f.Case(), form, section, answer)
	if err := cmp.Or(err1, err2, err3, refusal); err != nil {
		return "", err
	}
	as, err := access.JoinAsGuest(f.Tx(), f.Case().ID, u, by.User, f.Now())
	if err != nil {
		return "", err
	}
	her := domain.Actor{User: u.ID, Roles: u.Roles, Unit: u.Unit}
	for _, g := range grants {
		if g.User == u.ID && g.Holds(f.Now()) {
			her.Grants = append(her.Grants, g.Group)
		}
	}
	open, _ := form.Open(section, answer, fs.sightOf(f.Tx(), her, *f.Case()))
	switch {
	case fs.cfg.Authorizer.Check(f.Tx(), her, access.Assist, f.Case()) != nil:
		err = domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "needs a grant for this case first; ask the kepala balai"})
	case len(open.Fields) == 0:
		err = domain.JoinFieldErrors(domain.FieldError{Field: "to",
			Words: "may not see this section: it is confidential, or for those who work with health"})
	}
	return as, err
}

func latestAnswer(tx domain.Tx, s forms.FormInstance, section string) (forms.SavedSection, error) {
	all, err := forms.FormAnswersTable.Rows(tx, s.Case)
	return forms.Latest(all, s.ID)[section], err
}

// RequestsOf returns the requests of a case, oldest first.
func RequestsOf(tx domain.Tx, id domain.CaseID) ([]forms.Request, error) {
	all, err := forms.SectionRequestsTable.Rows(tx, id)
	slices.SortStableFunc(all, func(a, b forms.Request) int { return a.At.Compare(b.At) })
	return all, err
}

func putRequest(f File, r forms.Request) error {
	return casewrite.Put(f, forms.SectionRequestsTable, string(r.ID), r)
}

// EndRequests ends the open requests that are picked. A guest leaves the team with her last one.
func EndRequests(f File, picked func(forms.Request) bool, outcome, why string) error {
	all, err := RequestsOf(f.Tx(), f.Case().ID)
	if err != nil {
		return err
	}
	for i, r := range all {
		if !r.IsOpen() || !picked(r) {
			continue
		}
		all[i].Outcome, all[i].Why, all[i].Ended = outcome, why, f.Now()
		if err := putRequest(f, all[i]); err != nil {
			return err
		}
		if !slices.ContainsFunc(all, func(o forms.Request) bool { return o.IsOpen() && o.To == r.To }) {
			if err := access.LeaveAsGuest(f.Tx(), f.Case().ID, r.To, f.Now()); err != nil {
				return err
			}
		}
	}
	return nil
}

var errNoRequest = domain.NotFound.Because("nobody is asked for such a section any more")

// WithdrawRequest asks the colleague no more; what she has saved stays. A second call changes nothing.
// The error is NotFound or Forbidden.
func (fs *Service) WithdrawRequest(ctx context.Context, by domain.Actor, id domain.CaseID, request forms.RequestID) error {
	return fs.write(ctx, by, domain.WriteCase, ofSectionRequest, id, func(f File) error {
		if found, err := forms.SectionRequestsTable.Get(f.Tx(), id, request, new(forms.Request)); !found {
			return cmp.Or(err, errNoRequest)
		}
		return EndRequests(f, func(r forms.Request) bool { return r.ID == request }, forms.RequestWithdrawn, "")
	})
}

// asked is an open request with what it is about.
type asked struct {
	forms.Request
	sheet   forms.FormInstance
	form    forms.Classified
	section forms.Section // without the questions that are closed to the colleague, as is answer
	answer  forms.SavedSection
}

// askedOfHer returns a request that is open, and addressed to by.
func (fs *Service) askedOfHer(tx domain.Tx, by domain.Actor, c domain.Case, id forms.RequestID) (a asked, err error) {
	found, err := forms.SectionRequestsTable.Get(tx, c.ID, id, &a.Request)
	if !found || !a.IsOpen() || a.To != by.User {
		return a, cmp.Or(err, errNoRequest)
	}
	if as, err := fs.cfg.ProfessionIn(tx, by, c.ID); as != a.As {
		return a, cmp.Or(err, errNoRequest)
	}
	if err := restorestate.NotUnchecked(tx, c.ID); err != nil {
		return a, err
	}
	if a.sheet, a.form, err = SheetOf(tx, c.ID, a.Sheet); err != nil {
		return a, err
	}
	a.section, _ = a.form.Section(a.Section)
	p, failed := domain.PersonOf(tx, c)
	a.answer, err = latestAnswer(tx, a.sheet, a.Section)
	open, answer, refusal := fs.openSection(tx, by, c, a.form, a.section, a.answer)
	a.section, a.answer = open.Asking(forms.TraitsOf(c, p, fs.cfg.Now()), answer.Values), answer
	return a, cmp.Or(failed, err, stillOpen(c, a.sheet), refusal)
}

// AskedSection returns the section that by is asked for. The error is NotFound, Forbidden, Frozen or Conflict.
func (fs *Service) AskedSection(
	ctx context.Context, by domain.Actor, id domain.CaseID, request forms.RequestID,
) (v AskedSection, err error) {
	err = fs.cfg.ForReading().ReadCase(ctx, by, access.Assist, PartAnswers, id, func(tx *domain.GuardedTx, c domain.Case) error {
		a, err := fs.askedOfHer(tx, by, c, request)
		if err != nil {
			return err
		}
		asker, err := casewrite.AccountOf(tx, a.By)
		v = AskedSection{Request: a.Request, Asker: asker.NameAt(a.Request.At), Form: a.form.Form}
		v.Section = sectionView(a.form, a.section, a.answer, fs.sightOf(tx, by, c))
		v.Form.Sections, v.Form.Scores = []forms.Section{a.form.Marked(a.section, a.answer)}, nil
		if err == nil {
			v.Known, err = fs.cfg.KnownAnswers(tx, c, a.As, a.form.Code, a.Section)
		}
		return err
	})
	return stored.ZeroOnError(v, err)
}

// SaveAsked is Save for the colleague who was asked.
func (fs *Service) SaveAsked(
	ctx context.Context, by domain.Actor, id domain.CaseID, request forms.RequestID, version uint64, values forms.Values,
) (answer forms.SavedSection, err error) {
	err = fs.write(ctx, by, access.Assist, PartAnswers, id, func(f File) error {
		a, err := fs.askedOfHer(f.Tx(), by, *f.Case(), request)
		if err == nil {
			answer, err = fs.answer(f, by, a.sheet, a.form, a.section, version, values)
		}
		return err
	})
	return stored.ZeroOnError(answer, err)
}

// SignAsked signs the section as by saw it at version, and ends the request. The error is Invalid with
// what is missing, Conflict if a colleague has changed it since, and else as AskedSection.
func (fs *Service) SignAsked(
	ctx context.Context, by domain.Actor, id domain.CaseID, request forms.RequestID, version uint64,
) (g forms.Signature, err error) {
	err = fs.write(ctx, by, access.Assist, ofSignature, id, func(f File) error {
		a, err := fs.askedOfHer(f.Tx(), by, *f.Case(), request)
		if err != nil {
			return err
		}
		var faults domain.Checker
		for _, field := range a.section.Missing(a.answer.Values) {
			faults.Addf(field.Key, "is missing")
		}
		switch {
		case len(faults) > 0:
			return domain.JoinFieldErrors(faults...)
		case len(a.answer.Values) == 0:
			return domain.Invalid.Because("answer at least one question before you sign")
		case version != a.answer.Version:
			return domain.Conflict.Because("someone else changed this meanwhile")
		}
		g = forms.SignatureOf(a.As)
		g.By, g.Signer, g.Balai, g.At, g.Section, g.Version = by.User, by.Name, f.Balai(), f.Now(), a.Section, version
		if err := addSignature(f, &a.sheet, g); err != nil {
			return err
		}
		return EndRequests(f, func(r forms.Request) bool { return r.ID == request }, forms.RequestSigned, "")
	})
	return stored.ZeroOnError(g, err)
}

// DeclineAsked gives a request back, with a reason for the worker. The errors are those of AskedSection, and Invalid.
func (fs *Service) DeclineAsked(ctx context.Context, by domain.Actor, id domain.CaseID, request forms.RequestID, why string) error {
	var faults domain.Checker
	why = strings.TrimSpace(why)
	faults.Need("why", why, domain.MaxValue)
	return fs.write(ctx, by, access.Assist, ofSectionRequest, id, func(f File) error {
		if _, err := fs.askedOfHer(f.Tx(), by, *f.Case(), request); err != nil || len(faults) > 0 {
			return cmp.Or(domain.JoinFieldErrors(faults...), err)
		}
		return EndRequests(f, func(r forms.Request) bool { return r.ID == request }, forms.RequestDeclined, why)
	})
}

// addSignature keeps the last place for the social worker: another balai takes no sheet with more.
func addSignature(f File, s *forms.FormInstance, g forms.Signature) error {
	if g.Profession != forms.SocialWorker && len(s.Signatures) >= domain.MaxCodes-1 {
		return domain.Conflict.Because("this form has no room for another signature")
	}
	s.Signatures = append(s.Signatures, g)
	if err := casewrite.Put(f, forms.FormSheetsTable, string(s.ID), *s); err != nil {
		return err
	}
	if err := f.NotePlanned(*s); err != nil {
		return err
	}
	return f.Save(true)
}

// withSigners says of each signature whose it is, or who typed it, where an earlier release kept only the account.
func withSigners(tx domain.Tx, s forms.FormInstance) (forms.FormInstance, error) {
	s.Signatures = slices.Clone(s.Signatures)
	for i, g := range s.Signatures {
		if g.Signer != "" || g.TypedBy != "" || g.Name == string(casewrite.ArchiveOrigin) {
			continue
		}
		u, err := casewrite.AccountOf(tx, g.By)
		if err != nil {
			return s, err
		}
		if g.Name == "" {
			s.Signatures[i].Signer = u.NameAt(g.At)
		} else {
			s.Signatures[i].TypedBy = cmp.Or(u.NameAt(g.At), string(g.Balai))
		}
	}
	return s, nil
}

// requestsOn returns the requests about those sections of a sheet that its reader may see.
func requestsOn(tx domain.Tx, v forms.InstanceView) ([]forms.Request, error) {
	all, err := RequestsOf(tx, v.Sheet.Case)
	return slices.DeleteFunc(all, func(r forms.Request) bool {
		return r.Sheet != v.Sheet.ID || slices.ContainsFunc(v.Sections, func(s forms.SectionView) bool { return s.Key == r.Section && s.Hidden })
	}), err
}

// AnswerableRequests returns the sections of a case that by is asked for and can fill in now.
// The caller has checked that by may see the case.
func (fs *Service) AnswerableRequests(tx domain.Tx, by domain.Actor, c domain.Case) (list []forms.Request, err error) {
	all, err := RequestsOf(tx, c.ID)
	if err != nil {
		return nil, err
	}
	for _, r := range all {
		if r.IsOpen() && r.To == by.User && c.Died == "" {
			if _, refused := fs.askedOfHer(tx, by, c, r.ID); refused == nil {
				list = append(list, r)
			} else if kind, _ := domain.Explain(refused); kind == domain.Internal {
				return nil, refused
			}
		}
	}
	return list, nil
}
