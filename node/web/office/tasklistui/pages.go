// Package tasklistui serves each user's task list (Hari ini) and the forms for field visits.
package tasklistui

import (
	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/parts/healthparts"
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
	Tasks     *tasklist.Index
	Directory *directory.Directory
	Letters   *letter.Service
	Registers *registers.Service
	Fieldwork *fieldwork.Service // nil on a site without field work
	Admin     healthparts.Console
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	fieldVisitRoutes(r)
	todayRoutes(r)
	expiryRoutes(r)
	return r.Section()
}
