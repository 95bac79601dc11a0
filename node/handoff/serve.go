package handoff

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// ErrLost means that a part was here and will never be again.
var ErrLost = errors.New("handoff: the packet was lost with the disk of its balai")

// OpenPacket returns a sealed part of a handoff for the balai at its other end,
// and for nobody else: the packet, for the destination of a transfer that was
// accepted, or with the suffix 02 the addenda, once the transfer has ended. Whoever
// has the case now, by the ledger, gets with 03 what was written of it since it
// left, and with 04 the file as it lies here. The caller is the one whose key the
// connection proved. With 05 and an id it gets one document that such a part listed; an empty
// answer means "not yet". With 06 the sender of documents learns how many have arrived.
//
// The size and the SHA-256 are those of the sealed bytes. The error is NotFound
// for all who may not have it, so that a guess learns nothing, Unavailable if it may
// be had later, and ErrLost if it never will.
func (svc *Service) OpenPacket(ctx context.Context, caller casework.BalaiCode, name string) (content io.ReadSeekCloser, size int64, digest [32]byte, err error) {
	asked, ok := parsePartName(name)
	var ready sealedFile
	switch {
	case !ok:
		err = errNoPacket
	case asked.part == partConfirmation:
		return plainAnswer(svc.giveConfirmation(caller, asked.handoff))
	case asked.part == partDocument:
		ready, err = svc.readyDocument(ctx, caller, asked)
	default:
		ready, err = svc.readyPart(ctx, caller, asked.handoff, asked.part)
	}
	if errors.Is(err, errNotYet) {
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

type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }

func plainAnswer(text []byte, err error) (io.ReadSeekCloser, int64, [32]byte, error) {
	if err != nil {
		return nil, 0, [32]byte{}, err
	}
	return inMemory{bytes.NewReader(text)}, int64(len(text)), sha256.Sum256(text), nil
}

func (svc *Service) readyPart(ctx context.Context, caller casework.BalaiCode, id ledger.ID, part string) (sealedFile, error) {
	key, err := svc.mayFetch(caller, id, part)
	if err != nil {
		return sealedFile{}, err
	}
	rec, err := svc.recordNow(casework.HandoffID(id.String()))
	if err != nil {
		return sealedFile{}, err
	}
	if part == partPacket && rec.Packed != nil && rec.Packed.Format == formatRecord && svc.needsWholePacket(caller) {
		return sealedFile{}, ErrLost // it went back to an earlier release, which then asks for a new offer
	}
	var release standing.Release
	err = svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		release, err = svc.releasePart(tx, rec, part, caller)
		return err
	})
	if err != nil {
		return sealedFile{}, err
	}
	return svc.sealedPart(ctx, release, rec, part, key)
}

// releasePart asks whether a part may leave now, for a balai that mayFetch has let in.
func (svc *Service) releasePart(tx casework.Tx, rec record, part string, to casework.BalaiCode) (standing.Release, error) {
	if part == partPacket && rec.Stage != ledger.Received.String() {
		waiting, _, also := pendingAct(tx, rec.ID)
		release, err := svc.mayGoOn(tx, rec)
		if standing.ObstacleIn(err) != 0 || waiting.State == Pending && waiting.act() == ledger.Withdraw {
			return standing.Release{}, casework.Unavailable.Because("this file may not be sent any more")
		}
		return release, errors.Join(err, also)
	}
	if rec.Case == "" { // it never came or was lost, which plainPart tells
		return standing.WithoutCase(), nil
	}
	release, err := svc.toCustodian(tx, rec.Case, to)
	switch {
	case errors.Is(err, casework.NotFound): // lost or erased, which plainPart tells
		return standing.WithoutCase(), nil
	case part == partPacket && rec.Outdated:
		return standing.Release{}, ErrLost
	case part == partPacket && release.Case().Hidden: // it is from before the secrecy; that balai then asks for the copy, which has it
		return standing.Release{}, ErrLost
	}
	return release, err
}

// sealedPart returns a part as it was sealed before, or seals it.
func (svc *Service) sealedPart(ctx context.Context, release standing.Release, rec record, part string, key recipient) (sealedFile, error) {
	if !release.Reaches(key.code) {
		return sealedFile{}, errors.New("handoff: the part was not released for this balai")
	}
	ready, ok := rec.Ready[part]
	isStale := (part == partCopy || part == partLate) && ready.Revision != release.Case().Revision
	if ok && !isStale && ready.Key == ledger.KeyIDOf(key.seal).String() {
		if content, err := svc.cfg.Files.Packet(ready.Name); err == nil {
			return ready, content.Close()
		}
	}
	return svc.sealPart(ctx, rec, part, key, release.Case().Revision)
}

var errNoPacket = casework.NotFound.Because("there is no such packet for this balai")

// recipient is who gets a part, and the key to seal it to: the one in force. What the
// offer named may be lost there, with a disk or because it was put back to an earlier
// day.
type recipient struct {
	code casework.BalaiCode
	seal []byte
}

// mayFetch decides by the ledger who gets what.
func (svc *Service) mayFetch(caller casework.BalaiCode, id ledger.ID, part string) (r recipient, err error) {
	var h ledger.Handoff
	var known bool
	var has ledger.NodeID
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		h, known = v.Handoff(id)
		k, _ := v.Custody(h.Case)
		has = k.Owner
		m, _ := v.Member(ledger.NodeID(caller))
		r = recipient{code: caller, seal: m.Seal}
		known = known && m.Standing.MayAct()
		return nil
	})
	if err != nil {
		return r, fmt.Errorf("read the ledger: %w", err)
	}
	self, other := ledger.NodeID(svc.cfg.Balai), ledger.NodeID(caller)
	ok := false
	switch h.Stage {
	case ledger.Accepted, ledger.Departed, ledger.Cancelling:
		ok = part == partPacket && h.From == self && h.To == other
	case ledger.Received:
		ok = h.From == self && h.To == other
	case ledger.Cancelled, ledger.Lapsed:
		ok = part == partAddenda && h.To == self && h.From == other
	}
	if part == partLate || part == partCopy { // for the current owner of the case
		ok = heldFile(h, self) && (has == other || part == partLate && svc.wasTold(h.Case, caller))
	}
	if part == partDocument { // releaseDocument decides about each
		ok = heldFile(h, self) && (has == other || heldFile(h, other) || svc.awaitsConfirmation(id, caller))
	}
	if !known || !ok || h.Kind != ledger.Transfer {
		return r, errNoPacket
	}
	return r, nil
}

var errBeingSealed = casework.Unavailable.Because("the packet is being sealed; ask again")

// sealPart seals a part for the other end and keeps it, so that a fetch that was
// cut off goes on with the same bytes.
func (svc *Service) sealPart(ctx context.Context, rec record, part string, to recipient, revision uint64) (sealedFile, error) {
	file := "out-" + string(rec.ID) + "-" + part
	if _, busy := svc.sealing.LoadOrStore(file, true); busy {
		return sealedFile{}, errBeingSealed
	}
	defer svc.sealing.Delete(file)
	plain, err := svc.plainPart(rec, part, to.code)
	if part == partPacket && errors.Is(err, ErrLost) { // a balai without a copy to give has lost nothing
		err = errors.Join(err, svc.noteLostAtSource(ctx, rec.ID))
	}
	if err != nil {
		return sealedFile{}, err
	}
	ready, err := svc.sealFile(ctx, file, plain.write, to, svc.addressOf(rec.id(), svc.cfg.Balai, to.code, part))
	if err != nil {
		return sealedFile{}, err
	}
	ready.Revision = revision
	return ready, svc.withRecord(ctx, rec.ID, func(tx casework.Tx, rec record) error {
		if rec.Ready == nil {
			rec.Ready = map[string]sealedFile{}
		}
		rec.Ready[part] = ready
		if len(plain.listed) > 0 || part == partPacket && rec.sendsDocumentsSingly() {
			if err := svc.awaitConfirmation(tx, rec, to.code, plain.listed...); err != nil {
				return err
			}
		}
		return errors.Join(svc.audit(tx, "send file", part, rec), putRecord(tx, rec))
	})
}

// sealFile keeps what write writes as a sealed file.
func (svc *Service) sealFile(
	ctx context.Context, file string, write func(io.Writer) error, to recipient, at envelopeAddress,
) (sealedFile, error) {
	plain, plainW := io.Pipe()
	sealed, sealedW := io.Pipe()
	done := make(chan struct{}, 2)
	go func() { plainW.CloseWithError(write(plainW)); done <- struct{}{} }()
	go func() {
		err := sealTo(sealedW, plain, to.seal, at)
		plain.CloseWithError(io.ErrClosedPipe) // lets the writer go if sealing failed
		sealedW.CloseWithError(err)
		done <- struct{}{}
	}()
	size, digest, err := svc.cfg.Files.PutPacket(ctx, file, sealed)
	sealed.CloseWithError(io.ErrClosedPipe)
	<-done
	<-done
	if err != nil {
		return sealedFile{}, fmt.Errorf("seal the %s of handoff %s: %w", at.Part, at.Handoff, err)
	}
	ready := sealedFile{Name: file, Size: size, Key: ledger.KeyIDOf(to.seal).String()}
	if n, err := hex.Decode(ready.Digest[:], []byte(digest)); err != nil || n != len(ready.Digest) {
		return sealedFile{}, fmt.Errorf("seal the %s of handoff %s: %q is no digest", at.Part, at.Handoff, digest)
	}
	return ready, nil
}

// An unsealedPart is a part in plain.
type unsealedPart struct {
	write  func(io.Writer) error
	listed []casework.DocumentID // whose contents follow singly; those of the offer are in record.Docs
}

func (svc *Service) plainPart(rec record, part string, to casework.BalaiCode) (unsealedPart, error) {
	switch {
	case part == partAddenda:
		return svc.plainAddenda(rec, to)
	case part == partLate:
		return svc.plainLate(rec, to)
	case part == partCopy:
		return svc.plainCopy(rec, to)
	case rec.Packed == nil:
		return unsealedPart{}, ErrLost
	}
	write, err := svc.blobWriter(rec.Case, rec.Packed.blobs()...)
	return unsealedPart{write: write}, err
}

// partOf makes a part out of v, which lists docs.
func (svc *Service) partOf(format packetFormat, line string, v any, docs []casework.Document) (unsealedPart, error) {
	part := unsealedPart{write: svc.packetWriter(format, line, v, docs)}
	if format == formatRecord {
		part.listed = idsOf(docs)
	} else if slices.ContainsFunc(docs, isAwaited) {
		return unsealedPart{}, errBeingSealed
	}
	return part, nil
}

// plainAddenda writes what was added here while the transfer was under way. It
// is complete only once this node, too, has seen the transfer end.
func (svc *Service) plainAddenda(rec record, to casework.BalaiCode) (unsealedPart, error) {
	if !rec.ended() {
		return unsealedPart{}, casework.Unavailable.Because("this node has not seen the transfer end yet; ask again")
	}
	a := caseload.Addenda{Handoff: rec.ID}
	owner, err := svc.ownerOf(rec.Handle)
	isHereAgain := owner == svc.cfg.Balai && svc.writable() == nil // what is added now is none of that balai's business
	if err == nil && rec.Case != "" && !isHereAgain {
		err = svc.cfg.Store.View(func(tx casework.Tx) (err error) {
			a, err = svc.addendaFor(tx, rec.Case, to, caseload.Owed{Handoff: rec.ID, Has: rec.Docs})
			return err
		})
	}
	if err != nil {
		return unsealedPart{}, err
	}
	return svc.addendaPart(to, a)
}

func (svc *Service) addendaFor(tx casework.Tx, id casework.CaseID, to casework.BalaiCode, of caseload.Owed) (caseload.Addenda, error) {
	release, err := svc.toCustodian(tx, id, to)
	if err != nil {
		return caseload.Addenda{}, err
	}
	return svc.cfg.Cases.Addenda(tx, release, of)
}

func (svc *Service) addendaPart(to casework.BalaiCode, a caseload.Addenda) (unsealedPart, error) {
	docs := a.Documents
	a.Documents = withoutBlobs(docs)
	return svc.partOf(svc.formatFor(to), addendaLine, a, docs)
}

// plainLate writes what came to a case after it had left.
func (svc *Service) plainLate(rec record, to casework.BalaiCode) (unsealedPart, error) {
	var row lateAddenda
	var a caseload.Addenda
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		found, err := tx.Get(table.LateAddenda, casework.NodeOwner, rec.Handle, &row)
		if err == nil && !found {
			err = errNoPacket
		}
		if err != nil {
			return err
		}
		c, err := casework.CaseOf(tx, row.Case)
		if err != nil {
			return err
		}
		took, _, err := loadRecord(tx, c.Handoff)
		if err != nil {
			return err
		}
		a, err = svc.addendaFor(tx, row.Case, to, caseload.Owed{Handoff: rec.ID, Has: took.Docs, Since: row.Since})
		return err
	})
	if err != nil {
		return unsealedPart{}, err
	}
	return svc.addendaPart(to, a)
}

// plainCopy writes the file of a case as it lies here.
func (svc *Service) plainCopy(rec record, to casework.BalaiCode) (unsealedPart, error) {
	var b caseload.Bundle
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		id, err := svc.caseOf(tx, rec.Handle)
		if err == nil && id == "" {
			err = ErrLost
		}
		if err != nil {
			return err
		}
		release, err := svc.toCustodian(tx, id, to)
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
		return unsealedPart{}, err
	}
	b.Documents = slices.DeleteFunc(b.Documents, func(d casework.Document) bool { // lost, and not marked so yet
		_, err := svc.blobWriter(d.Case, d.Blob)
		return !d.Awaited && errors.Is(err, ErrLost)
	})
	format := svc.formatFor(to)
	if format == formatWhole {
		b = b.WithoutAwaitedDocuments()
	}
	return svc.partOf(format, packetLine, travelling(b), b.Documents)
}

// wasTold reports whether a balai was told that there is more of a case.
func (svc *Service) wasTold(handle ledger.ID, code casework.BalaiCode) bool {
	var row lateAddenda
	_, err := svc.readRow(table.LateAddenda, handle.String(), &row)
	return err == nil && row.To == code
}
