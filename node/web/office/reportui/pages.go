// Package reportui serves the monthly report, and the registers of staff and complaints.
package reportui

import (
	"serasi/node/office/registers"
	"serasi/node/office/report"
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
	Accounts  *access.Accounts
	Reports   *report.Service
	Registers *registers.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	reportRoutes(r)
	return r.Section()
}
