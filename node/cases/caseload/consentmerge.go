package caseload

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// A consent ends because the person says no, or because it was entered in error. Either can reach a balai by several
// routes, in any order, and release 0.7 reports both as a withdrawal. The time of an end tells which one it is.

// consents adds those that are new, and ends those that have ended there.
func (m *merger) consents(list []domain.Consent) error {
	retractions, err := revocation.RetractionsTable.Rows(m.tx, m.c.ID)
	if err != nil {
		return err
	}
	for _, c := range list {
		have, err := domain.ConsentsTable.Row(m.tx, m.c.ID, c.ID)
		switch {
		case err != nil:
			return err
		case have.ID == "":
			have = c
			have.Case, have.Balai = m.c.ID, m.origin(c.Balai)
		case replacesEnd(c, have) && !isEndTakenBack(c, retractions, m.cfg.Balai):
			have.Withdrawn, have.InError = c.Withdrawn, c.InError
		default:
			continue
		}
		m.added = true
		if err := put(m.tx, domain.ConsentsTable, m.c.ID, string(c.ID), have); err != nil {
			return err
		}
	}
	return nil
}

// replacesEnd reports whether the end of a copy counts in place of what is stored. A true withdrawal outranks an error.
func replacesEnd(came, have domain.Consent) bool {
	switch {
	case came.Withdrawn.IsZero() || have.Refused:
		return false
	case have.Withdrawn.IsZero():
		return true
	case !have.InError || came.InError:
		return false
	case came.Purpose == retractedLabel: // earlier releases ended it when they heard of the error
		return came.Withdrawn.Before(have.Withdrawn)
	}
	return !came.Withdrawn.Equal(have.Withdrawn)
}

// endedByError reports whether the end of c is that of a retraction at a time, and so no withdrawal.
func endedByError(c domain.Consent, at time.Time) bool { return c.Withdrawn.Equal(later(at, c.At)) }

// refOfEnd names one end of a consent in the retraction that takes it back. Earlier releases find no row under this name.
func refOfEnd(c domain.Consent) revocation.RowRef {
	return revocation.RefOf(table.Consents, fmt.Sprintf("%s ended %d", c.ID, c.Withdrawn.UnixNano()))
}

func isEndTakenBack(c domain.Consent, retractions []revocation.Retraction, by domain.BalaiCode) bool {
	end := refOfEnd(c)
	return slices.ContainsFunc(retractions, func(r revocation.Retraction) bool { return r.Balai == by && r.Names(end) })
}

// endsOfChange names the ends of consents that a change has caused.
func (f *caseTx) endsOfChange(change KeptChange) (ends []revocation.RowRef, _ error) {
	for _, row := range change.Rows {
		if row.Table != table.Consents || row.isNew() {
			continue
		}
		c, err := domain.ConsentsTable.Row(f.tx, f.c.ID, row.ID)
		if err != nil {
			return nil, err
		}
		ends = append(ends, refOfEnd(c))
	}
	return ends, nil
}

// restoreConsents lets those consents of a new file hold again whose end its sender had recorded and has taken back.
func (m *merger) restoreConsents(b Bundle) error {
	consents, err := domain.ConsentsTable.Rows(m.tx, m.c.ID)
	if err != nil {
		return err
	}
	var restored, others []domain.Consent
	for _, c := range consents {
		holdsThere := slices.ContainsFunc(b.Consents, func(sent domain.Consent) bool { return sent.ID == c.ID && sent.Withdrawn.IsZero() })
		if holdsThere && isEndTakenBack(c, b.Retractions, m.from) {
			restored = append(restored, c)
		} else {
			others = append(others, c)
		}
	}
	for _, c := range restored {
		c.Withdrawn = time.Time{}
		m.added = true
		if err := put(m.tx, domain.ConsentsTable, m.c.ID, string(c.ID), c.EndedBy(others)); err != nil {
			return err
		}
	}
	return nil
}
