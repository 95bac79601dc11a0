// Package frontdeskui serves the counter and its queue, intake, and the list and search of cases.
package frontdeskui

import (
	"serasi/node/cases/caseload"
	"serasi/node/office/frontdesk"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	forms     *caseload.Forms
	waits     *tasklist.Index
	directory *directory.Directory
	partners  *partner.Register
	requests  *publicrequest.Service
	counter   *frontdesk.Service
	reports   *report.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	forms *caseload.Forms,
	waits *tasklist.Index,
	directory *directory.Directory,
	partners *partner.Register,
	requests *publicrequest.Service,
	counter *frontdesk.Service,
	reports *report.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, forms, waits, directory, partners, requests, counter, reports}
	})
	counterRoutes(r)
	assignRoutes(r)
	intakeRoutes(r)
	return r.Section()
}
