package privacyui

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/office/importexport"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const newRequestPath = "/privasi/permohonan"

// restrictedOnRequest is the reason of a restriction that answers a request. The file is Indonesian.
const restrictedOnRequest = "Atas permohonan subjek data."

func requestRoutes(r router) {
	r.Page("GET /privasi/permohonan", web.Unfilled((*pageRequest).showFind), web.OnlyForm, domain.KeepPrivacy)
	r.Page("POST /privasi/permohonan", (*pageRequest).findSubject, "findDataSubject", domain.KeepPrivacy)
	r.Page("POST /kasus/{id}/privasi/permintaan", (*pageRequest).askRequest, "askRequest", domain.KeepPrivacy)
	r.Page("GET /privasi/permintaan/{case}/{request}", web.Unfilled((*pageRequest).showRequest),
		"listRequests listRequestChanges", domain.Oversee)
	r.Page("POST /privasi/permintaan/{case}/{request}", (*pageRequest).answerRequest, "answerRequest", domain.KeepPrivacy)
	r.Page("POST /privasi/permintaan/{case}/{request}/batasi", (*pageRequest).restrictOnRequest, "restrictCase", domain.KeepPrivacy)
	r.Page("POST /privasi/permintaan/{case}/{request}/hapus", (*pageRequest).eraseOnRequest, "askErasure", domain.Erase)
}

func requestPath(r privacy.SubjectRequest) string {
	return "/privasi/permintaan/" + string(r.Case) + "/" + r.ID
}

func (v *pageRequest) showFind(f *ui.Form) error {
	if !v.May(domain.KeepPrivacy) {
		return domain.Forbidden.Because("your role may not do this")
	}
	return v.Show(ui.PageProps{Title: v.T("request.start"), Lead: v.T("request.start.what"), Form: f}, findBody(v, f))
}

func (v *pageRequest) findSubject() error {
	f := v.Form()
	s, err := v.Privacy.FindSubject(v.Ctx, v.By, privacy.SubjectQuery{Number: f.Trim("number")})
	if errors.Is(err, domain.NotFound) {
		f.Words = v.ErrorText(err)
		return v.showFind(f)
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showFind)
	}
	return v.Redirect(paths.Case(s.Case, "privasi") + "?permohonan=1")
}

// whose names a case by its number and the initials, which let the reader notice a mistyped number.
func (v *pageRequest) whose(id domain.CaseID, number string) (string, error) {
	subjects, err := v.Privacy.Subjects(v.Ctx, v.By, id)
	return i18n.Dotted(cmp.Or(number, subjects[id].Number), subjects[id].Initials), err
}

func (v *pageRequest) openRequests() ([]deskItem, error) {
	all, err := v.Privacy.Requests(v.Ctx, v.By)
	open := sliceutil.Filter(all, func(r privacy.SubjectRequest) bool { return r.Case == v.CaseID() && r.Done.IsZero() })
	return sliceutil.Map(open, v.requestItem), err
}

func (v *pageRequest) askRequest() error {
	f := v.Form()
	r, err := v.Privacy.AskRequest(v.Ctx, v.By, v.CaseID(), privacy.NewSubjectRequest{
		Kind: f.Value("kind"), From: f.Value("from"), Words: f.Trim("words"), At: parts.DayIn(v.PageRequest, f, "at"),
	})
	return v.Finish(f, err, v.showCasePrivacy, requestPath(r), v.T("request.made"))
}

func (v *pageRequest) request() (privacy.SubjectRequest, error) {
	all, err := v.Privacy.Requests(v.Ctx, v.By)
	return sliceutil.Find(all, err, domain.NotFound.Because("there is no such request"), func(r privacy.SubjectRequest) bool {
		return string(r.Case) == v.Part("case") && r.ID == v.Part("request")
	})
}

func (v *pageRequest) showRequest(f *ui.Form) error {
	r, err := v.request()
	if err != nil {
		return err
	}
	whose, errWhose := v.whose(r.Case, r.Number)
	act, errAct := v.requestAct(r)
	changes, errChanges := v.changesSince(r)
	page := ui.PageProps{Title: v.T("request.title"), Lead: whose, Form: f}
	return v.Present(cmp.Or(errWhose, errAct, errChanges), page, requestBody(v, f, r, act, changes))
}

// changesSince returns nil unless r waits for a correction here, and the user may see what has changed.
func (v *pageRequest) changesSince(r privacy.SubjectRequest) (*caseload.CaseChanges, error) {
	if r.Next != privacy.StepCorrect || !v.May(domain.KeepPrivacy) {
		return nil, nil
	}
	changes, err := v.Cases.ChangesSince(v.Ctx, v.By, r.Case, r.ID)
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	return &changes, err
}

// requestAct is the button of the next step, unless that needs a form or somebody else.
func (v *pageRequest) requestAct(r privacy.SubjectRequest) (ui.Act, error) {
	switch {
	case !r.Done.IsZero() || !v.May(domain.KeepPrivacy):
	case r.Kind == privacy.AskLooks:
		return ui.GoTo(paths.Case(r.Case, "akses/cetak"), v.T("looks.paper")), nil
	case r.Kind == privacy.AskCopy && (v.May(domain.Export) || slices.Contains(v.By.Roles, domain.DPO)):
		return ui.PostTo(paths.Case(r.Case, "arsip"), v.T("request.copy"), "kind", importexport.SubjectCopy), nil
	case r.Next == privacy.StepRestrict:
		return ui.PostTo(requestPath(r)+"/batasi", v.T("request.restrict")).Filled(), nil
	case r.Next == privacy.StepConfirm:
		all, err := v.Privacy.Erasures(v.Ctx, v.By)
		e, _ := domain.First(all, func(e privacy.Erasure) bool { return e.Open() && slices.Contains(e.Cases, r.Case) })
		return ui.GoTo("/privasi/hapus/"+e.ID, v.T("wish.second.open")), err
	}
	return ui.Act{}, nil
}

// sentTo is f with another address.
func sentTo(f *ui.Form, action string) *ui.Form {
	f.Action = action
	return f
}

func (v *pageRequest) answerRequest() error {
	f := v.Form()
	in := privacy.SubjectAnswer{Refused: f.Value("outcome") == "tolak", Answer: cmp.Or(f.Trim("refusal"), f.Trim("answer"))}
	_, err := v.Privacy.AnswerRequest(v.Ctx, v.By, domain.CaseID(v.Part("case")), v.Part("request"), in)
	if errors.Is(err, domain.Conflict) { // the page has the step that is missing, and keeps what was typed
		f.Words = v.ErrorText(err)
		return v.showRequest(f)
	}
	if in.Refused {
		err = web.FaultsAt(err, "refusal", "answer")
	}
	return v.Finish(f, err, v.showRequest, "/privasi", v.T("request.answered"))
}

func (v *pageRequest) restrictOnRequest() error {
	_, err := v.Privacy.Restrict(v.Ctx, v.By, domain.CaseID(v.Part("case")), privacy.NewRestriction{Why: restrictedOnRequest})
	return v.Pressed(err, "/privasi", v.T("restrict.made"))
}

func (v *pageRequest) eraseOnRequest() error {
	f := v.Form()
	in := privacy.NewErasure{Reason: revocation.ErasedOnRequest, Letter: f.Trim("letter")}
	e, err := v.Privacy.AskErasure(v.Ctx, v.By, domain.CaseID(v.Part("case")), in)
	return v.Finish(f, err, v.showRequest, "/privasi/hapus/"+e.ID, v.T("erase.asked"))
}
