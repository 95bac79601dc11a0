package caseload

import (
	"cmp"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// AddFirstNote files what was said before a case existed. Call it inside RegisterWith.
func (cs *Cases) AddFirstNote(tx casework.Tx, c casework.Case, text string) error {
	n := casework.Note{
		ID:      casework.NoteID(cs.cfg.NewID()),
		Case:    c.ID,
		At:      c.Opened,
		Written: cs.now(),
		By:      c.By,
		Balai:   cs.cfg.Balai,
		Kind:    "progress",
		Text:    text,
		Version: 1,
	}
	return cmp.Or(casework.Faulty(n.Check()...), put(tx, table.Notes, c.ID, string(n.ID), n))
}
