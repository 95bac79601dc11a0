// Package publicrequestui serves the inbox, and the pages on which the public sends requests and complaints and staff answer them.
package publicrequestui

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain/referral"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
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
	Tasks     *tasklist.Index
	Handoffs  referral.Service
	Directory *directory.Directory
	Partners  *partner.Register
	Intake    *partnerintake.StaffService
	Requests  *publicrequest.Service
	Registers *registers.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	inboxRoutes(r)
	publicRequestRoutes(r)
	return r.Section()
}
