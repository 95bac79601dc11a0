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

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	forms     *caseload.Forms
	care      *caseload.Care
	people    *access.Privacy
	waits     *tasklist.Index
	handoffs  referral.Service
	directory *directory.Directory
	letters   *letter.Service
	proposals *programme.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	forms *caseload.Forms,
	care *caseload.Care,
	people *access.Privacy,
	waits *tasklist.Index,
	handoffs referral.Service,
	directory *directory.Directory,
	letters *letter.Service,
	proposals *programme.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, forms, care, people, waits, handoffs, directory, letters, proposals}
	})
	assistRoutes(r)
	careRoutes(r)
	incidentRoutes(r)
	return r.Section()
}
