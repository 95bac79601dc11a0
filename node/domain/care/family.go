package care

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// OthersInFamily returns one entry for each member of a family on a day, up to a limit, without the
// person of the case. The residents of a community are no family.
func OthersInFamily(day domain.Day, p domain.Person, members []Record[HouseholdMember], limit int) []HouseholdMember {
	var family []HouseholdMember
	for _, r := range members {
		m := r.Data
		if m.BelongsOn(day) && m.Role != roleResident && !slices.ContainsFunc(family, m.isSameAs) {
			family = append(family, slices.Repeat([]HouseholdMember{m}, min(max(m.Persons, 1), limit+1))...)
		}
	}
	// Staff may list the person by name, as the head under another spelling, or not at all.
	self := slices.IndexFunc(family, func(m HouseholdMember) bool { return strings.EqualFold(strings.TrimSpace(m.Name), p.Name()) })
	if self < 0 {
		otherSex := map[string]string{"L": "P", "P": "L"}[p.Value(domain.DetailSex)]
		self = slices.IndexFunc(family, func(m HouseholdMember) bool { return m.Role == "head" && (m.Sex == "" || m.Sex != otherSex) })
	}
	if self >= 0 {
		family = slices.Delete(family, self, self+1)
	}
	return family[:min(len(family), limit)]
}

// Beds returns the person's bed, and then those of their family.
func (s Stay) Beds() []ID { return append([]ID{s.Bed}, s.FamilyBeds...) }

// FurtherBeds returns the beds that a asks for the person's family.
func (a Admission) FurtherBeds() []ID {
	if a.FamilyBeds == nil {
		return nil
	}
	return *a.FamilyBeds
}
