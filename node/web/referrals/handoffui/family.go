package handoffui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain/referral"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
)

func hasChildOrCarer(h referral.Handoff) bool {
	return slices.ContainsFunc(h.Family, func(m referral.FamilyMember) bool { return m.ChildAndCarer })
}

// separates reports whether one of some acts would part a child from their carer.
func separates(h referral.Handoff, acts ...string) bool {
	return slices.ContainsFunc(h.Family, func(m referral.FamilyMember) bool { return slices.ContainsFunc(acts, m.SeparatedBy) })
}

// separationName is the field for the reason. Each answer has its own, because they stand on one page.
func separationName(slug string) string {
	if answer := answerOf[slug]; answer != "" {
		return "pisah-" + answer
	}
	return "separation"
}

func (v *pageRequest) relativeWords(m referral.FamilyMember) string {
	kinds := sliceutil.Map(m.Kinds, func(kind string) string { return v.T("family.kind." + kind) })
	return strings.Join(kinds, ", ") + ": " + format.JoinNonEmpty(m.Initials, v.OfferedAge(m.AgeBand, m.AgeEstimate), m.Number)
}

// householdWords is empty unless h is about a family that is one case.
func (v *pageRequest) householdWords(h referral.Handoff) string {
	if h.Summary == nil || len(h.Summary.Household) == 0 {
		return ""
	}
	people := sliceutil.Map(h.Summary.People(), func(s referral.Summary) string { return cmp.Or(v.sexAndBand(s), "?") })
	return v.T("group.household", "count", len(people), "people", strings.Join(people, "; "))
}

// togetherLink leads to the page that takes the next step of h for the whole group, or else for the family.
func (v *pageRequest) togetherLink(h referral.Handoff) (href, label string) {
	id := h.Group
	movesToo := func(m referral.FamilyMember) bool { return m.Handoff != "" && m.Prospect != referral.Staying }
	if id == "" && slices.ContainsFunc(h.Family, movesToo) {
		id = string(h.ID)
	}
	for _, phase := range groupPhases {
		if id != "" && (groupRow{Handoff: h}).isOpenFor(phase) {
			return groupPath(id, phase), v.T("group.open." + string(phase))
		}
	}
	return "", ""
}
