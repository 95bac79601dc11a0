package web

import (
	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/web/ui"
)

// noticesPath is the board of package notices, which has the pages of tracing. Here are only the ways to them.
const noticesPath = "/telusur"

// ShowAmongOthers is Show for a page of the section Balai lain.
func (v Visit) ShowAmongOthers(p ui.PageProps, body templ.Component) error {
	return v.v.showAmongOthers(p, body)
}

// mayBeTraced reports whether to offer a question to other balai: the case is open, and nobody has seen a paper with a NIK.
func mayBeTraced(c casework.Case, p casework.Person) bool {
	nik, _ := p.Current(casework.ClaimNIK)
	return c.State == casework.Open && !standing.LooksSecret(c) && nik.Standing != casework.Verified && nik.Standing != casework.Documented
}
