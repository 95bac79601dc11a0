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

// FetchAll runs one job of the download queue, and returns the balai from which it has tried to download. Ordinarily id is that of a
// transfer, and the job downloads what is missing: first the case file, then the entries that were added to the case since. If FetchAll
// returns an error, the queue calls it again after a backoff.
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
		// The ledger command that completes the transfer may have been waiting for this case file, and can be sent now.
		svc.cfg.Outbox.EndBackoffsAfterNews()
		svc.cfg.Outbox.Wake()
		// The record of the transfer is read again, because storing the case file has changed it.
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

// fetchPacket downloads the case file of an accepted transfer, checks it against its digest in the ledger, and stores it as a local case.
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
		// The case was not stored, so nothing refers to the attached documents that unpack has written to disk, and they are deleted.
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

// unpack decrypts a downloaded case file, and returns it if its digest is the one that the sending balai put into the ledger.
// Files from older versions of this program include the attached documents, which unpack writes to disk and lists in arrival.Blobs.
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
	// Anybody can encrypt a file with this balai's public key. Only the digest that the sending balai signed proves who made it.
	if ledger.Hash(digest.Sum(nil)) != rec.Content {
		svc.cfg.Packets.DropBlobs(arrival.Blobs)
		return bundle, arrival, packet.ErrContent
	}
	return bundle, arrival, nil
}

// reserveCaseID returns the local id under which a transferred case will be stored. A case that was here before keeps its old id.
// A new id is stored in the transfer's record, so that it stays the same however often the download is retried.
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

// replacesErasedCase reports whether a new transfer brings back a person whose old case this balai has erased. Such a case gets a new id.
// It is false for a completed transfer, because storing that file again under a new id would undo the erasure.
func replacesErasedCase(tx domain.Tx, rec record.Record, oldID domain.CaseID) bool {
	_, err := domain.UnopenedCase(tx, oldID)
	wasErased := errors.Is(err, domain.NotFound)
	return wasErased && !isHandedOver(rec)
}

// isHandedOver reports whether the ledger has committed a transfer as completed.
// The receiving balai needs the case file to get that far, so it downloads the file of such a transfer only after losing data.
func isHandedOver(rec record.Record) bool { return rec.Stage == ledger.Received.String() }

// adopt stores a downloaded and verified case file as a local case, and marks the download as done in the transfer's record.
func (svc *Service) adopt(tx domain.Tx, id domain.HandoffID, bundle caseload.Bundle, arrival caseload.Arrival) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	if !rec.WantsPacket() {
		return domain.Conflict.Because("the transfer has ended meanwhile")
	}
	// The epoch is the ledger's counter of how often the case has changed its balai.
	// It may have grown during the download, so the current value is used.
	arrival.Epoch = rec.Epoch
	// Succession lets a closed or restricted case be transferred. That is allowed only when two balai merge, so it is otherwise dropped.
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
		// Entrust refuses if the worker who was chosen on accepting the transfer has left since. The case is then stored without them.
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

// reportIfRefused shows staff why a downloaded case file was refused when it was to be stored. Other failures are only retried.
// The result includes cause in both cases.
func (svc *Service) reportIfRefused(ctx context.Context, id domain.HandoffID, cause error) error {
	if !record.IsRefusal(cause) {
		return cause
	}
	err := svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		if isHandedOver(rec) && rec.Erased {
			// The person's data was erased after this transfer, so refusing their file is right and needs no attention.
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

// errLostInRestore is shown for a person who was transferred here again after this balai had erased their old case.
// A backup from before their return knows only of the erasure, so a node that is restored from it refuses their file.
var errLostInRestore = domain.Conflict.Because(
	"this person was handed over to this balai, but a restore has lost their case; ask the IT admin to restore from the backup peers")

// errNewerFileFirst makes the download queue retry an older file of a case later, because its newest file must be stored first.
var errNewerFileFirst = errors.New("handoff: a newer file of this case comes first")

// checkNoNewerFile postpones the download of a completed transfer's case file while a newer file of that case is still to come.
// That happens when a node that was restored from a backup had received the case more than once. The old file is merged into the newest.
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

// adoptAfterLoss stores the file of a case that this node once had and then lost. The case may have been transferred again since, so its
// state depends on which balai the ledger now names as responsible, and not on the transfer that brought the file.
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
		// If this balai is responsible again for a case of which it has only a read-only copy, the file reopens that copy.
		// Any other existing case only gets the entries that it lacks.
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
	// If the ledger says that this balai is transferring the case or has transferred it, AlignCase locks it or makes it read-only.
	return adopted, svc.cfg.Aligner.AlignCase(tx, adopted.ID)
}

// linkHandoffs links a case that was lost and downloaded again to the transfers that this node read from the ledger meanwhile, including
// one that takes the case away again.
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
