// Package directoryui serves the directory of balai, and this balai's own profile and public page.
package directoryui

import (
	"serasi/node/office/publicrequest"
	"serasi/node/referrals/directory"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	directory *directory.Directory
	requests  *publicrequest.Service
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(directory *directory.Directory, requests *publicrequest.Service) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, directory, requests}
	})
	directoryRoutes(r)
	return r.Section()
}
