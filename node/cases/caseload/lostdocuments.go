package caseload

import (
	"slices"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
)

// LostDocuments returns the use cases on documents without content.
func (cs *Cases) LostDocuments() lostdocs.Service {
	return lostdocs.Service{Store: cs.cfg.Store, Authorizer: cs.authorizer, Balai: cs.cfg.Balai, Load: cs.loadFile}
}

var errContentLost = domain.NotFound.Because("the content of this document is lost: upload it again, or ask whoever sent it")

// recoverableDocuments are the lost or awaited documents of c that an upload may bring back, also after c was closed.
func recoverableDocuments(tx domain.Tx, c domain.Case) ([]domain.Document, error) {
	if c.State == domain.HandedOver {
		return nil, nil
	}
	all, err := domain.DocumentsTable.Rows(tx, c.ID)
	return slices.DeleteFunc(all, func(d domain.Document) bool { return !lostdocs.LacksContent(d) }), err
}

// withoutLostDocuments replaces each lost document by a line of the history, which every release can read.
func (b Bundle) withoutLostDocuments() Bundle {
	staysLost := func(d domain.Document) bool { return lostdocs.IsLost(d) && !d.Awaited }
	for _, d := range b.Documents {
		if staysLost(d) {
			b.addDocumentLine(d, d.Lost, lostDocumentLine(d))
		}
	}
	b.Documents = slices.DeleteFunc(b.Documents, staysLost)
	return b
}

func (b *Bundle) addDocumentLine(d domain.Document, at time.Time, words string) {
	line := domain.HistoryEntry{
		ID: idOfWords(b.Case, at, string(d.ID)), Case: b.Case.ID, At: at, Balai: b.Balai,
		What: domain.WasEdited, Stage: b.Case.Stage, Words: words,
	}
	if !slices.ContainsFunc(b.Steps, func(s domain.HistoryEntry) bool { return s.ID == line.ID }) { // it came back with the case
		b.Steps = append(b.Steps, line)
	}
}

// lostDocumentLine is in Indonesian, as all of the file is.
func lostDocumentLine(d domain.Document) string {
	return "Dokumen hilang, tidak disertakan: " + d.Title
}
