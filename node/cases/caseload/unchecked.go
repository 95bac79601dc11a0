package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
)

// quotesClosedNote reports whether d is the task to read a note that a repair has closed to by. It repeats the note's words.
func quotesClosedNote(tx domain.Tx, authorizer Authorizer, by domain.Actor, d care.Due) (bool, error) {
	if d.ID == "" || d.For == "" {
		return false, nil
	}
	unchecked, err := restorestate.UncheckedOf(tx, d.Case)
	if err != nil || !unchecked.IsSet() {
		return false, err
	}
	note, err := domain.NotesTable.Row(tx, d.Case, d.ID)
	if err != nil || note.ID == "" {
		return false, err
	}
	c, err := domain.CaseOf(tx, d.Case)
	return unchecked.Closes(note.Written) && authorizer.Check(tx, by, domain.ReadCase, &c) != nil, err
}

// bansAsWarnings keeps the contact bans in sight of those who read them in the file, while a repair has closed it.
func bansAsWarnings(tx domain.Tx, authorizer access.Authorizer, by domain.Actor, file personFile) (list []PersonWarning, _ error) {
	unchecked, err := restorestate.UncheckedOf(tx, file.own().ID)
	if err != nil || !unchecked.IsSet() {
		return nil, err
	}
	sawBans := authorizer.Ever(by, domain.ReadCase) && authorizer.MaySee(tx, by, file.own(), domain.Specific, "") == nil
	if !sawBans {
		return nil, nil
	}
	bans, err := file.bannedNames()
	for _, ban := range bans {
		list = append(list, PersonWarning{Text: "Jangan hubungi " + ban.Name})
	}
	return list, err
}
