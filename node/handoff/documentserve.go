package handoff

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// documentPart binds an envelope to one document.
func documentPart(id casework.DocumentID) string { return partDocument + " " + string(id) }

// readyDocument seals one document for the caller. Only the document that a balai is fetching is kept sealed,
// so a thick file needs no more disk than a thin one. The error is errNotYet if the caller should go on with others.
func (svc *Service) readyDocument(ctx context.Context, caller casework.BalaiCode, name partName) (sealedFile, error) {
	to, err := svc.mayFetch(caller, name.handoff, partDocument)
	if err != nil {
		return sealedFile{}, err
	}
	if err := svc.writable(); err != nil { // until then it does not know what it has lost, or what was withdrawn
		return sealedFile{}, err
	}
	var rec record
	var a partRequest
	var d casework.Document
	err = svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		if rec, err = needRecord(tx, casework.HandoffID(name.handoff.String())); err != nil {
			return err
		}
		if a, err = confirmationOf(tx, rec, caller); err != nil {
			return err
		}
		d, err = svc.releaseDocument(tx, rec, a, name.document)
		return err
	})
	if err != nil {
		return sealedFile{}, err
	}
	if a.Current == d.ID && a.Sealed != nil && a.Sealed.Key == ledger.KeyIDOf(to.seal).String() && svc.isIntact(*a.Sealed) {
		return *a.Sealed, nil
	}
	return svc.sealDocument(ctx, rec, a, d, to)
}

// releaseDocument returns a document that the balai of a may have now. The custodian may have any. Another balai gets
// only those that were listed for it, and before the handover only while the person's consent holds.
func (svc *Service) releaseDocument(tx casework.Tx, rec record, a partRequest, id casework.DocumentID) (d casework.Document, err error) {
	owner, err := svc.ownerOf(rec.Handle)
	if err != nil {
		return d, err
	}
	_, notOffered := svc.mayFetch(a.From, rec.id(), partPacket)
	offered := notOffered == nil && slices.Contains(rec.Docs, id)
	switch {
	case owner == a.From, slices.Contains(a.Listed, id), offered && rec.Stage == ledger.Received.String():
	case offered:
		if _, err := svc.releasePart(tx, rec, partPacket, a.From); err != nil {
			return d, err
		}
	case notOffered == nil && !rec.ended(): // a restored node has forgotten what it offered
		return d, errNotYet
	default:
		return d, ErrLost
	}
	here, err := svc.confirmCase(tx, rec.Handle, rec.Case)
	if err != nil {
		return d, err
	}
	if here == "" || rec.Erased {
		return d, ErrLost
	}
	return documentToSend(tx, here, id, a.From)
}

func documentToSend(tx casework.Tx, c casework.CaseID, id casework.DocumentID, to casework.BalaiCode) (casework.Document, error) {
	d, err := stored.Row[casework.Document](tx, table.Documents, c, id)
	switch {
	case err != nil:
		return d, err
	case d.Awaited && d.Sender == to: // each would wait for the other
		return d, ErrLost
	case d.Awaited:
		return d, errNotYet
	case d.ID != "":
		return d, nil
	}
	retracted, err := caseload.IsRetracted(tx, c, table.Documents, string(id))
	switch {
	case err != nil:
		return d, err
	case retracted: // the notice of that ends the wait
		return d, errNotYet
	}
	return d, ErrLost
}

// isIntact reports whether a sealed file is still the one that its row describes. A crash can come between the two.
func (svc *Service) isIntact(f sealedFile) bool {
	content, err := svc.cfg.Files.Packet(f.Name)
	if err != nil {
		return false
	}
	sum := sha256.New()
	_, err = io.Copy(sum, content)
	return errors.Join(err, content.Close()) == nil && [32]byte(sum.Sum(nil)) == f.Digest
}

func (svc *Service) sealDocument(ctx context.Context, rec record, a partRequest, d casework.Document, to recipient) (sealedFile, error) {
	file := askedFile(a.id())
	if _, busy := svc.sealing.LoadOrStore(file, true); busy {
		return sealedFile{}, errBeingSealed
	}
	defer svc.sealing.Delete(file)
	write, err := svc.blobWriter(d.Case, d.Blob)
	if err != nil {
		return sealedFile{}, err
	}
	ready, err := svc.sealFile(ctx, file, write, to, svc.addressOf(rec.id(), svc.cfg.Balai, to.code, documentPart(d.ID)))
	if err != nil && !errors.Is(err, casework.Unavailable) && ctx.Err() == nil { // a damaged blob must not hold back the others
		svc.cfg.Log.Error("a document cannot be sent", "handoff", rec.ID, "document", d.ID, "err", err)
		return sealedFile{}, errNotYet
	}
	if err != nil {
		return sealedFile{}, err
	}
	svc.cfg.Point("document.sealed")
	err = svc.withRecord(ctx, rec.ID, func(tx casework.Tx, rec record) error {
		a, err := confirmationOf(tx, rec, to.code)
		if err != nil {
			return err
		}
		if _, err := svc.releaseDocument(tx, rec, a, d.ID); err != nil { // again: sealing takes time
			return err
		}
		a.Current, a.Sealed = d.ID, &ready
		line := theNode.Did("send file", partDocument)
		line.Case, line.Handoff, line.Document = d.Case, rec.ID, d.ID
		return errors.Join(svc.requestPart(tx, a), svc.cfg.Record(tx, line))
	})
	if err != nil {
		return sealedFile{}, errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	return ready, nil
}
