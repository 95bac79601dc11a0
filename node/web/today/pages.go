// Package today serves each user's task list (Hari ini) and the forms for field visits.
package today

import (
	"serasi/node/caseload"
	"serasi/node/directory"
	"serasi/node/internal/fieldwork"
	"serasi/node/letter"
	"serasi/node/report"
	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/internal/healthparts"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	care      *caseload.Care
	waits     *waits.Index
	directory *directory.Directory
	letters   *letter.Service
	reports   *report.Service
	field     *fieldwork.Service // nil on a site without field work
	console   healthparts.Console
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	care *caseload.Care,
	waits *waits.Index,
	directory *directory.Directory,
	letters *letter.Service,
	reports *report.Service,
	field *fieldwork.Service,
	console healthparts.Console,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, care, waits, directory, letters, reports, field, console}
	})
	fieldVisitRoutes(r)
	todayRoutes(r)
	expiryRoutes(r)
	return r.Section()
}
