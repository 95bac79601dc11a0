// Package importexportui serves the pages that import tables, and that export a case or a register.
package importexportui

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/office/importexport"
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
	Cases   *caseload.Cases
	Privacy *privacy.Service
	Imports *importexport.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	importRoutes(r)
	return r.Section()
}
