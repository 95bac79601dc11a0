// Package handoffui serves the pages that refer a person to another balai or a partner, and that
// answer and follow a handoff.
package handoffui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	care      *caseload.Care
	waits     *tasklist.Index
	handoffs  Handoffs
	directory *directory.Directory
	partners  *partner.Register
	letters   *letter.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	care *caseload.Care,
	waits *tasklist.Index,
	handoffs Handoffs,
	directory *directory.Directory,
	partners *partner.Register,
	letters *letter.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, care, waits, handoffs, directory, partners, letters}
	})
	handoffRoutes(r)
	inquiryRoutes(r)
	return r.Section()
}
