package caseparts

import (
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// MayBeTraced reports whether to offer a question to other balai: the case is open, and nobody has seen a paper with a NIK.
func MayBeTraced(c domain.Case, p domain.Person) bool {
	nik, _ := p.Current(domain.DetailNIK)
	return c.State == domain.Open && !disclosure.LooksSecret(c) && nik.Standing != domain.Verified && nik.Standing != domain.Documented
}
