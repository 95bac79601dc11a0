package handoff

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// suffixes make the name of a part out of that of its handoff. The packet has none.
var suffixes = map[string]string{partAddenda: "02", partLate: "03", partCopy: "04"}

// ErrLost means that a part was here and will never be again.
var ErrLost = errors.New("handoff: the packet was lost with the disk of its balai")

// OpenPacket returns a sealed part of a handoff for the balai at its other end,
// and for nobody else: the packet, for the destination of a transfer that was
// accepted, or with the suffix 02 the addenda, once the transfer has ended. Whoever
// has the case now, by the ledger, gets with 03 what was written of it since it
// left, and with 04 the file as it lies here. The caller is the one whose key the
// connection proved.
//
// The size and the SHA-256 are those of the sealed bytes. The error is NotFound
// for all who may not have it, so that a guess learns nothing, Unavailable if it may
// be had later, and ErrLost if it never will.
func (svc *Service) OpenPacket(ctx context.Context, caller casework.BalaiCode, name string) (content io.ReadSeekCloser, size int64, digest [32]byte, err error) {
	ready, err := svc.readyPart(ctx, caller, name)
	if err != nil {
		return nil, 0, digest, err
	}
	if content, err = svc.cfg.Files.Packet(ready.Name); err != nil {
		return nil, 0, digest, fmt.Errorf("open a sealed packet: %w", err)
	}
	return content, ready.Size, ready.Digest, nil
}

func (svc *Service) readyPart(ctx context.Context, caller casework.BalaiCode, name string) (sealedFile, error) {
	id, part := name, partPacket
	for p, suffix := range suffixes {
		if handoff, is := strings.CutSuffix(name, suffix); is && len(name) > 2*len(ledger.ID{}) {
			id, part = handoff, p
		}
	}
	hid, err := ledger.ParseID(id)
	if err != nil {
		return sealedFile{}, errNoPacket
	}
	key, err := svc.mayFetch(caller, hid, part)
	if err != nil {
		return sealedFile{}, err
	}
	rec, err := svc.recordNow(casework.HandoffID(id))
	if err != nil {
		return sealedFile{}, err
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
	if ready, ok := rec.Ready[part]; ok && ready.Key == ledger.KeyIDOf(key.seal).String() {
		if content, err := svc.cfg.Files.Packet(ready.Name); err == nil {
			return ready, content.Close()
		}
	}
	return svc.sealPart(ctx, rec, part, key)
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
		known = known && m.Standing == ledger.Active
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
	if !known || !ok || h.Kind != ledger.Transfer {
		return r, errNoPacket
	}
	return r, nil
}

// sealPart seals a part for the other end and keeps it, so that a fetch that was
// cut off goes on with the same bytes.
func (svc *Service) sealPart(ctx context.Context, rec record, part string, to recipient) (sealedFile, error) {
	file := "out-" + string(rec.ID) + "-" + part
	if _, busy := svc.sealing.LoadOrStore(file, true); busy {
		return sealedFile{}, casework.Unavailable.Because("the packet is being sealed; ask again")
	}
	defer svc.sealing.Delete(file)
	write, err := svc.plainPart(rec, part, to.code)
	if part == partPacket && errors.Is(err, ErrLost) { // a balai without a copy to give has lost nothing
		err = errors.Join(err, svc.noteLostAtSource(ctx, rec.ID))
	}
	if err != nil {
		return sealedFile{}, err
	}
	at := svc.addressOf(rec.id(), svc.cfg.Balai, to.code, part)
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
		return sealedFile{}, fmt.Errorf("seal the %s of handoff %s: %w", part, rec.ID, err)
	}
	ready := sealedFile{Name: file, Size: size, Key: ledger.KeyIDOf(to.seal).String()}
	if n, err := hex.Decode(ready.Digest[:], []byte(digest)); err != nil || n != len(ready.Digest) {
		return sealedFile{}, fmt.Errorf("seal the %s of handoff %s: %q is no digest", part, rec.ID, digest)
	}
	return svc.keepReady(ctx, rec.ID, part, ready)
}

func (svc *Service) keepReady(ctx context.Context, id casework.HandoffID, part string, ready sealedFile) (sealedFile, error) {
	err := svc.withRecord(ctx, id, func(tx casework.Tx, rec record) error {
		if rec.Ready == nil {
			rec.Ready = map[string]sealedFile{}
		}
		rec.Ready[part] = ready
		return errors.Join(svc.audit(tx, "send file", part, rec), putRecord(tx, rec))
	})
	return ready, err
}

// plainPart returns what writes a part in plain.
func (svc *Service) plainPart(rec record, part string, to casework.BalaiCode) (func(io.Writer) error, error) {
	switch {
	case part == partAddenda:
		return svc.plainAddenda(rec, to)
	case part == partLate:
		return svc.plainLate(rec, to)
	case part == partCopy:
		return svc.plainCopy(rec, to)
	case rec.Packed == nil:
		return nil, ErrLost
	}
	blob, err := svc.cfg.Files.OpenBlob(string(rec.Case), rec.Packed.Blob)
	if errors.Is(err, casework.NotFound) {
		return nil, ErrLost
	}
	if err == nil {
		err = blob.Close() // it is opened again when it is sent
	}
	if err != nil {
		return nil, fmt.Errorf("open the packet of handoff %s: %w", rec.ID, err)
	}
	return func(w io.Writer) error {
		blob, err := svc.cfg.Files.OpenBlob(string(rec.Case), rec.Packed.Blob)
		if err != nil {
			return fmt.Errorf("open the packet of handoff %s: %w", rec.ID, err)
		}
		_, err = io.Copy(w, blob)
		return errors.Join(err, blob.Close())
	}, nil
}

// plainAddenda writes what was added here while the transfer was under way. It
// is complete only once this node, too, has seen the transfer end.
func (svc *Service) plainAddenda(rec record, to casework.BalaiCode) (func(io.Writer) error, error) {
	if !rec.ended() {
		return nil, casework.Unavailable.Because("this node has not seen the transfer end yet; ask again")
	}
	a := caseload.Addenda{Handoff: rec.ID}
	if rec.Case != "" {
		err := svc.cfg.Store.View(func(tx casework.Tx) (err error) {
			a, err = svc.addendaFor(tx, rec.Case, to, caseload.Owed{Handoff: rec.ID, Has: rec.Docs})
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return svc.writeAddenda(rec.Case, a), nil
}

func (svc *Service) addendaFor(tx casework.Tx, id casework.CaseID, to casework.BalaiCode, of caseload.Owed) (caseload.Addenda, error) {
	release, err := svc.toCustodian(tx, id, to)
	if err != nil {
		return caseload.Addenda{}, err
	}
	return svc.cfg.Cases.Addenda(tx, release, of)
}

func (svc *Service) writeAddenda(owner casework.CaseID, a caseload.Addenda) func(io.Writer) error {
	docs := a.Documents
	a.Documents = withoutBlobs(docs)
	return func(w io.Writer) error { return writePacket(w, addendaLine, a, docs, svc.openDoc(owner)) }
}

// plainLate writes what came to a case after it had left.
func (svc *Service) plainLate(rec record, to casework.BalaiCode) (func(io.Writer) error, error) {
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
	return svc.writeAddenda(row.Case, a), err
}

// plainCopy writes the file of a case as it lies here.
func (svc *Service) plainCopy(rec record, to casework.BalaiCode) (func(io.Writer) error, error) {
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
		return nil, err
	}
	return func(w io.Writer) error {
		return writePacket(w, packetLine, travelling(b), b.Documents, svc.openDoc(b.Case.ID))
	}, nil
}

// wasTold reports whether a balai was told that there is more of a case.
func (svc *Service) wasTold(handle ledger.ID, code casework.BalaiCode) bool {
	var row lateAddenda
	_, err := svc.readRow(table.LateAddenda, handle.String(), &row)
	return err == nil && row.To == code
}
