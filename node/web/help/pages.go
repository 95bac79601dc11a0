// Package help serves the handbook, the glossary and the list of laws.
package help

import (
	"serasi/node/district"
	"serasi/node/letter"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	district *district.Register
	letters  *letter.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(district *district.Register, letters *letter.Service) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, district, letters}
	})
	helpRoutes(r)
	return r.Section()
}
