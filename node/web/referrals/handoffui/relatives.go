package handoffui

import (
	"cmp"
	"net/url"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
)

// whoStays returns the relatives who stay at this balai if the person of a case is handed over. The page
// works without them.
func (v *pageRequest) whoStays(id domain.CaseID) []caseload.Relative {
	list, err := v.Cases.StayBehind(v.Ctx, v.By, id)
	v.WarnIf(err, "a page cannot say who stays behind")
	return list
}

// familyReferralPath is the collective form for a person and their relatives.
func familyReferralPath(id domain.CaseID, relatives []caseload.Relative) string {
	cases := []string{string(id)}
	for _, r := range relatives {
		cases = append(cases, string(cmp.Or(r.Card.ID, r.Other)))
	}
	return paths.WithQuery("/rujukan/kolektif", url.Values{"kasus": cases})
}

// kinWords say all that a relative is to the person, and how old they are.
func (v *pageRequest) kinWords(r caseload.Relative) string {
	var parts []string
	for _, one := range r.Relations() {
		if caseload.InFamilyView("present", one.Until, v.Today()) {
			parts = append(parts, strings.ToLower(v.T("family.kind."+one.Kind)))
		}
	}
	return format.JoinNonEmpty(append(parts, v.YearsOld(r.Card.Age))...)
}
