package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

func (cs *Cases) memberSheet() care.Sheet[care.HouseholdMember] {
	return newSheet(cs, table.Members, care.PartMembers, dated("since", func(m *care.HouseholdMember) domain.Day { return m.Since }))
}
