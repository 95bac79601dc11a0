package restorereviewui

import (
	"context"
	"slices"

	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// MissingWork lists what a restore or a repair has left for staff. Its methods ask for permission themselves.
type MissingWork interface {
	List(ctx context.Context, by domain.Actor) (restorereview.MissingWork, error)
	Finish(ctx context.Context, by domain.Actor, id string) error
	ConfirmCheck(ctx context.Context, by domain.Actor, id domain.CaseID) error
	DestroyFolder(ctx context.Context, by domain.Actor, name string) error
}

// Deps are what these pages need.
type Deps struct {
	Work                Lister
	MissingWork         MissingWork
	ContinueWhileBehind func(context.Context, domain.Actor) error
}

// Pages returns the page, and its forms.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+path, (*pageRequest).showMissing, "getMissingWork getLeftBehind", domain.ReadStatus)
	r.Page("POST "+path+"/lanjut", func(v *pageRequest) error {
		return v.Pressed(d.ContinueWhileBehind(v.Ctx, v.By), path, v.T("missing.wenton"))
	}, "goOnWhileBehind", access.ChooseKeepers)
	r.Page("POST "+path+"/selesai", func(v *pageRequest) error {
		return v.Pressed(d.MissingWork.Finish(v.Ctx, v.By, v.Form().Value("butir")), path, v.T("missing.finished"))
	}, "finishSetAside", domain.WriteCase, domain.Assign)
	r.Page("POST "+path+"/periksa", (*pageRequest).confirmCheck, "confirmRepairCheck", domain.WriteCase, domain.Assign)
	r.Page("POST "+path+"/musnahkan", func(v *pageRequest) error {
		return v.Pressed(d.MissingWork.DestroyFolder(v.Ctx, v.By, v.Form().Value("folder")), path, v.T("missing.destroyed"))
	}, "destroyFormerFolder", access.ChooseKeepers)
	return r.Section()
}

func (v *pageRequest) confirmCheck() error {
	id := v.Form().Value("kasus")
	switch {
	case domain.IsID(id):
		return v.Pressed(v.MissingWork.ConfirmCheck(v.Ctx, v.By, domain.CaseID(id)), path, v.T("missing.checked"))
	case v.May(domain.FollowUp):
		return domain.NotFound.Because("there is no such record")
	}
	return domain.Forbidden.Because("your role may not do this")
}

func (v *pageRequest) showMissing() error {
	if v.By.Replaced {
		return v.show()
	}
	m, err := v.MissingWork.List(v.Ctx, v.By)
	p := ui.PageProps{Title: v.T("missing.title")}
	if m.Behind == nil && len(m.Gaps)+len(m.SetAside)+len(m.Unchecked)+len(m.Folders) == 0 {
		p.Lead = v.T("replaced.not")
	}
	if only := v.Query("butir"); only != "" { // a task leads to its own item
		m.SetAside = slices.DeleteFunc(m.SetAside, func(item restorereview.SetAsideItem) bool { return item.ID != only })
		m.Unchecked = slices.DeleteFunc(m.Unchecked, func(u restorereview.UncheckedCase) bool { return string(u.Case) != only })
	}
	if only := v.Query("folder"); only != "" {
		m.Folders = slices.DeleteFunc(m.Folders, func(f restorereview.FormerFolder) bool { return f.Name != only })
		m.SetAside = slices.DeleteFunc(m.SetAside, func(item restorereview.SetAsideItem) bool { return item.Folder != only })
		m.Unchecked, m.Gaps = nil, nil
	}
	return v.Present(err, p, missingBody(v, m))
}

func (v *pageRequest) span(gap restorestate.Gap) string {
	if gap.From.IsZero() {
		return v.T("missing.span.open", "to", i18n.Time(v.Ctx, gap.To))
	}
	return v.T("missing.span", "from", i18n.Time(v.Ctx, gap.From), "to", i18n.Time(v.Ctx, gap.To))
}

func (v *pageRequest) entryTitle(item restorereview.SetAsideItem, e restorestate.SetAsideEntry) string {
	switch {
	case item.Case == "":
		return v.Code("act", e.Kind)
	case v.HasText("retract.kind." + e.Kind):
		return v.Code("retract.kind", e.Kind)
	case v.HasText("missing.kind." + e.Kind):
		return v.Code("missing.kind", e.Kind)
	}
	return v.T("missing.kind.other")
}

func (v *pageRequest) entryLine(e restorestate.SetAsideEntry) ui.LineProps {
	p := ui.LineProps{What: e.Text, When: i18n.Time(v.Ctx, e.At), WhenNote: v.AuthorName(e.By, e.At), TagKind: ui.Wait}
	switch {
	case e.Code == "":
	case e.Kind == "rounds":
		p.Tag = v.Code("dose.state", e.Code)
	case e.Kind == "dangers":
		p.Tag = v.DangerWords([]danger.Kind{danger.Kind(e.Code)})
	default:
		p.Tag = v.Code("missing.code", e.Code)
	}
	return p
}

// folderContents says what would be lost with a former folder.
func (v *pageRequest) folderContents(f restorereview.FormerFolder) string {
	waiting, read := v.T("missing.folder.done"), v.T("missing.folder.read")
	if f.Open > 0 {
		waiting = v.T("missing.folder.keep", "count", f.Open)
	}
	if f.Incomplete {
		read = v.T("missing.folder.unread")
	}
	return i18n.Sentences(waiting, read)
}

func (v *pageRequest) folderState(f restorereview.FormerFolder) string {
	switch {
	case f.Outside:
		return v.T("missing.folder.outside")
	case f.Confirmed:
		return v.T("missing.folder.confirmed")
	case f.AwaitsHead:
		return v.T("missing.folder.awaits")
	}
	return v.T("missing.folder.untested")
}

func casePath(item restorereview.SetAsideItem) string {
	if item.OnlyCare {
		return "/dampingan/" + string(item.Case)
	}
	return "/kasus/" + string(item.Case)
}
