// Package assessmentui serves the pages on which forms are filled in and signed, and the form library.
package assessmentui

import (
	"serasi/node/cases/caseload"
	"serasi/node/platform/access"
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
	Cases    *caseload.Cases
	Forms    *caseload.Forms
	Care     *caseload.Care
	Accounts *access.Accounts
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	formRoutes(r)
	sectionRequestRoutes(r)
	return r.Section()
}
