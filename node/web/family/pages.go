// Package family serves the people tab of a case: relatives, household, team and the family's codes.
package family

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/partner"
	"serasi/node/request"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases    *caseload.Cases
	care     *caseload.Care
	people   *access.Privacy
	partners *partner.Register
	requests *request.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	care *caseload.Care,
	people *access.Privacy,
	partners *partner.Register,
	requests *request.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, care, people, partners, requests}
	})
	familyRoutes(r)
	return r.Section()
}
