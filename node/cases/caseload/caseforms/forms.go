package caseforms

import (
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// Words of the audit trail for forms. They are stored: add, never rename.
const (
	ofForms     = "forms" // the definitions of this balai
	ofSheets    = "form sheets"
	PartAnswers = "form answers"
	ofSignature = "form signature"
)

// Library returns every form this node knows: those of the program and those of
// this balai, with their former versions. It holds no case.
func (fs *Service) Library(ctx context.Context, by domain.Actor) (all []forms.Form, err error) {
	err = fs.cfg.Authorize(ctx, by, domain.ReadStatus, ofForms, func(tx domain.Tx) (err error) {
		all, err = forms.Available(tx)
		return err
	})
	return all, err
}

func codesOf(forms []forms.Form) string {
	var all []string
	for _, f := range forms {
		all = append(all, f.Code)
	}
	slices.Sort(all)
	return domain.JoinCodes(slices.Compact(all))
}

// LibraryFor is the library as one case sees it: what the officers published after it began does not change its forms.
func LibraryFor(tx domain.Tx, c domain.Case, now time.Time) ([]forms.Form, error) {
	all, err := forms.AvailableTo(tx, c.ID)
	if err != nil {
		return nil, err
	}
	return forms.KeptBy(tx, c, all, now)
}

// PutForm puts a version of a form of this balai into use, from its first day
// on. What was answered to another version stays with it.
//
// The error is Invalid with the fields at fault, Forbidden, or Conflict if the
// version is not the next one of that code.
func (fs *Service) PutForm(ctx context.Context, by domain.Actor, form forms.Form) (forms.Form, error) {
	form.Balai = fs.cfg.Balai
	if err := domain.JoinFieldErrors(form.CheckUnnumbered()...); err != nil {
		return forms.Form{}, err
	}
	err := fs.cfg.Write(ctx, by, domain.SetUp, ofForms, func(tx *domain.GuardedTx) error {
		return fs.PutFormIn(tx, by, &form)
	})
	return stored.ZeroOnError(form, err)
}

// PutFormIn is PutForm for a checked form of this balai, inside a transaction that has asked the authorizer.
func (fs *Service) PutFormIn(tx domain.Tx, by domain.Actor, form *forms.Form) error {
	all, err := forms.Available(tx)
	if err != nil {
		return err
	}
	if err := numberForm(tx, form); err != nil {
		return err
	}
	was, _ := forms.Current(all, form.Code, fs.cfg.Now())
	history, err := forms.HistoryOf(tx, form.Code)
	if err != nil {
		return err
	}
	isHead := slices.Contains(by.Roles, domain.Head)
	if len(history.Weakenings(was, *form)) > 0 && !isHead {
		return domain.Forbidden.Because("this weakens a built-in danger rule or the confidentiality of a section; only the head may publish it")
	}
	return forms.PutVersion(tx, *form, isHead)
}

// Preview returns what PutForm would change today, and refuses what it would
// refuse; nothing is kept.
func (fs *Service) Preview(ctx context.Context, by domain.Actor, form forms.Form) (forms.Preview, error) {
	form.Balai = fs.cfg.Balai
	if err := domain.JoinFieldErrors(form.CheckUnnumbered()...); err != nil {
		return forms.Preview{}, err
	}
	out := forms.Preview{From: form.From, Title: form.Title}
	err := fs.cfg.Authorize(ctx, by, domain.SetUp, ofForms, func(tx domain.Tx) error {
		if err := numberForm(tx, &form); err != nil {
			return err
		}
		all, err := forms.Available(tx)
		if err != nil {
			return err
		}
		out.Form = form.Ref()
		if was, ok := forms.Current(all, form.Code, fs.cfg.Now()); ok {
			out.Was, out.Changes = was.Ref(), form.Changes(was)
		}
		return nil
	})
	return stored.ZeroOnError(out, err)
}

// numberForm gives a form without a version the next one, and refuses any other than that.
func numberForm(tx domain.Tx, form *forms.Form) error {
	own, err := forms.FormsTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return err
	}
	last := 0
	for _, f := range own {
		if f.Code == form.Code && f.IsOwn() {
			last = max(last, f.Version)
		}
	}
	if form.Version == 0 {
		form.Version = last + 1
		return domain.JoinFieldErrors(form.Check()...)
	}
	if form.Version != last+1 {
		return domain.Conflict.Because("the next version of form %s here is %d", form.Code, last+1)
	}
	return nil
}

// Sheets returns the forms of a case, newest first, and which may be begun.
func (fs *Service) Sheets(ctx context.Context, by domain.Actor, id domain.CaseID) (forms.CaseForms, error) {
	var out forms.CaseForms
	err := fs.cfg.ReadCase(ctx, by, domain.ReadCase, ofSheets, id, func(tx *domain.GuardedTx, c domain.Case) error {
		all, err := LibraryFor(tx, c, fs.cfg.Now())
		if err != nil {
			return err
		}
		if out.Sheets, err = SheetCards(tx, id); err != nil {
			return err
		}
		out.Case = c
		out.Offered = fs.offered(all)
		return nil
	})
	return stored.ZeroOnError(out, err)
}

// offered are the forms in force today, without their questions.
func (fs *Service) offered(all []forms.Form) []forms.Card {
	today := fs.cfg.Now()
	var out []forms.Card
	for _, f := range all {
		now, ok := forms.Current(all, f.Code, today)
		card := forms.Card{Form: now.Ref(), Code: now.Code, Title: now.Title, Hint: now.Hint, Stage: now.Stage}
		if ok && !slices.ContainsFunc(out, func(c forms.Card) bool { return c.Code == card.Code }) {
			out = append(out, card)
		}
	}
	return out
}

// SheetCards returns the sheets of a case without their answers, newest first.
func SheetCards(tx domain.Tx, id domain.CaseID) ([]forms.InstanceCard, error) {
	list, err := forms.FormSheetsTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(list, forms.CompareInstances)
	var out []forms.InstanceCard
	for _, s := range list {
		f, err := forms.OfCase(tx, id, s.Form)
		if err != nil {
			return nil, err
		}
		if s, err = withSigners(tx, s); err != nil {
			return nil, err
		}
		out = append(out, forms.InstanceCard{Sheet: s, Title: f.Title, Ended: s.Ended(), ToSign: f.Signed})
	}
	return out, nil
}

// Begin begins a form of a case in the version that the case has today. If one of that code is open already it is
// that one: two sheets of one assessment could contradict each other. A sheet after a signed one
// begins with what was answered then. While the case is on offer a new one is begun likewise: what
// was offered stays as it was.
//
// The error is Invalid if no form has that code, Frozen, Conflict, Forbidden or
// NotFound.
func (fs *Service) Begin(ctx context.Context, by domain.Actor, id domain.CaseID, code string) (forms.FormInstance, error) {
	var s forms.FormInstance
	err := fs.write(ctx, by, domain.AddToCase, ofSheets, id, func(f File) error {
		if err := casewrite.CheckInCare(*f.Case()); err != nil {
			return err
		}
		all, err := LibraryFor(f.Tx(), *f.Case(), fs.cfg.Now())
		if err != nil {
			return err
		}
		form, ok := forms.Current(all, code, f.Now().In(f.Zone()))
		if !ok {
			return domain.JoinFieldErrors(domain.FieldError{
				Field: "form",
				Words: "is not a form of this balai; there are: " + codesOf(all),
			})
		}
		last, err := LastSheet(f.Tx(), f.Case().ID, code)
		if err != nil {
			return err
		}
		if Continues(f, last) {
			s = last
			return nil
		}
		s, err = BeginSheet(f, form, last)
		return err
	})
	return stored.ZeroOnError(s, err)
}

// LastSheet is the newest sheet of the case under a code; its ID is empty if there is none.
func LastSheet(tx domain.Tx, id domain.CaseID, code string) (forms.FormInstance, error) {
	var last forms.FormInstance
	list, err := forms.FormSheetsTable.Rows(tx, id)
	for _, s := range list {
		if c, _, _, _ := s.Form.Split(); c == code && (last.ID == "" || forms.CompareInstances(s, last) < 0) {
			last = s
		}
	}
	return last, err
}

// BeginSheet writes a new sheet, with the answers of the one before.
func BeginSheet(f File, form forms.Form, last forms.FormInstance) (forms.FormInstance, error) {
	s := forms.FormInstance{
		ID:      forms.InstanceID(f.NewID()),
		Case:    f.Case().ID,
		Form:    form.Ref(),
		At:      f.EventTime(),
		By:      f.By(),
		Balai:   f.Balai(),
		After:   last.ID,
		Handoff: f.OutgoingTransfer(),
	}
	if err := casewrite.Put(f, forms.FormSheetsTable, string(s.ID), s); err != nil {
		return s, err
	}
	if last.ID != "" {
		if err := carryOver(f, form, s, last); err != nil {
			return s, err
		}
	}
	return s, f.Save(true)
}

// carryOver copies what the form still asks, as it was answered.
func carryOver(f File, form forms.Form, s, last forms.FormInstance) error {
	answers, err := carriedAnswers(f, form, s, last)
	for _, a := range answers {
		if err := casewrite.Put(f, forms.FormAnswersTable, a.RowID(), a); err != nil {
			return err
		}
	}
	return err
}

func carriedAnswers(f File, form forms.Form, s, last forms.FormInstance) (carried []forms.SavedSection, err error) {
	all, err := forms.FormAnswersTable.Rows(f.Tx(), f.Case().ID)
	if err != nil {
		return nil, err
	}
	for key, a := range forms.Latest(all, last.ID) {
		section, ok := form.Section(key)
		if !ok {
			continue
		}
		values := forms.Values{}
		for field, v := range a.Values {
			_, asked := section.At(field)
			bad := form.CheckAnswer(section, forms.Values{field: v}, nil, f.Now().In(f.Zone()))
			outdated := form.Code == forms.SafetyPlan && isOutdatedInPlan(f, a, field)
			if asked && len(bad) == 0 && !outdated {
				values[field] = v
			}
		}
		a.Sheet, a.Version, a.Values = s.ID, 1, values
		carried = append(carried, a)
	}
	return carried, nil
}
