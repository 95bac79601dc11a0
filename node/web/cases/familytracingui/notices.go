// Package familytracingui serves the pages of family tracing: inquiries to other balai, anonymous notices, and the
// contacts that result. It reaches package familytracing and no other feature.
package familytracingui

import (
	"cmp"

	"serasi/node/cases/familytracing"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// Deps are what these pages need.
type Deps struct {
	Tracing *familytracing.Service
}

// Pages returns the pages of family tracing.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /telusur", (*pageRequest).boardPage, "listTracingNotices", domain.Find)
	r.Page("GET /telusur/jatah", (*pageRequest).budgetsPage, "listTracingBudgets", domain.ReadStatus)
	r.Page("GET /kasus/{id}/telusur", (*pageRequest).casePage, "getTracing", domain.ReadCase)
	r.Page("POST /kasus/{id}/telusur", (*pageRequest).ask, "askForPerson", familytracing.Right)
	r.Page("POST /kasus/{id}/telusur/kehendak", (*pageRequest).setWish, "setTracingWish", familytracing.Right)
	r.Page("GET /kasus/{id}/telusur/pengumuman", (*pageRequest).postingPage, "getTracing", familytracing.Right)
	r.Page("POST /kasus/{id}/telusur/pengumuman", (*pageRequest).post, "postTracingNotice", familytracing.Right)
	r.Page("GET /kasus/{id}/telusur/{matter}", (*pageRequest).contactPage, "getTracing", domain.ReadCase)
	r.Page("POST /kasus/{id}/telusur/{matter}", (*pageRequest).agree, "agreeToContact", familytracing.Right)
	r.Page("POST /kasus/{id}/telusur/{matter}/nilai", (*pageRequest).judge, "judgeTracingNotice", familytracing.Right)
	r.Page("POST /kasus/{id}/telusur/{matter}/bertemu", (*pageRequest).reunite, "recordReunion", familytracing.Right)
	r.Page("POST /kasus/{id}/telusur/{matter}/akhiri", (*pageRequest).end, "endTracing", familytracing.Right)
	return r.Section()
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func (v *pageRequest) caseID() domain.CaseID { return domain.CaseID(v.Part("id")) }

func tracingPath(id domain.CaseID) string { return "/kasus/" + string(id) + "/telusur" }

// path is the page of this case, or one below it.
func (v *pageRequest) path(below ...string) string {
	path := tracingPath(v.caseID())
	for _, part := range below {
		path += "/" + part
	}
	return path
}

func (v *pageRequest) file() (familytracing.File, error) {
	return v.Tracing.File(v.Ctx, v.By, v.caseID())
}

// pressed ends the handler of a button, which has no fields to mend.
func (v *pageRequest) pressed(err error, told string) error {
	if err != nil {
		return err
	}
	return v.Done(v.path(), told)
}

func (v *pageRequest) boardPage() error {
	q := familytracing.Query{Kind: v.Query("jenis"), Sex: v.Query("kelamin")}
	q.Cursor, q.Limit = v.Paging()
	page, err := v.Tracing.Board(v.Ctx, v.By, q)
	if err != nil {
		return err
	}
	return v.ShowAmongOthers(ui.PageProps{Title: v.T("tracing.board"), Lead: v.T("tracing.board.about")}, boardBody(v, page))
}

func (v *pageRequest) budgetsPage() error {
	list, err := v.Tracing.Budgets(v.Ctx, v.By)
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("tracing.budgets"), Lead: v.T("tracing.budgets.about", "n", familytracing.DailyBudget)}, budgetsBody(v, list))
}

func (v *pageRequest) casePage() error { return v.showCase(v.Form()) }

func (v *pageRequest) showCase(f *ui.Form) error {
	file, err := v.file()
	if err != nil {
		return err
	}
	ui.Fill(f, familytracing.Asking{Name: file.Keys.Name, Year: file.Keys.Year, Mother: file.Keys.Mother, Phone: file.Phone})
	return v.Show(ui.PageProps{Title: v.T("tracing.title"), Form: f}, caseBody(v, f, file))
}

func (v *pageRequest) ask() error {
	f := v.Form()
	if _, err := v.Tracing.Ask(v.Ctx, v.By, v.caseID(), ui.Read[familytracing.Asking](f)); err != nil {
		return v.ShowFaults(f, err, v.showCase)
	}
	return v.Done(v.path(), v.T("tracing.ask.done"))
}

func (v *pageRequest) setWish() error {
	return v.pressed(v.Tracing.SetWish(v.Ctx, v.By, v.caseID(), ui.Read[care.TracingWish](v.Form())), v.T("tracing.wish.done"))
}

func (v *pageRequest) postingPage() error { return v.showPosting(v.Form()) }

func (v *pageRequest) showPosting(f *ui.Form) error {
	file, err := v.file()
	if err != nil {
		return err
	}
	kind := familytracing.Found
	if cmp.Or(f.Value("kind"), v.Query("jenis")) == familytracing.Sought {
		kind = familytracing.Sought
	}
	notice, up := domain.First(noticesUp(file), func(n familytracing.Notice) bool { return n.Kind == kind })
	if !up && kind == familytracing.Found { // who is sought may be a relative, of whom the case says nothing
		notice.Posting = file.Draft
	}
	notice.Kind, notice.Phone = kind, cmp.Or(notice.Phone, file.Phone)
	ui.Fill(f, notice.Posting)
	page := ui.PageProps{Title: v.T("tracing.post." + kind), Lead: v.T("tracing.post.about."+kind, "days", familytracing.NoticeDays), Form: f}
	return v.Show(page, postingBody(v, f, file, notice))
}

func (v *pageRequest) post() error {
	f := v.Form()
	if _, err := v.Tracing.Post(v.Ctx, v.By, v.caseID(), ui.Read[familytracing.Posting](f)); err != nil {
		return v.ShowFaults(f, err, v.showPosting)
	}
	return v.Done(v.path(), v.T("tracing.post.done"))
}

func (v *pageRequest) judge() error {
	j, told := ui.Read[familytracing.Judgement](v.Form()), v.T("tracing.pair.passed")
	if j.Maybe {
		told = v.T("tracing.pair.told", "balai", v.SpokenBalai(j.Balai))
	}
	return v.pressed(v.Tracing.Judge(v.Ctx, v.By, v.caseID(), v.Part("matter"), j), told)
}

func (v *pageRequest) contactPage() error { return v.showContact(v.Form()) }

func (v *pageRequest) showContact(f *ui.Form) error {
	file, err := v.file()
	if err != nil {
		return err
	}
	c, found := domain.First(file.Contacts, func(c familytracing.Contact) bool { return c.ID == v.Part("matter") })
	if !found {
		return domain.NotFound.Because("this contact has ended")
	}
	details := file.Draft.Details
	if notice, up := domain.First(noticesUp(file), func(n familytracing.Notice) bool { return c.Slip != nil && n.Kind != c.Slip.Kind }); up {
		details, file.Phone = notice.Details, notice.Phone
	}
	ui.Fill(f, familytracing.Agreement{Details: details, Phone: file.Phone})
	ui.Fill(f, familytracing.Reunion{Day: v.Today()})
	if c.State == familytracing.Joined {
		f.Action = v.path(c.ID, "bertemu")
	}
	return v.Show(ui.PageProps{Title: v.T("tracing.contact"), Head: v.contactTitle(c), Lead: v.contactWhat(c), Form: f}, contactBody(v, f, file, c))
}

func (v *pageRequest) agree() error {
	f := v.Form()
	c, err := v.Tracing.Agree(v.Ctx, v.By, v.caseID(), v.Part("matter"), ui.Read[familytracing.Agreement](f))
	if err != nil {
		return v.ShowFaults(f, err, v.showContact)
	}
	return v.Done(v.path(c.ID), v.T("tracing.agree.done"))
}

func (v *pageRequest) reunite() error {
	f := v.Form()
	if err := v.Tracing.Reunite(v.Ctx, v.By, v.caseID(), v.Part("matter"), ui.Read[familytracing.Reunion](f)); err != nil {
		return v.ShowFaults(f, err, v.showContact)
	}
	return v.Done(v.path(), v.T("tracing.reunion.done"))
}

func (v *pageRequest) end() error {
	return v.pressed(v.Tracing.End(v.Ctx, v.By, v.caseID(), v.Part("matter")), v.T("tracing.end.done"))
}
