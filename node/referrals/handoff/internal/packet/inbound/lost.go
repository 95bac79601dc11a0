package inbound

import (
	"context"
	"errors"
	"io"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// takeLostDocuments takes nothing else from the copy: the rest of the file is newer here.
func (svc *Service) takeLostDocuments(ctx context.Context, a fetch.Request, plain io.Reader) error {
	owner, err := svc.cfg.Records.CaseNow(a.Handle)
	if err != nil || owner == "" {
		return err
	}
	var here []domain.Document
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		here, err = domain.DocumentsTable.Rows(tx, owner)
		return err
	})
	if err != nil {
		return err
	}
	lost := map[domain.DocumentID]bool{}
	for _, d := range here {
		lost[d.ID] = !d.Lost.IsZero()
	}
	var b caseload.Bundle
	found, blobs := caseload.Addenda{Handoff: a.Handoff}, map[domain.DocumentID]string{}
	store := svc.cfg.Packets.BlobStorer(ctx, owner, blobs)
	docs := packet.CheckedDocuments(&b, a.From, a.Handle)
	err = packet.Read(plain, packet.CaseLine, &b, docs, func(d domain.Document, content io.Reader) error {
		if !lost[d.ID] {
			_, err := io.Copy(io.Discard, content)
			return err
		}
		return store(d, content)
	})
	if err == nil {
		found.Documents = slices.DeleteFunc(b.Documents, func(d domain.Document) bool { return !lost[d.ID] })
		err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.cfg.Changes.Attach(tx, owner, a.From, found, blobs) })
	}
	if err != nil {
		svc.cfg.Packets.DropBlobs(blobs)
	}
	return err
}

// noteLostAtDestination notes at the destination that the file will not come. An arrival that
// waited for it is refused, and whoever recorded it is told. If the ledger says that the case
// is here already, the balai that had it before are asked for their copies.
func (svc *Service) noteLostAtDestination(ctx context.Context, id domain.HandoffID) error {
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		rec, err := record.Need(tx, id)
		if err != nil || !rec.WantsPacket() {
			return err
		}
		rec.Packet, rec.Trouble = record.PacketLost, record.InWords(record.ErrLostThere)
		if rec.Stage == ledger.Received.String() {
			if rec.Trouble, err = svc.recoverLostFile(tx, rec); err != nil {
				return err
			}
		}
		waiting, err := outbox.PendingOf(tx, func(r outbox.Row) bool { return r.Handoff == id && r.LedgerAct() == ledger.Receive })
		if err != nil {
			return err
		}
		for _, r := range waiting {
			if err := svc.cfg.Outbox.RejectAndNotify(tx, r, record.InWords(record.ErrLostThere)); err != nil {
				return err
			}
		}
		if rec.MissesFile() {
			svc.cfg.Fetches.Schedule(tx, domain.HandoffID(fetch.LostFileJob+id))
		}
		return record.Put(tx, rec)
	})
}

// errStillLost makes the fetch loop ask again later.
var errStillLost = errors.New("handoff: the file is lost still")

// askAgain asks the source for a lost file from time to time. Its old disk may have been
// found. Or it has lost another disk and forgotten the loss, and the request tells its people
// again.
func (svc *Service) askAgain(ctx context.Context, id domain.HandoffID) (from domain.BalaiCode, err error) {
	rec, err := svc.cfg.Records.Get(id)
	if err != nil || !rec.MissesFile() {
		return rec.From, err
	}
	sealed, err := svc.cfg.Fetches.Download(ctx, fetch.IncomingPart{ID: id, From: rec.From, File: "in-" + string(id), Name: string(id)})
	if errors.Is(err, packet.ErrLost) {
		return rec.From, errStillLost
	}
	if err != nil {
		return rec.From, err
	}
	if err := sealed.Close(); err != nil {
		return rec.From, err
	}
	return rec.From, svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		rec, err := record.Need(tx, id)
		if err != nil || !rec.MissesFile() {
			return err
		}
		rec.Packet, rec.Trouble = record.PacketFetching, ""
		svc.cfg.Fetches.Schedule(tx, id)
		return record.Put(tx, rec)
	})
}

// recoverLostFile looks for copies of the file of a case that is here by the ledger, and
// returns what people read meanwhile.
func (svc *Service) recoverLostFile(tx domain.Tx, rec record.Record) (string, error) {
	known, err := svc.cfg.Replica.Custodies(rec.Handle)
	if err != nil || known[rec.Handle].Owner != ledger.NodeID(svc.cfg.Balai) {
		return "", err // it has moved on, and what is lost is old
	}
	n, err := svc.cfg.Fetches.RequestCopies(tx, rec)
	if n == 0 {
		return record.InWords(domain.Conflict.Because("the file was lost, and no other balai had it: register the person anew")), err
	}
	return record.InWords(domain.Conflict.Because("the file was lost; the balai that had it before are asked for their copies")), err
}

// RebuildForgotten asks for copies of the cases that this balai has offered and still answers for, but does not have.
// A restore does so too, but a machine that was reverted to an earlier day does not know that it was.
func (svc *Service) RebuildForgotten(ctx context.Context) error {
	forgotten, err := svc.cfg.Records.Where(func(r record.Record) bool {
		return r.RebuiltFromLedger && r.Accepted && r.Case == "" && r.Trouble == "" && !r.Erased
	})
	if err != nil || len(forgotten) == 0 {
		return err
	}
	var lost []record.Record
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		for _, rec := range forgotten {
			missing, err := svc.isMissingHere(tx, rec.Handle)
			if err != nil {
				return err
			}
			if missing {
				lost = append(lost, rec)
			}
		}
		return nil
	})
	if err != nil || len(lost) == 0 {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		_, err := svc.cfg.Fetches.RequestCopies(tx, lost...)
		return err
	})
}

// isMissingHere reports whether this balai answers for a case that is neither here nor being fetched.
func (svc *Service) isMissingHere(tx domain.Tx, handle string) (bool, error) {
	owner, err := svc.cfg.Replica.OwnerOf(handle)
	if err != nil || owner != svc.cfg.Balai {
		return false, err
	}
	here, err1 := svc.cfg.Records.CaseOf(tx, handle)
	comes, err2 := svc.cfg.Aligner.AwaitsNewerFile(tx, handle, 0)
	requests, err3 := fetch.FilesAskedTable.Rows(tx, domain.NodeOwner)
	asked := slices.ContainsFunc(requests, func(a fetch.Request) bool { return a.Handle == handle && a.For != "" })
	return here == "" && !comes && !asked, errors.Join(err1, err2, err3)
}
