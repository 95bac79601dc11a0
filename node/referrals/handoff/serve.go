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

// A sealed file dies with the disk of the balai that packed it. Both ends then know
// it and know what to do next, and nothing waits for it.

// noteLostAtSource notes at the source that the other end has asked for a sealed file in
// vain.
func (svc *Service) noteLostAtSource(ctx context.Context, id domain.HandoffID) error {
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

// OpenPacket returns a sealed part of a handoff for the balai at its other end,
// and for nobody else: the packet, for the destination of a transfer that was accepted. Whoever
// has the case now, by the ledger, gets with the suffix 04 the file as it lies here. The caller is the one whose key the
// connection proved. With 05 and an id it gets one document that such a part listed; an empty
// answer means "not yet". With 06 the sender of documents learns how many have arrived.
// With 07 and a digest it gets the changes of the case: see package changes.
// A caller that is not known to run release 1.0 or later gets only the count of 06, and Unavailable for all else.
//
// The size and the SHA-256 are those of the sealed bytes. The error is NotFound
// for all who may not have it, so that a guess learns nothing, Unavailable if it may
// be had later, and ErrLost if it never will.
func (svc *Service) OpenPacket(
	ctx context.Context, caller domain.BalaiCode, name string,
) (content io.ReadSeekCloser, size int64, digest [32]byte, err error) {
	asked, ok := packet.ParseName(name)
	var ready packet.SealedFile
	switch {
	case ok && asked.Part == packet.PartConfirmation:
		return plainAnswer(svc.documents.GiveConfirmation(caller, asked.Handoff))
	case svc.cfg.Releases.Of(caller) != peer.Supported:
		err = errUnsupportedCaller
	case !ok:
		err = packet.ErrNotFound
	case asked.Part == packet.PartChanges:
		ready, err = svc.changes.Serve(ctx, caller, asked)
	case asked.Part == packet.PartDocument:
		ready, err = svc.documents.ReadyDocument(ctx, caller, asked)
	default:
		ready, err = svc.readyPart(ctx, caller, asked.Handoff, asked.Part)
	}
	if errors.Is(err, packet.ErrNotYet) {
		return plainAnswer(nil, nil)
	}
	if err != nil {
		return nil, 0, digest, err
	}
	if content, err = svc.cfg.Files.Packet(ready.Name); err != nil {
		return nil, 0, digest, fmt.Errorf("open a sealed packet: %w", err)
	}
	return content, ready.Size, ready.Digest, nil
}

// errUnsupportedCaller is Unavailable because every release asks again after that, also once it is upgraded.
var errUnsupportedCaller = domain.Unavailable.Because("case files go only to a server that is known to run SERASI 1.0 or later")

type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }

func plainAnswer(text []byte, err error) (io.ReadSeekCloser, int64, [32]byte, error) {
	if err != nil {
		return nil, 0, [32]byte{}, err
	}
	return inMemory{bytes.NewReader(text)}, int64(len(text)), sha256.Sum256(text), nil
}

// awaitAcceptance holds the call of a destination that has learned of its own acceptance a moment before this node.
// A refusal would cost it a backoff and a second call. It decides nothing: MayFetch reads the ledger afterwards.
func (svc *Service) awaitAcceptance(ctx context.Context, caller domain.BalaiCode, id ledger.ID) {
	const atMost = 500 * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, atMost)
	defer cancel()
	news, unsubscribe := svc.cfg.Ledger.Subscribe()
	defer unsubscribe()
	for {
		h, _, err := svc.replica.Handoff(id)
		isUnanswered := h.Stage == ledger.Offered || h.Stage == ledger.Asked || h.Stage == ledger.Waitlisted
		mayFollow := err == nil && isUnanswered && h.To == ledger.NodeID(caller)
		if !mayFollow || !loop.Pause(ctx, atMost, news) {
			return
		}
	}
}

func (svc *Service) readyPart(ctx context.Context, caller domain.BalaiCode, id ledger.ID, part string) (packet.SealedFile, error) {
	if part == packet.PartPacket {
		svc.awaitAcceptance(ctx, caller, id)
	}
	key, err := svc.recipients.MayFetch(caller, id, part)
	if err != nil {
		return packet.SealedFile{}, err
	}
	rec, err := svc.records.Get(domain.HandoffID(id.String()))
	if err != nil {
		return packet.SealedFile{}, err
	}
	var release disclosure.Release
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		release, err = svc.recipients.ReleasePart(tx, rec, part, caller)
		return err
	})
	if err != nil {
		return packet.SealedFile{}, err
	}
	return svc.sealedPart(ctx, release, rec, part, key)
}

// sealedPart returns a part as it was sealed before, or seals it.
func (svc *Service) sealedPart(
	ctx context.Context, release disclosure.Release, rec record.Record, part string, key packet.Recipient,
) (packet.SealedFile, error) {
	if !release.Reaches(key.Code) {
		return packet.SealedFile{}, errors.New("handoff: the part was not released for this balai")
	}
	ready, ok := rec.Ready[part]
	isStale := part == packet.PartCopy && ready.Revision != release.Case().Revision
	isCurrent := ok && !isStale && ready.Key == ledger.KeyIDOf(key.Seal).String()
	if isCurrent && svc.packets.IsIntact(ready) {
		return ready, nil
	}
	return svc.sealPart(ctx, rec, part, key, release.Case().Revision)
}

// sealPart seals a part for the other end and keeps it, so that a fetch that was
// cut off goes on with the same bytes.
func (svc *Service) sealPart(
	ctx context.Context, rec record.Record, part string, to packet.Recipient, revision uint64,
) (packet.SealedFile, error) {
	file := "out-" + string(rec.ID) + "-" + part
	if _, busy := svc.packets.Sealing.LoadOrStore(file, true); busy {
		return packet.SealedFile{}, packet.ErrBeingSealed
	}
	defer svc.packets.Sealing.Delete(file)
	plain, err := svc.plainPart(rec, part, to.Code)
	if part == packet.PartPacket && errors.Is(err, packet.ErrLost) { // a balai without a copy to give has lost nothing
		err = errors.Join(err, svc.noteLostAtSource(ctx, rec.ID))
	}
	if err != nil {
		return packet.SealedFile{}, err
	}
	ready, err := svc.packets.SealFile(ctx, file, plain.Write, to, svc.replica.AddressOf(rec.LedgerID(), svc.cfg.Balai, to.Code, part))
	if err != nil {
		return packet.SealedFile{}, err
	}
	ready.Revision = revision
	return ready, svc.records.Update(ctx, rec.ID, func(tx domain.Tx, rec record.Record) error {
		if rec.Ready == nil {
			rec.Ready = map[string]packet.SealedFile{}
		}
		rec.Ready[part] = ready
		if len(plain.Listed) > 0 || part == packet.PartPacket && rec.SendsDocumentsSingly() {
			if err := svc.documents.AwaitConfirmation(tx, rec, to.Code, plain.Listed...); err != nil {
				return err
			}
		}
		return errors.Join(svc.records.Audit(tx, "send file", part, rec), record.Put(tx, rec))
	})
}

func (svc *Service) plainPart(rec record.Record, part string, to domain.BalaiCode) (packet.UnsealedPart, error) {
	switch {
	case part == packet.PartCopy:
		return svc.plainCopy(rec, to)
	case rec.Packed == nil:
		return packet.UnsealedPart{}, packet.ErrLost
	}
	write, err := svc.packets.BlobWriter(rec.Case, rec.Packed.Blobs()...)
	return packet.UnsealedPart{Write: write}, err
}

// plainCopy writes the file of a case as it lies here.
func (svc *Service) plainCopy(rec record.Record, to domain.BalaiCode) (packet.UnsealedPart, error) {
	var b caseload.Bundle
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		id, err := svc.records.CaseOf(tx, rec.Handle)
		if err == nil && id == "" {
			err = packet.ErrLost
		}
		if err != nil {
			return err
		}
		release, err := svc.disclosure.ToCustodian(tx, id, to)
		if err == nil {
			b, err = svc.cfg.Cases.Export(tx, release)
		}
		if err == nil {
			b, err = b.WithProtectionAsSent(tx)
		}
		if b.Case.Hidden { // earlier releases know only the groups
			b.Case.Secrecy = b.Case.Groups()
		}
		return err
	})
	if err != nil {
		return packet.UnsealedPart{}, err
	}
	b.Documents = slices.DeleteFunc(b.Documents, func(d domain.Document) bool { // lost, and not marked so yet
		_, err := svc.packets.BlobWriter(d.Case, d.Blob)
		return !d.Awaited && errors.Is(err, packet.ErrLost)
	})
	return packet.UnsealedPart{Write: packet.Writer(packet.CaseLine, packet.Travelling(b)), Listed: packet.IdsOf(b.Documents)}, nil
}
