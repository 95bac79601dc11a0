// Package clusterui serves the IT admin's pages: cluster health, members, the ledger's time, the
// audit trail, backups and the certificate.
package clusterui

import (
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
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
	Accounts     *access.Accounts
	Admin        healthparts.Console
	OpenHandoffs referral.OpenLister // may be nil
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	certificateRoutes(r)
	consoleRoutes(r)
	return r.Section()
}
