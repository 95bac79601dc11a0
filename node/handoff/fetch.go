package handoff

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/replication/ledger"
)

// fetchAll brings what is missing of one handoff: the packet, then the addenda.
// It tells from whom. Other errands run likewise.
func (svc *Service) fetchAll(ctx context.Context, id casework.HandoffID) (from casework.BalaiCode, err error) {
	switch kind, about := errandOf(id); kind {
	case askErrand:
		return svc.fetchAsked(ctx, about)
	case lostErrand:
		return svc.askAgain(ctx, casework.HandoffID(about))
	}
	rec, err := svc.recordNow(id)
	if err != nil {
		return from, err
	}
	from = rec.other()
	if rec.wantsPacket() {
		end := svc.cfg.Step(id, "fetch packet")
		err := svc.fetchPacket(ctx, rec)
		if end(err); err != nil {
			return from, fmt.Errorf("packet: %w", err)
		}
		svc.outbox.hurry(false) // a receive may have waited for it
		svc.outbox.kick()
		if rec, err = svc.recordNow(id); err != nil {
			return from, err
		}
	}
	if rec.Follow == followWanted {
		if err := svc.fetchAddenda(ctx, rec); err != nil {
			return from, fmt.Errorf("addenda: %w", err)
		}
	}
	return from, nil
}

// incomingPart is a sealed part that comes into a file here.
type incomingPart struct {
	id         casework.HandoffID // of the errand, for its progress
	from       casework.BalaiCode
	file, name string // here and there
}

// download fetches a sealed part into a file and returns it open. It goes on where
// it stopped. A part that its source has sealed anew meanwhile does not fit what
// is here; Commit notices, and it comes again from the start.
func (svc *Service) download(ctx context.Context, p incomingPart) (io.ReadCloser, error) {
	file := p.file
	whole, err := svc.cfg.Files.Packet(file)
	if !errors.Is(err, casework.NotFound) {
		return whole, err
	}
	part, err := svc.cfg.Files.Partial(file)
	if err != nil {
		return nil, err
	}
	w := &appender{to: part, tell: func(change func(*progress)) { svc.progress(p.id, change) }}
	var digest [32]byte
	_, err = svc.cfg.Peers.FetchPacket(ctx, p.from, p.name, part.Size(), w, func(size int64, sum [32]byte) error {
		w.of, digest = size, sum
		return nil
	})
	svc.cfg.Point("fetch.received")
	if err != nil || part.Size() != w.of {
		err = errors.Join(err, part.Close())
		if errors.Is(err, casework.Invalid) { // what is here is longer than the part
			err = errors.Join(err, svc.cfg.Files.DropPacket(file))
		}
		if err == nil {
			err = errors.New("it was cut off")
		}
		return nil, err
	}
	if err := part.Commit(hex.EncodeToString(digest[:])); err != nil {
		return nil, err
	}
	svc.cfg.Point("fetch.committed")
	return svc.cfg.Files.Packet(file)
}

// appender writes behind what is there.
type appender struct {
	to   Partial
	of   int64
	tell func(change func(*progress))
}

func (a *appender) Write(p []byte) (int, error) {
	if err := a.to.Append(a.to.Size(), p); err != nil {
		return 0, err
	}
	got := a.to.Size()
	a.tell(func(now *progress) {
		now.got, now.of = got, a.of
		now.moved += int64(len(p))
	})
	return len(p), nil
}

// fetchPacket brings the file of a case, checks it against what was offered, and
// adopts it.
func (svc *Service) fetchPacket(ctx context.Context, rec record) error {
	if newer, err := svc.yieldsToNewerFile(rec); err != nil || newer {
		return errors.Join(err, errNewer)
	}
	file := "in-" + string(rec.ID)
	sealed, err := svc.download(ctx, incomingPart{rec.ID, rec.From, file, string(rec.ID)})
	if errors.Is(err, ErrLost) {
		return svc.noteLostAtDestination(ctx, rec.ID)
	}
	if err != nil {
		return err
	}
	b, a, err := svc.unpack(ctx, rec, sealed)
	if err = errors.Join(err, sealed.Close()); err != nil {
		if isBad(err) {
			svc.cfg.Log.Error("a packet is not what was offered; it is fetched again", "handoff", rec.ID, "from", rec.From, "err", err)
			err = errors.Join(err, svc.cfg.Files.DropPacket(file))
		}
		return err
	}
	svc.cfg.Point("fetch.unpacked")
	err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error { return svc.adopt(tx, rec.ID, b, a) })
	if err != nil {
		svc.dropBlobs(a.Blobs)
		if isRefusal(err) {
			return errors.Join(err, svc.noteTrouble(ctx, rec.ID, err))
		}
		return err
	}
	svc.cfg.Point("fetch.adopted")
	return svc.cfg.Files.DropPacket(file)
}

// isBad reports whether fetching the same bytes again may help, because these
// are wrong.
func isBad(err error) bool {
	return errors.Is(err, errSealed) || errors.Is(err, errPacket) || errors.Is(err, errContent)
}

var errContent = errors.New("handoff: the packet is not the one that was offered")

// noteTrouble shows people why the file of a handoff cannot be taken in.
func (svc *Service) noteTrouble(ctx context.Context, id casework.HandoffID, why error) error {
	return svc.withRecord(ctx, id, func(tx casework.Tx, rec record) error {
		rec.Trouble = inWords(why)
		return putRecord(tx, rec)
	})
}

// arrivesAs is the case here that a packet belongs to: one that comes back, or a
// new id that stays the same however often the packet is unpacked.
func (svc *Service) arrivesAs(ctx context.Context, rec record) (id casework.CaseID, err error) {
	err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		known, found, err := svc.cfg.Cases.Place(tx, rec.Handle)
		if err != nil {
			return err
		}
		now, err := needRecord(tx, rec.ID)
		if err != nil {
			return err
		}
		switch {
		case found:
			id = known
			return nil
		case now.Arrives == "":
			now.Arrives = casework.CaseID(svc.cfg.NewID())
			err = putRecord(tx, now)
		}
		id = now.Arrives
		return err
	})
	return id, err
}

// unpack opens a sealed packet, stores the contents of its documents, and
// returns its bundle, once all of it was checked against the ledger.
func (svc *Service) unpack(ctx context.Context, rec record, sealed io.Reader) (b caseload.Bundle, a caseload.Arrival, err error) {
	owner, err := svc.arrivesAs(ctx, rec)
	if err != nil {
		return b, a, err
	}
	a = caseload.Arrival{
		Case:    owner,
		Handoff: rec.ID,
		From:    rec.From,
		Epoch:   rec.Epoch,
		Blobs:   map[casework.DocumentID]string{},
	}
	plain, err := openSealed(sealed, svc.keys(), svc.addressOf(rec.id(), rec.other(), svc.cfg.Balai, partPacket))
	if err != nil {
		return b, a, err
	}
	sum := sha256.New()
	docs := checkedDocuments(&b, rec.From, rec.Handle)
	err = readPacket(io.TeeReader(plain, sum), packetLine, &b, docs, svc.blobStorer(ctx, owner, a.Blobs))
	if err == nil && ledger.Hash(sum.Sum(nil)) != rec.Content {
		err = errContent
	}
	if err != nil {
		svc.dropBlobs(a.Blobs)
	}
	return b, a, err
}

// checkedDocuments is the check that readPacket runs on b before it reads any document.
func checkedDocuments(b *caseload.Bundle, from casework.BalaiCode, handle string) func() ([]casework.Document, error) {
	return func() ([]casework.Document, error) {
		if b.Balai != from || b.Case.Handle != handle {
			return nil, errContent
		}
		return b.Documents, casework.Faulty(b.Check()...)
	}
}

// blobStorer stores the contents of documents as blobs of a case.
func (svc *Service) blobStorer(ctx context.Context, owner casework.CaseID, blobs map[casework.DocumentID]string) func(casework.Document, io.Reader) error {
	return func(doc casework.Document, content io.Reader) error {
		if _, twice := blobs[doc.ID]; twice {
			return errPacket
		}
		name, _, _, err := svc.cfg.Files.PutBlob(ctx, string(owner), content)
		if err == nil {
			blobs[doc.ID] = name
		}
		return err
	}
}

// dropBlobs removes contents that no row refers to. What stays because this fails is swept
// later.
func (svc *Service) dropBlobs(blobs map[casework.DocumentID]string) {
	for _, name := range blobs {
		if err := svc.cfg.Files.DropBlob(name); err != nil {
			svc.cfg.Log.Warn("content that is not needed stays behind", "err", err)
		}
	}
}

// adopt takes the case in. If the ledger says already that it was received, this
// node lost the file and has fetched it again: where the case stands now is another
// matter.
func (svc *Service) adopt(tx casework.Tx, id casework.HandoffID, b caseload.Bundle, a caseload.Arrival) error {
	rec, err := needRecord(tx, id)
	if err != nil {
		return err
	}
	if !rec.wantsPacket() {
		return casework.Conflict.Because("the transfer has ended meanwhile")
	}
	a.Epoch = rec.Epoch
	if !rec.Merger {
		b.Succession = nil
	}
	noteSender(b.Documents, a.Blobs, rec.From, rec.ID)
	var c casework.Case
	if rec.Stage == ledger.Received.String() {
		c, err = svc.takeFile(tx, b, a)
	} else {
		c, err = svc.cfg.Cases.Adopt(tx, b, a)
	}
	if err != nil {
		return err
	}
	if rec.Worker != "" {
		if err := svc.cfg.Cases.Entrust(tx, "", c.ID, rec.Worker); err != nil && !isRefusal(err) { // a worker who has left since gets no case
			return err
		}
	}
	rec.Case, rec.Packet, rec.Trouble, rec.Frozen = c.ID, packetHere, "", c.Revision
	rec.Fetched = svc.fetchedOf(id).got
	return errors.Join(svc.putWithDocuments(tx, rec, b.Documents), svc.adoptLinks(tx, rec))
}

// putWithDocuments stores rec after a packet with these documents has come, and fetches those that are awaited.
func (svc *Service) putWithDocuments(tx casework.Tx, rec record, docs []casework.Document) error {
	rec.expectDocuments(docs)
	return errors.Join(putRecord(tx, rec), countDocuments(tx, rec.ID), svc.RequestAwaitedDocuments(tx, rec.Case))
}

// takeFile takes in a file of a case that was received long ago. The case opens if
// it is here now, by the ledger, and was not here already; else it stands where the
// ledger says, or gets what it lacks.
func (svc *Service) takeFile(tx casework.Tx, b caseload.Bundle, a caseload.Arrival) (casework.Case, error) {
	k, _, err := svc.custodyOf(tx, b.Case.Handle)
	if err != nil {
		return casework.Case{}, err
	}
	ours := k.Owner == ledger.NodeID(svc.cfg.Balai)
	if here, known, err := svc.cfg.Cases.Place(tx, b.Case.Handle); err != nil {
		return casework.Case{}, err
	} else if known {
		c, err := casework.CaseOf(tx, here)
		if err != nil {
			return c, err
		}
		a.Old = !ours || c.State != casework.HandedOver
	}
	if ours {
		a.Epoch = k.Epoch
	}
	c, err := svc.cfg.Cases.Adopt(tx, b, a)
	if err != nil || a.Old {
		return c, err
	}
	if c, err = svc.cfg.Cases.TakeOver(tx, c.ID, a.Handoff, a.Epoch, svc.now()); err != nil {
		return c, err
	}
	return c, errors.Join(svc.linkHandoffs(tx, c), svc.alignCase(tx, c.ID))
}

// linkHandoffs links c to the handoffs that were pulled while its file was missing, including
// one that takes it away again.
func (svc *Service) linkHandoffs(tx casework.Tx, c casework.Case) error {
	without, err := recordsWhere(tx, func(r record) bool { return r.Handle == c.Handle && r.Case == "" })
	for _, r := range without {
		r.Case = c.ID
		err = errors.Join(err, putRecord(tx, r), svc.cfg.Cases.Link(tx, c.ID, r.ID))
	}
	return err
}

// errNewer postpones an old file of a case until the newest has arrived, into which it is
// merged.
var errNewer = errors.New("handoff: a newer file of this case comes first")

func (svc *Service) yieldsToNewerFile(rec record) (newer bool, err error) {
	if rec.Stage != ledger.Received.String() {
		return false, nil
	}
	err = svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		newer, err = svc.awaitsNewerFile(tx, rec.Handle, rec.Epoch)
		return err
	})
	return newer, err
}

// fetchAddenda brings what the other end wrote while the transfer was under way,
// and attaches it.
func (svc *Service) fetchAddenda(ctx context.Context, rec record) error {
	file := addendaFile(rec.ID)
	if rec.Case == "" || rec.Erased { // there are none, or nobody may have them
		return errors.Join(svc.cfg.Files.DropPacket(file), svc.finishAddenda(ctx, rec.ID, nil, nil))
	}
	sealed, err := svc.download(ctx, incomingPart{rec.ID, rec.other(), file, string(rec.ID) + suffixes[partAddenda]})
	if err != nil {
		return err
	}
	var a caseload.Addenda
	blobs := map[casework.DocumentID]string{}
	plain, err := openSealed(sealed, svc.keys(), svc.addressOf(rec.id(), rec.other(), svc.cfg.Balai, partAddenda))
	if err == nil {
		docs := func() ([]casework.Document, error) {
			if a.Handoff != rec.ID {
				return nil, errPacket
			}
			return a.Documents, casework.Faulty(a.Check()...)
		}
		err = readPacket(plain, addendaLine, &a, docs, svc.blobStorer(ctx, rec.Case, blobs))
	}
	if err = errors.Join(err, sealed.Close()); err != nil {
		svc.dropBlobs(blobs)
		return errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	if err := svc.finishAddenda(ctx, rec.ID, &a, blobs); err != nil {
		svc.dropBlobs(blobs)
		return err
	}
	return svc.cfg.Files.DropPacket(file)
}

func addendaFile(id casework.HandoffID) string {
	return "in-" + string(id) + "-" + suffixes[partAddenda]
}

// finishAddenda attaches the addenda, if there can be any, and notes that they are
// here.
func (svc *Service) finishAddenda(ctx context.Context, id casework.HandoffID, a *caseload.Addenda, blobs map[casework.DocumentID]string) error {
	return svc.withRecord(ctx, id, func(tx casework.Tx, rec record) error {
		rec.Follow = followHere
		if a == nil || a.Empty() {
			return putRecord(tx, rec)
		}
		if err := svc.attach(tx, rec.Case, rec.other(), *a, blobs); err != nil {
			return err
		}
		return svc.putWithDocuments(tx, rec, a.Documents)
	})
}
