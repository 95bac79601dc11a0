// Package casefile serves the summary and documents tabs of a case: stages, notes, identity, danger,
// death and duplicates. It also has the duty roster and the confidential groups.
package casefile

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/directory"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/programme"
	"serasi/node/report"
	"serasi/node/waits"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	forms     *caseload.Forms
	care      *caseload.Care
	people    *access.Privacy
	waits     *waits.Index
	directory *directory.Directory
	partners  *partner.Register
	letters   *letter.Service
	proposals *programme.Service
	reports   *report.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	forms *caseload.Forms,
	care *caseload.Care,
	people *access.Privacy,
	waits *waits.Index,
	directory *directory.Directory,
	partners *partner.Register,
	letters *letter.Service,
	proposals *programme.Service,
	reports *report.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, forms, care, people, waits, directory, partners, letters, proposals, reports}
	})
	caseRoutes(r)
	dangerRoutes(r)
	doubleRoutes(r)
	dutyRoutes(r)
	retractionRoutes(r)
	return r.Section()
}
