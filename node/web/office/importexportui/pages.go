// Package importexportui serves the pages that import tables, and that export a case or a register.
package importexportui

import (
	"serasi/node/cases/caseload"
	"serasi/node/office/importexport"
	"serasi/node/platform/access"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases    *caseload.Cases
	people   *access.Privacy
	exchange *importexport.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(cases *caseload.Cases, people *access.Privacy, exchange *importexport.Service) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, people, exchange}
	})
	importRoutes(r)
	return r.Section()
}
