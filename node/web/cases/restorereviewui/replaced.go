// Package restorereviewui serves the page that lists the work which a restore has left behind, on the old server or the restored one.
package restorereviewui

import (
	"context"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

const path = "/server-lama"

// Lister lists that work. It asks for permission itself.
type Lister interface {
	LeftBehind(ctx context.Context, by domain.Actor, since domain.Day) (access.LeftBehind, error)
}

// pageRequest is a request, with the service that the page uses.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func (v *pageRequest) show() error {
	left, err := v.Work.LeftBehind(v.Ctx, v.By, domain.Day(v.Query("sejak")))
	p := ui.PageProps{Title: v.T("replaced.title"), Lead: v.T("replaced.not")}
	if left.Replaced {
		p.Lead = v.T("replaced.lead")
	}
	return v.Present(err, p, body(v, left))
}

func (v *pageRequest) period(since domain.Day) string {
	if since == "" {
		return v.T("replaced.all")
	}
	return v.T("replaced.since", "day", v.Day(since))
}

func (v *pageRequest) line(work access.LeftWork) ui.LineProps {
	var acts []string
	for _, act := range work.Acts {
		acts = append(acts, i18n.Code(v.Ctx, "act", act))
	}
	p := ui.LineProps{What: strings.Join(acts, ", "), When: i18n.Time(v.Ctx, work.Last)}
	if work.Case != "" {
		p.Href = "/kasus/" + string(work.Case)
	}
	if work.Case != "" && v.May(domain.Export) {
		p.Act = ui.GoTo(p.Href+"/arsip", v.T("replaced.archive"))
	}
	return p
}
