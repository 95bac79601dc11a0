// Package casefileui serves the summary and documents tabs of a case: stages, notes, identity, danger,
// death and duplicates. It also has the duty roster and the confidential groups.
package casefileui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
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
	Forms      *caseload.Forms
	Care       *caseload.Care
	Accounts   *access.Accounts
	Tasks      *tasklist.Index
	Directory  *directory.Directory
	Partners   *partner.Register
	Letters    *letter.Service
	Programmes *programme.Service
	Registers  *registers.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	caseRoutes(r)
	dangerRoutes(r)
	doubleRoutes(r)
	dutyRoutes(r)
	retractionRoutes(r)
	return r.Section()
}
