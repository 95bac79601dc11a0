package caseload

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
)

// BySigns is an answer in signs or pictures. Older nodes refuse a way that they do not know, so a
// consent keeps it as a spoken one with that means of communication.
const BySigns = copyrules.BySigns

// AnswerWays are the ways of answering that staff choose from. Consents also take the way "guardian",
// which only repeats who answered.
var AnswerWays = []string{"spoken", BySigns, "thumbprint", "written", "video"}

// AllWays are the ways that a program may name.
var AllWays = append([]string{BySigns}, domain.ConsentWays...)

// NewsGivers may agree that somebody hears of a case. A relative may not: the person may be hiding from them.
var NewsGivers = []string{"person", "guardian"}

// WayOf says how a consent was given: one of AllWays.
func WayOf(c domain.Consent) string { return copyrules.ConsentWay(c) }

func withStoredWay(c domain.Consent) domain.Consent {
	if c.How == BySigns {
		c.How, c.Means = "spoken", cmp.Or(c.Means, BySigns)
	}
	return c
}
