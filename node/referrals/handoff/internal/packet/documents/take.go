package documents

import (
	"bufio"
	"context"
	"errors"
	"io"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
)

// takeDocuments stores the contents in one envelope, in one commit, if each has the digest that the record states.
func (svc *Service) takeDocuments(ctx context.Context, a fetch.Request, answer io.Reader, part string, docs []domain.Document) error {
	sealed := bufio.NewReader(answer)
	if _, err := sealed.Peek(1); errors.Is(err, io.EOF) {
		return packet.ErrNotYet
	}
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), svc.cfg.Replica.AddressOf(a.LedgerID(), a.From, svc.cfg.Balai, part))
	if err != nil {
		return err
	}
	blobs := map[domain.DocumentID]string{}
	if err := svc.putContents(ctx, a.Case, plain, docs, blobs); err != nil {
		svc.cfg.Packets.DropBlobs(blobs)
		return err
	}
	svc.cfg.FailPoint("document.unpacked")
	var unwanted map[domain.DocumentID]string
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		unwanted, err = svc.storeAwaited(tx, a, docs, blobs)
		return err
	})
	if err != nil {
		return err // the rows may have been written all the same; if not, the blobs are swept
	}
	svc.cfg.Packets.DropBlobs(unwanted)
	svc.cfg.FailPoint("document.stored")
	svc.cfg.Fetches.UpdateProgress(a.FetchID(), func(p *fetch.Progress) { p.Stored, p.Got = p.Stored+sizeOf(docs), 0 })
	return nil
}

// putContents adds each blob that it has written to blobs, also if it fails.
func (svc *Service) putContents(
	ctx context.Context, owner domain.CaseID, plain io.Reader, docs []domain.Document, blobs map[domain.DocumentID]string,
) error {
	for _, d := range docs {
		blob, size, digest, err := svc.cfg.Files.PutBlob(ctx, string(owner), io.LimitReader(plain, d.Size))
		if err != nil {
			return err
		}
		blobs[d.ID] = blob
		if size != d.Size || digest != d.Digest {
			return packet.ErrContent
		}
	}
	more, err := io.ReadAll(io.LimitReader(plain, 1))
	if len(more) > 0 {
		return packet.ErrContent
	}
	return err
}

// storeAwaited gives the documents their blobs, and returns the blobs of those that are no longer awaited.
func (svc *Service) storeAwaited(
	tx domain.Tx, a fetch.Request, docs []domain.Document, blobs map[domain.DocumentID]string,
) (map[domain.DocumentID]string, error) {
	unwanted := map[domain.DocumentID]string{}
	for _, d := range docs {
		isTaken, err := svc.cfg.Cases.LostDocuments().StoreAwaited(tx, a.Case, d.ID, blobs[d.ID])
		if err != nil {
			return nil, err
		}
		if !isTaken {
			unwanted[d.ID] = blobs[d.ID]
		}
	}
	if len(unwanted) == len(docs) {
		return unwanted, nil
	}
	return unwanted, svc.countArrivals(tx, a, len(docs)-len(unwanted))
}

// countArrivals is countDocuments for some more documents, without reading the others.
func (svc *Service) countArrivals(tx domain.Tx, a fetch.Request, more int) error {
	if err := fetch.UpdateRequest(tx, a.ID(), func(now *fetch.Request) { now.Progressed = svc.cfg.Records.Now() }); err != nil {
		return err
	}
	rec, _, err := record.Load(tx, a.Handoff)
	if err != nil {
		return err
	}
	isCounted := rec.Box == referral.In && rec.Documents != nil && rec.Documents.Pending() > 0
	if !isCounted {
		return nil
	}
	rec.Documents.Arrived += min(more, rec.Documents.Pending())
	return record.Put(tx, rec)
}
