// Package helpui serves the handbook, the glossary and the list of laws.
package helpui

import (
	"serasi/node/cases/letter"
	"serasi/node/referrals/partnerintake"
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
	Intake  *partnerintake.StaffService
	Letters *letter.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	helpRoutes(r)
	return r.Section()
}
