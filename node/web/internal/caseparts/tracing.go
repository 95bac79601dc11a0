package caseparts

import (
	"serasi/node/casework"
	"serasi/node/casework/standing"
)

// MayBeTraced reports whether to offer a question to other balai: the case is open, and nobody has seen a paper with a NIK.
func MayBeTraced(c casework.Case, p casework.Person) bool {
	nik, _ := p.Current(casework.ClaimNIK)
	return c.State == casework.Open && !standing.LooksSecret(c) && nik.Standing != casework.Verified && nik.Standing != casework.Documented
}
