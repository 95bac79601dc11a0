package casecare

import (
	"serasi/node/casework"
	"serasi/node/web"
	"serasi/node/web/ui"
)

func mistakeRoutes(r router) {
	r.Page("GET /kasus/{id}/terminasi/ralat", web.Unfilled((*visit).showClosureReason), web.OnlyForm, casework.WriteCase)
	r.Page("POST /kasus/{id}/terminasi/ralat", (*visit).correctClosure, "correctClosure", casework.WriteCase)
	r.Page("GET /kasus/{id}/salah-daftar", web.Unfilled((*visit).showMistakenRegistration), web.OnlyForm, casework.Assign)
	r.Page("POST /kasus/{id}/salah-daftar", (*visit).takeBackRegistration, "takeBackRegistration", casework.Assign)
}

func (v *visit) showClosureReason(f *ui.Form) error {
	frame, err := v.CaseFile()
	f.SetVersion(frame.Case.Version)
	if f.Value("reason") == "" {
		f.Set("reason", frame.Case.Reason)
	}
	return v.Present(err, ui.PageProps{Title: v.T("mistake.reason"), Form: f}, closureReasonBody(v, f, frame.Case))
}

func (v *visit) correctClosure() error {
	f := v.Form()
	_, err := v.cases.CorrectClosure(v.Ctx, v.By, v.CaseID(), v.Version(), f.Value("reason"))
	return v.Finish(f, err, v.showClosureReason, v.CasePath(endingPlace), v.T("mistake.reason.done"))
}

func mayTakeBackRegistration(f web.CaseFile) bool {
	isHere := f.Editable() || f.Case.State == casework.Closed
	return f.Can(casework.Assign) && isHere && f.Case.From == "" && !f.Case.RegisteredInError()
}

func (v *visit) showMistakenRegistration(f *ui.Form) error {
	frame, err := v.CaseFile()
	f.SetVersion(frame.Case.Version)
	return v.Present(err, ui.PageProps{Title: v.T("mistake.registration"), Form: f}, mistakenRegistrationBody(v, f))
}

func (v *visit) takeBackRegistration() error {
	f := v.Form()
	_, err := v.cases.TakeBackRegistration(v.Ctx, v.By, v.CaseID(), v.Version(), f.Trim("why"))
	return v.Finish(f, err, v.showMistakenRegistration, v.CasePath(), v.T("mistake.registration.done"))
}
