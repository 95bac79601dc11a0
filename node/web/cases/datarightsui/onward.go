// Package datarightsui serves the pages for forwarded data subject requests and correction notices: the recipients of
// a person's data, what each was told, the person's summary, and letters to recipients without an API client.
package datarightsui

import (
	"serasi/node/cases/datarights"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// listPath is the privacy desk, narrowed to the notices.
const listPath = "/privasi?jenis=terusan"

// Deps are what these pages need.
type Deps struct {
	DataRights *datarights.Service
}

// Pages returns the pages of forwarded data subject requests.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /kasus/{id}/privasi/pemegang", (*pageRequest).holdersPage, "listHolders", domain.KeepPrivacy)
	r.Page("GET /privasi/terusan/{wish}", (*pageRequest).noticePage, "getWish", domain.Oversee)
	r.Page("POST /privasi/terusan/{wish}", (*pageRequest).decide, "decideWish", domain.KeepPrivacy)
	r.Page("GET /privasi/terusan/{wish}/lembar", (*pageRequest).sheetPage, "getWishSheet", domain.Oversee)
	r.Page("GET /privasi/terusan/{wish}/surat/{holder}", (*pageRequest).letterPage, "getWishLetter", domain.KeepPrivacy)
	r.Page("POST /privasi/terusan/{wish}/surat/{holder}", (*pageRequest).noteReply, "noteWishReply", domain.KeepPrivacy)
	return r.Section()
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func noticePath(id string) string { return "/privasi/terusan/" + id }

func (v *pageRequest) holdersPage() error {
	all, err := v.DataRights.Holders(v.Ctx, v.By, domain.CaseID(v.Part("id")))
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("wish.holders"), Lead: v.T("wish.holders.about", "number", all.Number)}, holdersBody(v, all))
}

func (v *pageRequest) noticePage() error { return v.showNotice(v.Form()) }

func (v *pageRequest) showNotice(f *ui.Form) error {
	w, err := v.DataRights.Get(v.Ctx, v.By, v.Part("wish"))
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("wish.one"), Head: v.kind(w.Kind), Lead: v.origin(w.SubjectNotice), Form: f}, noticeBody(v, f, w))
}

func (v *pageRequest) decide() error {
	f := v.Form()
	var in datarights.NoticeDecision
	if f.Values.Has("tolak") {
		if in.Refuse = f.Value("refuse"); in.Refuse == "" { // without a ground the use case would carry it out
			return v.ShowFaults(f, domain.JoinFieldErrors(domain.FieldError{Field: "refuse", Words: "is missing"}), v.showNotice)
		}
	}
	w, err := v.DataRights.Decide(v.Ctx, v.By, v.Part("wish"), in)
	if err != nil {
		return v.ShowFaults(f, err, v.showNotice)
	}
	return v.Done(noticePath(w.ID), v.T("care.saved"))
}

func (v *pageRequest) sheetPage() error {
	sheet, err := v.DataRights.Sheet(v.Ctx, v.By, v.Part("wish"))
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("wish.sheet"), OwnHead: true, Print: true}
	if len(sheet.Notices) > 0 { // the name may be erased already
		page.About = sheet.Notices[0].Number
	}
	return v.Show(page, sheetBody(v, sheet))
}

func (v *pageRequest) holder() domain.BalaiCode { return domain.BalaiCode(v.Part("holder")) }

func (v *pageRequest) letterPath() string {
	return noticePath(v.Part("wish")) + "/surat/" + v.Part("holder")
}

func (v *pageRequest) letterPage() error { return v.showLetter(v.Form()) }

func (v *pageRequest) showLetter(f *ui.Form) error {
	paper, err := v.DataRights.Letter(v.Ctx, v.By, v.Part("wish"), v.holder())
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("wish.letter"), OwnHead: true, Form: f, Print: true}, letterBody(v, f, paper))
}

func (v *pageRequest) noteReply() error {
	f := v.Form()
	in := ui.Read[datarights.NoticeReply](f)
	w, err := v.DataRights.NoteReply(v.Ctx, v.By, v.Part("wish"), v.holder(), in)
	switch {
	case err != nil:
		return v.ShowFaults(f, err, v.showLetter)
	case in.State == datarights.Numbered:
		return v.Done(v.letterPath(), v.T("wish.numbered"))
	}
	return v.Done(noticePath(w.ID), v.T("care.saved"))
}
