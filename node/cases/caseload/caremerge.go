package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// care adds the records that came with a case. A stay elsewhere takes no bed here.
func (m *merger) care(c care.Care) error {
	for kind, list := range c.AtAnotherBalai().All() {
		for _, r := range list {
			if err := m.careRecord(kind, r); err != nil {
				return err
			}
		}
	}
	return nil
}

func (m *merger) careRecord(kind care.Kind, r care.Record[care.Checked]) error {
	writer := r.Balai
	r.Case, r.Balai = m.c.ID, m.originOfRecord(kind, writer)
	have, found, err := kind.Stored(m.tx, m.c.ID, r.ID)
	changed := true
	switch {
	case err != nil:
		return err
	case !found:
		m.noteSentBack(kind.Table, string(r.ID), writer)
	case kind.Table == table.Circle:
		r, changed = m.joinContacts(have, r, writer)
	case !m.completesSign(have, r):
		r, changed = m.joinCopies(kind, have, r)
	}
	if !changed {
		return nil
	}
	r, counts, err := m.withoutOwnSigns(r)
	if err != nil || !counts {
		return err
	}
	if s, ok := r.Data.(care.RelatedPerson); ok {
		if err := indexNumbers(m.tx, m.c.ID, s); err != nil {
			return err
		}
	}
	m.added = true
	return put(m.tx, stored.As[care.Record[care.Checked]](kind.Table), m.c.ID, string(r.ID), r)
}

// originOfRecord never takes a stay for ours. It comes without its bed, which staff must give again.
func (m *merger) originOfRecord(kind care.Kind, said domain.BalaiCode) domain.BalaiCode {
	if kind.Table == table.Stays && said == m.cfg.Balai {
		return m.from
	}
	return m.origin(said)
}

// completesSign reports whether came only adds the author and the source to a sign of danger. The sign also travels
// without them, as a message, and the case must end the same whichever comes first.
func (m *merger) completesSign(have, came care.Record[care.Checked]) bool {
	ours, _ := have.Data.(danger.Entry)
	theirs, _ := came.Data.(danger.Entry)
	areSigns := ours.Raised != nil && theirs.Raised != nil
	if !areSigns || have.Balai == m.cfg.Balai {
		return false
	}
	bare, full := *ours.Raised, *theirs.Raised
	bare.Since, full.Since = bare.Since.UTC(), full.Since.UTC()
	return bare != full && bare == full.Bare()
}

// withoutOwnSigns keeps the balai before from lowering a mark that was raised here since the case came. counts is
// false for a lowering of which nothing is left.
func (m *merger) withoutOwnSigns(r care.Record[care.Checked]) (_ care.Record[care.Checked], counts bool, _ error) {
	entry, _ := r.Data.(danger.Entry)
	isFromBefore := m.from == m.was.From && m.from != m.was.To && m.was.State != domain.HandedOver
	if entry.Lowered == nil || !isFromBefore || r.Balai == m.cfg.Balai {
		return r, true, nil
	}
	came, err := lastArrival(m.tx, m.c, m.cfg.Balai)
	if err != nil {
		return r, false, err
	}
	var file DangerFile
	if err := file.read(m.tx, episodeSigns{of: m.c}); err != nil {
		return r, false, err
	}
	lowering := *entry.Lowered
	lowering.Signs = slices.DeleteFunc(slices.Clone(lowering.Signs), func(id string) bool {
		return slices.ContainsFunc(file.episodes[0].signs, func(s danger.Sign) bool {
			return s.ID == id && s.Balai == m.cfg.Balai && !s.Since.Before(came)
		})
	})
	entry.Lowered = &lowering
	r.Data = entry
	return r, len(lowering.Signs) > 0, nil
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
