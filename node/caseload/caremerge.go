package caseload

import (
	"slices"

	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// care adds the records of care that came with a case. A stay elsewhere takes
// no bed here.
func (m *merger) care(c care.Care) error {
	c.Tasks = slices.Clone(c.Tasks)
	for i := range c.Tasks {
		c.Tasks[i].Data.For = "" // nobody there has an account here
	}
	c.Plans = slices.Clone(c.Plans)
	for i, r := range c.Plans {
		goals := slices.Clone(r.Data.Goals)
		for j := range goals {
			goals[j].Lead = ""
		}
		c.Plans[i].Data.Goals = goals
	}
	for _, part := range []func() error{
		func() error { return mergeRecords(m, table.Conferences, c.Conferences) },
		func() error { return mergeRecords(m, table.Plans, c.Plans) },
		func() error { return mergeRecords(m, table.Services, c.Services) },
		func() error { return mergeRecords(m, table.Provisions, c.Provisions) },
		func() error { return mergeRecords(m, table.Tasks, c.Tasks) },
		func() error { return mergeRecords(m, table.Stays, c.Stays) },
		func() error { return mergeRecords(m, table.Discharges, c.Discharges) },
		func() error { return mergeRecords(m, table.Visits, c.Visits) },
		func() error { return mergeRecords(m, table.CareIncidents, c.Incidents) },
		func() error { return m.members(c.Members) },
		func() error { return mergeRecords(m, table.CivilPapers, c.Civil) },
		func() error { return mergeRecords(m, table.Programmes, c.Programmes) },
	} {
		if err := part(); err != nil {
			return err
		}
	}
	return nil
}

// mergeRecords adds the records that are new here. A record that the sender
// wrote itself may have grown since it last came; any other stays as it is.
func mergeRecords[T any](m *merger, t table.Name, list []care.Record[T]) error {
	for _, r := range list {
		r.Case, r.Balai = m.c.ID, m.origin(r.Balai)
		var have care.Record[T]
		found, err := m.tx.Get(t, string(m.c.ID), string(r.ID), &have)
		switch {
		case err != nil:
			return err
		case found && (have.Balai != m.from || r.Balai != m.from || have.Version >= r.Version):
			continue
		}
		m.added = true
		if err := put(m.tx, t, m.c.ID, string(r.ID), r); err != nil {
			return err
		}
	}
	return nil
}
