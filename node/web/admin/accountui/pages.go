// Package accountui serves the pages of staff accounts: one's own account, user administration,
// confirmations by a second person, and the review of access after a restore.
package accountui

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
	Accounts *access.Accounts
	Sessions *access.Sessions
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	accountRoutes(r)
	reviewRoutes(r)
	unitRoutes(r)
	userRoutes(r)
	return r.Section()
}
