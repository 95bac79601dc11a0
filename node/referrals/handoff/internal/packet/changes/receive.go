package changes

import (
	"bufio"
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
)

// errAwaited keeps the job of an ended transfer in the download queue, and so on the health page.
var errAwaited = errors.New("handoff: the last changes of the other balai have not come")

// errBusy puts off a balai whose changes do not come to rest, so that it does not occupy the download queue.
var errBusy = errors.New("handoff: the other balai has more changes")

// maxRounds is how many sets one try fetches.
const maxRounds = 5

func requestOf(rec record.Record) fetch.Request {
	return fetch.Request{From: rec.Other(), Handoff: rec.ID, Handle: rec.Handle, Part: packet.PartChanges}
}

// Begin starts to exchange changes for a transfer whose file has just been taken in.
func (svc *Service) Begin(tx domain.Tx, id domain.HandoffID) error {
	rec, err := record.Need(tx, id)
	if err != nil || !rec.SharesChanges() {
		return err
	}
	permit, err := svc.cfg.Disclosure.ToCustodian(tx, rec.Case, rec.From)
	if err != nil {
		return err
	}
	b, err := svc.cfg.Cases.Export(tx, permit)
	if err != nil {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if p.Changes, err = baseline(tx, rec, b); err != nil {
		return err
	}
	rec.Sender.Outage.Phone = svc.cfg.DutyPhone(rec.From)
	if err := putBoth(tx, rec, p); err != nil {
		return err
	}
	return svc.cfg.Fetches.Request(tx, requestOf(rec))
}

// AwaitLast asks for the changes that the other end of an ended transfer has left. It fails until they are here.
func (svc *Service) AwaitLast(ctx context.Context, rec record.Record) error {
	if rec.Case == "" || rec.Erased { // there are none, or nobody may have them
		return svc.stopAwaiting(ctx, rec.ID)
	}
	request := requestOf(rec)
	isAsked, err := svc.cfg.Records.ReadRow(fetch.FilesAskedTable, request.ID(), &request)
	if err != nil {
		return err
	}
	if !isAsked {
		err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.cfg.Fetches.Request(tx, request) })
	}
	return errors.Join(errAwaited, err)
}

func (svc *Service) stopAwaiting(ctx context.Context, id domain.HandoffID) error {
	if err := svc.cfg.Files.DropPacket(AddendaFile(id)); err != nil {
		return err
	}
	return svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		rec.Follow = record.FollowHere
		svc.cfg.Fetches.Schedule(tx, rec.ID) // which ends the task of AwaitLast
		return record.Put(tx, rec)
	})
}

// Fetch brings the changes of another balai until it answers that there are no more. That answer tells both
// ends that all has arrived.
func (svc *Service) Fetch(ctx context.Context, a fetch.Request) error {
	if svc.cfg.Fetches.PeerIsGone(a) {
		return svc.finish(ctx, a, noteGone)
	}
	id, have, err := svc.stateOf(a)
	if err != nil {
		return err
	}
	for range maxRounds {
		asked := svc.cfg.Records.Now()
		set, isEmpty, err := svc.download(ctx, a, have)
		switch {
		case errors.Is(err, domain.NotFound): // the case has moved on, for example; finish keeps a request that is still awaited
			return svc.finish(ctx, a, func(*record.Record) {})
		case err != nil:
			return err
		case isEmpty || id == "":
			return svc.finish(ctx, a, func(rec *record.Record) {
				rec.Sender.AsOf, rec.Sender.Pending, rec.Sender.Older = asked, false, false
				rec.Sender.Outage = referral.Outage{Phone: svc.cfg.DutyPhone(rec.From)}
			})
		}
		if err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.take(tx, a, id, set, asked) }); err != nil {
			return svc.logRefusal(a, err)
		}
		svc.cfg.FailPoint("changes.stored")
		have = set.Digest
	}
	return errBusy
}

// noteGone keeps the last word of a balai that has left the federation.
func noteGone(rec *record.Record) {
	if rec.Follow == record.FollowWanted && rec.Sender.Last {
		rec.Follow = record.FollowHere
	}
}

// logRefusal leaves the request open: the other balai must go on keeping what cannot be stored here.
func (svc *Service) logRefusal(a fetch.Request, err error) error {
	if record.IsRefusal(err) {
		svc.cfg.Log.Error("the changes of another balai cannot be added", "handoff", a.Handoff, "from", a.From, "err", err)
	}
	return err
}

// stateOf returns the case that a request is about, and the digest of the changes that it has.
func (svc *Service) stateOf(a fetch.Request) (id domain.CaseID, have string, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		seen, err := svc.cfg.Records.CaseOf(tx, a.Handle)
		if err != nil {
			return err
		}
		if id, err = svc.cfg.Records.ConfirmCase(tx, a.Handle, seen); err != nil || id == "" {
			have = needNothing
			return err
		}
		_, p, _, err := transferWith(tx, a)
		if have = p.Changes.Have; have == "" {
			have = haveNothing
		}
		return err
	})
	return id, have, err
}

// transferWith returns the transfer that a request names, if this balai is its other end. Late changes can also
// come from a balai that had the case earlier.
func transferWith(tx domain.Tx, a fetch.Request) (rec record.Record, p record.Correspondence, found bool, err error) {
	rec, found, err = record.Load(tx, a.Handoff)
	if err != nil || !found || rec.Other() != a.From || rec.Erased {
		return rec, p, false, err
	}
	p, err = record.LoadCorrespondence(tx, rec)
	return rec, p, err == nil, err
}

func (svc *Service) download(ctx context.Context, a fetch.Request, have string) (set changeSet, isEmpty bool, err error) {
	part := fetch.IncomingPart{
		ID: a.FetchID(), From: a.From, File: fetch.AskedFile(a.ID()), Name: string(a.Handoff) + packet.Suffixes[packet.PartChanges] + have,
	}
	if err := svc.dropIfWhole(part.File); err != nil {
		return set, false, err
	}
	file, err := svc.cfg.Fetches.Download(ctx, part)
	if err != nil {
		return set, false, err
	}
	sealed := bufio.NewReader(file)
	if _, err = sealed.Peek(1); errors.Is(err, io.EOF) {
		isEmpty, err = true, nil
	} else {
		set, err = svc.open(sealed, a)
	}
	return set, isEmpty, errors.Join(err, file.Close(), svc.cfg.Files.DropPacket(part.File))
}

// dropIfWhole drops an answer that a crash has left. It would pass for the answer to the next request.
func (svc *Service) dropIfWhole(name string) error {
	file, err := svc.cfg.Files.Packet(name)
	if errors.Is(err, domain.NotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := file.Close(); err != nil {
		return err
	}
	return svc.cfg.Files.DropPacket(name)
}

func (svc *Service) open(sealed io.Reader, a fetch.Request) (changeSet, error) {
	address := svc.cfg.Replica.AddressOf(a.LedgerID(), a.From, svc.cfg.Balai, packet.PartChanges)
	plain, err := envelope.Open(sealed, svc.cfg.SealKeys.Keys(), address)
	if err != nil {
		return changeSet{}, err
	}
	set, err := readSet(plain)
	if err == nil && set.Handoff != a.Handoff {
		return changeSet{}, packet.ErrMalformed
	}
	return set, err
}

func readSet(plain io.Reader) (set changeSet, err error) {
	listed := func() ([]domain.Document, error) { return set.Documents, set.check() }
	noContents := func(domain.Document, io.Reader) error { return packet.ErrMalformed }
	err = packet.Read(plain, changesLine, &set, listed, noContents)
	return set, err
}

// take stores a set in the case id.
func (svc *Service) take(tx domain.Tx, a fetch.Request, id domain.CaseID, set changeSet, asked time.Time) error {
	rec, p, isOtherEnd, err := transferWith(tx, a)
	if err != nil {
		return err
	}
	if !isOtherEnd {
		if err := takeEarlierProtection(tx, id, &set); err != nil {
			return err
		}
		return svc.Attach(tx, id, a.From, set.Addenda, nil)
	}
	if err := takeProtection(tx, id, rec, &p.Changes, &set); err != nil {
		return err
	}
	if err := svc.liftEarlierRestriction(tx, rec, set); err != nil {
		return err
	}
	p.Changes.Have = set.Digest
	if err := svc.takeJourney(tx, &rec, set.Journey); err != nil {
		return err
	}
	if err := svc.takeLapse(tx, &rec, set.Journey); err != nil {
		return err
	}
	rec.Sender.AsOf, rec.Sender.Last, rec.Sender.Partial = asked, set.Journey.isLast(), set.Partial
	isNew, err := newDocuments(tx, id, set.Documents)
	if err != nil {
		return err
	}
	if rec.Box == referral.In && len(isNew) > 0 {
		rec.ExpectDocuments(withSender(isNew, a))
	}
	if err := putBoth(tx, rec, p); err != nil {
		return err
	}
	return svc.Attach(tx, id, a.From, set.Addenda, nil)
}

// takeJourney notes the departure at the destination and the arrival at the sender, which the ledger may not know yet.
// A restored destination also learns its own arrival again.
func (svc *Service) takeJourney(tx domain.Tx, rec *record.Record, j journey) error {
	now := svc.cfg.Records.Now()
	plausible := func(t time.Time) time.Time {
		if t.After(now) { // the other clock is ahead
			return now
		}
		return t.UTC()
	}
	// What a note has taken back, only a later note records again: this set may be older.
	isFirst := !rec.Journey.NotDeparted && (rec.Departed.IsZero() || j.Departed.Before(rec.Departed) && rec.Journey.DepartureTold.IsZero())
	isUnknown := rec.Arrived.IsZero() && !rec.Journey.NotArrived
	if rec.Box == referral.In && isFirst && j.Departed.After(rec.Created.Add(-24*time.Hour)) {
		rec.Departed = plausible(j.Departed)
	}
	rec.Sender.Ended = j.Ended
	if rec.HasEnded() || !isUnknown || !j.Arrived.After(rec.Created) {
		return nil
	}
	rec.Arrived = plausible(j.Arrived)
	return record.BeginCare(tx, *rec, now)
}

// takeLapse notes whether the other end goes on caring after the end. A sender that was cut off learns of the arrival only now.
// After a return it waits for the note, because this set may be older than that return.
func (svc *Service) takeLapse(tx domain.Tx, rec *record.Record, j journey) error {
	rec.Sender.Closed = j.Ended && !j.careContinues()
	isNews := rec.Box == referral.Out && rec.HasEnded() && rec.AfterLapse == ""
	isUnnotedStay := j.careContinues() && len(rec.Stays) == 0
	if !isNews || !isUnnotedStay {
		return nil
	}
	if rec.Arrived.IsZero() {
		rec.Arrived = slices.MinFunc([]time.Time{j.Arrived.UTC(), rec.Ended}, time.Time.Compare)
		rec.Journey.NotArrived = false
	}
	return record.FollowAfterEnd(tx, rec, svc.cfg.Records.Now())
}

func newDocuments(tx domain.Tx, id domain.CaseID, listed []domain.Document) ([]domain.Document, error) {
	if len(listed) == 0 {
		return nil, nil
	}
	ids, err := stored.IDs(tx, table.Documents, string(id))
	return slices.DeleteFunc(slices.Clone(listed), func(d domain.Document) bool { return slices.Contains(ids, string(d.ID)) }), err
}

func withSender(docs []domain.Document, a fetch.Request) []domain.Document {
	for i := range docs {
		docs[i].Sender = a.From
	}
	return docs
}

// finish ends a request, unless it was made again meanwhile, and lets note change the transfer that it names.
func (svc *Service) finish(ctx context.Context, a fetch.Request, note func(*record.Record)) error {
	var isAwaited bool
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		now, err := fetch.FilesAskedTable.Row(tx, domain.NodeOwner, a.ID())
		if err != nil || now.Version > a.Version {
			return err
		}
		rec, _, isOtherEnd, err := transferWith(tx, a)
		if err != nil {
			return err
		}
		if isOtherEnd {
			if isAwaited, err = svc.noteAnswer(tx, rec, note); err != nil {
				return err
			}
		}
		if isAwaited && !svc.cfg.Fetches.PeerIsGone(a) {
			return nil
		}
		isAwaited = false
		return svc.cfg.Fetches.DeleteRequest(tx, a)
	})
	if err == nil && isAwaited {
		return errAwaited
	}
	return err
}

// noteAnswer reports whether the other end has yet to learn that the transfer has ended.
func (svc *Service) noteAnswer(tx domain.Tx, rec record.Record, note func(*record.Record)) (isAwaited bool, err error) {
	wasWanted := rec.Follow == record.FollowWanted
	note(&rec)
	if wasWanted && rec.Sender.Ended {
		rec.Follow = record.FollowHere
	}
	if wasWanted && rec.Follow == record.FollowHere {
		svc.cfg.Fetches.Schedule(tx, rec.ID) // which ends the download job of AwaitLast
	}
	return rec.Follow == record.FollowWanted, record.Put(tx, rec)
}

// Attach adds addenda to a case. If it has moved on since, they follow it.
func (svc *Service) Attach(
	tx domain.Tx, id domain.CaseID, from domain.BalaiCode, in caseload.Addenda, blobs map[domain.DocumentID]string,
) error {
	before, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	documents.NoteSender(in.Documents, blobs, from, in.Handoff)
	if err := svc.cfg.Cases.Attach(tx, id, from, in, blobs); err != nil {
		return err
	}
	if err := svc.cfg.Documents.RequestAwaitedDocuments(tx, id); err != nil {
		return err
	}
	after, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	isInTransfer := after.State == domain.OnOffer || after.State == domain.Arriving
	switch {
	case after.Revision == before.Revision:
		return nil
	case after.State == domain.HandedOver:
		return svc.ForwardAddenda(tx, after, svc.cfg.Records.Now())
	case isInTransfer && in.Handoff != after.Handoff:
		return noteUnmarkedEntries(tx, after.Handoff, in)
	}
	return nil
}
