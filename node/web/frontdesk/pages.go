// Package frontdesk serves the counter and its queue, intake, and the list and search of cases.
package frontdesk

import (
	"serasi/node/caseload"
	"serasi/node/counter"
	"serasi/node/directory"
	"serasi/node/partner"
	"serasi/node/report"
	"serasi/node/request"
	"serasi/node/waits"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	forms     *caseload.Forms
	waits     *waits.Index
	directory *directory.Directory
	partners  *partner.Register
	requests  *request.Service
	counter   *counter.Service
	reports   *report.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	forms *caseload.Forms,
	waits *waits.Index,
	directory *directory.Directory,
	partners *partner.Register,
	requests *request.Service,
	counter *counter.Service,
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
