package handoff

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/replication/ledger"
)

// A balai that has listed documents for another asks it how far they have come, until it confirms all. While
// that request of partConfirmation is open, the case cannot be erased here and this balai cannot leave. The sender
// asks, and the answer is computed each time, so that a restore of either end leaves nothing to repeat.

// A confirmation travels as JSON. It tells only of what the asking balai has sent.
type confirmation struct {
	Format    int                        `json:"format"`   // 1
	Complete  bool                       `json:"complete"` // nothing of this case is still to be fetched from the asker
	Ended     bool                       `json:"ended"`    // the end of the handoff is known, and so are its addenda
	Documents *referral.DocumentProgress `json:"documents,omitempty"`
}

const (
	confirmationFormat = 1
	maxConfirmation    = 4 << 10
	// progressSteps bounds how often the sender rewrites the row of a handoff, which lists all its documents.
	progressSteps = 200
)

func parseConfirmation(text []byte) (c confirmation, err error) {
	if json.Unmarshal(text, &c) != nil || c.Format != confirmationFormat {
		return confirmation{}, errPacket
	}
	if p := c.Documents; p != nil {
		if min(p.Total, p.Arrived, p.Lost) < 0 || max(p.Total, p.Arrived, p.Lost) > 2*casework.MaxRows || p.Pending() < 0 {
			return confirmation{}, errPacket
		}
	}
	return c, nil
}

// confirmationOf returns the open request to a balai for a handoff, or a new one.
func confirmationOf(tx casework.Tx, rec record, from casework.BalaiCode) (partRequest, error) {
	a := partRequest{From: from, Handoff: rec.ID, Handle: rec.Handle, Part: partConfirmation}
	_, err := tx.Get(table.FilesAsked, casework.NodeOwner, a.id(), &a)
	return a, err
}

func (svc *Service) awaitsConfirmation(id ledger.ID, from casework.BalaiCode) bool {
	a := partRequest{From: from, Handoff: casework.HandoffID(id.String()), Part: partConfirmation}
	found, err := svc.readRow(table.FilesAsked, a.id(), &a)
	return err == nil && found
}

// awaitConfirmation notes that a balai is to fetch documents: those of the offer, and these.
func (svc *Service) awaitConfirmation(tx casework.Tx, rec record, from casework.BalaiCode, listed ...casework.DocumentID) error {
	a, err := confirmationOf(tx, rec, from)
	if err != nil {
		return err
	}
	a.Listed = append(a.Listed, listed...)
	slices.Sort(a.Listed)
	a.Listed = slices.Compact(a.Listed)
	return svc.requestPart(tx, a)
}

// awaitAddedDocuments is awaitConfirmation at the end of a transfer, if the other end has yet to hear of a document.
func (svc *Service) awaitAddedDocuments(tx casework.Tx, rec record) error {
	docs, err := stored.Rows[casework.Document](tx, table.Documents, rec.Case)
	added := func(d casework.Document) bool { return rec.Forgot || d.Handoff == rec.ID && d.Balai == svc.cfg.Balai }
	unconfirmed := rec.Box == referral.Out && rec.Documents != nil && rec.Documents.Pending() > 0
	if err != nil || !unconfirmed && (!slices.ContainsFunc(docs, added) || svc.formatFor(rec.other()) != formatRecord) {
		return err
	}
	return svc.awaitConfirmation(tx, rec, rec.other())
}

// giveConfirmation answers a balai that had the file of a handoff.
func (svc *Service) giveConfirmation(caller casework.BalaiCode, id ledger.ID) ([]byte, error) {
	h, _, err := svc.ledgerHandoff(id)
	if err != nil {
		return nil, err
	}
	if !heldFile(h, ledger.NodeID(caller)) {
		return nil, errNoPacket
	}
	if err := svc.writable(); err != nil {
		return nil, err
	}
	c := confirmation{Format: confirmationFormat}
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		rec, _, err := loadRecord(tx, casework.HandoffID(id.String()))
		if err != nil {
			return err
		}
		requests, err := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
		fetching := slices.ContainsFunc(requests, func(a partRequest) bool {
			return a.From == caller && a.Handle == h.Case.String() && a.Part != partConfirmation
		})
		self := ledger.NodeID(svc.cfg.Balai)
		c.Ended = rec.ended() || h.From != self && h.To != self
		c.Complete = !fetching && !rec.wantsPacket() && rec.Follow != followWanted && (c.Ended || rec.Accepted)
		if rec.Box == referral.In {
			c.Documents = rec.Documents
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return json.Marshal(c)
}

// fetchConfirmation asks once, and returns errDocumentsPending unless the request has ended.
func (svc *Service) fetchConfirmation(ctx context.Context, a partRequest) error {
	c, err := svc.askConfirmation(ctx, a)
	if err != nil {
		return err
	}
	done := false
	err = svc.withRecord(ctx, a.Handoff, func(tx casework.Tx, rec record) error {
		now, err := confirmationOf(tx, rec, a.From)
		if err != nil {
			return err
		}
		done = c.Complete && (c.Ended || !rec.ended()) && now.Version == a.Version
		if rec.Box == referral.Out && rec.To == a.From && !rec.failed() && isNews(rec.Documents, c.Documents) {
			rec.Documents = c.Documents
			err = putRecord(tx, rec)
		}
		if err != nil || !done {
			return err
		}
		return svc.deleteRequest(tx, a)
	})
	if err == nil && !done {
		return errDocumentsPending
	}
	return err
}

func isNews(shown, heard *referral.DocumentProgress) bool {
	if shown == nil || heard == nil {
		return heard != nil
	}
	step := max(1, heard.Total/progressSteps)
	return *shown != *heard && (heard.Pending() == 0 || shown.Total != heard.Total || shown.Pending()/step != heard.Pending()/step)
}

func (svc *Service) askConfirmation(ctx context.Context, a partRequest) (confirmation, error) {
	if svc.peerIsGone(a) {
		return confirmation{Complete: true, Ended: true}, nil
	}
	var answer bytes.Buffer
	name := string(a.Handoff) + suffixes[partConfirmation]
	_, err := svc.cfg.Peers.FetchPacket(ctx, a.From, name, 0, &answer, func(size int64, _ [32]byte) error {
		if size > maxConfirmation {
			return errPacket
		}
		return nil
	})
	if err != nil {
		return confirmation{}, err
	}
	return parseConfirmation(answer.Bytes())
}

// failed reports whether r has ended without a handover.
func (r record) failed() bool { return r.ended() && r.Stage != ledger.Received.String() }

// unconfirmed returns the open requests about cases that have left.
func (svc *Service) unconfirmed(tx casework.Tx) (open []partRequest, err error) {
	requests, err := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
	for _, a := range requests {
		if a.Part != partConfirmation {
			continue
		}
		owner, failed := svc.ownerOf(a.Handle)
		err = errors.Join(err, failed)
		if owner != svc.cfg.Balai {
			open = append(open, a)
		}
	}
	return open, err
}

// stillNeeds refuses the erasure of a case that has left while its only documents may be here.
func (svc *Service) stillNeeds(tx casework.Tx, c casework.Case) error {
	open, err := svc.unconfirmed(tx)
	if slices.ContainsFunc(open, func(a partRequest) bool { return a.Handle == c.Handle }) {
		return casework.Conflict.Because("the next balai has not yet confirmed all documents of case %s; erase it when the referral shows that they have arrived", c.Number)
	}
	return err
}

// erasedAt ends the wait for confirmations once the responsible balai has erased the case. A balai in between
// that is offline must not delay the erasure here.
func (svc *Service) erasedAt(tx casework.Tx, balai casework.BalaiCode, handle string) error {
	owner, err := svc.ownerOf(handle)
	if err != nil || owner != balai {
		return err
	}
	open, err := svc.unconfirmed(tx)
	for _, a := range open {
		if a.Handle == handle {
			err = errors.Join(err, svc.deleteRequest(tx, a))
		}
	}
	return err
}

// openDocuments tells the courier that this balai cannot leave yet. It sends no messages.
type openDocuments struct{ *Service }

func (svc openDocuments) Open(tx casework.Tx) (things []courier.Thing, err error) {
	open, err := svc.unconfirmed(tx)
	for _, a := range open {
		things = append(things, courier.Thing{With: a.From, ID: a.id(), Awaited: true})
	}
	return things, err
}

func (svc openDocuments) Repeat(tx casework.Tx, t courier.Thing) error {
	svc.scheduleFetch(tx, casework.HandoffID(askErrand+t.ID))
	return nil
}

// End asks once more, and fetchConfirmation then finds that the other balai is gone.
func (svc openDocuments) End(tx casework.Tx, t courier.Thing) error { return svc.Repeat(tx, t) }
