package registerimport

import (
	"strings"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
)

// formerNumberLead begins the line of an import's note that has the number in the old register. Releases
// up to 0.5 stored the number only there.
const formerNumberLead = "Nomor lama: "

// FormerNumberInNote returns "" if c has its number, or if the note of its import names none that all its readers may see.
func FormerNumberInNote(tx domain.Tx, c domain.Case) (string, error) {
	if c.FormerNumber != "" || c.State == domain.HandedOver {
		return "", nil
	}
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	if err != nil {
		return "", err
	}
	opening, wasImported := domain.First(steps, func(s domain.HistoryEntry) bool {
		return s.What == domain.WasOpened && s.Words == BegunElsewhere
	})
	if !wasImported {
		return "", nil
	}
	index, err := noteindex.Of(tx, c.ID)
	if err != nil {
		return "", err
	}
	importedAt, err := ImportedAt(tx, c, opening.Balai)
	if err != nil {
		return "", err
	}
	// The day of intake may have been corrected since, and a case from another balai lacks the time of its import.
	first, found := domain.First(index.All, func(n *noteindex.Outline) bool {
		return n.By == opening.By && !n.Confidential && (n.At.Equal(opening.At) || n.Written.Equal(importedAt))
	})
	if !found {
		return "", nil
	}
	notes, err := index.Read(tx, first)
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(notes[0].Text) {
		if number, found := strings.CutPrefix(strings.TrimSpace(line), formerNumberLead); found {
			var faults domain.Checker
			faults.Text("number", number, domain.MaxValue)
			if len(faults) == 0 {
				return number, nil
			}
		}
	}
	return "", nil
}
