// Package replaced serves the page that lists the work which a restore has left behind, on the old server or the restored one.
package replaced

import (
	"context"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const path = "/server-lama"

// Lister lists that work. It asks for permission itself.
type Lister interface {
	LeftBehind(ctx context.Context, by casework.Actor, since casework.Day) (access.LeftBehind, error)
}

// Pages returns the page of a replaced server alone.
//
// Deprecated: use [PagesWith].
func Pages(work Lister) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit { return &visit{Visit: v, work: work} })
	r.Page("GET "+path, (*visit).show, "getLeftBehind", casework.Oversee)
	return r.Section()
}

// visit is a request, with the service that the page uses.
type visit struct {
	*web.Visit
	work    Lister
	missing MissingWork
}

func (v *visit) show() error {
	left, err := v.work.LeftBehind(v.Ctx, v.By, casework.Day(v.Query("sejak")))
	p := ui.PageProps{Title: v.T("replaced.title"), Lead: v.T("replaced.not")}
	if left.Replaced {
		p.Lead = v.T("replaced.lead")
	}
	return v.Present(err, p, body(v, left))
}

func (v *visit) period(since casework.Day) string {
	if since == "" {
		return v.T("replaced.all")
	}
	return v.T("replaced.since", "day", v.Day(since))
}

func (v *visit) line(work access.LeftWork) ui.LineProps {
	var acts []string
	for _, act := range work.Acts {
		acts = append(acts, words.Code(v.Ctx, "act", act))
	}
	p := ui.LineProps{What: strings.Join(acts, ", "), When: words.Time(v.Ctx, work.Last)}
	if work.Case != "" {
		p.Href = "/kasus/" + string(work.Case)
	}
	if work.Case != "" && v.May(casework.Export) {
		p.Act = ui.GoTo(p.Href+"/arsip", v.T("replaced.archive"))
	}
	return p
}
