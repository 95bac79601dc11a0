package careui

import (
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

// contactInputs make a request to the supervisor of the record of termination.
var contactInputs = []careparts.Input{
	{Name: "contact", Label: "closure.contact"},
	{Name: "contactDay", Kind: careparts.InDay, Label: "closure.day"},
}

func closureRoutes(r router) {
	r.Page("POST /kasus/{id}/terminasi/setujui", (*pageRequest).approveClosure, "approveClosure", domain.Assign)
	r.Page("POST /kasus/{id}/terminasi/batal", (*pageRequest).withdrawClosure, "withdrawClosure", domain.WriteCase)
	r.Page("GET /kasus/{id}/kembalikan", (*pageRequest).sendBackPage, web.OnlyForm, domain.Assign)
	r.Page("POST /kasus/{id}/kembalikan", (*pageRequest).sendBack, "sendBack", domain.Assign)
	r.Page("GET /kasus/{id}/buka-lagi", web.Unfilled((*pageRequest).showReopen), "getCase", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/buka-lagi", (*pageRequest).reopen, "takeBackClosure", domain.WriteCase)
	mistakeRoutes(r)
}

func needsApproval(f web.CaseFile) bool { return f.NeedsClosureApproval() }

// requestClosure also approves the request, if it is the supervisor's own.
func (v *pageRequest) requestClosure(f *ui.Form, frame web.CaseFile) error {
	var request caseload.ClosureRequest
	in, err := careparts.Read[caseload.NewClosure](f, slices.Concat(endInputs, contactInputs))
	if err == nil {
		request, err = v.Care.RequestClosure(v.Ctx, v.By, v.CaseID(), in)
	}
	next, told := v.CasePath(endingPlace), v.T("care.ending.done")
	switch {
	case err != nil:
	case frame.Can(domain.Assign):
		_, err = v.Care.ApproveClosure(v.Ctx, v.By, v.CaseID(), request.ID)
	default:
		next = v.CasePath("terminasi")
		told = taskparts.SavedFor(v.PageRequest, v.Tasks, v.T("closure.requested"), tasklist.ToApproveClosure, next)
	}
	return v.FinishEdit(f, web.FaultsAt(err, "papers", "papers"), v.endPage, next, told)
}

func (v *pageRequest) showClosureRequest(f *ui.Form, frame web.CaseFile) error {
	request := frame.Review.Closure
	facts := v.endFacts(&care.Record[care.Discharge]{By: request.By, Written: request.At, Data: request.Discharge})
	if request.Day != "" {
		facts.Add(v.T("care.f.leftday"), v.Day(request.Day))
	}
	facts.Add(v.T("care.f.closure.contact"), request.Contact)
	facts.Add(v.T("care.f.closure.day"), v.Day(request.ContactDay))
	return v.Show(ui.PageProps{Title: v.T("care.ending"), Form: f}, closureRequestBody(v, frame, facts))
}

func (v *pageRequest) approveClosure() error {
	f := v.Form()
	_, err := v.Care.ApproveClosure(v.Ctx, v.By, v.CaseID(), care.ID(f.Value("request")))
	if errors.Is(err, domain.Invalid) { // the case has changed since the request, which must be sent back
		frame, failed := v.CaseFile()
		if failed == nil && frame.Review.ClosureWaits() {
			f.Words = v.ErrorText(err)
			return v.showClosureRequest(f, frame)
		}
	}
	return v.Pressed(err, v.CasePath(endingPlace), v.T("care.ending.done"))
}

func (v *pageRequest) withdrawClosure() error {
	return v.Pressed(v.Care.WithdrawClosure(v.Ctx, v.By, v.CaseID()), v.CasePath(), v.T("closure.withdrawn"))
}

func (v *pageRequest) sendBackPage() error {
	f := v.Form()
	f.Set("subject", v.Query("hal"))
	f.Set("sheet", v.Query("lembar"))
	return v.showSendBack(f)
}

func (v *pageRequest) showSendBack(f *ui.Form) error {
	subject := caseload.ReviewSubject(f.Value("subject"))
	if subject != caseload.ReviewAssessment && subject != caseload.ReviewClosure {
		subject = caseload.ReviewPlan
	}
	_, err := v.CaseFile()
	return v.Present(err, ui.PageProps{Title: v.T("sendback." + string(subject)), Form: f}, sendBackBody(v, f, string(subject)))
}

func (v *pageRequest) sendBack() error {
	f := v.Form()
	_, err := v.Cases.SendBack(v.Ctx, v.By, v.CaseID(), caseload.Objection{
		Subject: caseload.ReviewSubject(f.Value("subject")), Sheet: forms.InstanceID(f.Value("sheet")), Reason: parts.LongText(f, "reason"),
	})
	return v.Finish(f, err, v.showSendBack, v.CasePath(), v.T("sendback.done"))
}

func (v *pageRequest) showReopen(f *ui.Form) error {
	frame, err := v.CaseFile()
	if err != nil {
		return err
	}
	if !frame.Can(domain.WriteCase) && !f.Bad() {
		return v.Redirect(v.CasePath())
	}
	others, err := v.Cases.OtherOpenCases(v.Ctx, v.By, v.CaseID())
	f.SetVersion(frame.Case.Version)
	return v.Present(err, ui.PageProps{Title: v.T("reopen.title"), Form: f}, reopenBody(v, f, frame.Case, others))
}

func (v *pageRequest) reopenOptions(c domain.Case, others []caseload.CaseLink) (options []ui.Option) {
	for _, other := range others {
		options = append(options, ui.Option{Value: string(other.ID), Label: other.Number, Hint: v.T("reopen.other")})
	}
	return append(options, ui.Option{Value: string(c.ID), Label: c.Number, Hint: v.T("reopen.this")})
}

func (v *pageRequest) reopen() error {
	f := v.Form()
	others, err := v.Cases.OtherOpenCases(v.Ctx, v.By, v.CaseID())
	chosen := domain.CaseID(f.Value("which"))
	switch {
	case err != nil:
		return err
	case chosen == "" && len(others) > 0:
		f.FieldErrors = []domain.FieldError{{Field: "which", Words: v.T("ui.chooseone")}}
		return v.showReopen(f)
	case chosen != "" && chosen != v.CaseID():
		return v.Done(v.CasePath(), v.T("reopen.other"))
	}
	_, err = v.Cases.TakeBackClosure(v.Ctx, v.By, v.CaseID(), v.Version(), "")
	return v.Finish(f, err, v.showReopen, v.CasePath(), v.T("reopen.done"))
}
