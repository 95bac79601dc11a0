package changes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// ForwardChanges forwards what people wrote since a case went on offer. The destination may
// have fetched the addenda before this node was set back to an earlier day.
func (svc *Service) ForwardChanges(tx domain.Tx, rec record.Record) error {
	c, err := domain.CaseOf(tx, rec.Case)
	if err != nil || c.State != domain.HandedOver {
		return err
	}
	var forgotten time.Time
	if rec.RebuiltFromLedger {
		forgotten = rec.Created
	}
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return svc.ForwardAddenda(tx, c, forgotten)
}

// ForwardEntry sends an entry that was just added to a handed-over case on to the balai that has the case now.
// The caller has checked access.
func (svc *Service) ForwardEntry(tx domain.Tx, c domain.Case) error {
	_, found, err := record.TransferOf(tx, c)
	if err != nil {
		return err
	}
	if !found { // nobody would fetch the entry
		return c.Editable()
	}
	return svc.ForwardAddenda(tx, c, time.Time{})
}

// lateRowOf returns the row of a case's late addenda, or zero. The row outlives the erasure of the copy that it names.
// It then says nothing, because the case may have come back since as a new copy with entries of its own.
func lateRowOf(tx domain.Tx, handle string) (record.LateAddenda, error) {
	row, err := record.LateAddendaTable.Row(tx, domain.NodeOwner, handle)
	if err != nil || row.Case == "" {
		return row, err
	}
	_, err = domain.CaseOf(tx, row.Case)
	if errors.Is(err, domain.NotFound) {
		return record.LateAddenda{}, nil
	}
	return row, err
}

// ForgetLate drops the rows of late addenda that were forwarded long ago.
func (svc *Service) ForgetLate(ctx context.Context, now time.Time) error {
	old, err := stored.In(svc.cfg.Store.View, func(tx domain.Tx) ([]string, error) {
		return record.LateAddendaTable.IDsWhere(tx, func(row record.LateAddenda) bool {
			return row.To != "" && domain.Since(now, row.At) > svc.cfg.KeepSealed
		})
	})
	if err != nil || len(old) == 0 {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, handle := range old {
			if err := tx.Delete(table.LateAddenda, domain.NodeOwner, handle); err != nil {
				return err
			}
		}
		return nil
	})
}

// forgottenMargin is how long before a forgotten transfer a document may have been written
// that did not go with it.
const forgottenMargin = 30 * 24 * time.Hour

const kindChanges peerqueue.Kind = "changes"

// lateNotice tells a balai that there is something to fetch. It names a transfer that its author took part in.
type lateNotice struct {
	Late domain.HandoffID `json:"late"`
}

// ForwardAddenda sends new addenda of a case that has left to its current owner. If this node
// had forgotten the transfer, at is the time of that transfer.
func (svc *Service) ForwardAddenda(tx domain.Tx, c domain.Case, at time.Time) error {
	known, found, err := record.TransferOf(tx, c)
	if err != nil || !found {
		return err
	}
	var row record.LateAddenda
	if _, err := record.LateAddendaTable.Get(tx, domain.NodeOwner, c.Handle, &row); err != nil {
		return err
	}
	row.Case, row.Handoff, row.To, row.At = c.ID, known.ID, "", svc.cfg.Records.Now()
	took, there, err := record.Load(tx, c.Handoff)
	switch {
	case err != nil:
		return err
	case took.HasUnmarkedEntries:
		at = sinceEver
	case !at.IsZero():
		at = at.Add(-forgottenMargin)
	case !there || took.Docs == nil && took.Box == referral.Out: // an older program packed it
		at = took.Created
	}
	if !at.IsZero() && (row.Since.IsZero() || at.Before(row.Since)) {
		row.Since = at
	}
	return svc.sendLate(tx, c.Handle, row)
}

// ReleaseCopy ends the arrival of a case that stays with its source, and forwards what was written into the copy. The
// source fetches the addenda only once, and may have done so before this node came back from a backup.
func (svc *Service) ReleaseCopy(tx domain.Tx, rec record.Record) error {
	before, err := domain.CaseOf(tx, rec.Case)
	if err != nil {
		return err
	}
	c, err := svc.cfg.Cases.Release(tx, rec.Case, rec.ID)
	if err != nil || c.State != domain.HandedOver || before.Revision == rec.FrozenRevision {
		return err
	}
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return svc.ForwardAddenda(tx, c, time.Time{})
}

// Went returns the balai that has got the addenda written here since a case went on offer, or
// "" while they are on their way.
func (svc *Service) Went(tx domain.Tx, c domain.Case) domain.BalaiCode {
	known, err := svc.cfg.Replica.Custodies(c.Handle)
	owner := domain.BalaiCode(known[c.Handle].Owner)
	if err != nil || c.State != domain.HandedOver || owner == svc.cfg.Balai {
		return ""
	}
	var row record.LateAddenda
	waits, err := record.LateAddendaTable.Get(tx, domain.NodeOwner, c.Handle, &row)
	took, found, also := record.Load(tx, c.Handoff)
	_, fetched := took.Ready[packet.PartAddenda]
	fetched = fetched || took.Settled
	if err != nil || also != nil || waits && row.To == "" || !waits && found && !fetched && took.Packet != record.PacketGone {
		return ""
	}
	return owner
}

func (svc *Service) join() {
	svc.addenda = svc.cfg.Courier.Join("addenda", openAddenda{svc})
	peerqueue.Handle(svc.addenda, kindChanges, peerqueue.Handler[lateNotice]{
		Screen: svc.screenNotice, Receive: svc.receiveNotice, Urgent: noticeIsNews,
	})
}

// sendLate stores row, and tells the balai that has the case that there is something to fetch.
func (svc *Service) sendLate(tx domain.Tx, handle string, row record.LateAddenda) error {
	owner, err := svc.cfg.Replica.OwnerOf(handle)
	if err != nil {
		return err
	}
	if owner == svc.cfg.Balai && svc.cfg.Replica.Writable() == nil { // the case came back, and what was written is with it
		return tx.Delete(table.LateAddenda, domain.NodeOwner, handle)
	}
	if err := svc.sendNotice(tx, owner, handle, row.Handoff); err != nil {
		return err
	}
	return record.LateAddendaTable.Put(tx, domain.NodeOwner, handle, row)
}

// sendNotice sends none to a balai that is no member now: see ReaddressLate.
func (svc *Service) sendNotice(tx domain.Tx, to domain.BalaiCode, handle string, id domain.HandoffID) error {
	err := svc.addenda.Send(tx, disclosure.NothingOfAPerson(), peerqueue.Message{
		To: to, Kind: kindChanges, About: handle, Ref: string(id), Body: lateNotice{Late: id}, Replaces: true, Vital: true,
	})
	if errors.Is(err, domain.Invalid) {
		return nil
	}
	return err
}

// screenNotice puts a notice off while the file of its case is still to come. It lets in the notice about a file that was
// erased here, or lost and is not coming back, because its author waits for an answer. That confirms no entry, so the author
// keeps them.
func (svc *Service) screenNotice(from domain.BalaiCode, n lateNotice) (wanted bool, err error) {
	handle, err := svc.handleOfLate(from, n)
	if err != nil {
		return false, err
	}
	here, err := svc.cfg.Records.CaseNow(handle)
	if err != nil || here != "" {
		return true, err
	}
	erased, err := svc.cfg.Records.Where(func(r record.Record) bool { return r.Erased && r.Handle == handle })
	if err != nil || len(erased) > 0 {
		return true, err
	}
	isExpected, err := svc.expectsFile(handle)
	if err == nil && isExpected {
		err = errFileNotHere
	}
	return true, err
}

// expectsFile reports whether a case is this balai's or on its way here, or the ledger here is too old to tell.
func (svc *Service) expectsFile(handle string) (bool, error) {
	known, err := svc.cfg.Replica.Custodies(handle)
	if err != nil {
		return false, err
	}
	self, custody := ledger.NodeID(svc.cfg.Balai), known[handle]
	open, _, err := svc.cfg.Replica.Handoff(custody.Open)
	return custody.Owner == self || open.To == self || !svc.cfg.Replica.Level(), err
}

var errFileNotHere = domain.Unavailable.Because("the file of this case is not here yet")

func (svc *Service) receiveNotice(tx domain.Tx, from domain.BalaiCode, n lateNotice) error {
	handle, err := svc.handleOfLate(from, n)
	if err != nil {
		return err
	}
	request := fetch.Request{From: from, Handoff: n.Late, Handle: handle, Part: packet.PartChanges}
	rec, _, isOtherEnd, err := transferWith(tx, request)
	if err != nil {
		return err
	}
	if isOtherEnd && rec.Box == referral.In {
		rec.Sender.Pending = true
		if err := record.Put(tx, rec); err != nil {
			return err
		}
	}
	return svc.cfg.Fetches.Request(tx, request)
}

// noticeIsNews lets changes follow somebody who is being transferred, also when their sender's budget is spent.
func noticeIsNews(tx domain.Tx, from domain.BalaiCode, n lateNotice) bool {
	if !domain.IsID(string(n.Late)) {
		return false
	}
	rec, _, isOtherEnd, _ := transferWith(tx, fetch.Request{From: from, Handoff: n.Late})
	return isOtherEnd && rec.Box == referral.In && rec.SharesChanges() && !rec.Sender.Pending
}

// ReaddressLate queues the notices that the present owner of a case neither has nor is about to get.
// The case may have moved on while the notice waited, and earlier releases queued none.
func (svc *Service) ReaddressLate(ctx context.Context) error {
	var handles []string
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		return record.LateAddendaTable.Each(tx, domain.NodeOwner, "", func(handle string, row record.LateAddenda) error {
			if row.To != "" {
				return nil
			}
			owner, err := svc.cfg.Replica.OwnerOf(handle)
			if err != nil {
				return err
			}
			queued, err := svc.addenda.Queued(tx, owner, kindChanges, handle)
			if !queued {
				handles = append(handles, handle)
			}
			return err
		})
	})
	for _, handle := range handles {
		repeat := func(tx domain.Tx) error { return openAddenda{svc}.Repeat(tx, peerqueue.OpenItem{ID: handle}) }
		// Each notice has its own transaction, so that one that fails does not hold back those of other cases.
		repeatErr := svc.cfg.Store.Update(ctx, repeat)
		err = errors.Join(err, repeatErr)
	}
	return err
}

// openAddenda are the late addenda that are still kept here. They are open with the balai that was
// told of them, which may not have passed them on, and with the one that has the case now.
type openAddenda struct{ *Service }

func (svc openAddenda) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	err = record.LateAddendaTable.Scan(tx, domain.NodeOwner, "", func(handle string, decode func(*record.LateAddenda) error) (bool, error) {
		var row record.LateAddenda
		known, err := svc.cfg.Replica.Custodies(handle)
		if err = errors.Join(err, decode(&row)); err != nil {
			return false, err
		}
		_, erased := domain.CaseOf(tx, row.Case)
		if errors.Is(erased, domain.NotFound) {
			return true, nil
		}
		owner := domain.BalaiCode(known[handle].Owner)
		open = append(open, peerqueue.OpenItem{With: owner, ID: handle, Awaited: row.To == "", Case: row.Case})
		if row.To != "" && row.To != owner {
			open = append(open, peerqueue.OpenItem{With: row.To, ID: handle})
		}
		return true, nil
	})
	if err != nil {
		return nil, err
	}
	transfers, err := record.Where(tx, record.Record.SharesChanges)
	for _, rec := range transfers {
		open = append(open, peerqueue.OpenItem{With: rec.Other(), ID: ofTransfer + string(rec.ID)})
	}
	return open, err
}

// ofTransfer begins the id of a peerqueue.OpenItem that is an open transfer. The others are handles.
const ofTransfer = "transfer "

// repeatChanges exchanges all changes of an open transfer again, because either end may have lost some.
func (svc *Service) repeatChanges(tx domain.Tx, id domain.HandoffID) error {
	rec, err := record.Need(tx, id)
	if err != nil || !rec.SharesChanges() {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	p.Changes.Have = ""
	if err := putBoth(tx, rec, p); err != nil {
		return err
	}
	return svc.cfg.Fetches.Request(tx, requestOf(rec))
}

func (svc openAddenda) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	if id, is := strings.CutPrefix(t.ID, ofTransfer); is {
		return svc.repeatChanges(tx, domain.HandoffID(id))
	}
	var row record.LateAddenda
	if found, err := record.LateAddendaTable.Get(tx, domain.NodeOwner, t.ID, &row); !found {
		return err
	}
	row.To = ""
	return svc.sendLate(tx, t.ID, row)
}

// End gives nothing up: the words belong to the case, and go to the balai that the officers give it to.
func (svc openAddenda) End(tx domain.Tx, t peerqueue.OpenItem) error { return svc.Repeat(tx, t) }

// handleOfLate returns the handle of the case that a notice is about, if its sender had that file.
func (svc *Service) handleOfLate(from domain.BalaiCode, n lateNotice) (string, error) {
	id, err := ledger.ParseID(string(n.Late))
	if err != nil {
		return "", domain.Invalid.Because("this is not the id of a handoff")
	}
	h, known, err := svc.cfg.Replica.Handoff(id)
	switch {
	case err != nil:
		return "", fmt.Errorf("read the ledger: %w", err)
	case replica.HeldFile(h, ledger.NodeID(from)):
		return h.Case.String(), nil
	case !known || !h.Stage.Ended(): // the notice may overtake the ledger
		return "", replica.ErrNotSeenYet
	}
	return "", domain.NotFound.Because("there is no such handoff of this balai")
}

// ReplaceLateRequest turns a request for late addenda, which an earlier release has stored, into one for the changes.
func (svc *Service) ReplaceLateRequest(ctx context.Context, late fetch.Request) error {
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if err := svc.cfg.Fetches.DeleteRequest(tx, late); err != nil {
			return err
		}
		return svc.cfg.Fetches.Request(tx, fetch.Request{From: late.From, Handoff: late.Handoff, Handle: late.Handle, Part: packet.PartChanges})
	})
}

// AddendaFile names the file into which releases up to 1.0 downloaded the addenda of a transfer. One may be left over.
func AddendaFile(id domain.HandoffID) string { return "in-" + string(id) + "-02" }
