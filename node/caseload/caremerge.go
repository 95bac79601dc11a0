package caseload

import (
	"serasi/node/casework"
	"serasi/node/casework/care"
)

// care adds the records that came with a case. A stay elsewhere takes no bed here.
func (m *merger) care(c care.Care) error {
	for kind, list := range c.AtAnotherBalai().All() {
		for _, r := range list {
			r.Case, r.Balai = m.c.ID, m.origin(r.Balai)
			var have care.Record[struct{}]
			found, err := m.tx.Get(kind.Table, string(m.c.ID), string(r.ID), &have)
			if err != nil {
				return err
			}
			if found && (have.Version >= r.Version || !m.mayChange(kind, have, r)) {
				continue
			}
			m.added = true
			if err := put(m.tx, kind.Table, m.c.ID, string(r.ID), r); err != nil {
				return err
			}
		}
	}
	return nil
}

// mayChange reports whether the sender may replace a record that is here. It may if it wrote both.
// What follows custody it also changes while the case is not ours, and by an addendum of the
// transfer that brought the case, unless somebody here has written since.
func (m *merger) mayChange(kind care.Kind, have care.Record[struct{}], r care.Record[care.Checked]) bool {
	switch {
	case kind.FollowsCustody && (m.was.State == casework.HandedOver || m.was.State == casework.Arriving):
		return true
	case r.Balai != m.from:
		return false
	}
	addendum := r.Handoff != "" && r.Handoff == m.was.Handoff && m.from == m.was.From
	return have.Balai == m.from || kind.FollowsCustody && addendum && have.Balai != m.cfg.Balai
}
