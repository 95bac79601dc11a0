package documents

import (
	"context"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// documentPart binds an envelope to one document.
func documentPart(id domain.DocumentID) string { return packet.PartDocument + " " + string(id) }

// ReadyDocument seals one document for the caller. Only the document that a balai is fetching is kept sealed,
// so a thick file needs no more disk than a thin one. The error is packet.ErrNotYet if the caller should go on with others.
func (svc *Service) ReadyDocument(ctx context.Context, caller domain.BalaiCode, name packet.Name) (packet.SealedFile, error) {
	to, err := svc.cfg.Recipients.MayFetch(caller, name.Handoff, packet.PartDocument)
	if err != nil {
		return packet.SealedFile{}, err
	}
	if err := svc.cfg.Replica.Writable(); err != nil { // until then it does not know what it has lost, or what was withdrawn
		return packet.SealedFile{}, err
	}
	var rec record.Record
	var a fetch.Request
	var d domain.Document
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		if rec, err = record.Need(tx, domain.HandoffID(name.Handoff.String())); err != nil {
			return err
		}
		if a, err = confirmationOf(tx, rec, caller); err != nil {
			return err
		}
		d, err = svc.releaseDocument(tx, rec, a, name.Document)
		return err
	})
	if err != nil {
		return packet.SealedFile{}, err
	}
	if a.Current == d.ID && a.Sealed != nil && a.Sealed.Key == ledger.KeyIDOf(to.Seal).String() && svc.cfg.Packets.IsIntact(*a.Sealed) {
		return *a.Sealed, nil
	}
	return svc.sealDocument(ctx, rec, a, d, to)
}

// mayHave returns nil if the balai of a may have a document now. The custodian may have any. Another balai gets only
// those that were listed for it: during the transfer while the person's consent holds, and after it to pass them on.
func (svc *Service) mayHave(tx domain.Tx, rec record.Record, a fetch.Request, id domain.DocumentID) error {
	owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
	if err != nil || owner == a.From {
		return err
	}
	if rec, err = record.Current(tx, rec); err != nil {
		return err
	}
	_, refused := svc.cfg.Recipients.MayFetch(a.From, rec.LedgerID(), packet.PartPacket)
	caresAfterLapse := rec.CareContinues() && a.From == rec.To
	isDestination := refused == nil || caresAfterLapse
	listed := slices.Contains(a.Listed, id) || isDestination && slices.Contains(rec.Docs, id)
	switch {
	case listed && rec.IsOver():
		needs, err := svc.cfg.Recipients.StillNeedsFile(tx, rec, a.From)
		if err != nil || needs {
			return err
		}
	case listed && isDestination:
		_, err := svc.cfg.Recipients.ReleasePart(tx, rec, packet.PartPacket, a.From)
		return err
	case !rec.HasEnded() && (listed || isDestination): // this node is behind, or was restored and has forgotten what it offered
		return packet.ErrNotYet
	}
	return packet.ErrLost
}

// releaseDocument returns a document that the balai of a may have now.
func (svc *Service) releaseDocument(
	tx domain.Tx, rec record.Record, a fetch.Request, id domain.DocumentID,
) (d domain.Document, err error) {
	if err := svc.mayHave(tx, rec, a, id); err != nil {
		return d, err
	}
	here, err := svc.cfg.Records.ConfirmCase(tx, rec.Handle, rec.Case)
	if err != nil {
		return d, err
	}
	if here == "" || rec.Erased {
		return d, packet.ErrLost
	}
	return documentToSend(tx, here, id, a.From)
}

func documentToSend(tx domain.Tx, c domain.CaseID, id domain.DocumentID, to domain.BalaiCode) (domain.Document, error) {
	d, err := stored.Row[domain.Document](tx, table.Documents, c, id)
	switch {
	case err != nil:
		return d, err
	case d.Awaited && d.Sender == to: // each would wait for the other
		return d, packet.ErrLost
	case d.Awaited:
		return d, packet.ErrNotYet
	case d.ID != "":
		return d, nil
	}
	retracted, err := caseload.IsRetracted(tx, c, table.Documents, string(id))
	switch {
	case err != nil:
		return d, err
	case retracted: // the notice of that ends the wait
		return d, packet.ErrNotYet
	}
	return d, packet.ErrLost
}

func (svc *Service) sealDocument(
	ctx context.Context, rec record.Record, a fetch.Request, d domain.Document, to packet.Recipient,
) (packet.SealedFile, error) {
	file := fetch.AskedFile(a.ID())
	if _, busy := svc.cfg.Packets.Sealing.LoadOrStore(file, true); busy {
		return packet.SealedFile{}, packet.ErrBeingSealed
	}
	defer svc.cfg.Packets.Sealing.Delete(file)
	write, err := svc.cfg.Packets.BlobWriter(d.Case, d.Blob)
	if err != nil {
		return packet.SealedFile{}, err
	}
	address := svc.cfg.Replica.AddressOf(rec.LedgerID(), svc.cfg.Balai, to.Code, documentPart(d.ID))
	ready, err := svc.cfg.Packets.SealFile(ctx, file, write, to, address)
	if err != nil && !errors.Is(err, domain.Unavailable) && ctx.Err() == nil { // a damaged blob must not hold back the others
		svc.cfg.Log.Error("a document cannot be sent", "handoff", rec.ID, "document", d.ID, "err", err)
		return packet.SealedFile{}, packet.ErrNotYet
	}
	if err != nil {
		return packet.SealedFile{}, err
	}
	svc.cfg.FailPoint("document.sealed")
	err = svc.cfg.Records.Update(ctx, rec.ID, func(tx domain.Tx, rec record.Record) error {
		a, err := confirmationOf(tx, rec, to.Code)
		if err != nil {
			return err
		}
		if _, err := svc.releaseDocument(tx, rec, a, d.ID); err != nil { // again: sealing takes time
			return err
		}
		a.Current, a.Sealed = d.ID, &ready
		line := record.TheNode.Did("send file", packet.PartDocument)
		line.Case, line.Handoff, line.Document = d.Case, rec.ID, d.ID
		if err := svc.cfg.Fetches.Request(tx, a); err != nil {
			return err
		}
		return svc.cfg.Record(tx, line)
	})
	if err != nil {
		return packet.SealedFile{}, errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	return ready, nil
}
