package caseforms

import (
	"context"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// Newest returns the newest sheet of a form. If the case has none, it returns the form as it would be
// begun today, with its code in place of an id: looking at the questions writes nothing.
//
// The error is NotFound or Forbidden.
func (fs *Service) Newest(ctx context.Context, by domain.Actor, id domain.CaseID, code string) (forms.InstanceView, error) {
	return fs.newest(ctx, by, id, code, false)
}

// Writable is Newest for somebody who wants to write. If the newest sheet is signed or was offered to another
// balai, it returns the sheet that Begin would make, with the answers carried over.
func (fs *Service) Writable(ctx context.Context, by domain.Actor, id domain.CaseID, code string) (forms.InstanceView, error) {
	return fs.newest(ctx, by, id, code, true)
}

func (fs *Service) newest(ctx context.Context, by domain.Actor, id domain.CaseID, code string, renew bool) (forms.InstanceView, error) {
	return fs.readSheet(ctx, by, id, func(r *domain.GuardedTx, c domain.Case) (forms.InstanceView, error) {
		f := fs.cfg.Open(r, c, by.User)
		last, err := LastSheet(f.Tx(), f.Case().ID, code)
		if err != nil {
			return forms.InstanceView{}, err
		}
		locked := !last.Ended().IsZero() || CheckWritable(c, last) != nil || isPlanFromElsewhere(last, f.Balai())
		if last.ID != "" && (!renew || !locked || casewrite.CheckInCare(c) != nil) {
			return fs.view(r, by, c, last.ID)
		}
		all, err := LibraryFor(r, c, fs.cfg.Now())
		if err != nil {
			return forms.InstanceView{}, err
		}
		form, known := forms.Current(all, code, fs.cfg.Now())
		if !known {
			return forms.InstanceView{}, domain.NotFound.Because("there is no such form of this case")
		}
		blank := forms.FormInstance{ID: forms.InstanceID(code), Case: id, Form: form.Ref(), Balai: f.Balai(), Handoff: f.OutgoingTransfer()}
		answers, err := carriedAnswers(f, form, blank, last)
		if err != nil {
			return forms.InstanceView{}, err
		}
		classified, err := forms.Classify(r, form)
		if err != nil {
			return forms.InstanceView{}, err
		}
		return fs.viewWith(r, by, c, blank, classified, answers)
	})
}
