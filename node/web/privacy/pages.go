// Package privacy serves the pages of data protection: consent, access to a case, data subject
// requests, erasure and breaches.
package privacy

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/partner"
	"serasi/node/web"
	"serasi/node/wishes"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases    *caseload.Cases
	people   *access.Privacy
	partners *partner.Register
	notices  *wishes.Service // nil: the site has no other balai or partner to notify
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(cases *caseload.Cases, people *access.Privacy, partners *partner.Register, notices *wishes.Service) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, people, partners, notices}
	})
	caseAccessRoutes(r)
	consentRoutes(r)
	privacyRoutes(r)
	requestRoutes(r)
	basisRoutes(r)
	return r.Section()
}
