package exchange

import (
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
)

// Decode shows tests what a file holds below its headings.
func Decode(content []byte) (headings []string, rows []ImportRow, err error) {
	t, err := decode(content, headingGuesser{kind: OfPeople})
	return t.headings, slices.DeleteFunc(t.rows, ImportRow.outsideTable), err
}

// GuessTargets guesses as a balai does that has taught nothing.
func GuessTargets(headings []string) []Target {
	return headingGuesser{kind: OfPeople}.targets(headings)
}

// ReadPerson reads one row of u.
func ReadPerson(u Upload, today time.Time, cells ...string) (l caseload.Legacy, faults, doubts []CellFault) {
	u.Defaults = ImportDefaults{Urgency: casework.NotUrgent, Basis: casework.ByPublicTask}
	r := newTableReader(u, today).read(ImportRow{Cells: cells})
	return r.legacy, r.faults, r.doubts
}

// TryPeople is a dry run without a store, for tests of thousands of files. It leaves out rows that are nobody.
func TryPeople(content []byte, today time.Time) (rows []ImportRow, err error) {
	t, err := decode(content, headingGuesser{kind: OfPeople})
	if err != nil {
		return nil, err
	}
	u := Upload{Headings: t.headings, Targets: t.targets, Format: t.format, Sheets: t.sheets}
	u.Defaults = ImportDefaults{Urgency: casework.NotUrgent, Basis: casework.ByPublicTask}
	setAside(u, t.rows)
	u.judgeColumns(t.rows)
	for _, r := range t.rows {
		if r.Aside == "" {
			read := newTableReader(u, today).read(r)
			r.Faults, r.Doubts, r.Understood = read.faults, read.doubts, read.understood()
			rows = append(rows, r)
		}
	}
	return rows, nil
}
