package caseload

import (
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// The file of a new referral may find an earlier copy of its case. It undoes there what its sender had recorded and has
// taken back. It lifts no confidentiality, and no restriction, withdrawal, ban or allergy that this balai recorded.

// referredAgain merges such a file.
func (m *merger) referredAgain(b Bundle, h domain.HandoffID) error {
	m.newFile = h
	if err := m.undoDeathOfSender(b); err != nil {
		return err
	}
	lists, err := care.RecordsOf(m.tx, care.AllergiesTable, m.c.ID)
	if err != nil {
		return err
	}
	if err := m.bundle(b, false); err != nil {
		return err
	}
	if err := m.restoreConsents(b); err != nil {
		return err
	}
	return m.keepOwnAllergies(lists)
}

// DeathTakenBack returns when a death was last taken back in the file of somebody who is alive. It is zero if none was.
func (b Bundle) DeathTakenBack() (last time.Time) {
	if b.Case.Died != "" {
		return last
	}
	for _, s := range b.Steps {
		if s.What == domain.WasEdited && strings.HasPrefix(s.Words, deathUndoneLabel) {
			last = later(last, s.At)
		}
	}
	return last
}

// undoDeathOfSender keeps a death of which the sender may not know.
func (m *merger) undoDeathOfSender(b Bundle) error {
	if m.c.Died == "" || b.Case.Died != "" {
		return nil
	}
	death, err := deathsTable.Row(m.tx, m.c.ID, m.c.ID)
	if err != nil || death.Noted.IsZero() { // it was recorded in another case of the person
		return err
	}
	if death.From != m.from && !b.DeathTakenBack().After(death.Noted) {
		return nil
	}
	return m.takeDeath("", m.from)
}

// keepOwnAllergies lists those allergies again that were first recorded here, and that a list in the file has left out.
func (m *merger) keepOwnAllergies(listsBefore []allergyRecord) error {
	lists, err := care.RecordsOf(m.tx, care.AllergiesTable, m.c.ID)
	if err != nil {
		return err
	}
	var before, after PersonAllergies
	before.mergeLists(m.c, listsBefore)
	after.mergeLists(m.c, lists)
	lost := ""
	for _, item := range care.AllergyItems(before.List.Data.To) {
		first, _ := domain.First(listsBefore, func(r allergyRecord) bool { return r.Data.Covers(item) })
		if first.Balai == m.cfg.Balai && !after.List.Data.Covers(item) {
			lost = care.MergeAllergies(lost, item)
		}
	}
	return m.listAllergiesAgain(lost, before, after, m.newFile)
}

// listAllergiesAgain writes a list that adds the lost items to those that a merge has left. It goes out with the transfer h.
func (m *merger) listAllergiesAgain(lost string, before, after PersonAllergies, h domain.HandoffID) error {
	if lost == "" {
		return nil
	}
	next := care.Allergies{To: care.MergeAllergies(after.List.Data.To, lost), Step: after.List.Data.Step + 1, Replaces: after.Current}
	rows := []care.Allergies{next}
	if len(next.Check()) > 0 { // too long for one list, so each stands beside the others
		rows = nil
		for _, item := range care.AllergyItems(lost) {
			rows = append(rows, care.Allergies{To: item, Step: after.List.Data.Step, Replaces: []care.ID{before.List.ID}})
		}
	}
	for _, data := range rows {
		row := newRecord(m.caseTx, data)
		row.Handoff, m.added = h, true
		if err := put(m.tx, care.AllergiesTable, m.c.ID, string(row.ID), row); err != nil {
			return err
		}
	}
	return nil
}
