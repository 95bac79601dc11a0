package caseload

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/lostdocs"
)

// A LostDocument names a document whose content is lost.
type LostDocument = lostdocs.LostDocument

// LostDocuments returns the use cases on documents without content.
func (cs *Cases) LostDocuments() lostdocs.Service {
	return lostdocs.Service{Store: cs.cfg.Store, Gate: cs.gate, Balai: cs.cfg.Balai, Load: cs.loadFile}
}

var errContentLost = casework.NotFound.Because("the content of this document is lost: upload it again, or ask whoever sent it")

// recoverableDocuments are the lost or awaited documents of c that an upload may bring back, also after c was closed.
func recoverableDocuments(tx casework.Tx, c casework.Case) ([]casework.Document, error) {
	if c.State == casework.HandedOver {
		return nil, nil
	}
	all, err := stored.Rows[casework.Document](tx, table.Documents, c.ID)
	return slices.DeleteFunc(all, func(d casework.Document) bool { return !lostdocs.LacksContent(d) }), err
}

// withoutLostDocuments replaces each lost document by a line of the history, which every release can read.
func (b Bundle) withoutLostDocuments() Bundle {
	staysLost := func(d casework.Document) bool { return lostdocs.IsLost(d) && !d.Awaited }
	for _, d := range b.Documents {
		if staysLost(d) {
			b.addDocumentLine(d, d.Lost, lostDocumentLine(d))
		}
	}
	b.Documents = slices.DeleteFunc(b.Documents, staysLost)
	return b
}

func (b *Bundle) addDocumentLine(d casework.Document, at time.Time, words string) {
	line := casework.Step{
		ID: idOfWords(b.Case, at, string(d.ID)), Case: b.Case.ID, At: at, Balai: b.Balai,
		What: casework.WasEdited, Stage: b.Case.Stage, Words: words,
	}
	if !slices.ContainsFunc(b.Steps, func(s casework.Step) bool { return s.ID == line.ID }) { // it came back with the case
		b.Steps = append(b.Steps, line)
	}
}

// lostDocumentLine is in Indonesian, as all of the file is.
func lostDocumentLine(d casework.Document) string {
	return "Dokumen hilang, tidak disertakan: " + d.Title
}
