package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// Words of the audit trail for forms. They are stored: add, never rename.
const (
	ofForms     = "forms" // the definitions of this balai
	ofSheets    = "form sheets"
	ofAnswers   = "form answers"
	ofSignature = "form signature"
	ofReadiness = "readiness"
)

// Forms holds the use cases on forms: what is asked, what was answered to it, and what a case
// lacks before it leaves a stage. It works on the same cases as Cases, by the same rules.
type Forms struct{ cs *Cases }

// Forms returns the use cases of forms on the cases of cs.
func (cs *Cases) Forms() *Forms { return &Forms{cs} }

// Library returns every form this node knows: those of the program and those of
// this balai, with their former versions. It holds no case.
func (fs *Forms) Library(ctx context.Context, by domain.Actor) (all []forms.Form, err error) {
	err = fs.cs.cfg.Ask(ctx, by, domain.ReadStatus, ofForms, func(tx domain.Tx) (err error) {
		all, err = library(tx)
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
	return domain.Joined(slices.Compact(all))
}

// library is the forms of the program, those that the officers published and those of this balai.
func library(tx domain.Tx) ([]forms.Form, error) {
	return forms.Available(tx)
}

// libraryFor is the library as one case sees it: what the officers published after it began does not change its forms.
func (cs *Cases) libraryFor(tx domain.Tx, c domain.Case) ([]forms.Form, error) {
	all, err := forms.AvailableTo(tx, c.ID)
	if err != nil {
		return nil, err
	}
	return forms.KeptBy(tx, c, all, cs.cfg.Now())
}

// PutForm puts a version of a form of this balai into use, from its first day
// on. What was answered to another version stays with it.
//
// The error is Invalid with the fields at fault, Forbidden, or Conflict if the
// version is not the next one of that code.
func (fs *Forms) PutForm(ctx context.Context, by domain.Actor, form forms.Form) (forms.Form, error) {
	form.Balai = fs.cs.cfg.Balai
	if err := domain.Faulty(form.CheckUnnumbered()...); err != nil {
		return forms.Form{}, err
	}
	err := fs.cs.cfg.Write(ctx, by, domain.SetUp, ofForms, func(tx *domain.Reader) error {
		return fs.PutFormIn(tx, by, &form)
	})
	return stored.UnlessFailed(form, err)
}

// PutFormIn is PutForm for a checked form of this balai, inside a transaction that has asked the gate.
func (fs *Forms) PutFormIn(tx domain.Tx, by domain.Actor, form *forms.Form) error {
	all, err := library(tx)
	if err != nil {
		return err
	}
	if err := numberForm(tx, form); err != nil {
		return err
	}
	was, _ := forms.Current(all, form.Code, fs.cs.cfg.Now())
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
func (fs *Forms) Preview(ctx context.Context, by domain.Actor, form forms.Form) (forms.Preview, error) {
	form.Balai = fs.cs.cfg.Balai
	if err := domain.Faulty(form.CheckUnnumbered()...); err != nil {
		return forms.Preview{}, err
	}
	out := forms.Preview{From: form.From, Title: form.Title}
	err := fs.cs.cfg.Ask(ctx, by, domain.SetUp, ofForms, func(tx domain.Tx) error {
		if err := numberForm(tx, &form); err != nil {
			return err
		}
		all, err := library(tx)
		if err != nil {
			return err
		}
		out.Form = form.Ref()
		if was, ok := forms.Current(all, form.Code, fs.cs.cfg.Now()); ok {
			out.Was, out.Changes = was.Ref(), form.Changes(was)
		}
		return nil
	})
	return stored.UnlessFailed(out, err)
}

// numberForm gives a form without a version the next one, and refuses any other than that.
func numberForm(tx domain.Tx, form *forms.Form) error {
	own, err := stored.Rows[forms.Form](tx, table.Forms, domain.NodeOwner)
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
		return domain.Faulty(form.Check()...)
	}
	if form.Version != last+1 {
		return domain.Conflict.Because("the next version of form %s here is %d", form.Code, last+1)
	}
	return nil
}

// Sheets returns the forms of a case, newest first, and which may be begun.
func (fs *Forms) Sheets(ctx context.Context, by domain.Actor, id domain.CaseID) (forms.CaseForms, error) {
	var out forms.CaseForms
	err := fs.cs.cfg.ReadCase(ctx, by, domain.ReadCase, ofSheets, id, func(tx *domain.Reader, c domain.Case) error {
		all, err := fs.cs.libraryFor(tx, c)
		if err != nil {
			return err
		}
		if out.Sheets, err = sheetCards(tx, id); err != nil {
			return err
		}
		out.Case = c
		out.Offered = fs.offered(all)
		return nil
	})
	return stored.UnlessFailed(out, err)
}

// offered are the forms in force today, without their questions.
func (fs *Forms) offered(all []forms.Form) []forms.Card {
	today := fs.cs.cfg.Now()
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

func sheetCards(tx domain.Tx, id domain.CaseID) ([]forms.SheetCard, error) {
	list, err := stored.Rows[forms.Sheet](tx, table.FormSheets, id)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(list, forms.CompareSheets)
	var out []forms.SheetCard
	for _, s := range list {
		f, err := forms.OfCase(tx, id, s.Form)
		if err != nil {
			return nil, err
		}
		if s, err = withSigners(tx, s); err != nil {
			return nil, err
		}
		out = append(out, forms.SheetCard{Sheet: s, Title: f.Title, Ended: s.Ended(), ToSign: f.Signed})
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
func (fs *Forms) Begin(ctx context.Context, by domain.Actor, id domain.CaseID, code string) (forms.Sheet, error) {
	var s forms.Sheet
	err := fs.cs.write(ctx, by, domain.AddToCase, ofSheets, id, func(f *caseTx) error {
		if err := fs.cs.checkInCare(f.c); err != nil {
			return err
		}
		all, err := fs.cs.libraryFor(f.tx, f.c)
		if err != nil {
			return err
		}
		form, ok := forms.Current(all, code, f.now.In(f.cfg.Zone))
		if !ok {
			return domain.Faulty(domain.Fault{
				Field: "form",
				Words: "is not a form of this balai; there are: " + codesOf(all),
			})
		}
		last, err := f.lastSheet(code)
		if err != nil {
			return err
		}
		if f.continues(last) {
			s = last
			return nil
		}
		s, err = f.beginSheet(form, last)
		return err
	})
	return stored.UnlessFailed(s, err)
}

// lastSheet is the newest sheet of the case under a code; its ID is empty if there is none.
func (f *caseTx) lastSheet(code string) (forms.Sheet, error) {
	var last forms.Sheet
	list, err := stored.Rows[forms.Sheet](f.tx, table.FormSheets, f.c.ID)
	for _, s := range list {
		if c, _, _, _ := s.Form.Split(); c == code && (last.ID == "" || forms.CompareSheets(s, last) < 0) {
			last = s
		}
	}
	return last, err
}

// beginSheet writes a new sheet, with the answers of the one before.
func (f *caseTx) beginSheet(form forms.Form, last forms.Sheet) (forms.Sheet, error) {
	s := forms.Sheet{
		ID:      forms.SheetID(f.cfg.NewID()),
		Case:    f.c.ID,
		Form:    form.Ref(),
		At:      f.eventTime(),
		By:      f.by,
		Balai:   f.cfg.Balai,
		After:   last.ID,
		Handoff: f.outgoingTransfer(),
	}
	if err := put(f.tx, table.FormSheets, f.c.ID, string(s.ID), s); err != nil {
		return s, err
	}
	if last.ID != "" {
		if err := f.carryOver(form, s, last); err != nil {
			return s, err
		}
	}
	return s, f.save(true)
}

// carryOver copies what the form still asks, as it was answered.
func (f *caseTx) carryOver(form forms.Form, s, last forms.Sheet) error {
	answers, err := f.carriedAnswers(form, s, last)
	for _, a := range answers {
		if err := put(f.tx, table.FormAnswers, f.c.ID, a.RowID(), a); err != nil {
			return err
		}
	}
	return err
}

func (f *caseTx) carriedAnswers(form forms.Form, s, last forms.Sheet) (carried []forms.Answer, err error) {
	all, err := stored.Rows[forms.Answer](f.tx, table.FormAnswers, f.c.ID)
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
			bad := form.CheckAnswer(section, forms.Values{field: v}, nil, f.now.In(f.cfg.Zone))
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
