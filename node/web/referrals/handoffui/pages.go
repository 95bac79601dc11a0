// Package handoffui serves the pages that refer a person to another balai or a partner, and that
// answer and follow a handoff.
package handoffui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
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
	Cases        *caseload.Cases
	Care         *caseload.Care
	Tasks        *tasklist.Index
	Handoffs     Handoffs
	Directory    *directory.Directory
	Partners     *partner.Register
	Letters      *letter.Service
	OpenHandoffs referral.OpenLister
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	handoffRoutes(r)
	inquiryRoutes(r)
	return r.Section()
}
