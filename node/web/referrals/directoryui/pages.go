// Package directoryui serves the directory of balai, and this balai's own profile and public page.
package directoryui

import (
	"serasi/node/office/publicrequest"
	"serasi/node/referrals/directory"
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
	Directory *directory.Directory
	Requests  *publicrequest.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	directoryRoutes(r)
	return r.Section()
}
