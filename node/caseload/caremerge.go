package caseload

import (
	"serasi/node/casework/care"
)

// care adds the records that came with a case. A stay elsewhere takes no bed here.
func (m *merger) care(c care.Care) error {
	for kind, list := range c.AtAnotherBalai().All() {
		for _, r := range list {
			r.Case, r.Balai = m.c.ID, m.origin(r.Balai)
			have, found, err := kind.Stored(m.tx, m.c.ID, r.ID)
			if err != nil {
				return err
			}
			if found {
				var changed bool
				if r, changed = m.joinCopies(kind, have, r); !changed {
					continue
				}
			}
			if s, ok := r.Data.(care.Someone); ok {
				if err := indexNumbers(m.tx, m.c.ID, s); err != nil {
					return err
				}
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
func (m *merger) mayChange(kind care.Kind, have, r care.Record[care.Checked]) bool {
	switch {
	case kind.FollowsCustody && m.comesBack():
		return true
	case r.Balai != m.from:
		return false
	}
	addendum := r.Handoff != "" && r.Handoff == m.was.Handoff && m.from == m.was.From
	return have.Balai == m.from || kind.FollowsCustody && addendum && have.Balai != m.cfg.Balai
}
