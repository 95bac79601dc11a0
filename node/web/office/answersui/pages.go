// Package answersui serves the questions to all balai: asking one, the head's decision, and the sum of the answers.
package answersui

import (
	"serasi/node/domain"
	"serasi/node/office/answers"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// Deps are what these pages need.
type Deps struct {
	Answers *answers.Service
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

const newPath = paths.Answers + "/baru"

func questionPath(id string) string { return paths.Answers + "/" + id }

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+paths.Answers, (*pageRequest).listPage, "listQuestions", access.ReadNational)
	r.Page("GET "+newPath, web.Unfilled((*pageRequest).showNew), "listQuestionAttributes", access.ReadNational)
	r.Page("POST "+newPath, (*pageRequest).propose, "proposeQuestion", access.ReadNational)
	r.Page("GET "+questionPath("{tanya}"), (*pageRequest).resultPage, "getQuestion downloadQuestion", access.ReadNational)
	r.Page("GET "+questionPath("{tanya}/jawaban"), (*pageRequest).ownPage, "getOwnAnswer", domain.SignReport)
	r.Page("POST "+questionPath("{tanya}/jawaban"), (*pageRequest).decide, "agreeToAnswer refuseToAnswer", domain.SignReport)
	return r.Section()
}

func (v *pageRequest) listPage() error {
	all, err := v.Answers.List(v.Ctx, v.By, v.Lang)
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("answers.title"), Lead: v.T("answers.about")}, listBody(v, all))
}

func (v *pageRequest) resultPage() error {
	r, err := v.Answers.Result(v.Ctx, v.By, v.Part("tanya"), v.Lang)
	if err != nil {
		return err
	}
	if v.WantsTable() {
		return v.TakeAway(r.Table(v.Lang), nil)
	}
	return v.Show(ui.PageProps{Title: v.T("answers.one"), Head: r.Title, Lead: v.termsWords(r.Asked)}, resultBody(v, r))
}

func (v *pageRequest) ownPage() error {
	own, err := v.Answers.Own(v.Ctx, v.By, v.Part("tanya"), v.Lang)
	if err != nil {
		return err
	}
	r, err := v.Answers.Result(v.Ctx, v.By, v.Part("tanya"), v.Lang)
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("answers.own"), Head: r.Title, Lead: v.termsWords(r.Asked)}
	return v.Show(page, ownBody(v, v.Form(), r.Asked, own))
}

// decide agrees to the answer with the form's hash, and refuses without one.
func (v *pageRequest) decide() error {
	id, hash := v.Part("tanya"), v.Form().Value("hash")
	if hash == "" {
		return v.Pressed(v.Answers.Refuse(v.Ctx, v.By, id), questionPath(id+"/jawaban"), v.T("answers.refused"))
	}
	return v.Pressed(v.Answers.Agree(v.Ctx, v.By, id, hash), questionPath(id+"/jawaban"), v.T("answers.agreed"))
}
