// Package workshopui serves the pages of assistive devices and courses.
package workshopui

import (
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/referrals/directory"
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
	Cases     *caseload.Cases
	Care      *caseload.Care
	Directory *directory.Directory
	Workshop  *workshop.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	courseRoutes(r)
	workshopRoutes(r)
	return r.Section()
}
