package caseload

import "serasi/node/domain"

// AddFirstNote files what was said before a case existed. Call it inside RegisterWith.
func (cs *Cases) AddFirstNote(tx domain.Tx, c domain.Case, text string) error {
	n := domain.Note{
		ID:      domain.NoteID(cs.cfg.NewID()),
		Case:    c.ID,
		At:      c.Opened,
		Written: cs.now(),
		By:      c.By,
		Balai:   cs.cfg.Balai,
		Kind:    "progress",
		Text:    text,
		Version: 1,
	}
	if err := domain.JoinFieldErrors(n.Check()...); err != nil {
		return err
	}
	return put(tx, domain.NotesTable, c.ID, string(n.ID), n)
}
