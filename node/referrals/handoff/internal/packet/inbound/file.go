package inbound

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// FetchAll runs one job of the download queue, and returns the balai from which it has tried to download.
// Ordinarily id is that of a handoff, and the job fetches what the handoff lacks: first the packet, then the last entries.
// If FetchAll returns an error, the queue calls it again after a backoff.
func (svc *Service) FetchAll(ctx context.Context, id domain.HandoffID) (from domain.BalaiCode, err error) {
	switch prefix, subject := fetch.SplitJobID(id); prefix {
	case fetch.RequestJob:
		return svc.fetchAsked(ctx, subject)
	case fetch.LostFileJob:
		return svc.askAgain(ctx, domain.HandoffID(subject))
	}
	rec, err := svc.cfg.Records.Get(id)
	if err != nil {
		return from, err
	}
	from = rec.Other()
	if rec.WantsPacket() {
		endSpan := svc.cfg.TraceStep(id, "fetch packet")
		err := svc.fetchPacket(ctx, rec)
		endSpan(err)
		if err != nil {
			return from, fmt.Errorf("packet: %w", err)
		}
		// A "receive" may have been waiting in the outbox for this packet, and can be sent now.
		svc.cfg.Outbox.EndBackoffsAfterNews()
		svc.cfg.Outbox.Wake()
		// The record of the handoff is read again, because storing the packet has changed it.
		rec, err = svc.cfg.Records.Get(id)
		if err != nil {
			return from, err
		}
	}
	if rec.Follow == record.FollowWanted {
		if err := svc.cfg.Changes.AwaitLast(ctx, rec); err != nil {
			return from, fmt.Errorf("addenda: %w", err)
		}
	}
	return from, nil
}

// fetchPacket downloads the case file of an accepted transfer, checks it against the offer, and stores it as a local case.
// The download stays on disk until the case is stored, so that a crash does not make the node fetch it again.
func (svc *Service) fetchPacket(ctx context.Context, rec record.Record) error {
	if err := svc.checkNoNewerFile(rec); err != nil {
		return err
	}
	file := "in-" + string(rec.ID)
	sealed, err := svc.cfg.Fetches.Download(ctx, fetch.IncomingPart{ID: rec.ID, From: rec.From, File: file, Name: string(rec.ID)})
	if errors.Is(err, packet.ErrLost) {
		return svc.noteLostAtDestination(ctx, rec.ID)
	}
	if err != nil {
		return err
	}

	bundle, arrival, err := svc.unpack(ctx, rec, sealed)
	err = errors.Join(err, sealed.Close())
	if err != nil {
		return svc.discardIfCorrupt(rec, file, err)
	}
	svc.cfg.FailPoint("fetch.unpacked")

	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.adopt(tx, rec.ID, bundle, arrival) })
	if err != nil {
		// No row refers to the document contents that unpack has stored, so they are removed.
		svc.cfg.Packets.DropBlobs(arrival.Blobs)
		return svc.reportIfRefused(ctx, rec.ID, err)
	}
	svc.cfg.FailPoint("fetch.adopted")
	return svc.cfg.Files.DropPacket(file)
}

// discardIfCorrupt deletes a download whose content could not be unpacked, so that the next try fetches it from the start.
// After any other failure, such as a full disk, the download is kept. The result includes cause in both cases.
func (svc *Service) discardIfCorrupt(rec record.Record, file string, cause error) error {
	if !packet.IsBad(cause) {
		return cause
	}
	svc.cfg.Log.Error("a packet is not what was offered; it is fetched again", "handoff", rec.ID, "from", rec.From, "err", cause)
	return errors.Join(cause, svc.cfg.Files.DropPacket(file))
}

// unpack decrypts a packet, and returns its case file if the packet is exactly the one whose digest the offer names.
// Packets of older releases include the contents of documents, which unpack stores and lists in the arrival.
func (svc *Service) unpack(
	ctx context.Context, rec record.Record, sealed io.Reader,
) (bundle caseload.Bundle, arrival caseload.Arrival, err error) {
	caseID, err := svc.reserveCaseID(ctx, rec)
	if err != nil {
		return bundle, arrival, err
	}
	arrival = caseload.Arrival{
		Case:    caseID,
		Handoff: rec.ID,
		From:    rec.From,
		Epoch:   rec.Epoch,
		Blobs:   map[domain.DocumentID]string{},
	}
	address := svc.cfg.Replica.AddressOf(rec.LedgerID(), rec.Other(), svc.cfg.Balai, packet.PartPacket)
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), address)
	if err != nil {
		return bundle, arrival, err
	}
	digest := sha256.New()
	listDocuments := packet.CheckedDocuments(&bundle, rec.From, rec.Handle)
	storeContent := svc.cfg.Packets.BlobStorer(ctx, caseID, arrival.Blobs)
	if err := packet.Read(io.TeeReader(plain, digest), packet.CaseLine, &bundle, listDocuments, storeContent); err != nil {
		svc.cfg.Packets.DropBlobs(arrival.Blobs)
		return bundle, arrival, err
	}
	// Anybody can seal a packet to this balai. Only the digest in the signed offer proves that the source packed this one.
	if ledger.Hash(digest.Sum(nil)) != rec.Content {
		svc.cfg.Packets.DropBlobs(arrival.Blobs)
		return bundle, arrival, packet.ErrContent
	}
	return bundle, arrival, nil
}

// reserveCaseID returns the local id under which the case of a transfer will be stored. A case that comes back keeps its old id.
// A new id is stored in the record, so that it stays the same however often the packet is unpacked.
func (svc *Service) reserveCaseID(ctx context.Context, rec record.Record) (id domain.CaseID, err error) {
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		oldID, wasHere, err := svc.cfg.Cases.Place(tx, rec.Handle)
		if err != nil {
			return err
		}
		current, err := record.Need(tx, rec.ID)
		if err != nil {
			return err
		}
		if wasHere && !replacesErasedCase(tx, current, oldID) {
			id = oldID
			return nil
		}
		if current.NewCaseID != "" {
			id = current.NewCaseID
			return nil
		}
		id = domain.CaseID(svc.cfg.NewID())
		current.NewCaseID = id
		return record.Put(tx, current)
	})
	return id, err
}

// replacesErasedCase reports whether a new transfer brings back a person whose old case was erased at this balai.
// Such a case gets a new id. The file of a completed transfer does not, because fetching it again would undo the erasure.
func replacesErasedCase(tx domain.Tx, rec record.Record, oldID domain.CaseID) bool {
	_, err := domain.UnopenedCase(tx, oldID)
	wasErased := errors.Is(err, domain.NotFound)
	return wasErased && !isHandedOver(rec)
}

// isHandedOver reports whether the ledger has committed the handover of a transfer.
// The destination needs the packet to get that far, so it fetches the packet of such a transfer only after losing data.
func isHandedOver(rec record.Record) bool { return rec.Stage == ledger.Received.String() }

// adopt stores an unpacked case file as a local case, and marks the packet of its transfer as arrived.
func (svc *Service) adopt(tx domain.Tx, id domain.HandoffID, bundle caseload.Bundle, arrival caseload.Arrival) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	if !rec.WantsPacket() {
		return domain.Conflict.Because("the transfer has ended meanwhile")
	}
	// The pull may have raised the custody epoch while the packet was being downloaded, so the current one is used.
	arrival.Epoch = rec.Epoch
	// Only the transfer of a merger may bring a case that is closed or restricted, so any other loses that part of its file.
	if !rec.Merger {
		bundle.Succession = nil
	}
	documents.NoteSender(bundle.Documents, arrival.Blobs, rec.From, rec.ID)

	var adopted domain.Case
	if isHandedOver(rec) {
		adopted, err = svc.adoptAfterLoss(tx, bundle, arrival)
	} else {
		adopted, err = svc.cfg.Cases.Adopt(tx, bundle, arrival)
	}
	if err != nil {
		return err
	}
	if rec.Worker != "" {
		// Entrust refuses a worker who has left since the acceptance. The case is then stored without that worker.
		if err := svc.cfg.Cases.Entrust(tx, "", adopted.ID, rec.Worker); err != nil && !record.IsRefusal(err) {
			return err
		}
	}

	rec.Case = adopted.ID
	rec.Packet = record.PacketHere
	rec.Trouble = ""
	rec.FrozenRevision = adopted.Revision
	rec.Fetched = svc.cfg.Fetches.FetchedOf(id).Got
	// The person may have arrived before their file, in which case their care begins now.
	if err := record.BeginCare(tx, rec, svc.cfg.Records.Now()); err != nil {
		return err
	}
	if err := svc.cfg.Documents.PutWithDocuments(tx, rec, bundle.Documents); err != nil {
		return err
	}
	if err := svc.cfg.Families.AdoptLinks(tx, rec); err != nil {
		return err
	}
	return svc.cfg.Changes.Begin(tx, rec.ID)
}

// reportIfRefused shows staff why a downloaded case file was refused. Other failures are only retried.
// The result includes cause in both cases.
func (svc *Service) reportIfRefused(ctx context.Context, id domain.HandoffID, cause error) error {
	if !record.IsRefusal(cause) {
		return cause
	}
	err := svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		if isHandedOver(rec) && rec.Erased {
			// The person was erased after this transfer, so refusing their file is right and needs no attention.
			return nil
		}
		rec.Trouble = record.InWords(cause)
		if isHandedOver(rec) && errors.Is(cause, domain.NotFound) {
			rec.Trouble = record.InWords(errLostInRestore)
		}
		return record.Put(tx, rec)
	})
	return errors.Join(cause, err)
}

// errLostInRestore is shown for a person who came back after their old case was erased at this balai.
// A backup from before their return knows only of the erasure, so the restored node refuses their file.
var errLostInRestore = domain.Conflict.Because(
	"this person was handed over to this balai, but a restore has lost their case; ask the IT admin to restore from the backup peers")

// errNewerFileFirst makes the download queue retry an old file of a case later.
var errNewerFileFirst = errors.New("handoff: a newer file of this case comes first")

// checkNoNewerFile postpones the file of a completed transfer while a newer file of the same case is still to come.
// That happens when a restored node fetches a case that it received more than once. The old file is merged into the newest.
func (svc *Service) checkNoNewerFile(rec record.Record) error {
	if !isHandedOver(rec) {
		return nil
	}
	return svc.cfg.Store.View(func(tx domain.Tx) error {
		awaitsNewer, err := svc.cfg.Aligner.AwaitsNewerFile(tx, rec.Handle, rec.Epoch)
		if err != nil {
			return err
		}
		if awaitsNewer {
			return errNewerFileFirst
		}
		return nil
	})
}

// adoptAfterLoss stores the file of a case that this node once had and then lost. The case may have moved on since,
// so its state follows the ledger's current custody, and not the transfer that brought the file.
func (svc *Service) adoptAfterLoss(tx domain.Tx, bundle caseload.Bundle, arrival caseload.Arrival) (domain.Case, error) {
	custody, _, err := svc.cfg.Replica.CustodyOf(tx, bundle.Case.Handle)
	if err != nil {
		return domain.Case{}, err
	}
	isOurs := custody.Owner == ledger.NodeID(svc.cfg.Balai)
	existingID, exists, err := svc.cfg.Cases.Place(tx, bundle.Case.Handle)
	if err != nil {
		return domain.Case{}, err
	}
	if exists {
		existing, err := domain.CaseOf(tx, existingID)
		if err != nil {
			return existing, err
		}
		// The file reopens the stub of a case that is ours again. Any other existing case only gets the entries that it lacks.
		reopensStub := isOurs && existing.State == domain.HandedOver
		arrival.Old = !reopensStub
	}
	if isOurs {
		arrival.Epoch = custody.Epoch
	}
	adopted, err := svc.cfg.Cases.Adopt(tx, bundle, arrival)
	if err != nil {
		return adopted, err
	}
	if arrival.Old {
		return adopted, nil
	}
	adopted, err = svc.cfg.Cases.TakeOver(tx, adopted.ID, arrival.Handoff, arrival.Epoch, svc.cfg.Records.Now())
	if err != nil {
		return adopted, err
	}
	if err := svc.linkHandoffs(tx, adopted); err != nil {
		return adopted, err
	}
	// If the ledger says that the case is on offer or has left again, it is frozen or handed over now.
	return adopted, svc.cfg.Aligner.AlignCase(tx, adopted.ID)
}

// linkHandoffs ties a recovered case to the handoffs that were pulled while its file was missing,
// including one that takes the case away again.
func (svc *Service) linkHandoffs(tx domain.Tx, recovered domain.Case) error {
	unlinked, err := record.Where(tx, func(rec record.Record) bool { return rec.Handle == recovered.Handle && rec.Case == "" })
	if err != nil {
		return err
	}
	for _, rec := range unlinked {
		rec.Case = recovered.ID
		if err := record.Put(tx, rec); err != nil {
			return err
		}
		if err := svc.cfg.Cases.Link(tx, recovered.ID, rec.ID); err != nil {
			return err
		}
	}
	return nil
}
