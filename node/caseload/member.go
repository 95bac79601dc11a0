package caseload

import (
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

func (cs *Cases) memberSheet() care.Sheet[care.HouseholdMember] {
	return newSheet(cs, table.Members, care.PartMembers, dated("since", func(m *care.HouseholdMember) casework.Day { return m.Since }))
}
