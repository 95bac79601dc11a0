// Package publicrequestui serves the inbox, and the pages on which the public sends requests and complaints and staff answer them.
package publicrequestui

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain/referral"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases     *caseload.Cases
	waits     *tasklist.Index
	handoffs  referral.Service
	directory *directory.Directory
	partners  *partner.Register
	district  *partnerintake.Register
	requests  *publicrequest.Service
	registers *registers.Service
}

type router = web.Router[*visit]

// Deps are what these pages need.
type Deps struct {
	Cases     *caseload.Cases
	Tasks     *tasklist.Index
	Handoffs  referral.Service
	Directory *directory.Directory
	Partners  *partner.Register
	Intake    *partnerintake.Register
	Requests  *publicrequest.Service
	Registers *registers.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{
			Visit:     v,
			cases:     d.Cases,
			waits:     d.Tasks,
			handoffs:  d.Handoffs,
			directory: d.Directory,
			partners:  d.Partners,
			district:  d.Intake,
			requests:  d.Requests,
			registers: d.Registers,
		}
	})
	inboxRoutes(r)
	publicRequestRoutes(r)
	return r.Section()
}
