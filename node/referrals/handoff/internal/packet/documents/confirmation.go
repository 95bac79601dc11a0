package documents

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// A balai that has listed documents for another asks it how far they have come, until it confirms all. While
// that request of packet.PartConfirmation is open, the case cannot be erased here and this balai cannot leave. The sender
// asks, and the answer is computed each time, so that a restore of either end leaves nothing to repeat.

// A confirmation travels as JSON. It tells only of what the asking balai has sent.
type confirmation struct {
	Format    int                        `json:"format"`   // 1
	Complete  bool                       `json:"complete"` // nothing of this case is still to be fetched from the asker
	Ended     bool                       `json:"ended"`    // the end of the handoff is known, and so are its addenda
	Documents *referral.DocumentProgress `json:"documents,omitempty"`
	WillTell  bool                       `json:"willTell,omitempty"` // their arrival will be told; release 1.1 tells nothing
}

const (
	confirmationFormat = 1
	maxConfirmation    = 4 << 10
	// progressSteps bounds how often the sender rewrites the row of a handoff, which lists all its documents.
	progressSteps = 200
)

func parseConfirmation(text []byte) (c confirmation, err error) {
	if json.Unmarshal(text, &c) != nil || c.Format != confirmationFormat {
		return confirmation{}, packet.ErrMalformed
	}
	if p := c.Documents; p != nil {
		if min(p.Total, p.Arrived, p.Lost) < 0 || max(p.Total, p.Arrived, p.Lost) > 2*domain.MaxRows || p.Pending() < 0 {
			return confirmation{}, packet.ErrMalformed
		}
	}
	return c, nil
}

// confirmationOf returns the open request to a balai for a handoff, or a new one.
func confirmationOf(tx domain.Tx, rec record.Record, from domain.BalaiCode) (fetch.Request, error) {
	a := fetch.Request{From: from, Handoff: rec.ID, Handle: rec.Handle, Part: packet.PartConfirmation}
	_, err := fetch.FilesAskedTable.Get(tx, domain.NodeOwner, a.ID(), &a)
	return a, err
}

// AwaitConfirmation notes that a balai is to fetch documents: those of the offer, and these.
func (svc *Service) AwaitConfirmation(tx domain.Tx, rec record.Record, from domain.BalaiCode, listed ...domain.DocumentID) error {
	a, err := confirmationOf(tx, rec, from)
	if err != nil {
		return err
	}
	a.Listed = append(a.Listed, listed...)
	slices.Sort(a.Listed)
	a.Listed = slices.Compact(a.Listed)
	return svc.cfg.Fetches.Request(tx, a)
}

// awaitAddedDocuments is AwaitConfirmation at the end of a transfer, if the other end has yet to hear of a document.
func (svc *Service) awaitAddedDocuments(tx domain.Tx, rec record.Record) error {
	docs, err := domain.DocumentsTable.Rows(tx, rec.Case)
	added := func(d domain.Document) bool {
		return rec.RebuiltFromLedger || d.Handoff == rec.ID && d.Balai == svc.cfg.Balai
	}
	unconfirmed := rec.Box == referral.Out && rec.Documents != nil && rec.Documents.Pending() > 0
	if err != nil || !unconfirmed && !slices.ContainsFunc(docs, added) {
		return err
	}
	return svc.AwaitConfirmation(tx, rec, rec.Other())
}

// GiveConfirmation answers a balai that had the file of a handoff.
func (svc *Service) GiveConfirmation(caller domain.BalaiCode, id ledger.ID) ([]byte, error) {
	h, _, err := svc.cfg.Replica.Handoff(id)
	if err != nil {
		return nil, err
	}
	if !replica.HeldFile(h, ledger.NodeID(caller)) {
		return nil, packet.ErrNotFound
	}
	if err := svc.cfg.Replica.Writable(); err != nil {
		return nil, err
	}
	c := confirmation{Format: confirmationFormat}
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		rec, _, err := record.Load(tx, domain.HandoffID(id.String()))
		if err != nil {
			return err
		}
		requests, err := svc.cfg.Fetches.RequestsAbout(tx, h.Case.String(), caller)
		fetching := slices.ContainsFunc(requests, func(a *fetch.Request) bool { return a.Part != packet.PartConfirmation })
		c.WillTell = slices.ContainsFunc(requests, func(a *fetch.Request) bool { return a.Part == packet.PartDocument && a.Handoff == rec.ID })
		self := ledger.NodeID(svc.cfg.Balai)
		c.Ended = rec.HasEnded() || h.From != self && h.To != self
		c.Complete = !fetching && !rec.WantsPacket() && rec.Follow != record.FollowWanted && (c.Ended || rec.Accepted)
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

// FetchConfirmation asks once, and returns packet.ErrDocumentsPending unless the request has ended.
func (svc *Service) FetchConfirmation(ctx context.Context, a fetch.Request) error {
	c, err := svc.askConfirmation(ctx, a)
	if err != nil {
		return err
	}
	done := false
	err = svc.cfg.Records.Update(ctx, a.Handoff, func(tx domain.Tx, rec record.Record) error {
		now, err := confirmationOf(tx, rec, a.From)
		if err != nil {
			return err
		}
		done = c.Complete && (c.Ended || !rec.HasEnded()) && now.Version == a.Version
		if rec.Box == referral.Out && rec.To == a.From && !rec.HasFailed() && isNews(rec.Documents, c.Documents) {
			rec.Documents = c.Documents
			err = record.Put(tx, rec)
		}
		if err != nil || !done {
			return err
		}
		return svc.cfg.Fetches.DeleteRequest(tx, a)
	})
	switch {
	case err != nil, done:
		return err
	case c.WillTell:
		return fetch.ErrWillBeTold
	}
	return packet.ErrDocumentsPending
}

// tellArrival tells the sender that no document is awaited any more. If that fails, the sender asks by itself a while later.
func (svc *Service) tellArrival(ctx context.Context, a fetch.Request) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	name := string(a.Handoff) + packet.Suffixes[packet.PartArrival]
	_, err := svc.cfg.Peers.FetchPacket(ctx, a.From, name, 0, io.Discard, func(int64, [32]byte) error { return nil })
	if err != nil {
		svc.cfg.Log.Debug("the sender was not told of its documents", "handoff", a.Handoff, "err", err)
	}
}

// NoteArrival makes this node ask a balai for its confirmation now, if one is awaited. The answer is the same if none is.
func (svc *Service) NoteArrival(caller domain.BalaiCode, id ledger.ID) error {
	a := fetch.Request{From: caller, Handoff: domain.HandoffID(id.String()), Part: packet.PartConfirmation}
	isAwaited, err := svc.cfg.Records.ReadRow(fetch.FilesAskedTable, a.ID(), &a)
	if isAwaited {
		svc.cfg.Fetches.TryNow(a.FetchID())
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

func (svc *Service) askConfirmation(ctx context.Context, a fetch.Request) (confirmation, error) {
	if svc.cfg.Fetches.PeerIsGone(a) {
		return confirmation{Complete: true, Ended: true}, nil
	}
	var answer bytes.Buffer
	name := string(a.Handoff) + packet.Suffixes[packet.PartConfirmation]
	_, err := svc.cfg.Peers.FetchPacket(ctx, a.From, name, 0, &answer, func(size int64, _ [32]byte) error {
		if size > maxConfirmation {
			return packet.ErrMalformed
		}
		return nil
	})
	if err != nil {
		return confirmation{}, err
	}
	return parseConfirmation(answer.Bytes())
}

// unconfirmed returns the open requests about cases that have left.
func (svc *Service) unconfirmed(tx domain.Tx) (open []fetch.Request, err error) {
	requests, err := fetch.FilesAskedTable.WithPrefix(tx, domain.NodeOwner, packet.PartConfirmation+" ")
	for _, a := range requests {
		owner, failed := svc.cfg.Replica.OwnerOf(a.Handle)
		err = errors.Join(err, failed)
		if owner != svc.cfg.Balai {
			open = append(open, a)
		}
	}
	return open, err
}

// ErasedAt ends the wait for confirmations, and for all else that is owed, once the responsible balai has erased the case.
// A balai in between that is offline must not delay the erasure here.
func (svc *Service) ErasedAt(tx domain.Tx, balai domain.BalaiCode, handle string) error {
	owner, err := svc.cfg.Replica.OwnerOf(handle)
	if err != nil || owner != balai {
		return err
	}
	id, err := svc.cfg.Records.ConfirmCase(tx, handle, "")
	if err != nil {
		return err
	}
	if err := peerqueue.Waive(tx, id); err != nil {
		return err
	}
	open, err := svc.unconfirmed(tx)
	if err != nil {
		return err
	}
	for _, a := range open {
		if a.Handle == handle {
			// The sealed files of an erased person are all deleted, even if deleting one of them fails.
			deleteErr := svc.cfg.Fetches.DeleteRequest(tx, a)
			err = errors.Join(err, deleteErr)
		}
	}
	return err
}

// openDocuments tells the courier that this balai can neither leave nor erase the case yet. It sends no messages.
type openDocuments struct{ *Service }

func (svc openDocuments) Open(tx domain.Tx) (things []peerqueue.OpenItem, err error) {
	open, err := svc.unconfirmed(tx)
	if err != nil {
		return nil, err
	}
	for _, a := range open {
		rec, _, err := record.Load(tx, a.Handoff)
		if err != nil {
			return nil, err
		}
		id, err := svc.cfg.Records.ConfirmCase(tx, a.Handle, rec.Case)
		if err != nil {
			return nil, err
		}
		owed, err := svc.cfg.Recipients.StillNeedsFile(tx, rec, a.From)
		if err != nil {
			return nil, err
		}
		things = append(things, peerqueue.OpenItem{With: a.From, ID: a.ID(), Awaited: owed, Case: id})
	}
	return things, nil
}

func (svc openDocuments) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	svc.cfg.Fetches.Schedule(tx, domain.HandoffID(fetch.RequestJob+t.ID))
	return nil
}

// End asks once more, and FetchConfirmation then finds that the other balai is gone.
func (svc openDocuments) End(tx domain.Tx, t peerqueue.OpenItem) error { return svc.Repeat(tx, t) }

func (svc *Service) join() { svc.cfg.Courier.Join("documents", openDocuments{svc}) }
