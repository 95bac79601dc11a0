// Package partnerui serves the register of partners, what they send, and their own pages at the public port.
package partnerui

import (
	"serasi/node/cases/caseload"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	directory *directory.Directory
	partners  *partner.Register
	district  *partnerintake.Register
	requests  *publicrequest.Service
	exchange  *importexport.Service
}

type router = web.Router[*visit]

// Deps are what these pages need.
type Deps struct {
	Cases     *caseload.Cases
	Directory *directory.Directory
	Partners  *partner.Register
	Intake    *partnerintake.Register
	Requests  *publicrequest.Service
	Imports   *importexport.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{
			Visit:     v,
			cases:     d.Cases,
			directory: d.Directory,
			partners:  d.Partners,
			district:  d.Intake,
			requests:  d.Requests,
			exchange:  d.Imports,
		}
	})
	partnerRoutes(r)
	return r.Section()
}
