package care

import (
	"slices"
	"strings"
)

// What may be wrong with a member of a household. People are asked, and not refused.
const (
	DoubtTwice      = "twice"       // somebody of this name and year belongs to it already
	DoubtSecondHead = "second head" // it has a head already
)

// DoubtAmong returns what speaks against m beside the other members, or "".
func (m HouseholdMember) DoubtAmong(others []HouseholdMember) string {
	others = slices.DeleteFunc(slices.Clone(others), func(o HouseholdMember) bool { return !m.BelongsOn(o.Since) && !o.BelongsOn(m.Since) })
	switch {
	case slices.ContainsFunc(others, m.isSameAs):
		return DoubtTwice
	case m.Role == "head" && slices.ContainsFunc(others, func(o HouseholdMember) bool { return o.Role == m.Role }):
		return DoubtSecondHead
	}
	return ""
}

// isSameAs needs a year of birth, or in a family the same role: a community has many of one name.
func (m HouseholdMember) isSameAs(o HouseholdMember) bool {
	name := func(m HouseholdMember) string { return strings.ToLower(strings.Join(strings.Fields(m.Name), " ")) }
	return m.Persons <= 1 && o.Persons <= 1 && m.Born == o.Born && (m.Sex == "" || o.Sex == "" || m.Sex == o.Sex) &&
		(m.Born != 0 || m.Role == o.Role && m.Role != roleResident) && name(m) == name(o)
}
