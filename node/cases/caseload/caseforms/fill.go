package caseforms

import (
	"cmp"
	"context"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// A Filling is a form that was answered away from the office.
type Filling struct {
	Form    forms.Ref
	At      time.Time
	Answers map[string]forms.Values

	OverNewer bool // a person has accepted ErrNewerAnswers
}

// ErrNewerAnswers is why a person must decide about a Filling.
var ErrNewerAnswers = domain.Conflict.Because("the file has newer answers to this form")

// Fill is Begin and a Save of each section in one transaction, on the day on which the answers were given,
// and under the version that was filled.
func (fs *Service) Fill(ctx context.Context, by domain.Actor, id domain.CaseID, in Filling) error {
	return fs.write(ctx, by, domain.AddToCase, PartAnswers, id, func(f File) error {
		form, err := forms.ClassifiedOfCase(f.Tx(), id, in.Form)
		if err := cmp.Or(casewrite.CheckInCare(*f.Case()), err); err != nil {
			return err
		}
		faults := append(form.CheckAnswers(in.Answers, in.At.In(f.Zone())), casewrite.FutureTimeFieldErrors(in.At, f.Now())...)
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		f.SetEventTime(in.At)
		sheet, err := SheetFor(f, form.Form, in)
		if err != nil {
			return err
		}
		if err := fs.addAnswers(f, by, sheet, form, in); err != nil {
			return err
		}
		if err := f.RaiseUnmarked(form, sheet.ID, in); err != nil {
			return err
		}
		return f.Save(true)
	})
}

func (fs *Service) addAnswers(f File, by domain.Actor, sheet forms.FormInstance, form forms.Classified, in Filling) error {
	all, err := forms.FormAnswersTable.Rows(f.Tx(), f.Case().ID)
	if err != nil {
		return err
	}
	latest := forms.Latest(all, sheet.ID)
	for _, section := range form.Sections {
		added := section.Clean(in.Answers[section.Key])
		if len(added) == 0 {
			continue
		}
		_, was := form.Open(section, latest[section.Key], fs.sightOf(f.Tx(), by, *f.Case()))
		if was.At.After(in.At) && !in.OverNewer {
			return ErrNewerAnswers
		}
		if _, err := fs.answer(f, by, sheet, form, section, was.Version, section.Overlay(was.Values, added)); err != nil {
			return err
		}
	}
	return nil
}

// Continues reports whether further answers go onto a sheet. After a handover they never do: the other balai may write on it too.
func Continues(f File, s forms.FormInstance) bool {
	if isPlanFromElsewhere(s, f.Balai()) {
		return false
	}
	isUnsigned := s.ID != "" && s.Ended().IsZero()
	staysAsOffered := s.Handoff != f.OutgoingTransfer() || f.Case().Freezes(s.Balai, s.Handoff)
	return isUnsigned && !staysAsOffered && !f.Case().TakesAddenda
}

// SheetFor returns the sheet that takes a filling, and begins one if none is open.
func SheetFor(f File, form forms.Form, in Filling) (forms.FormInstance, error) {
	last, err := LastSheet(f.Tx(), f.Case().ID, form.Code)
	if err != nil || Continues(f, last) && last.Form == in.Form {
		return last, err
	}
	if last.At.After(f.EventTime()) { // an earlier sheet must not begin with later answers
		last = forms.FormInstance{}
	}
	return BeginSheet(f, form, last)
}
