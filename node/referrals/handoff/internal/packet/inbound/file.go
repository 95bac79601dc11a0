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

// FetchAll brings what is missing of one handoff: the packet, then the addenda.
// It tells from whom. Other errands run likewise.
func (svc *Service) FetchAll(ctx context.Context, id domain.HandoffID) (from domain.BalaiCode, err error) {
	switch kind, about := fetch.ErrandOf(id); kind {
	case fetch.AskErrand:
		return svc.fetchAsked(ctx, about)
	case fetch.LostErrand:
		return svc.askAgain(ctx, domain.HandoffID(about))
	}
	rec, err := svc.cfg.Records.Get(id)
	if err != nil {
		return from, err
	}
	from = rec.Other()
	if rec.WantsPacket() {
		end := svc.cfg.Step(id, "fetch packet")
		err := svc.fetchPacket(ctx, rec)
		if end(err); err != nil {
			return from, fmt.Errorf("packet: %w", err)
		}
		svc.cfg.Outbox.Hurry(false) // a receive may have waited for it
		svc.cfg.Outbox.Kick()
		if rec, err = svc.cfg.Records.Get(id); err != nil {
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

// fetchPacket brings the file of a case, checks it against what was offered, and
// adopts it.
func (svc *Service) fetchPacket(ctx context.Context, rec record.Record) error {
	if newer, err := svc.yieldsToNewerFile(rec); err != nil || newer {
		return errors.Join(err, errNewer)
	}
	file := "in-" + string(rec.ID)
	sealed, err := svc.cfg.Fetches.Download(ctx, fetch.IncomingPart{ID: rec.ID, From: rec.From, File: file, Name: string(rec.ID)})
	if errors.Is(err, packet.ErrLost) {
		return svc.noteLostAtDestination(ctx, rec.ID)
	}
	if err != nil {
		return err
	}
	b, a, err := svc.unpack(ctx, rec, sealed)
	if err = errors.Join(err, sealed.Close()); err != nil {
		if packet.IsBad(err) {
			svc.cfg.Log.Error("a packet is not what was offered; it is fetched again", "handoff", rec.ID, "from", rec.From, "err", err)
			err = errors.Join(err, svc.cfg.Files.DropPacket(file))
		}
		return err
	}
	svc.cfg.Point("fetch.unpacked")
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.adopt(tx, rec.ID, b, a) })
	if err != nil {
		svc.cfg.Packets.DropBlobs(a.Blobs)
		if record.IsRefusal(err) {
			return errors.Join(err, svc.noteTrouble(ctx, rec.ID, err))
		}
		return err
	}
	svc.cfg.Point("fetch.adopted")
	return svc.cfg.Files.DropPacket(file)
}

// noteTrouble shows people why the file of a handoff cannot be taken in.
func (svc *Service) noteTrouble(ctx context.Context, id domain.HandoffID, why error) error {
	return svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		isReceived := rec.Stage == ledger.Received.String()
		if isReceived && rec.Erased {
			return nil
		}
		if isReceived && errors.Is(why, domain.NotFound) {
			why = errLostInRestore
		}
		rec.Trouble = record.InWords(why)
		return record.Put(tx, rec)
	})
}

// errLostInRestore is about somebody who came back after their old copy was erased here. A backup from before
// their return knows only of the erasure, and refuses their file.
var errLostInRestore = domain.Conflict.Because(
	"this person was handed over to this balai, but a restore has lost their case; ask the IT admin to restore from the backup peers")

// arrivesAs is the case here that a packet belongs to: one that comes back, or a
// new id that stays the same however often the packet is unpacked.
// A new transfer of somebody whose old copy was erased here gets a new id. The file of a past transfer does not,
// because fetching it again would undo the erasure.
func (svc *Service) arrivesAs(ctx context.Context, rec record.Record) (id domain.CaseID, err error) {
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		known, found, err := svc.cfg.Cases.Place(tx, rec.Handle)
		if err != nil {
			return err
		}
		now, err := record.Need(tx, rec.ID)
		if err != nil {
			return err
		}
		replacesErased := found && isErased(tx, known) && now.Stage != ledger.Received.String()
		switch {
		case found && !replacesErased:
			id = known
			return nil
		case now.Arrives == "":
			now.Arrives = domain.CaseID(svc.cfg.NewID())
			err = record.Put(tx, now)
		}
		id = now.Arrives
		return err
	})
	return id, err
}

func isErased(tx domain.Tx, id domain.CaseID) bool {
	_, err := domain.UnopenedCase(tx, id)
	return errors.Is(err, domain.NotFound)
}

// unpack opens a sealed packet, stores the contents of its documents, and
// returns its bundle, once all of it was checked against the ledger.
func (svc *Service) unpack(ctx context.Context, rec record.Record, sealed io.Reader) (b caseload.Bundle, a caseload.Arrival, err error) {
	owner, err := svc.arrivesAs(ctx, rec)
	if err != nil {
		return b, a, err
	}
	a = caseload.Arrival{
		Case:    owner,
		Handoff: rec.ID,
		From:    rec.From,
		Epoch:   rec.Epoch,
		Blobs:   map[domain.DocumentID]string{},
	}
	address := svc.cfg.Replica.AddressOf(rec.LedgerID(), rec.Other(), svc.cfg.Balai, packet.PartPacket)
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), address)
	if err != nil {
		return b, a, err
	}
	sum := sha256.New()
	docs := packet.CheckedDocuments(&b, rec.From, rec.Handle)
	err = packet.Read(io.TeeReader(plain, sum), packet.CaseLine, &b, docs, svc.cfg.Packets.BlobStorer(ctx, owner, a.Blobs))
	if err == nil && ledger.Hash(sum.Sum(nil)) != rec.Content {
		err = packet.ErrContent
	}
	if err != nil {
		svc.cfg.Packets.DropBlobs(a.Blobs)
	}
	return b, a, err
}

// adopt takes the case in. If the ledger says already that it was received, this
// node lost the file and has fetched it again: where the case stands now is another
// matter.
func (svc *Service) adopt(tx domain.Tx, id domain.HandoffID, b caseload.Bundle, a caseload.Arrival) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	if !rec.WantsPacket() {
		return domain.Conflict.Because("the transfer has ended meanwhile")
	}
	a.Epoch = rec.Epoch
	if !rec.Merger {
		b.Succession = nil
	}
	documents.NoteSender(b.Documents, a.Blobs, rec.From, rec.ID)
	var c domain.Case
	if rec.Stage == ledger.Received.String() {
		c, err = svc.takeFile(tx, b, a)
	} else {
		c, err = svc.cfg.Cases.Adopt(tx, b, a)
	}
	if err != nil {
		return err
	}
	if rec.Worker != "" {
		// A worker who has left since gets no case.
		if err := svc.cfg.Cases.Entrust(tx, "", c.ID, rec.Worker); err != nil && !record.IsRefusal(err) {
			return err
		}
	}
	rec.Case, rec.Packet, rec.Trouble, rec.Frozen = c.ID, record.PacketHere, "", c.Revision
	rec.Fetched = svc.cfg.Fetches.FetchedOf(id).Got
	if err := record.BeginCare(tx, rec, svc.cfg.Records.Now()); err != nil {
		return err
	}
	if err := svc.cfg.Documents.PutWithDocuments(tx, rec, b.Documents); err != nil {
		return err
	}
	if err := svc.cfg.Families.AdoptLinks(tx, rec); err != nil {
		return err
	}
	return svc.cfg.Changes.Begin(tx, rec.ID)
}

// takeFile takes in a file of a case that was received long ago. The case opens if
// it is here now, by the ledger, and was not here already; else it stands where the
// ledger says, or gets what it lacks.
func (svc *Service) takeFile(tx domain.Tx, b caseload.Bundle, a caseload.Arrival) (domain.Case, error) {
	k, _, err := svc.cfg.Replica.CustodyOf(tx, b.Case.Handle)
	if err != nil {
		return domain.Case{}, err
	}
	ours := k.Owner == ledger.NodeID(svc.cfg.Balai)
	if here, known, err := svc.cfg.Cases.Place(tx, b.Case.Handle); err != nil {
		return domain.Case{}, err
	} else if known {
		c, err := domain.CaseOf(tx, here)
		if err != nil {
			return c, err
		}
		a.Old = !ours || c.State != domain.HandedOver
	}
	if ours {
		a.Epoch = k.Epoch
	}
	c, err := svc.cfg.Cases.Adopt(tx, b, a)
	if err != nil || a.Old {
		return c, err
	}
	if c, err = svc.cfg.Cases.TakeOver(tx, c.ID, a.Handoff, a.Epoch, svc.cfg.Records.Now()); err != nil {
		return c, err
	}
	return c, errors.Join(svc.linkHandoffs(tx, c), svc.cfg.Aligner.AlignCase(tx, c.ID))
}

// linkHandoffs links c to the handoffs that were pulled while its file was missing, including
// one that takes it away again.
func (svc *Service) linkHandoffs(tx domain.Tx, c domain.Case) error {
	without, err := record.Where(tx, func(r record.Record) bool { return r.Handle == c.Handle && r.Case == "" })
	for _, r := range without {
		r.Case = c.ID
		err = errors.Join(err, record.Put(tx, r), svc.cfg.Cases.Link(tx, c.ID, r.ID))
	}
	return err
}

// errNewer postpones an old file of a case until the newest has arrived, into which it is
// merged.
var errNewer = errors.New("handoff: a newer file of this case comes first")

func (svc *Service) yieldsToNewerFile(rec record.Record) (newer bool, err error) {
	if rec.Stage != ledger.Received.String() {
		return false, nil
	}
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		newer, err = svc.cfg.Aligner.AwaitsNewerFile(tx, rec.Handle, rec.Epoch)
		return err
	})
	return newer, err
}
