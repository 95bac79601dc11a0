package inbound

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
)

// maxRefusals is how often a node must answer "not found" before we believe it: it may not
// have heard yet who has the case.
const maxRefusals = 5

// fetchAsked brings one part that was asked for.
func (svc *Service) fetchAsked(ctx context.Context, id string) (from domain.BalaiCode, err error) {
	var a fetch.Request
	found, err := svc.cfg.Records.ReadRow(fetch.FilesAskedTable, id, &a)
	if err != nil {
		return a.From, err
	}
	file := fetch.AskedFile(id)
	if !found { // an erasure ended the request while a piece was on its way
		return a.From, svc.cfg.Files.DropPacket(file)
	}
	switch a.Part {
	case packet.PartDocument:
		return a.From, svc.cfg.Documents.FetchDocuments(ctx, a)
	case packet.PartChanges:
		return a.From, svc.cfg.Changes.Fetch(ctx, a)
	case packet.PartLate:
		return a.From, svc.cfg.Changes.ReplaceLateRequest(ctx, a)
	case packet.PartConfirmation:
		return a.From, svc.cfg.Documents.FetchConfirmation(ctx, a)
	}
	p := fetch.IncomingPart{
		ID:   domain.HandoffID(fetch.RequestJob + id),
		From: a.From,
		File: file,
		Name: string(a.Handoff) + packet.Suffixes[a.Part],
	}
	sealed, err := svc.cfg.Fetches.Download(ctx, p)
	if errors.Is(err, domain.NotFound) || errors.Is(err, packet.ErrLost) {
		return a.From, svc.refusedPart(ctx, a, err)
	}
	if err != nil {
		return a.From, fmt.Errorf("%s of a case: %w", a.Part, err)
	}
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), svc.cfg.Replica.AddressOf(a.LedgerID(), a.From, svc.cfg.Balai, a.Part))
	if err == nil {
		if a.For == "" {
			err = svc.takeLostDocuments(ctx, a, plain)
		} else {
			err = svc.takeCopy(ctx, a, plain)
		}
	}
	if err = errors.Join(err, sealed.Close()); err != nil && !record.IsRefusal(err) {
		return a.From, errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	if err != nil { // to fetch it again would change nothing
		svc.cfg.Log.Error("what another balai sent of a case cannot be added", "handoff", a.Handoff, "from", a.From, "part", a.Part, "err", err)
	}
	return a.From, svc.doneAsking(ctx, a)
}

// refusedPart counts a refusal, and gives up after maxRefusals or if the part is lost.
func (svc *Service) refusedPart(ctx context.Context, a fetch.Request, why error) error {
	if a.Refusals++; a.Refusals >= maxRefusals || errors.Is(why, packet.ErrLost) {
		return svc.doneAsking(ctx, a)
	}
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		return fetch.UpdateRequest(tx, a.ID(), func(now *fetch.Request) { now.Refusals = a.Refusals })
	})
	return errors.Join(why, err)
}

// doneAsking deletes a request and what came for it. If it was the last one for a lost file and
// nobody had a copy, the handoff shows people what to do.
func (svc *Service) doneAsking(ctx context.Context, a fetch.Request) error {
	if err := svc.cfg.Files.DropPacket(fetch.AskedFile(a.ID())); err != nil {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		now, err := fetch.FilesAskedTable.Row(tx, domain.NodeOwner, a.ID())
		if err != nil || now.Version > a.Version {
			return err
		}
		if err := tx.Delete(table.FilesAsked, domain.NodeOwner, a.ID()); err != nil || a.For == "" {
			return err
		}
		others, err := fetch.FilesAskedTable.Rows(tx, domain.NodeOwner)
		more := slices.ContainsFunc(others, func(other fetch.Request) bool { return other.For == a.For })
		rec, also := record.Need(tx, a.For)
		if err = errors.Join(err, also); err != nil || more || rec.Case != "" {
			return err
		}
		here, err := svc.cfg.Records.CaseOf(tx, rec.Handle)
		if err != nil {
			return err
		}
		if here != "" { // as a backup had it
			return svc.linkRebuiltCase(tx, rec, here)
		}
		rec.Trouble = record.InWords(domain.Conflict.Because("the file was lost, and no balai that had it has a copy: register the person anew, and ask those balai for papers"))
		if rec.IsLeaving() {
			rec.Trouble = record.InWords(domain.Conflict.Because("the file was lost, and no balai has a copy: cancel, and register the person anew"))
		}
		return record.Put(tx, rec)
	})
}

// linkRebuiltCase ties the handoff whose file was lost to the case as it is here now.
func (svc *Service) linkRebuiltCase(tx domain.Tx, rec record.Record, id domain.CaseID) error {
	if rec.Case = id; rec.Box == referral.In {
		rec.Packet = record.PacketHere
	}
	rec.Trouble = record.InWords(domain.Conflict.Because("the file was lost and is put together from the copies of other balai: ask those who wrote last whether something is missing"))
	if rec.IsLeaving() { // the other end waits for a file that this is not
		rec.Trouble = record.InWords(record.ErrLostHere)
	}
	svc.cfg.Replica.Misaligned.Store(true)
	return record.Put(tx, rec)
}

// takeCopy puts the copy of another balai in the place of a file that was lost, or
// adds to it what that one has more.
func (svc *Service) takeCopy(ctx context.Context, a fetch.Request, plain io.Reader) error {
	rec, err := svc.cfg.Records.Get(a.For)
	if err != nil {
		return err
	}
	owner, err := svc.reserveCaseID(ctx, rec)
	if err != nil {
		return err
	}
	var b caseload.Bundle
	in := caseload.Arrival{Case: owner, Handoff: a.Arrival(), From: a.From, Blobs: map[domain.DocumentID]string{}}
	docs := packet.CheckedDocuments(&b, a.From, a.Handle)
	if err = packet.Read(plain, packet.CaseLine, &b, docs, svc.cfg.Packets.BlobStorer(ctx, owner, in.Blobs)); err == nil {
		err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.adoptCopy(tx, a, b, in) })
	}
	if err != nil {
		svc.cfg.Packets.DropBlobs(in.Blobs)
	}
	return err
}

func (svc *Service) adoptCopy(tx domain.Tx, a fetch.Request, b caseload.Bundle, in caseload.Arrival) error {
	rec, err := record.Need(tx, a.For)
	if err != nil {
		return err
	}
	documents.NoteSender(b.Documents, in.Blobs, a.From, a.Handoff)
	b.Succession = nil // only the file of a merger's transfer may close or restrict a case
	c, err := svc.adoptAfterLoss(tx, b, in)
	if err != nil {
		return err
	}
	if err := svc.linkRebuiltCase(tx, rec, c.ID); err != nil {
		return err
	}
	return svc.cfg.Documents.RequestAwaitedDocuments(tx, c.ID)
}
