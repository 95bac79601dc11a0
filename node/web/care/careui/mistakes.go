package careui

import (
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/ui"
)

func mistakeRoutes(r router) {
	r.Page("GET /kasus/{id}/terminasi/ralat", web.Unfilled((*pageRequest).showClosureReason), web.OnlyForm, domain.WriteCase)
	r.Page("POST /kasus/{id}/terminasi/ralat", (*pageRequest).correctClosure, "correctClosure", domain.WriteCase)
	r.Page("GET /kasus/{id}/salah-daftar", web.Unfilled((*pageRequest).showMistakenRegistration), web.OnlyForm, domain.Assign)
	r.Page("POST /kasus/{id}/salah-daftar", (*pageRequest).takeBackRegistration, "takeBackRegistration", domain.Assign)
}

func (v *pageRequest) showClosureReason(f *ui.Form) error {
	frame, err := v.CaseFile()
	f.SetVersion(frame.Case.Version)
	if f.Value("reason") == "" {
		f.Set("reason", frame.Case.Reason)
	}
	return v.Present(err, ui.PageProps{Title: v.T("mistake.reason"), Form: f}, closureReasonBody(v, f, frame.Case))
}

func (v *pageRequest) correctClosure() error {
	f := v.Form()
	_, err := v.Cases.CorrectClosure(v.Ctx, v.By, v.CaseID(), v.Version(), f.Value("reason"))
	return v.Finish(f, err, v.showClosureReason, v.CasePath(endingPlace), v.T("mistake.reason.done"))
}

func mayTakeBackRegistration(f web.CaseFile) bool {
	isHere := f.Editable() || f.Case.State == domain.Closed
	return f.Can(domain.Assign) && isHere && f.Case.From == "" && !f.Case.RegisteredInError()
}

func (v *pageRequest) showMistakenRegistration(f *ui.Form) error {
	frame, err := v.CaseFile()
	f.SetVersion(frame.Case.Version)
	return v.Present(err, ui.PageProps{Title: v.T("mistake.registration"), Form: f}, mistakenRegistrationBody(v, f))
}

func (v *pageRequest) takeBackRegistration() error {
	f := v.Form()
	_, err := v.Cases.TakeBackRegistration(v.Ctx, v.By, v.CaseID(), v.Version(), f.Trim("why"))
	return v.Finish(f, err, v.showMistakenRegistration, v.CasePath(), v.T("mistake.registration.done"))
}
