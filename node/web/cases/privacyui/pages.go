// Package privacyui serves the pages of data protection: consent, access to a case, data subject
// requests, erasure and breaches.
package privacyui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/privacy"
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
	Cases      *caseload.Cases
	Accounts   *access.Accounts
	Privacy    *privacy.Service
	Partners   *partner.Register
	DataRights *datarights.Service // nil: the site has no other balai or partner to notify
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	caseAccessRoutes(r)
	consentRoutes(r)
	privacyRoutes(r)
	requestRoutes(r)
	basisRoutes(r)
	return r.Section()
}
