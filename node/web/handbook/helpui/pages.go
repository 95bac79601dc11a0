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
	district *partnerintake.Register
	letters  *letter.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(district *partnerintake.Register, letters *letter.Service) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, district, letters}
	})
	helpRoutes(r)
	return r.Section()
}
