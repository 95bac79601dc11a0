// Package familyui serves the people tab of a case: relatives, household, team and the family's codes.
package familyui

import (
	"serasi/node/cases/caseload"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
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
	Cases    *caseload.Cases
	Care     *caseload.Care
	Accounts *access.Accounts
	Partners *partner.Register
	Requests *publicrequest.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	familyRoutes(r)
	return r.Section()
}
