package importexport

import (
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// Decode shows tests what a file holds below its headings.
func Decode(content []byte) (headings []string, rows []ImportRow, err error) {
	t, err := decode(content, headingGuesser{kind: OfPeople})
	return t.headings, slices.DeleteFunc(t.rows, ImportRow.outsideTable), err
}

// GuessTargets guesses as a balai does that has taught nothing.
func GuessTargets(headings []string) []Target {
	targets, _ := headingGuesser{kind: OfPeople}.newJudge(headings, nil, nil, nil).judge()
	return targets
}

// ReadPerson reads one row of u.
func ReadPerson(u Upload, today time.Time, cells ...string) (l caseload.Legacy, faults, doubts []CellFault) {
	u.Defaults = ImportDefaults{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
	r := newTableReader(u, today).read(ImportRow{Cells: cells})
	return r.legacy, r.faults, r.doubts
}

// TryPeople is a dry run without a store, for tests of thousands of files. It leaves out rows that are nobody.
func TryPeople(content []byte, today time.Time) ([]ImportRow, error) {
	_, rows, err := TryTable(OfPeople, "daftar", content, today)
	return rows, err
}

// TryTable is TryPeople for any kind, and also returns what would be asked.
func TryTable(kind, name string, content []byte, today time.Time) (u Upload, rows []ImportRow, err error) {
	t, err := decode(content, headingGuesser{kind: kind, year: today.Year()})
	if err != nil {
		return u, nil, err
	}
	u = Upload{Kind: kind, Name: name, At: today}
	u.Defaults = ImportDefaults{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
	t.describe(&u, taughtWords{}, today)
	reader := newTableReader(u, today)
	for _, r := range t.rows {
		if r.Aside == "" {
			read := reader.read(r)
			r.Faults, r.Doubts, r.Understood = read.faults, read.doubts, read.understood()
			rows = append(rows, r)
		}
	}
	return u, rows, nil
}

// Finish does the work of Run in the caller's goroutine, until none is left.
func (svc *Service) Finish(ctx context.Context) error {
	for {
		if busy, err := svc.work(ctx); !busy || err != nil {
			return err
		}
	}
}
