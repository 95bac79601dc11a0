// Package frontdeskui serves the counter and its queue, intake, and the list and search of cases.
package frontdeskui

import (
	"serasi/node/cases/caseload"
	"serasi/node/office/caselist"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/web"
)

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

type router = web.Router[*pageRequest]

// Deps are what these pages need.
type Deps struct {
	Cases     *caseload.Cases
	Forms     *caseload.Forms
	Tasks     *tasklist.Index
	Directory *directory.Directory
	Partners  *partner.Register
	Requests  *publicrequest.Service
	FrontDesk *frontdesk.Service
	Reports   *report.Service
	Lists     *caselist.Service
	Imports   *importexport.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	counterRoutes(r)
	assignRoutes(r)
	intakeRoutes(r)
	return r.Section()
}
