package caseparts

import (
	"serasi/node/domain"
	"serasi/node/web"
)

// WhereWords say at which other balai the case of a card is. They are empty if the reader may not know.
func WhereWords(v *web.PageRequest, c domain.Card) string {
	if c.MovedOn && c.To == "" {
		return v.T("find.movedon")
	}
	return v.TOf("find.to", "balai", v.SpokenBalai(c.To))
}
