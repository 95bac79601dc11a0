// Package careui serves the plan and services tabs of a case, and the pages of beds, medicines,
// incidents, the calendar and the assisting professions.
package careui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/programme"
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
	Cases      *caseload.Cases
	Forms      *caseload.Forms
	Care       *caseload.Care
	Accounts   *access.Accounts
	Tasks      *tasklist.Index
	Handoffs   referral.Service
	Directory  *directory.Directory
	Letters    *letter.Service
	Programmes *programme.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	arrivalRoutes(r)
	assistRoutes(r)
	careRoutes(r)
	incidentRoutes(r)
	return r.Section()
}
