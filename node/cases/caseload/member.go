package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
)

func (cs *Cases) memberSheet() care.Sheet[care.HouseholdMember] {
	return newSheet(cs, care.MembersTable, care.PartMembers, dated("since", func(m *care.HouseholdMember) domain.Day { return m.Since }))
}
