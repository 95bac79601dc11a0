// Package partnerui serves the register of partners, what they send, and their own pages at the public port.
package partnerui

import (
	"serasi/node/cases/caseload"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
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
	Directory *directory.Directory
	Partners  *partner.Register
	Intake    *partnerintake.StaffService
	Requests  *publicrequest.Service
	Imports   *importexport.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	partnerRoutes(r)
	return r.Section()
}
