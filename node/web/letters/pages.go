// Package letters serves the pages that draft, sign and verify letters, and proposals for programmes.
package letters

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework/referral"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/programme"
	"serasi/node/waits"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	care      *caseload.Care
	people    *access.Privacy
	waits     *waits.Index
	handoffs  referral.Service
	partners  *partner.Register
	letters   *letter.Service
	proposals *programme.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	care *caseload.Care,
	people *access.Privacy,
	waits *waits.Index,
	handoffs referral.Service,
	partners *partner.Register,
	letters *letter.Service,
	proposals *programme.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, care, people, waits, handoffs, partners, letters, proposals}
	})
	letterRoutes(r)
	proposalRoutes(r)
	return r.Section()
}
