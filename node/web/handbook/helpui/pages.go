// Package helpui serves the handbook, the glossary and the list of laws.
package helpui

import (
	"serasi/node/cases/letter"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	Deps
}

type router = web.Router[*visit]

// Deps are what these pages need.
type Deps struct {
	Intake  *partnerintake.Register
	Letters *letter.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit { return &visit{Visit: v, Deps: d} })
	helpRoutes(r)
	return r.Section()
}
