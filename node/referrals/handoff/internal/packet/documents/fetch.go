package documents

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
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
	docs, err := domain.DocumentsTable.Rows(tx, id)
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
		if _, err := fetch.FilesAskedTable.Get(tx, domain.NodeOwner, a.ID(), &a); err != nil {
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
	docs, err := domain.DocumentsTable.Rows(tx, rec.Case)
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
	var broken error
	count := 0 // as many as the connection bears
	if resumed := downloadInFile(a); resumed.isStartOf(docs) {
		count = len(resumed)
	}
	download(nil).noteInFile(&a)
	for mayBundle := true; len(docs) > 0 && broken == nil; count = 0 {
		if !mayBundle {
			count = 1
		}
		tried, err := svc.fetchNext(ctx, a, docs, count)
		ref := lostdocs.LostDocument{Case: a.Case, ID: docs[0].ID}
		switch {
		case err == nil:
			a.Progressed = svc.cfg.Records.Now()
		case errors.Is(err, errNoBundle):
			mayBundle = false
			continue
		case errors.Is(err, packet.ErrLost):
			lost = append(lost, ref)
		case errors.Is(err, packet.ErrNotYet), packet.IsBad(err): // one bad document must not hold back the others
			late = append(late, ref)
		default:
			broken = err
			tried.noteInFile(&a)
		}
		docs = docs[len(tried):]
	}
	if domain.Since(svc.cfg.Records.Now(), a.Progressed) > giveUpDocumentsAfter {
		lost = append(lost, late...)
	}
	// An interrupted round must still store which documents are lost, and with which one to resume.
	giveUpErr := svc.giveUpDocuments(ctx, a, lost)
	endErr := svc.endRound(ctx, a)
	if endErr == nil {
		svc.tellArrival(ctx, a)
	}
	return errors.Join(broken, giveUpErr, endErr)
}

// fetchNext brings the first count documents, or with 0 as many as the connection bears. It returns those that it has tried.
func (svc *Service) fetchNext(ctx context.Context, a fetch.Request, docs []domain.Document, count int) (download, error) {
	if svc.cfg.Fetches.PeerIsGone(a) {
		return download{docs[0].ID}, packet.ErrLost
	}
	window := svc.pace.windowOf(a.From)
	t, err := window.acquire(ctx, docs, count)
	if err != nil {
		return packet.IdsOf(docs[:max(1, count)]), err
	}
	tried := download(packet.IdsOf(t.docs))
	err = svc.fetchIfAwaited(ctx, a, t.docs)
	window.release(t, outcomeOf(err))
	mayConcernOnlyOne := isRefusal(err) || packet.IsBad(err)
	switch {
	case tried.isBundle() && mayConcernOnlyOne:
		dropErr := svc.cfg.Files.DropPacket(fetch.AskedFile(a.ID()))
		return tried, cmp.Or(dropErr, errNoBundle)
	case errors.Is(err, errNotAwaited):
		return tried, nil
	}
	return tried, err
}

var errNotAwaited = errors.New("handoff: the document is no longer awaited")

// isRefusal reports whether a download has failed for a reason that says nothing of the connection.
func isRefusal(err error) bool {
	reasons := []error{errNotAwaited, packet.ErrNotYet, packet.ErrLost, domain.NotFound, domain.Invalid}
	return slices.ContainsFunc(reasons, func(reason error) bool { return errors.Is(err, reason) })
}

func outcomeOf(err error) outcome {
	switch {
	case err == nil:
		return arrived
	case isRefusal(err):
		return nothingShown
	}
	return interrupted
}

// fetchIfAwaited brings documents, unless one has stopped being awaited while others were fetched.
func (svc *Service) fetchIfAwaited(ctx context.Context, a fetch.Request, docs []domain.Document) error {
	docs, err := svc.readAgain(a, docs)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(docs, func(d domain.Document) bool { return !a.Awaits(d) }) {
		return errNotAwaited
	}
	relayed := svc.cfg.Relayed(a.From)
	if relayed && !svc.pace.mayRelay(svc.cfg.Records.Now()) {
		return errRelayBudget
	}
	file, task, wanted := fetch.AskedFile(a.ID()), a.FetchID(), download(packet.IdsOf(docs))
	before := svc.cfg.Fetches.FetchedOf(task).Moved
	sealed, err := svc.cfg.Fetches.Download(peer.WithBulk(ctx), fetch.IncomingPart{
		ID: task, From: a.From, File: file, Name: wanted.name(a.Handoff),
	})
	if relayed {
		svc.pace.countRelayed(svc.cfg.Fetches.FetchedOf(task).Moved - before)
	}
	if err != nil {
		return fmt.Errorf("documents %s: %w", wanted, err)
	}
	err = errors.Join(svc.takeDocuments(ctx, a, sealed, wanted.address(), docs), sealed.Close())
	if errors.Is(err, domain.Unavailable) { // the disk is full, so what has come stays for the next try
		return err
	}
	if packet.IsBad(err) {
		svc.cfg.Log.Warn("a document is not what was offered; it is fetched again", "handoff", a.Handoff, "documents", wanted, "err", err)
	}
	return errors.Join(err, svc.cfg.Files.DropPacket(file))
}

// readAgain returns the documents as they are stored now, because a turn may come hours after the round began.
func (svc *Service) readAgain(a fetch.Request, docs []domain.Document) ([]domain.Document, error) {
	return stored.In(svc.cfg.Store.View, func(tx domain.Tx) (now []domain.Document, _ error) {
		returned, err := svc.hasReturned(tx, a)
		if err != nil {
			return nil, err
		}
		if returned {
			return nil, packet.ErrLost
		}
		for _, d := range docs {
			d, err := domain.DocumentsTable.Row(tx, a.Case, d.ID)
			if err != nil {
				return nil, err
			}
			now = append(now, d)
		}
		return now, nil
	})
}

// hasReturned reports whether the case has gone back to the balai that was to send its documents. That balai
// refuses them too, unless it is off or runs an earlier release.
func (svc *Service) hasReturned(tx domain.Tx, a fetch.Request) (bool, error) {
	owner, err := svc.cfg.Replica.OwnerOf(a.Handle)
	if err != nil || owner != a.From {
		return false, err
	}
	c, err := domain.CasesTable.Row(tx, a.Case, a.Case)
	return c.State == domain.HandedOver, err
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
			return fetch.UpdateRequest(tx, a.ID(), func(now *fetch.Request) { downloadInFile(a).noteInFile(now) })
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
	requests, err := fetch.FilesAskedTable.WithPrefix(tx, domain.NodeOwner, packet.PartDocument+" ")
	for _, a := range requests {
		if domain.Since(svc.cfg.Records.Now(), a.Progressed) > documentsStalledAfter {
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
	pending, err := fetch.FilesAskedTable.Rows(tx, domain.NodeOwner)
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
