package handoff

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// OpenPacket serves another balai's download of data that belongs to a transfer. caller is the balai that the connection has
// authenticated. name is the id of the transfer followed by a suffix from packet.Suffixes, which selects one of these parts:
//
//   - The packet is the case file as it was offered. Only the balai that has accepted the transfer gets it.
//   - The copy is the case file as this node has it now. Only the balai that is now responsible for the case gets it.
//   - A document is the content of one document that is attached to the case. An empty answer means "not yet".
//   - A bundle is the contents of several small documents.
//   - The changes are the entries that were added to the case after it was exported. See package changes.
//   - The confirmation tells the sender of documents how many of them have arrived. An arrival prompts it to ask for that.
//
// All parts but the last two are encrypted for the caller, and go only to a caller that is known to run release 1.1 or later.
// Any other caller gets Unavailable. size and digest (SHA-256) describe the encrypted bytes.
//
// The error is NotFound for every caller who may not have the requested data, so that guessing a name reveals nothing.
// It is Unavailable if the data may be available later, and ErrLost if it never will be.
func (svc *Service) OpenPacket(
	ctx context.Context, caller domain.BalaiCode, name string,
) (content io.ReadSeekCloser, size int64, digest [32]byte, err error) {
	request, isValid := packet.ParseName(name)
	if isValid && request.Part == packet.PartConfirmation {
		confirmation, err := svc.documents.GiveConfirmation(caller, request.Handoff)
		if err != nil {
			return nil, 0, digest, err
		}
		return unsealedAnswer(confirmation)
	}
	if isValid && request.Part == packet.PartArrival {
		if err := svc.documents.NoteArrival(caller, request.Handoff); err != nil {
			return nil, 0, digest, err
		}
		return unsealedAnswer(nil)
	}
	if svc.cfg.Releases.Of(caller) != peer.Supported {
		return nil, 0, digest, errUnsupportedCaller
	}
	if !isValid {
		return nil, 0, digest, packet.ErrNotFound
	}
	sealed, err := svc.sealedFileFor(ctx, caller, request)
	if errors.Is(err, packet.ErrNotYet) {
		return unsealedAnswer(nil)
	}
	if err != nil {
		return nil, 0, digest, err
	}
	content, err = svc.cfg.Files.Packet(sealed.Name)
	if err != nil {
		return nil, 0, digest, fmt.Errorf("open a sealed packet: %w", err)
	}
	return content, sealed.Size, sealed.Digest, nil
}

// errUnsupportedCaller refuses a node whose software version is too old or unknown. Its kind is Unavailable because every version retries
// after that, so the download continues by itself once the caller has been upgraded.
var errUnsupportedCaller = domain.Unavailable.Because("case files go only to a server that is known to run SERASI 1.1 or later")

// inMemory lets bytes in memory stand in for a file. It has nothing to close.
type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }

// unsealedAnswer returns the results of OpenPacket for an answer that says nothing of a person, and so is not encrypted.
func unsealedAnswer(text []byte) (io.ReadSeekCloser, int64, [32]byte, error) {
	return inMemory{bytes.NewReader(text)}, int64(len(text)), sha256.Sum256(text), nil
}

// sealedFileFor returns the file with the data that another balai has requested, encrypted for that balai, if it may have the data.
func (svc *Service) sealedFileFor(ctx context.Context, caller domain.BalaiCode, request packet.Name) (packet.SealedFile, error) {
	switch request.Part {
	case packet.PartChanges:
		return svc.changes.Serve(ctx, caller, request)
	case packet.PartDocument, packet.PartBundle:
		return svc.documents.ReadyDocuments(ctx, caller, request)
	default:
		return svc.sealedCaseFile(ctx, caller, request.Handoff, request.Part)
	}
}

// sealedCaseFile returns a case file, encrypted for the caller. part selects the file as it was offered or as it is now.
// The ledger must entitle the caller to it, and the person's consent and restrictions must allow it to be sent.
func (svc *Service) sealedCaseFile(ctx context.Context, caller domain.BalaiCode, id ledger.ID, part string) (packet.SealedFile, error) {
	if part == packet.PartPacket {
		svc.awaitAcceptance(ctx, caller, id)
	}
	recipient, err := svc.recipients.MayFetch(caller, id, part)
	if err != nil {
		return packet.SealedFile{}, err
	}
	rec, err := svc.records.Get(domain.HandoffID(id.String()))
	if err != nil {
		return packet.SealedFile{}, err
	}
	var permit disclosure.DisclosurePermit
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		permit, err = svc.recipients.ReleasePart(tx, rec, part, caller)
		return err
	})
	if err != nil {
		return packet.SealedFile{}, err
	}
	if !permit.Reaches(recipient.Code) {
		return packet.SealedFile{}, errors.New("handoff: the part was not released for this balai")
	}

	// Encrypting gives different bytes each time. An interrupted download can resume only with the same bytes, so a file that was
	// encrypted earlier is served again as long as its key and content are current.
	revision := permit.Case().Revision
	earlier, wasSealed := rec.Ready[part]
	isOutdatedCopy := part == packet.PartCopy && earlier.Revision != revision
	hasCurrentKey := earlier.Key == ledger.KeyIDOf(recipient.Seal).String()
	isCurrent := wasSealed && hasCurrentKey && !isOutdatedCopy
	if isCurrent && svc.packets.IsIntact(earlier) {
		return earlier, nil
	}
	return svc.sealPart(ctx, rec, part, recipient, revision)
}

// awaitAcceptance briefly delays a request for a case file until this node's copy of the ledger shows that the caller has accepted the
// transfer. A refusal would make the caller back off. The delay grants nothing, because the caller's right is checked afterwards.
func (svc *Service) awaitAcceptance(ctx context.Context, caller domain.BalaiCode, id ledger.ID) {
	const atMost = 500 * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, atMost)
	defer cancel()
	newEvents, unsubscribe := svc.cfg.Ledger.Subscribe()
	defer unsubscribe()
	for {
		handoff, _, err := svc.replica.Handoff(id)
		if err != nil {
			return
		}
		isUnanswered := handoff.Stage == ledger.Offered || handoff.Stage == ledger.Asked || handoff.Stage == ledger.Waitlisted
		if !isUnanswered || handoff.To != ledger.NodeID(caller) {
			return
		}
		if !loop.Pause(ctx, atMost, newEvents) {
			return
		}
	}
}

// sealPart encrypts a case file for another balai, writes it to disk, and stores the file's name in the record of the transfer.
// part selects the case file as it was offered or as it is now.
func (svc *Service) sealPart(
	ctx context.Context, rec record.Record, part string, to packet.Recipient, revision uint64,
) (packet.SealedFile, error) {
	// Two concurrent requests for the same data would write the same file, so the second one is told to try again later.
	file := "out-" + string(rec.ID) + "-" + part
	if _, isBeingSealed := svc.packets.Sealing.LoadOrStore(file, true); isBeingSealed {
		return packet.SealedFile{}, packet.ErrBeingSealed
	}
	defer svc.packets.Sealing.Delete(file)

	var plain packet.UnsealedPart
	var err error
	if part == packet.PartCopy {
		plain, err = svc.plainCopy(rec, to.Code)
	} else {
		plain, err = svc.plainPacket(rec)
	}
	// A transfer cannot finish without the case file that was offered, so staff are told of its loss.
	// A request for a current copy of a case that this node does not have blocks nothing here, and is not reported.
	if part == packet.PartPacket && errors.Is(err, packet.ErrLost) {
		reportErr := svc.reportLostPacket(ctx, rec.ID)
		return packet.SealedFile{}, errors.Join(err, reportErr)
	}
	if err != nil {
		return packet.SealedFile{}, err
	}
	address := svc.replica.AddressOf(rec.LedgerID(), svc.cfg.Balai, to.Code, part)
	sealed, err := svc.packets.SealFile(ctx, file, plain.Write, to, address)
	if err != nil {
		return packet.SealedFile{}, err
	}
	sealed.Revision = revision

	err = svc.records.Update(ctx, rec.ID, func(tx domain.Tx, rec record.Record) error {
		if rec.Ready == nil {
			rec.Ready = map[string]packet.SealedFile{}
		}
		rec.Ready[part] = sealed
		// Attached documents are downloaded separately, so this node keeps asking the other balai until it has confirmed all of them.
		packetListsDocuments := part == packet.PartPacket && rec.SendsDocumentsSingly()
		if packetListsDocuments || len(plain.Listed) > 0 {
			if err := svc.documents.AwaitConfirmation(tx, rec, to.Code, plain.Listed...); err != nil {
				return err
			}
		}
		if err := svc.records.Audit(tx, "send file", part, rec); err != nil {
			return err
		}
		return record.Put(tx, rec)
	})
	return sealed, err
}

// plainPacket returns the case file that was exported when the transfer was offered, not yet encrypted for the other balai.
// The error is ErrLost if it is no longer on this disk.
func (svc *Service) plainPacket(rec record.Record) (packet.UnsealedPart, error) {
	if rec.Packed == nil {
		return packet.UnsealedPart{}, packet.ErrLost
	}
	write, err := svc.packets.BlobWriter(rec.Case, rec.Packed.Blobs()...)
	return packet.UnsealedPart{Write: write}, err
}

// reportLostPacket marks a transfer whose exported case file was lost with this node's disk, so that staff here see what to do.
// The receiving balai learns of the loss from the error of its download, so neither balai keeps waiting.
func (svc *Service) reportLostPacket(ctx context.Context, id domain.HandoffID) error {
	return svc.records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		if rec.HasEnded() {
			return nil
		}
		rec.Packet = record.PacketLost
		switch {
		case rec.Case != "":
			rec.Trouble = record.InWords(record.ErrLostHere)
		case rec.Trouble == "":
			rec.Trouble = record.InWords(domain.Conflict.Because("the whole file was lost with the disk of this balai: cancel, and register the person anew if no balai has a copy"))
		}
		return record.Put(tx, rec)
	})
}

// plainCopy returns the unencrypted file of a case as this node has it now, for a balai that is responsible for the
// case and has lost its own file.
func (svc *Service) plainCopy(rec record.Record, to domain.BalaiCode) (packet.UnsealedPart, error) {
	var bundle caseload.Bundle
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		bundle, err = svc.exportCopy(tx, rec.Handle, to)
		return err
	})
	if err != nil {
		return packet.UnsealedPart{}, err
	}
	// A document whose content is missing from this disk is left out, because the other balai would ask for it in vain.
	// One that this node has yet to download stays listed.
	bundle.Documents = slices.DeleteFunc(bundle.Documents, func(document domain.Document) bool {
		_, err := svc.packets.BlobWriter(document.Case, document.Blob)
		return !document.Awaited && errors.Is(err, packet.ErrLost)
	})
	return packet.UnsealedPart{
		Write:  packet.Writer(packet.CaseLine, packet.Travelling(bundle)),
		Listed: packet.IdsOf(bundle.Documents),
	}, nil
}

// exportCopy exports a local case, given the id by which all balai know it. The error is ErrLost if this node has no such case.
func (svc *Service) exportCopy(tx domain.Tx, handle string, to domain.BalaiCode) (caseload.Bundle, error) {
	id, err := svc.records.CaseOf(tx, handle)
	if err != nil {
		return caseload.Bundle{}, err
	}
	if id == "" {
		return caseload.Bundle{}, packet.ErrLost
	}
	permit, err := svc.disclosure.ToCustodian(tx, id, to)
	if err != nil {
		return caseload.Bundle{}, err
	}
	bundle, err := svc.cfg.Cases.Export(tx, permit)
	if err != nil {
		return caseload.Bundle{}, err
	}
	if bundle, err = bundle.ForNextBalai(tx); err != nil {
		return caseload.Bundle{}, err
	}
	bundle, err = bundle.WithProtectionAsSent(tx)
	if err != nil {
		return caseload.Bundle{}, err
	}
	// Older versions of this program ignore the Hidden flag.
	// They still protect a hidden case if its file lists every confidentiality category for which a reader must be cleared.
	if bundle.Case.Hidden {
		bundle.Case.Confidentiality = bundle.Case.Groups()
	}
	return bundle, nil
}
