package handoff

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// The rows of a case say which documents are awaited, and from whom. A request of partDocument stands for all
// that one balai listed under one handoff. A balai goes on fetching after it has handed the case on, because the
// next balai fetches from it.

const (
	// documentsStalledAfter is longer than a night in which the sender's server is off.
	documentsStalledAfter = 24 * time.Hour
	// giveUpDocumentsAfter ends the wait for a sender that answers, and still has nothing to send.
	giveUpDocumentsAfter = 30 * 24 * time.Hour
)

var (
	errNotYet           = errors.New("handoff: the sender cannot send this document yet")
	errDocumentsPending = errors.New("handoff: documents are still on their way")
)

// noteSender marks the documents of a packet whose contents did not come in it. Whatever the packet itself
// says about their sender is dropped.
func noteSender(docs []casework.Document, enclosed map[casework.DocumentID]string, from casework.BalaiCode, h casework.HandoffID) {
	for i, d := range docs {
		docs[i].Sender, docs[i].SentWith = from, h
		if _, came := enclosed[d.ID]; came {
			docs[i].Sender, docs[i].SentWith = "", ""
		}
	}
}

// expectDocuments adds to the total of r those of docs that follow singly.
func (r *record) expectDocuments(docs []casework.Document) {
	if len(docs) == 0 || docs[0].Sender == "" || r.Box != referral.In {
		return
	}
	r.Documents = cmp.Or(r.Documents, &referral.DocumentProgress{})
	r.Documents.Total += len(docs)
}

// RequestAwaitedDocuments makes sure that every awaited document of a case is being fetched.
func (svc *Service) RequestAwaitedDocuments(tx casework.Tx, id casework.CaseID) error {
	docs, err := stored.Rows[casework.Document](tx, table.Documents, id)
	docs = slices.DeleteFunc(docs, func(d casework.Document) bool { return !d.Awaited })
	if err != nil || len(docs) == 0 {
		return err
	}
	c, err := casework.CaseOf(tx, id)
	if err != nil {
		return err
	}
	requested := map[string]bool{}
	for _, d := range docs {
		a := partRequest{From: d.Sender, Handoff: d.SentWith, Handle: c.Handle, Part: partDocument, Case: id, Progressed: svc.now()}
		if requested[a.id()] {
			continue
		}
		requested[a.id()] = true
		if _, err := tx.Get(table.FilesAsked, casework.NodeOwner, a.id(), &a); err != nil {
			return err
		}
		if err := errors.Join(svc.requestPart(tx, a), countDocuments(tx, a.Handoff)); err != nil {
			return err
		}
	}
	return nil
}

// countDocuments brings the progress of an incoming transfer up to date.
func countDocuments(tx casework.Tx, id casework.HandoffID) error {
	rec, _, err := loadRecord(tx, id)
	if err != nil || rec.Box != referral.In || rec.Documents == nil {
		return err
	}
	docs, err := stored.Rows[casework.Document](tx, table.Documents, rec.Case)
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
	return putRecord(tx, rec)
}

func (a partRequest) awaits(d casework.Document) bool {
	return d.Awaited && d.Sender == a.From && d.SentWith == a.Handoff
}

// awaited returns the documents to fetch: first one that was interrupted, then papers, then photos, the newest first.
func (a partRequest) awaited(tx casework.Tx) ([]casework.Document, error) {
	docs, err := stored.Rows[casework.Document](tx, table.Documents, a.Case)
	docs = slices.DeleteFunc(docs, func(d casework.Document) bool { return !a.awaits(d) })
	rank := func(d casework.Document) int {
		switch {
		case d.ID == a.Current:
			return 0
		case d.Kind != "photo":
			return 1
		}
		return 2
	}
	slices.SortStableFunc(docs, func(x, y casework.Document) int { return cmp.Or(rank(x)-rank(y), y.At.Compare(x.At)) })
	return docs, err
}

// fetchDocuments asks once for each awaited document of a request.
func (svc *Service) fetchDocuments(ctx context.Context, a partRequest) error {
	if err := svc.writable(); err != nil { // the transfer may have been cancelled since the backup
		return err
	}
	docs, err := stored.In(svc.cfg.Store.View, a.awaited)
	if err != nil {
		return err
	}
	svc.progress(a.fetchID(), func(p *progress) { p.expected = p.stored + sizeOf(docs) })
	var lost, late []caseload.LostDocument
	var interrupted error
	a.Current = ""
	for _, d := range docs {
		ref := caseload.LostDocument{Case: a.Case, ID: d.ID}
		switch err := svc.fetchDocument(ctx, a, d); {
		case err == nil:
			a.Progressed = svc.now()
		case errors.Is(err, ErrLost):
			lost = append(lost, ref)
		case errors.Is(err, errNotYet), isBad(err): // one bad document must not hold back the others
			late = append(late, ref)
		default:
			a.Current, interrupted = d.ID, err
		}
		if interrupted != nil {
			break
		}
	}
	if casework.Since(svc.now(), a.Progressed) > giveUpDocumentsAfter {
		lost = append(lost, late...)
	}
	return errors.Join(interrupted, svc.giveUpDocuments(ctx, a, lost), svc.endRound(ctx, a))
}

// fetchDocument brings one document, unless it has stopped being awaited while others were fetched.
func (svc *Service) fetchDocument(ctx context.Context, a partRequest, d casework.Document) error {
	if svc.peerIsGone(a) {
		return ErrLost
	}
	release, err := svc.pace.acquire(ctx, a.From)
	if err != nil {
		return err
	}
	defer release()
	d, err = stored.In(svc.cfg.Store.View, func(tx casework.Tx) (casework.Document, error) {
		return stored.Row[casework.Document](tx, table.Documents, a.Case, d.ID)
	})
	if err != nil || !a.awaits(d) {
		return err
	}
	relayed := svc.cfg.Relayed(a.From)
	if relayed && !svc.pace.mayRelay(svc.now()) {
		return errRelayBudget
	}
	file, task := askedFile(a.id()), a.fetchID()
	before := svc.fetchedOf(task).moved
	sealed, err := svc.download(ctx, incomingPart{task, a.From, file, string(a.Handoff) + suffixes[partDocument] + string(d.ID)})
	if relayed {
		svc.pace.countRelayed(svc.fetchedOf(task).moved - before)
	}
	if err != nil {
		return fmt.Errorf("document %s: %w", d.ID, err)
	}
	err = errors.Join(svc.takeDocument(ctx, a, d, sealed), sealed.Close())
	if errors.Is(err, casework.Unavailable) { // the disk is full, so what has come stays for the next try
		return err
	}
	if isBad(err) {
		svc.cfg.Log.Warn("a document is not what was offered; it is fetched again", "handoff", a.Handoff, "document", d.ID, "err", err)
	}
	return errors.Join(err, svc.cfg.Files.DropPacket(file))
}

// takeDocument stores the content of d if it has the digest that the record states.
func (svc *Service) takeDocument(ctx context.Context, a partRequest, d casework.Document, answer io.Reader) error {
	sealed := bufio.NewReader(answer)
	if _, err := sealed.Peek(1); errors.Is(err, io.EOF) {
		return errNotYet
	}
	plain, err := openSealed(sealed, svc.keys(), svc.addressOf(a.ledgerID(), a.From, svc.cfg.Balai, documentPart(d.ID)))
	if err != nil {
		return err
	}
	blob, size, digest, err := svc.cfg.Files.PutBlob(ctx, string(a.Case), io.LimitReader(plain, d.Size+1))
	if err != nil {
		return err
	}
	if size != d.Size || digest != d.Digest {
		return errors.Join(errContent, svc.cfg.Files.DropBlob(blob))
	}
	svc.cfg.Point("document.unpacked")
	var taken bool
	err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) (err error) {
		taken, err = svc.cfg.Cases.StoreAwaited(tx, a.Case, d.ID, blob)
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
	svc.cfg.Point("document.stored")
	svc.progress(a.fetchID(), func(p *progress) { p.stored, p.got = p.stored+p.got, 0 })
	return nil
}

// countArrival is countDocuments for one more document, without reading the others.
func (svc *Service) countArrival(tx casework.Tx, a partRequest) error {
	if err := updateRequest(tx, a.id(), func(now *partRequest) { now.Progressed = svc.now() }); err != nil {
		return err
	}
	rec, _, err := loadRecord(tx, a.Handoff)
	if err != nil || rec.Box != referral.In || rec.Documents == nil || rec.Documents.Pending() == 0 {
		return err
	}
	rec.Documents.Arrived++
	return putRecord(tx, rec)
}

// giveUpDocuments treats documents like those that a restore has lost: the lead gets a task, and every balai
// that had the case is asked. Those answer only the custodian, so a case that is still arriving goes on waiting.
func (svc *Service) giveUpDocuments(ctx context.Context, a partRequest, lost []caseload.LostDocument) error {
	if len(lost) == 0 {
		return nil
	}
	err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		c, err := casework.CaseOf(tx, a.Case)
		if err != nil || c.State == casework.Arriving {
			return err
		}
		return svc.cfg.Cases.GiveUpAwaited(tx, a.From, lost)
	})
	if err != nil {
		return err
	}
	return svc.cfg.Cases.AskForLostDocuments(ctx, lost, nil, svc.RequestLostDocuments)
}

// endRound deletes the request if nothing is awaited, and else returns errDocumentsPending.
func (svc *Service) endRound(ctx context.Context, a partRequest) error {
	var left []casework.Document
	err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) (err error) {
		left, err = a.awaited(tx)
		if err = errors.Join(err, countDocuments(tx, a.Handoff)); err != nil {
			return err
		}
		if len(left) > 0 {
			return updateRequest(tx, a.id(), func(now *partRequest) { now.Current = a.Current })
		}
		return svc.deleteRequest(tx, a)
	})
	if err == nil && len(left) > 0 {
		return errDocumentsPending
	}
	return err
}

// followDocuments applies an event of a transfer to its documents, at either end.
func (svc *Service) followDocuments(tx casework.Tx, rec *record, act ledger.Act) error {
	if act == ledger.Accept && rec.sendsDocumentsSingly() && rec.Documents == nil {
		rec.Documents = &referral.DocumentProgress{Total: len(rec.Docs)}
	}
	isTick := act == ledger.Deliver || act == ledger.Read || act == ledger.Fade
	if isTick || !rec.ended() || !rec.Accepted || rec.Kind != referral.Transfer || rec.Case == "" || rec.Erased {
		return nil
	}
	if rec.Documents != nil { // the other end answers differently from now on
		for _, part := range []string{partDocument, partConfirmation} {
			svc.scheduleFetch(tx, partRequest{From: rec.other(), Handoff: rec.ID, Part: part}.fetchID())
		}
	}
	if rec.failed() {
		rec.Documents = nil
	}
	if rec.leftCopyBehind() { // the case is here
		return nil
	}
	return svc.awaitAddedDocuments(tx, *rec)
}

// peerIsGone reports whether a request can never be answered: its balai has left, or its federation is gone.
func (svc *Service) peerIsGone(a partRequest) bool {
	gone := false
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		m, member := v.Member(ledger.NodeID(a.From))
		_, known := v.Handoff(a.ledgerID())
		gone = !member || !known || m.Standing.Out()
		return nil
	})
	return err == nil && gone && svc.Level()
}

// stalledDocuments returns the handoffs for which the health page should warn.
func (svc *Service) stalledDocuments(tx casework.Tx) (stalled []casework.HandoffID, err error) {
	requests, err := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
	for _, a := range requests {
		if a.Part == partDocument && casework.Since(svc.now(), a.Progressed) > documentsStalledAfter {
			stalled = append(stalled, a.Handoff)
		}
	}
	return stalled, err
}
