// Package nodeadmin serves the IT admin's pages: cluster health, members, the ledger's time, the
// audit trail, backups and the certificate.
package nodeadmin

import (
	"serasi/node/access"
	"serasi/node/web"
	"serasi/node/web/internal/healthparts"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	people  *access.Privacy
	console healthparts.Console
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(people *access.Privacy, console healthparts.Console) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, people, console}
	})
	certificateRoutes(r)
	consoleRoutes(r)
	return r.Section()
}
