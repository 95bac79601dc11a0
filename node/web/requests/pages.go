// Package requests serves the inbox, and the pages on which the public sends requests and complaints and staff answer them.
package requests

import (
	"serasi/node/caseload"
	"serasi/node/casework/referral"
	"serasi/node/directory"
	"serasi/node/district"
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
	waits     *waits.Index
	handoffs  referral.Service
	directory *directory.Directory
	partners  *partner.Register
	district  *district.Register
	requests  *request.Service
	reports   *report.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	waits *waits.Index,
	handoffs referral.Service,
	directory *directory.Directory,
	partners *partner.Register,
	district *district.Register,
	requests *request.Service,
	reports *report.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, waits, handoffs, directory, partners, district, requests, reports}
	})
	inboxRoutes(r)
	publicRequestRoutes(r)
	return r.Section()
}
