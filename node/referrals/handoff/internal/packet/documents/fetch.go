package documents

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// The rows of a case say which documents are awaited, and from whom. A request of packet.PartDocument stands for all
// that one balai listed under one handoff. A balai goes on fetching after it has handed the case on, because the
// next balai fetches from it.

const (
	// documentsStalledAfter is longer than a night in which the sender's server is off.
	documentsStalledAfter = 24 * time.Hour
	// giveUpDocumentsAfter ends the wait for a sender that answers, and still has nothing to send.
	giveUpDocumentsAfter = 30 * 24 * time.Hour
)

// NoteSender marks the documents of a packet whose contents did not come in it. Whatever the packet itself
// says about their sender is dropped.
func NoteSender(docs []domain.Document, enclosed map[domain.DocumentID]string, from domain.BalaiCode, h domain.HandoffID) {
	for i, d := range docs {
		docs[i].Sender, docs[i].SentWith = from, h
		if _, came := enclosed[d.ID]; came {
			docs[i].Sender, docs[i].SentWith = "", ""
		}
	}
}

// RequestAwaitedDocuments makes sure that every awaited document of a case is being fetched.
func (svc *Service) RequestAwaitedDocuments(tx domain.Tx, id domain.CaseID) error {
	docs, err := stored.Rows[domain.Document](tx, table.Documents, id)
	docs = slices.DeleteFunc(docs, func(d domain.Document) bool { return !d.Awaited })
	if err != nil || len(docs) == 0 {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	requested := map[string]bool{}
	for _, d := range docs {
		a := fetch.Request{
			From: d.Sender, Handoff: d.SentWith, Handle: c.Handle, Part: packet.PartDocument, Case: id, Progressed: svc.cfg.Records.Now(),
		}
		if requested[a.ID()] {
			continue
		}
		requested[a.ID()] = true
		if _, err := tx.Get(table.FilesAsked, domain.NodeOwner, a.ID(), &a); err != nil {
			return err
		}
		if err := svc.cfg.Fetches.Request(tx, a); err != nil {
			return err
		}
		if err := countDocuments(tx, a.Handoff); err != nil {
			return err
		}
	}
	return nil
}

// countDocuments brings the progress of an incoming transfer up to date.
func countDocuments(tx domain.Tx, id domain.HandoffID) error {
	rec, _, err := record.Load(tx, id)
	if err != nil || rec.Box != referral.In || rec.Documents == nil {
		return err
	}
	docs, err := stored.Rows[domain.Document](tx, table.Documents, rec.Case)
	if err != nil {
		return err
	}
	var awaited, lost int
	for _, d := range docs {
		switch {
		case d.SentWith != id:
		case d.Awaited:
			awaited++
		case !d.Lost.IsZero():
			lost++
		}
	}
	total := max(rec.Documents.Total, awaited+lost)
	now := referral.DocumentProgress{Total: total, Arrived: total - awaited - lost, Lost: lost}
	if now == *rec.Documents {
		return nil
	}
	rec.Documents = &now
	return record.Put(tx, rec)
}

// FetchDocuments asks once for each awaited document of a request.
func (svc *Service) FetchDocuments(ctx context.Context, a fetch.Request) error {
	if err := svc.cfg.Replica.Writable(); err != nil { // the transfer may have been cancelled since the backup
		return err
	}
	docs, err := stored.In(svc.cfg.Store.View, a.Awaited)
	if err != nil {
		return err
	}
	svc.cfg.Fetches.UpdateProgress(a.FetchID(), func(p *fetch.Progress) { p.Expected = p.Stored + sizeOf(docs) })
	var lost, late []lostdocs.LostDocument
	var interrupted error
	a.Current = ""
	for _, d := range docs {
		ref := lostdocs.LostDocument{Case: a.Case, ID: d.ID}
		switch err := svc.fetchDocument(ctx, a, d); {
		case err == nil:
			a.Progressed = svc.cfg.Records.Now()
		case errors.Is(err, packet.ErrLost):
			lost = append(lost, ref)
		case errors.Is(err, packet.ErrNotYet), packet.IsBad(err): // one bad document must not hold back the others
			late = append(late, ref)
		default:
			a.Current, interrupted = d.ID, err
		}
		if interrupted != nil {
			break
		}
	}
	if domain.Since(svc.cfg.Records.Now(), a.Progressed) > giveUpDocumentsAfter {
		lost = append(lost, late...)
	}
	// An interrupted round must still store which documents are lost, and with which one to resume.
	giveUpErr := svc.giveUpDocuments(ctx, a, lost)
	endErr := svc.endRound(ctx, a)
	return errors.Join(interrupted, giveUpErr, endErr)
}

// fetchDocument brings one document, unless it has stopped being awaited while others were fetched.
func (svc *Service) fetchDocument(ctx context.Context, a fetch.Request, d domain.Document) error {
	if svc.cfg.Fetches.PeerIsGone(a) {
		return packet.ErrLost
	}
	release, err := svc.pace.acquire(ctx, a.From)
	if err != nil {
		return err
	}
	defer release()
	d, err = stored.In(svc.cfg.Store.View, func(tx domain.Tx) (domain.Document, error) {
		if returned, err := svc.hasReturned(tx, a); err != nil || returned {
			return d, cmp.Or(err, packet.ErrLost)
		}
		return stored.Row[domain.Document](tx, table.Documents, a.Case, d.ID)
	})
	if err != nil || !a.Awaits(d) {
		return err
	}
	relayed := svc.cfg.Relayed(a.From)
	if relayed && !svc.pace.mayRelay(svc.cfg.Records.Now()) {
		return errRelayBudget
	}
	file, task := fetch.AskedFile(a.ID()), a.FetchID()
	before := svc.cfg.Fetches.FetchedOf(task).Moved
	sealed, err := svc.cfg.Fetches.Download(peer.WithBulk(ctx), fetch.IncomingPart{
		ID: task, From: a.From, File: file, Name: string(a.Handoff) + packet.Suffixes[packet.PartDocument] + string(d.ID),
	})
	if relayed {
		svc.pace.countRelayed(svc.cfg.Fetches.FetchedOf(task).Moved - before)
	}
	if err != nil {
		return fmt.Errorf("document %s: %w", d.ID, err)
	}
	err = errors.Join(svc.takeDocument(ctx, a, d, sealed), sealed.Close())
	if errors.Is(err, domain.Unavailable) { // the disk is full, so what has come stays for the next try
		return err
	}
	if packet.IsBad(err) {
		svc.cfg.Log.Warn("a document is not what was offered; it is fetched again", "handoff", a.Handoff, "document", d.ID, "err", err)
	}
	return errors.Join(err, svc.cfg.Files.DropPacket(file))
}

// hasReturned reports whether the case has gone back to the balai that was to send its documents. That balai
// refuses them too, unless it is off or runs an earlier release.
func (svc *Service) hasReturned(tx domain.Tx, a fetch.Request) (bool, error) {
	owner, err := svc.cfg.Replica.OwnerOf(a.Handle)
	if err != nil || owner != a.From {
		return false, err
	}
	c, err := stored.Row[domain.Case](tx, table.Cases, a.Case, a.Case)
	return c.State == domain.HandedOver, err
}

// takeDocument stores the content of d if it has the digest that the record states.
func (svc *Service) takeDocument(ctx context.Context, a fetch.Request, d domain.Document, answer io.Reader) error {
	sealed := bufio.NewReader(answer)
	if _, err := sealed.Peek(1); errors.Is(err, io.EOF) {
		return packet.ErrNotYet
	}
	address := svc.cfg.Replica.AddressOf(a.LedgerID(), a.From, svc.cfg.Balai, documentPart(d.ID))
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), address)
	if err != nil {
		return err
	}
	blob, size, digest, err := svc.cfg.Files.PutBlob(ctx, string(a.Case), io.LimitReader(plain, d.Size+1))
	if err != nil {
		return err
	}
	if size != d.Size || digest != d.Digest {
		return errors.Join(packet.ErrContent, svc.cfg.Files.DropBlob(blob))
	}
	svc.cfg.FailPoint("document.unpacked")
	var taken bool
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		taken, err = svc.cfg.Cases.LostDocuments().StoreAwaited(tx, a.Case, d.ID, blob)
		if err != nil || !taken {
			return err
		}
		return svc.countArrival(tx, a)
	})
	if err != nil {
		return err // the row may have been written all the same; if not, the blob is swept
	}
	if !taken {
		return svc.cfg.Files.DropBlob(blob)
	}
	svc.cfg.FailPoint("document.stored")
	svc.cfg.Fetches.UpdateProgress(a.FetchID(), func(p *fetch.Progress) { p.Stored, p.Got = p.Stored+p.Got, 0 })
	return nil
}

// countArrival is countDocuments for one more document, without reading the others.
func (svc *Service) countArrival(tx domain.Tx, a fetch.Request) error {
	if err := fetch.UpdateRequest(tx, a.ID(), func(now *fetch.Request) { now.Progressed = svc.cfg.Records.Now() }); err != nil {
		return err
	}
	rec, _, err := record.Load(tx, a.Handoff)
	if err != nil || rec.Box != referral.In || rec.Documents == nil || rec.Documents.Pending() == 0 {
		return err
	}
	rec.Documents.Arrived++
	return record.Put(tx, rec)
}

// giveUpDocuments treats documents like those that a restore has lost: the lead gets a task, and every balai
// that had the case is asked. Those answer only the custodian, so a case that is still arriving goes on waiting.
func (svc *Service) giveUpDocuments(ctx context.Context, a fetch.Request, lost []lostdocs.LostDocument) error {
	if len(lost) == 0 {
		return nil
	}
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		c, err := domain.CaseOf(tx, a.Case)
		if err != nil || c.State == domain.Arriving {
			return err
		}
		return svc.cfg.Cases.LostDocuments().GiveUpAwaited(tx, a.From, lost)
	})
	if err != nil {
		return err
	}
	return svc.cfg.Cases.LostDocuments().AskForLostDocuments(ctx, lost, nil, svc.RequestLostDocuments)
}

// endRound deletes the request if nothing is awaited, and else returns packet.ErrDocumentsPending.
func (svc *Service) endRound(ctx context.Context, a fetch.Request) error {
	var left []domain.Document
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		left, err = a.Awaited(tx)
		if err != nil {
			return err
		}
		if err := countDocuments(tx, a.Handoff); err != nil {
			return err
		}
		if len(left) > 0 {
			return fetch.UpdateRequest(tx, a.ID(), func(now *fetch.Request) { now.Current = a.Current })
		}
		return svc.cfg.Fetches.DeleteRequest(tx, a)
	})
	if err == nil && len(left) > 0 {
		return packet.ErrDocumentsPending
	}
	return err
}

// FollowDocuments applies an event of a transfer to its documents, at either end.
func (svc *Service) FollowDocuments(tx domain.Tx, rec *record.Record, act ledger.Act) error {
	if act == ledger.Accept && rec.SendsDocumentsSingly() && rec.Documents == nil {
		rec.Documents = &referral.DocumentProgress{Total: len(rec.Docs)}
	}
	isTick := act == ledger.Deliver || act == ledger.Read || act == ledger.Fade
	if isTick || !rec.IsOver() || !rec.Accepted || rec.Kind != referral.Transfer || rec.Case == "" || rec.Erased {
		return nil
	}
	if rec.Documents != nil { // the other end answers differently from now on
		for _, part := range []string{packet.PartDocument, packet.PartConfirmation} {
			svc.cfg.Fetches.Schedule(tx, fetch.Request{From: rec.Other(), Handoff: rec.ID, Part: part}.FetchID())
		}
	}
	if rec.HasFailed() {
		rec.Documents = nil
	}
	if rec.LeftCopyBehind() { // the case is here
		return nil
	}
	return svc.awaitAddedDocuments(tx, *rec)
}

// StalledDocuments returns the handoffs for which the health page should warn.
func (svc *Service) StalledDocuments(tx domain.Tx) (stalled []domain.HandoffID, err error) {
	requests, err := stored.Rows[fetch.Request](tx, table.FilesAsked, domain.NodeOwner)
	for _, a := range requests {
		if a.Part == packet.PartDocument && domain.Since(svc.cfg.Records.Now(), a.Progressed) > documentsStalledAfter {
			stalled = append(stalled, a.Handoff)
		}
	}
	return stalled, err
}

// PutWithDocuments stores rec after a packet with these documents has come, and fetches those that are awaited.
func (svc *Service) PutWithDocuments(tx domain.Tx, rec record.Record, docs []domain.Document) error {
	rec.ExpectDocuments(docs)
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	if err := countDocuments(tx, rec.ID); err != nil {
		return err
	}
	return svc.RequestAwaitedDocuments(tx, rec.Case)
}

// RequestLostDocuments asks every balai that had one of these cases for its copy, and takes from it the
// documents that are lost here. Earlier releases answer too, because it is the request for a lost file.
func (svc *Service) RequestLostDocuments(tx domain.Tx, cases []domain.Case) error {
	pending, err := stored.Rows[fetch.Request](tx, table.FilesAsked, domain.NodeOwner)
	if err != nil {
		return err
	}
	var wanted []record.Record
	for _, c := range cases {
		// A request for the whole file brings the documents too, and must not be replaced.
		if !slices.ContainsFunc(pending, func(a fetch.Request) bool { return a.Handle == c.Handle && a.For != "" }) {
			var rec record.Record
			rec.Handle = c.Handle
			wanted = append(wanted, rec)
		}
	}
	_, err = svc.cfg.Fetches.RequestCopies(tx, wanted...)
	return err
}

func sizeOf(docs []domain.Document) (bytes int64) {
	for _, d := range docs {
		bytes += d.Size
	}
	return bytes
}
