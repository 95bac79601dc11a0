// Package partners serves the register of partners, what they send, and their own pages at the public port.
package partners

import (
	"serasi/node/caseload"
	"serasi/node/directory"
	"serasi/node/district"
	"serasi/node/exchange"
	"serasi/node/partner"
	"serasi/node/request"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	directory *directory.Directory
	partners  *partner.Register
	district  *district.Register
	requests  *request.Service
	exchange  *exchange.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(
	cases *caseload.Cases,
	directory *directory.Directory,
	partners *partner.Register,
	district *district.Register,
	requests *request.Service,
	exchange *exchange.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, directory, partners, district, requests, exchange}
	})
	partnerRoutes(r)
	return r.Section()
}
