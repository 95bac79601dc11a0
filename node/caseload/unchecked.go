package caseload

import (
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/restorestate"
)

// quotesClosedNote reports whether d is the task to read a note that a repair has closed to by. It repeats the note's words.
func quotesClosedNote(tx casework.Tx, gate Gate, by casework.Actor, d care.Due) (bool, error) {
	if d.ID == "" || d.For == "" {
		return false, nil
	}
	unchecked, err := restorestate.UncheckedOf(tx, d.Case)
	if err != nil || !unchecked.IsSet() {
		return false, err
	}
	note, err := stored.Row[casework.Note](tx, table.Notes, d.Case, d.ID)
	if err != nil || note.ID == "" {
		return false, err
	}
	c, err := casework.CaseOf(tx, d.Case)
	return unchecked.Closes(note.Written) && gate.Check(tx, by, casework.ReadCase, &c) != nil, err
}

// bansAsWarnings keeps the contact bans in sight of those who read them in the file, while a repair has closed it.
func bansAsWarnings(tx casework.Tx, gate access.Gate, by casework.Actor, file personFile) (list []PersonWarning, _ error) {
	unchecked, err := restorestate.UncheckedOf(tx, file.own().ID)
	if err != nil || !unchecked.IsSet() {
		return nil, err
	}
	sawBans := gate.Ever(by, casework.ReadCase) && gate.MaySee(tx, by, file.own(), casework.Specific, "") == nil
	if !sawBans {
		return nil, nil
	}
	bans, err := file.bannedNames()
	for _, ban := range bans {
		list = append(list, PersonWarning{Text: "Jangan hubungi " + ban.Name})
	}
	return list, err
}
