// Package assessmentui serves the pages on which forms are filled in and signed, and the form library.
package assessmentui

import (
	"serasi/node/cases/caseload"
	"serasi/node/platform/access"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	cases  *caseload.Cases
	forms  *caseload.Forms
	care   *caseload.Care
	people *access.Privacy
}

type router = web.Router[*visit]

// Pages returns the pages of this package.
func Pages(cases *caseload.Cases, forms *caseload.Forms, care *caseload.Care, people *access.Privacy) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		return &visit{v, cases, forms, care, people}
	})
	formRoutes(r)
	sectionRequestRoutes(r)
	return r.Section()
}
