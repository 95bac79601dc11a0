package caseload

import (
	"slices"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// The record of a case arrives before its documents. Until its content has followed, a document's row is marked
// as awaited, and names the balai and the handoff from which package handoff fetches it.

var errContentAwaited = domain.Conflict.Because("this document is still on its way from the previous balai; try again later")

// missingContent is the error for a document whose blob is not here.
func missingContent(d domain.Document) error {
	if d.Awaited {
		return errContentAwaited
	}
	return errContentLost
}

// IsRetracted reports whether a row of a case is marked as entered in error.
func IsRetracted(tx domain.Tx, id domain.CaseID, t table.Name, row string) (bool, error) {
	list, err := revocation.RetractionsTable.Rows(tx, id)
	return slices.ContainsFunc(list, func(r revocation.Retraction) bool { return r.InForce() && r.Names(revocation.RefOf(t, row)) }), err
}

// document merges one row. Its content is in m.blobs, or follows from d.Sender.
func (m *merger) document(d domain.Document) error {
	have, err := domain.DocumentsTable.Row(m.tx, m.c.ID, d.ID)
	if err != nil {
		return err
	}
	if have.ID != "" {
		return m.completeDocument(have, d)
	}
	blob, enclosed := m.blobs[d.ID]
	switch {
	case enclosed:
		d.Sender, d.SentWith = "", ""
	case d.Sender == "":
		return domain.Invalid.Because("the packet lacks the content of one of its documents")
	}
	d.Case, d.Balai, d.Blob, d.Lost, d.Awaited = m.c.ID, m.origin(d.Balai), blob, time.Time{}, !enclosed
	return m.addIfMissing(domain.DocumentsTable, string(d.ID), d)
}

// completeDocument takes the content that have lacks from the sender of the same document.
func (m *merger) completeDocument(have, sent domain.Document) error {
	if !lostdocs.LacksContent(have) || have.Digest != sent.Digest {
		return nil
	}
	if blob, enclosed := m.blobs[sent.ID]; enclosed {
		m.added = true
		return lostdocs.Recover(m, &have, blob)
	}
	if sent.Sender == "" || have.Awaited && sent.Awaited { // a sender that waits too may be waiting for this balai
		return nil
	}
	_, hasTask, err := lostdocs.TaskFor(m, have)
	if err != nil {
		return err
	}
	if !hasTask {
		have.Lost = time.Time{}
	}
	have.Awaited, have.Sender, have.SentWith = true, sent.Sender, sent.SentWith
	return put(m.tx, domain.DocumentsTable, m.c.ID, string(have.ID), have)
}

// WithoutAwaitedDocuments replaces each awaited document by a line of the history, for a copy that must enclose
// all that it lists.
func (b Bundle) WithoutAwaitedDocuments() Bundle {
	b.Steps = slices.Clone(b.Steps)
	for _, d := range b.Documents {
		if d.Awaited {
			b.addDocumentLine(d, d.At, awaitedDocumentLine(d))
		}
	}
	b.Documents = slices.DeleteFunc(slices.Clone(b.Documents), func(d domain.Document) bool { return d.Awaited })
	return b
}

func awaitedDocumentLine(d domain.Document) string {
	return "Dokumen belum tiba dari balai sebelumnya, tidak disertakan: " + d.Title
}
