package caseload

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/revocation"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// The record of a case arrives before its documents. Until its content has followed, a document's row is marked
// as awaited, and names the balai and the handoff from which package handoff fetches it.

var errContentAwaited = casework.Conflict.Because("this document is still on its way from the previous balai; try again later")

func lacksContent(d casework.Document) bool { return d.Awaited || isLost(d) }

// missingContent is the error for a document whose blob is not here.
func missingContent(d casework.Document) error {
	if d.Awaited {
		return errContentAwaited
	}
	return errContentLost
}

// StoreAwaited gives an awaited document its content, whose digest the caller has checked. It reports false if the
// content is not needed any more. The revision stays, because the case may be on offer and its record is the same.
func (cs *Cases) StoreAwaited(tx casework.Tx, id casework.CaseID, doc casework.DocumentID, blob string) (taken bool, err error) {
	err = cs.eachDocument(tx, []LostDocument{{Case: id, ID: doc}}, func(f *caseTx, d casework.Document) error {
		if !d.Awaited {
			return nil
		}
		taken = true
		endsTask := isLost(d)
		return errors.Join(f.recoverDocument(&d, blob), f.save(endsTask))
	})
	return taken, err
}

// GiveUpAwaited marks as lost those of docs that are still awaited from a balai.
func (cs *Cases) GiveUpAwaited(tx casework.Tx, from casework.BalaiCode, docs []LostDocument) error {
	return cs.eachDocument(tx, docs, func(f *caseTx, d casework.Document) error {
		if !d.Awaited || d.Sender != from {
			return nil
		}
		return markLost(tx, d, f.now)
	})
}

// AskForAwaitedDocuments calls request once for each case in which one of docs is awaited.
func (cs *Cases) AskForAwaitedDocuments(ctx context.Context, docs []LostDocument, request func(casework.Tx, casework.CaseID) error) error {
	asked := map[casework.CaseID]bool{}
	return cs.updateDocuments(ctx, docs, func(f *caseTx, d casework.Document) error {
		if !d.Awaited || asked[f.c.ID] {
			return nil
		}
		asked[f.c.ID] = true
		return request(f.tx, f.c.ID)
	})
}

// IsRetracted reports whether a row of a case is marked as entered in error.
func IsRetracted(tx casework.Tx, id casework.CaseID, t table.Name, row string) (bool, error) {
	list, err := stored.Rows[revocation.Retraction](tx, table.Retractions, id)
	return slices.ContainsFunc(list, func(r revocation.Retraction) bool { return r.InForce() && r.Names(revocation.RefOf(t, row)) }), err
}

func markLost(tx casework.Tx, d casework.Document, now time.Time) error {
	d.Awaited, d.Sender = false, ""
	if !isLost(d) { // an earlier time is part of the id of its task
		d.Lost = now
	}
	return put(tx, table.Documents, d.Case, string(d.ID), d)
}

// stopAwaiting ends the wait for the documents of a transfer that did not take place. Their rows stay, so that
// staff see what is missing if federation officers give the case to this balai after all.
func stopAwaiting(tx casework.Tx, id casework.CaseID, h casework.HandoffID, now time.Time) error {
	docs, err := stored.Rows[casework.Document](tx, table.Documents, id)
	for _, d := range docs {
		if d.Awaited && d.SentWith == h {
			err = errors.Join(err, markLost(tx, d, now))
		}
	}
	return err
}

// document merges one row. Its content is in m.blobs, or follows from d.Sender.
func (m *merger) document(d casework.Document) error {
	have, err := stored.Row[casework.Document](m.tx, table.Documents, m.c.ID, d.ID)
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
		return casework.Invalid.Because("the packet lacks the content of one of its documents")
	}
	d.Case, d.Balai, d.Blob, d.Lost, d.Awaited = m.c.ID, m.origin(d.Balai), blob, time.Time{}, !enclosed
	return m.addIfMissing(table.Documents, string(d.ID), d)
}

// completeDocument takes the content that have lacks from the sender of the same document.
func (m *merger) completeDocument(have, sent casework.Document) error {
	if !lacksContent(have) || have.Digest != sent.Digest {
		return nil
	}
	if blob, enclosed := m.blobs[sent.ID]; enclosed {
		m.added = true
		return m.recoverDocument(&have, blob)
	}
	if sent.Sender == "" || have.Awaited && sent.Awaited { // a sender that waits too may be waiting for this balai
		return nil
	}
	_, hasTask, err := m.lostDocumentTask(have)
	if err != nil {
		return err
	}
	if !hasTask {
		have.Lost = time.Time{}
	}
	have.Awaited, have.Sender, have.SentWith = true, sent.Sender, sent.SentWith
	return put(m.tx, table.Documents, m.c.ID, string(have.ID), have)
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
	b.Documents = slices.DeleteFunc(slices.Clone(b.Documents), func(d casework.Document) bool { return d.Awaited })
	return b
}

func awaitedDocumentLine(d casework.Document) string {
	return "Dokumen belum tiba dari balai sebelumnya, tidak disertakan: " + d.Title
}
