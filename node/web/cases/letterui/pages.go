// Package letterui serves the pages that draft, sign and verify letters, and proposals for programmes.
package letterui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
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
	Care       *caseload.Care
	Accounts   *access.Accounts
	Tasks      *tasklist.Index
	Handoffs   referral.Service
	Partners   *partner.Register
	Letters    *letter.Service
	Programmes *programme.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	letterRoutes(r)
	proposalRoutes(r)
	return r.Section()
}
