package tasklistui

import (
	"serasi/node/domain"
	"serasi/node/platform/expiry"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func expiryRoutes(r router) {
	r.Page("GET /masa-berlaku", (*pageRequest).expiriesPage, "listExpiries", domain.ReadStatus)
	r.Setting("/masa-berlaku", (*pageRequest).expiriesState)
}

func (v *pageRequest) expiriesPage() error {
	all, err := v.Tasks.Expiries(v.Ctx, v.By)
	page, rest := parts.PageOf(v.PageRequest, all, func(e expiry.Expiry) string { return string(e.Kind) + e.ID })
	return v.Present(err, ui.PageProps{Title: v.T("expiry.title"), Lead: v.T("expiry.lead")}, expiriesBody(v, page, rest))
}

func (v *pageRequest) needsRenewal(e expiry.Expiry) bool {
	return !e.Planned && v.Today().Until(e.LastDay) <= expiry.NoticeDays
}

func (v *pageRequest) expiryLine(e expiry.Expiry) ui.LineProps {
	if e.Kind == expiry.Grant {
		e.Detail = v.Code("secrecy", e.Detail)
	}
	line := ui.LineProps{Href: e.Path, What: i18n.Dotted(v.Code("expiry.kind", string(e.Kind)), e.Detail), When: v.Day(e.LastDay)}
	hasEnded := !v.Now().Before(e.Ends)
	switch {
	case hasEnded:
		line.WhenNote, line.Late = v.T("expiry.ended"), !e.Planned
	case e.Planned:
		line.WhenNote = v.T("expiry.planned")
	case v.needsRenewal(e):
		line.WhenNote = v.T("expiry.soon")
	}
	return line
}

func (v *pageRequest) expiriesState() (ui.Setting, error) {
	all, err := v.Tasks.Expiries(v.Ctx, v.By)
	if due := sliceutil.Count(all, v.needsRenewal); due > 0 {
		return ui.Setting{State: v.T("expiry.due", "n", due), Kind: ui.Wait}, err
	}
	return ui.Setting{State: v.T("expiry.due.none")}, err
}
