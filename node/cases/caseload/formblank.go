package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// Newest returns the newest sheet of a form. If the case has none, it returns the form as it would be
// begun today, with its code in place of an id: looking at the questions writes nothing.
//
// The error is NotFound or Forbidden.
func (fs *Forms) Newest(ctx context.Context, by domain.Actor, id domain.CaseID, code string) (forms.SheetView, error) {
	return fs.newest(ctx, by, id, code, false)
}

// Writable is Newest for somebody who wants to write. If the newest sheet is signed or was offered to another
// balai, it returns the sheet that Begin would make, with the answers carried over.
func (fs *Forms) Writable(ctx context.Context, by domain.Actor, id domain.CaseID, code string) (forms.SheetView, error) {
	return fs.newest(ctx, by, id, code, true)
}

func (fs *Forms) newest(ctx context.Context, by domain.Actor, id domain.CaseID, code string, renew bool) (forms.SheetView, error) {
	return read(ctx, fs.cs, by, ofAnswers, id, func(r *domain.Reader, c domain.Case) (forms.SheetView, error) {
		f := fs.cs.caseIn(r, c, by.User)
		last, err := f.lastSheet(code)
		if err != nil {
			return forms.SheetView{}, err
		}
		locked := !last.Ended().IsZero() || fs.writable(c, last) != nil || isPlanFromElsewhere(last, f.cfg.Balai)
		if last.ID != "" && (!renew || !locked || fs.cs.checkInCare(c) != nil) {
			return fs.view(r, by, c, last.ID)
		}
		all, err := fs.cs.libraryFor(r, c)
		if err != nil {
			return forms.SheetView{}, err
		}
		form, known := forms.Current(all, code, fs.cs.cfg.Now())
		if !known {
			return forms.SheetView{}, domain.NotFound.Because("there is no such form of this case")
		}
		blank := forms.Sheet{ID: forms.SheetID(code), Case: id, Form: form.Ref(), Balai: f.cfg.Balai, Handoff: f.outgoingTransfer()}
		answers, err := f.carriedAnswers(form, blank, last)
		if err != nil {
			return forms.SheetView{}, err
		}
		classified, err := forms.Classify(r, form)
		if err != nil {
			return forms.SheetView{}, err
		}
		return fs.viewWith(r, by, c, blank, classified, answers)
	})
}
