// Package accountui serves the pages of staff accounts: one's own account, user administration,
// confirmations by a second person, and the review of access after a restore.
package accountui

import (
	"serasi/node/cases/caseload"
	"serasi/node/platform/access"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases  *caseload.Cases
	people *access.Privacy
	logins *access.Sessions
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(cases *caseload.Cases, people *access.Privacy, logins *access.Sessions) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, people, logins}
	})
	accountRoutes(r)
	reviewRoutes(r)
	unitRoutes(r)
	userRoutes(r)
	return r.Section()
}
