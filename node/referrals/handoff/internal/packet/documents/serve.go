package documents

import (
	"context"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// ReadyDocuments seals one document or a bundle for the caller. Only what a balai is fetching is kept sealed,
// so a thick file needs no more disk than a thin one. The error is packet.ErrNotYet if the caller should go on with others.
func (svc *Service) ReadyDocuments(ctx context.Context, caller domain.BalaiCode, name packet.Name) (packet.SealedFile, error) {
	wanted := downloadNamed(name)
	ready, err := svc.ready(ctx, caller, name, wanted)
	if wanted.isBundle() && errors.Is(err, packet.ErrLost) { // the others may still come
		return packet.SealedFile{}, packet.ErrNotYet
	}
	return ready, err
}

func (svc *Service) ready(ctx context.Context, caller domain.BalaiCode, name packet.Name, wanted download) (packet.SealedFile, error) {
	to, err := svc.cfg.Recipients.MayFetch(caller, name.Handoff, packet.PartDocument)
	if err != nil {
		return packet.SealedFile{}, err
	}
	if err := svc.cfg.Replica.Writable(); err != nil { // until then it does not know what it has lost, or what was withdrawn
		return packet.SealedFile{}, err
	}
	var rec record.Record
	var a fetch.Request
	var docs []domain.Document
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		if rec, err = record.Need(tx, domain.HandoffID(name.Handoff.String())); err != nil {
			return err
		}
		if a, err = confirmationOf(tx, rec, caller); err != nil {
			return err
		}
		docs, err = svc.releaseDocuments(tx, rec, a, wanted)
		return err
	})
	if err != nil {
		return packet.SealedFile{}, err
	}
	if wanted.isBundle() && sizeOf(docs) > largestBundle {
		return packet.SealedFile{}, packet.ErrNotYet
	}
	isSealed := slices.Equal(downloadInFile(a), wanted) && a.Sealed != nil && a.Sealed.Key == ledger.KeyIDOf(to.Seal).String()
	if isSealed && svc.cfg.Packets.IsIntact(*a.Sealed) {
		return *a.Sealed, nil
	}
	return svc.sealDocuments(ctx, rec, a, docs, to)
}

// mayHave returns nil if the balai of a may have these documents now. The custodian may have any. Another balai gets only
// those that were listed for it: during the transfer while the person's consent holds, and after it to pass them on.
func (svc *Service) mayHave(tx domain.Tx, rec record.Record, a fetch.Request, ids []domain.DocumentID) error {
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
	isUnlisted := func(id domain.DocumentID) bool {
		wasOffered := isDestination && slices.Contains(rec.Docs, id)
		return !wasOffered && !slices.Contains(a.Listed, id)
	}
	listed := !slices.ContainsFunc(ids, isUnlisted)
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

// releaseDocuments returns documents that the balai of a may have now, or else none.
func (svc *Service) releaseDocuments(
	tx domain.Tx, rec record.Record, a fetch.Request, ids []domain.DocumentID,
) (docs []domain.Document, _ error) {
	if err := svc.mayHave(tx, rec, a, ids); err != nil {
		return nil, err
	}
	here, err := svc.cfg.Records.ConfirmCase(tx, rec.Handle, rec.Case)
	if err != nil {
		return nil, err
	}
	if here == "" || rec.Erased {
		return nil, packet.ErrLost
	}
	for _, id := range ids {
		d, err := documentToSend(tx, here, id, a.From)
		if err != nil {
			return nil, err
		}
		docs = append(docs, d)
	}
	return docs, nil
}

func documentToSend(tx domain.Tx, c domain.CaseID, id domain.DocumentID, to domain.BalaiCode) (domain.Document, error) {
	d, err := domain.DocumentsTable.Row(tx, c, id)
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

func (svc *Service) sealDocuments(
	ctx context.Context, rec record.Record, a fetch.Request, docs []domain.Document, to packet.Recipient,
) (packet.SealedFile, error) {
	file, sent := fetch.AskedFile(a.ID()), download(packet.IdsOf(docs))
	if _, busy := svc.cfg.Packets.Sealing.LoadOrStore(file, true); busy {
		return packet.SealedFile{}, packet.ErrBeingSealed
	}
	defer svc.cfg.Packets.Sealing.Delete(file)
	var blobs []string
	for _, d := range docs {
		blobs = append(blobs, d.Blob)
	}
	write, err := svc.cfg.Packets.BlobWriter(docs[0].Case, blobs...)
	if err != nil {
		return packet.SealedFile{}, err
	}
	address := svc.cfg.Replica.AddressOf(rec.LedgerID(), svc.cfg.Balai, to.Code, sent.address())
	ready, err := svc.cfg.Packets.SealFile(ctx, file, write, to, address)
	if err != nil && !errors.Is(err, domain.Unavailable) && ctx.Err() == nil { // a damaged blob must not hold back the others
		svc.cfg.Log.Error("a document cannot be sent", "handoff", rec.ID, "documents", sent, "err", err)
		return packet.SealedFile{}, packet.ErrNotYet
	}
	if err != nil {
		return packet.SealedFile{}, err
	}
	svc.cfg.FailPoint("document.sealed")
	err = svc.cfg.Records.Update(ctx, rec.ID, func(tx domain.Tx, rec record.Record) error {
		return svc.noteSealed(tx, rec, to.Code, sent, ready)
	})
	if err != nil {
		return packet.SealedFile{}, errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	return ready, nil
}

// noteSealed checks the right to the documents again, because sealing takes time, and audits each of them.
func (svc *Service) noteSealed(tx domain.Tx, rec record.Record, to domain.BalaiCode, sent download, file packet.SealedFile) error {
	a, err := confirmationOf(tx, rec, to)
	if err != nil {
		return err
	}
	docs, err := svc.releaseDocuments(tx, rec, a, sent)
	if err != nil {
		return err
	}
	for _, d := range docs {
		line := record.TheNode.Did("send file", packet.PartDocument)
		line.Case, line.Handoff, line.Document = d.Case, rec.ID, d.ID
		if err := svc.cfg.Record(tx, line); err != nil {
			return err
		}
	}
	sent.noteInFile(&a)
	a.Sealed = &file
	// A balai that asks for bundles tells when it has all. Only the progress of a longer job is worth a question now.
	isWholeJob := sent.isBundle() && rec.Documents != nil && rec.Documents.Total <= len(sent)
	if isWholeJob && a.Version > 0 {
		a.Version++
		return fetch.FilesAskedTable.Put(tx, domain.NodeOwner, a.ID(), a)
	}
	return svc.cfg.Fetches.Request(tx, a)
}
