package caseload

import (
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

var readMembers = recordReader(table.Members, func(c *care.Care) *[]care.Record[care.HouseholdMember] { return &c.Members })

func (cs *Cases) memberSheet() care.Sheet[care.HouseholdMember] {
	s := newSheet(cs, table.Members, care.PartMembers, dated("since", func(m *care.HouseholdMember) casework.Day { return m.Since }))
	s.followsCustody = true
	return s
}

// members takes the newer version of each member that comes with a case. While this balai is
// responsible for the case, a sender changes only what it wrote itself.
func (m *merger) members(list []care.Record[care.HouseholdMember]) error {
	if m.was.State != casework.HandedOver && m.was.State != casework.Arriving {
		return mergeRecords(m, table.Members, list)
	}
	for _, r := range list {
		var have care.Record[care.HouseholdMember]
		if found, err := m.tx.Get(table.Members, string(m.c.ID), string(r.ID), &have); err != nil {
			return err
		} else if found && have.Version >= r.Version {
			continue
		}
		r.Case, r.Balai, m.added = m.c.ID, m.origin(r.Balai), true
		if err := put(m.tx, table.Members, m.c.ID, string(r.ID), r); err != nil {
			return err
		}
	}
	return nil
}
