package caseload

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// A sign of danger marks its person in the transaction that first stores it, whatever becomes of the paperwork.
// A doubt is a task for today. node/tests/architecture/testdata/waysin.txt lists the ways by which either can come.

// Alarms holds the use cases that report a danger outside a form and an incident.
type Alarms struct{ cs *Cases }

// Alarms returns those use cases on the cases of cs.
func (cs *Cases) Alarms() Alarms { return Alarms{cs} }

// AddNote is Cases.AddNote. Unless fears is empty, the note marks its person and waits like a serious incident.
func (a Alarms) AddNote(
	ctx context.Context, by domain.Actor, id domain.CaseID, n domain.Note, fears danger.Kind,
) (domain.Note, error) {
	return a.cs.addNote(ctx, by, id, n, fears)
}

// FinishVisit is Care.FinishVisit with the fears of AddNote.
func (a Alarms) FinishVisit(
	ctx context.Context, by domain.Actor, id domain.CaseID, task care.ID, result string, fears danger.Kind,
) (care.Record[care.Task], error) {
	return a.cs.Care().finishVisit(ctx, by, id, task, result, fears)
}

// newNoteID gives the note of a phone's entry the id of that entry, so that the sign which it raised while it waited is its own.
func (cs *Cases) newNoteID(by domain.Actor, entry domain.NoteID) domain.NoteID {
	if by.FromField && entry != "" {
		return entry
	}
	return domain.NoteID(cs.cfg.NewID())
}

// askToCheck gives the lead a task for today. It does not quote the words, which may be confidential.
func (f *caseTx) askToCheck() error {
	return saveRecord(f, care.TasksTable, newRecord(f, care.Task{What: danger.ToCheck, Due: f.day(f.now)}))
}

// checkIntake is for a new case. An emergency is somebody's task already.
func (f *caseTx) checkIntake() error {
	if f.c.Urgency == domain.Within24h || !danger.Suspected(f.c.Need, f.c.Alert) {
		return nil
	}
	return f.askToCheck()
}

// A WaitingDanger is what an entry from a phone tells while it cannot be filed.
type WaitingDanger struct {
	Entry   domain.NoteID
	By      domain.UserID
	Fears   danger.Kind       // of a note or an incident
	Filling caseforms.Filling // of a form; without At if the phone's date is in doubt

	NIK     string                             // if set, the case is only a match, and is marked if its person has this NIK
	Forward func(domain.Tx, domain.Case) error // if set, the sign follows a case that was handed over
}

var fromTheField = domain.Label{ID: "Isian dari lapangan", EN: "An entry from the field"}

// RaiseWaiting marks the person of a case whom the sender need not be allowed to know of. The caller answers for it that the
// writer had reason to write about them. A case that is gone, or elsewhere and out of reach, is passed over.
func (a Alarms) RaiseWaiting(tx domain.Tx, id domain.CaseID, w WaitingDanger) error {
	what := ofNotes
	if w.Filling.Form != "" {
		what = caseforms.PartAnswers
	} else if w.Fears == "" {
		return nil
	}
	err := a.cs.addUnseen(tx, w.By, id, domain.AddToCase, what, func(f *caseTx) error {
		if err := w.prepare(f); err != nil {
			return err
		}
		if err := w.raise(f); err != nil {
			return err
		}
		return f.Save(true)
	})
	if errors.Is(err, errNoNewSign) || errors.Is(err, domain.NotFound) { // the case, or a form that came with another case
		return nil
	}
	return err
}

// prepare returns errNoNewSign if the case of f is not to be marked.
func (w WaitingDanger) prepare(f *caseTx) error {
	if w.NIK != "" {
		p, err := domain.PersonOf(f.tx, f.c)
		if err != nil {
			return err
		}
		if p.Value(domain.DetailNIK) != w.NIK {
			return errNoNewSign
		}
	}
	if f.c.State != domain.HandedOver {
		return nil
	}
	if w.Forward == nil {
		return errNoNewSign
	}
	f.c.TakesAddenda, f.was.TakesAddenda = true, true
	err := w.Forward(f.tx, f.c)
	if errors.Is(err, domain.Conflict) {
		return errNoNewSign
	}
	return err
}

func (w WaitingDanger) raise(f *caseTx) error {
	if w.Filling.Form == "" {
		sign := f.signOfNote(string(w.Entry), w.Fears)
		sign.Incident, sign.Form = "", fromTheField // there is no note to lead to yet
		_, err := f.raise(sign)
		return err
	}
	form, err := forms.ClassifiedOfCase(f.tx, f.c.ID, w.Filling.Form)
	if err != nil {
		return err
	}
	var sheet forms.FormInstance
	if f.c.InCare() {
		if sheet, err = f.raiseOnSheet(form.Form, w.Filling); err != nil {
			return err
		}
	}
	return f.RaiseUnmarked(form, sheet.ID, w.Filling)
}

// raiseOnSheet treats a filling like a draft of the sheet on which it will be filed, so that filing it raises nothing twice.
func (f *caseTx) raiseOnSheet(form forms.Form, in caseforms.Filling) (forms.FormInstance, error) {
	f.at = in.At
	sheet, err := caseforms.SheetFor(f, form, in)
	if err != nil {
		return sheet, err
	}
	f.at = time.Time{}
	all, err := watchedSheets(f.tx, f.c.ID)
	if err != nil {
		return sheet, err
	}
	s, _ := domain.First(all, func(s watchedSheet) bool { return s.ID == sheet.ID })
	for _, section := range s.form.Sections {
		for _, sign := range f.signsOfTyped(s, section, in.Answers[section.Key], all) {
			if _, err := f.raise(sign); err != nil {
				return sheet, err
			}
		}
	}
	return sheet, nil
}

// RaiseUnmarked raises each danger of a filling for which no sign stands. An answer that repeats a stored one raises
// nothing by itself, but from the field it is news: the worker has just asked again.
func (f *caseTx) RaiseUnmarked(form forms.Classified, sheet forms.InstanceID, in caseforms.Filling) error {
	signs := f.signsOfFilling(form, sheet, in)
	if len(signs) == 0 {
		return nil
	}
	var file DangerFile
	if err := file.read(f.tx, episodeSigns{of: f.c}); err != nil {
		return err
	}
	standing := file.episodes[0].standing(file.episodes)
	for _, sign := range signs {
		covers := func(s danger.Sign) bool {
			return s.Kind == sign.Kind && (s.Confidentiality == "" || s.Confidentiality == sign.Confidentiality)
		}
		if slices.ContainsFunc(standing, covers) {
			continue
		}
		if _, err := f.raise(sign); err != nil {
			return err
		}
	}
	return nil
}

func (f *caseTx) signsOfFilling(form forms.Classified, sheet forms.InstanceID, in caseforms.Filling) (signs []danger.Sign) {
	rules := form.DangerRules()
	for _, section := range form.Sections {
		for _, d := range form.Dangers(section.Key, rules[section.Key], section.Clean(in.Answers[section.Key])) {
			signs = append(signs, danger.Sign{
				ID: signID("filling", f.cfg.NewID()), Kind: d.Kind, Since: f.now, By: f.by, Balai: f.cfg.Balai,
				Form: form.Title, Sheet: string(sheet), Section: section.Key,
				Confidentiality: watchedSheet{form: form}.groupOf(section.Key, d.Question, forms.SavedSection{}),
			})
		}
	}
	return signs
}
