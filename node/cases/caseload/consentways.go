package caseload

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
)

// AnswerWays are the ways of answering that staff choose from. Consents also take the way "guardian",
// which only repeats who answered.
var AnswerWays = []string{"spoken", copyrules.BySigns, "thumbprint", "written", "video"}

// AllWays are the ways that a program may name.
var AllWays = append([]string{copyrules.BySigns}, domain.ConsentWays...)

// NewsGivers may agree that somebody hears of a case. A relative may not: the person may be hiding from them.
var NewsGivers = []string{"person", "guardian"}

func withStoredWay(c domain.Consent) domain.Consent {
	if c.How == copyrules.BySigns {
		c.How, c.Means = "spoken", cmp.Or(c.Means, copyrules.BySigns)
	}
	return c
}
