package caseload

import (
	"cmp"
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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
func (fs *Forms) Fill(ctx context.Context, by domain.Actor, id domain.CaseID, in Filling) error {
	return fs.cs.write(ctx, by, domain.AddToCase, ofAnswers, id, func(f *caseTx) error {
		form, err := forms.ClassifiedOfCase(f.tx, id, in.Form)
		if err := cmp.Or(fs.cs.checkInCare(f.c), err); err != nil {
			return err
		}
		faults := append(form.CheckAnswers(in.Answers, in.At.In(f.cfg.Zone)), futureTimeFaults(in.At, f.now)...)
		if err := domain.Faulty(faults...); err != nil {
			return err
		}
		f.at = in.At
		sheet, err := f.sheetFor(form.Form, in)
		if err != nil {
			return err
		}
		if err := fs.addAnswers(f, by, sheet, form, in); err != nil {
			return err
		}
		if err := f.raiseUnmarked(form, sheet.ID, in); err != nil {
			return err
		}
		return f.save(true)
	})
}

func (fs *Forms) addAnswers(f *caseTx, by domain.Actor, sheet forms.Sheet, form forms.Classified, in Filling) error {
	all, err := stored.Rows[forms.Answer](f.tx, table.FormAnswers, f.c.ID)
	if err != nil {
		return err
	}
	latest := forms.Latest(all, sheet.ID)
	for _, section := range form.Sections {
		added := section.Clean(in.Answers[section.Key])
		if len(added) == 0 {
			continue
		}
		_, was := form.Open(section, latest[section.Key], fs.cs.sightOf(f.tx, by, f.c))
		if was.At.After(in.At) && !in.OverNewer {
			return ErrNewerAnswers
		}
		if _, err := fs.answer(f, by, sheet, form, section, was.Version, section.Overlay(was.Values, added)); err != nil {
			return err
		}
	}
	return nil
}

// continues reports whether further answers go onto a sheet. After a handover they never do: the other balai may write on it too.
func (f *caseTx) continues(s forms.Sheet) bool {
	if isPlanFromElsewhere(s, f.cfg.Balai) {
		return false
	}
	return s.ID != "" && s.Ended().IsZero() && s.Handoff == f.outgoingTransfer() && !f.c.Freezes(s.Balai, s.Handoff) && !f.c.TakesAddenda
}

func (f *caseTx) sheetFor(form forms.Form, in Filling) (forms.Sheet, error) {
	last, err := f.lastSheet(form.Code)
	if err != nil || f.continues(last) && last.Form == in.Form {
		return last, err
	}
	if last.At.After(f.eventTime()) { // an earlier sheet must not begin with later answers
		last = forms.Sheet{}
	}
	return f.beginSheet(form, last)
}
