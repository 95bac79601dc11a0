package caseparts

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/parts/sliceutil"
)

// CarerKinds says what a carer at another balai is to the child.
func CarerKinds(v *web.PageRequest, c referral.DistantCarer) string {
	return strings.Join(sliceutil.Map(c.Kinds, func(kind string) string { return v.T("family.kind." + kind) }), ", ")
}

// CarerPlace says where a carer is served, and since when that is known.
func CarerPlace(v *web.PageRequest, c referral.DistantCarer) string {
	if c.Balai == "" {
		return v.T("carer.moved")
	}
	return v.T("carer.at", "balai", v.SpokenBalai(c.Balai), "day", v.Day(domain.DayOf(c.Confirmed.In(v.Zone))))
}
