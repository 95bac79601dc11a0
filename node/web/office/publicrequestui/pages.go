// Package publicrequestui serves the inbox, and the pages on which the public sends requests and complaints and staff answer them.
package publicrequestui

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain/referral"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	waits     *tasklist.Index
	handoffs  referral.Service
	directory *directory.Directory
	partners  *partner.Register
	district  *partnerintake.Register
	requests  *publicrequest.Service
	reports   *report.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	waits *tasklist.Index,
	handoffs referral.Service,
	directory *directory.Directory,
	partners *partner.Register,
	district *partnerintake.Register,
	requests *publicrequest.Service,
	reports *report.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, waits, handoffs, directory, partners, district, requests, reports}
	})
	inboxRoutes(r)
	publicRequestRoutes(r)
	return r.Section()
}
