package changes

import (
	"context"
	"errors"
	"io"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
)

// Release 0.5 and earlier fetch addenda once, at the end of a transfer, and late addenda after a notice of
// their own. They confirm neither.

// fetchAddenda brings what the other end wrote while the transfer was under way,
// and attaches it.
func (svc *Service) fetchAddenda(ctx context.Context, rec record.Record) error {
	file := AddendaFile(rec.ID)
	if rec.Case == "" || rec.Erased { // there are none, or nobody may have them
		if err := svc.cfg.Files.DropPacket(file); err != nil {
			return err
		}
		return svc.finishAddenda(ctx, rec.ID, nil, nil)
	}
	sealed, err := svc.cfg.Fetches.Download(ctx, fetch.IncomingPart{
		ID: rec.ID, From: rec.Other(), File: file, Name: string(rec.ID) + packet.Suffixes[packet.PartAddenda],
	})
	if err != nil {
		return err
	}
	var a caseload.Addenda
	blobs := map[domain.DocumentID]string{}
	address := svc.cfg.Replica.AddressOf(rec.LedgerID(), rec.Other(), svc.cfg.Balai, packet.PartAddenda)
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), address)
	if err == nil {
		docs := func() ([]domain.Document, error) {
			if a.Handoff != rec.ID {
				return nil, packet.ErrMalformed
			}
			return a.Documents, domain.Faulty(a.Check()...)
		}
		err = packet.Read(plain, packet.AddendaLine, &a, docs, svc.cfg.Packets.BlobStorer(ctx, rec.Case, blobs))
	}
	if err = errors.Join(err, sealed.Close()); err != nil {
		svc.cfg.Packets.DropBlobs(blobs)
		return errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	if err := svc.finishAddenda(ctx, rec.ID, &a, blobs); err != nil {
		svc.cfg.Packets.DropBlobs(blobs)
		return err
	}
	return svc.cfg.Files.DropPacket(file)
}

func AddendaFile(id domain.HandoffID) string {
	return "in-" + string(id) + "-" + packet.Suffixes[packet.PartAddenda]
}

// finishAddenda attaches the addenda, if there can be any, and notes that they are
// here.
func (svc *Service) finishAddenda(
	ctx context.Context, id domain.HandoffID, a *caseload.Addenda, blobs map[domain.DocumentID]string,
) error {
	return svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		rec.Follow = record.FollowHere
		svc.cfg.Fetches.Schedule(tx, rec.ID) // which ends the errand of AwaitLast
		if a == nil || a.Empty() {
			return record.Put(tx, rec)
		}
		if err := svc.Attach(tx, rec.Case, rec.Other(), *a, blobs); err != nil {
			return err
		}
		return svc.cfg.Documents.PutWithDocuments(tx, rec, a.Documents)
	})
}

// TakeLate adds what was written elsewhere of a case that is here, or was.
func (svc *Service) TakeLate(ctx context.Context, a fetch.Request, plain io.Reader) error {
	owner, err := svc.cfg.Records.CaseNow(a.Handle)
	if err != nil || owner == "" {
		return err
	}
	var in caseload.Addenda
	blobs := map[domain.DocumentID]string{}
	docs := func() ([]domain.Document, error) { return in.Documents, domain.Faulty(in.Check()...) }
	if err = packet.Read(plain, packet.AddendaLine, &in, docs, svc.cfg.Packets.BlobStorer(ctx, owner, blobs)); err == nil {
		in.Handoff = a.Handoff
		err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.Attach(tx, owner, a.From, in, blobs) })
	}
	if err != nil {
		svc.cfg.Packets.DropBlobs(blobs)
	}
	return err
}

// PlainAddenda writes what was added here while the transfer was under way. It
// is complete only once this node, too, has seen the transfer end.
func (svc *Service) PlainAddenda(ctx context.Context, rec record.Record, to domain.BalaiCode) (packet.UnsealedPart, error) {
	if !rec.HasEnded() {
		return packet.UnsealedPart{}, domain.Unavailable.Because("this node has not seen the transfer end yet; ask again")
	}
	a := caseload.Addenda{Handoff: rec.ID}
	owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
	isHereAgain := owner == svc.cfg.Balai && svc.cfg.Replica.Writable() == nil // what is added now is none of that balai's business
	if err == nil && rec.Case != "" && !isHereAgain {
		a, err = addendaOrWarning(ctx, svc, rec, rec.Case, to, caseload.Owed{Handoff: rec.ID, Has: rec.Docs})
	}
	if err != nil {
		return packet.UnsealedPart{}, err
	}
	return svc.addendaPart(to, a)
}

func (svc *Service) addendaFor(tx domain.Tx, id domain.CaseID, to domain.BalaiCode, of caseload.Owed) (caseload.Addenda, error) {
	release, err := svc.cfg.Disclosure.ToCustodian(tx, id, to)
	if err != nil {
		return caseload.Addenda{}, err
	}
	return svc.cfg.Cases.Addenda(tx, release, of)
}

func (svc *Service) addendaPart(to domain.BalaiCode, a caseload.Addenda) (packet.UnsealedPart, error) {
	docs := a.Documents
	a.Documents = packet.WithoutBlobs(docs)
	return svc.cfg.Packets.PartOf(svc.cfg.Recipients.FormatFor(to), packet.AddendaLine, a, docs)
}

// PlainLate writes what came to a case after it had left.
func (svc *Service) PlainLate(ctx context.Context, rec record.Record, to domain.BalaiCode) (packet.UnsealedPart, error) {
	var row record.LateAddenda
	var took record.Record
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		found, err := tx.Get(table.LateAddenda, domain.NodeOwner, rec.Handle, &row)
		if err == nil && !found {
			err = packet.ErrNotFound
		}
		if err != nil {
			return err
		}
		c, err := domain.CaseOf(tx, row.Case)
		if err != nil {
			return err
		}
		took, _, err = record.Load(tx, c.Handoff)
		return err
	})
	if err != nil {
		return packet.UnsealedPart{}, err
	}
	a, err := addendaOrWarning(ctx, svc, rec, row.Case, to, caseload.Owed{Handoff: rec.ID, Has: took.Docs, Since: row.Since})
	if err != nil {
		return packet.UnsealedPart{}, err
	}
	return svc.addendaPart(to, a)
}
