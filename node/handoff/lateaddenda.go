package handoff

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/replication/ledger"
)

// What is written of a case that is on its way, and what is written here while this
// node does not know that the case has left, must reach whoever has the case now,
// however often it moved on. So this balai tells the one that the ledger names, and
// that one fetches it, and passes it on likewise if the case has left there too.

// lateAddenda is a row of LateAddenda.
type lateAddenda struct {
	Case    casework.CaseID    `json:"case"`
	Handoff casework.HandoffID `json:"handoff"`        // a transfer of the case that this balai took part in
	Since   time.Time          `json:"since,omitzero"` // see caseload.Owed
	To      casework.BalaiCode `json:"to,omitempty"`   // who knows of it
	At      time.Time          `json:"at"`
}

// forgottenMargin is how long before a forgotten transfer a document may have been written
// that did not go with it.
const forgottenMargin = 30 * 24 * time.Hour

// Errands of the fetch loop beside handoffs, by how their ids begin.
const (
	askErrand  = "ask "  // followed by the id of a row of FilesAsked
	lostErrand = "lost " // followed by the id of a handoff to us whose file was lost
)

const kindLate courier.Kind = "late notice"

// lateNotice is what a balai is told that has a case: there is something for it.
type lateNotice struct {
	Late casework.HandoffID `json:"late"`
}

// forwardAddenda sends new addenda of a case that has left to its current owner. If this node
// had forgotten the transfer, at is the time of that transfer.
func (svc *Service) forwardAddenda(tx casework.Tx, c casework.Case, at time.Time) error {
	known, found, err := transferOf(tx, c)
	if err != nil || !found {
		return err
	}
	var row lateAddenda
	if _, err := tx.Get(table.LateAddenda, casework.NodeOwner, c.Handle, &row); err != nil {
		return err
	}
	row.Case, row.Handoff, row.To, row.At = c.ID, known.ID, "", svc.now()
	took, there, err := loadRecord(tx, c.Handoff)
	switch {
	case err != nil:
		return err
	case !at.IsZero():
		at = at.Add(-forgottenMargin)
	case !there || took.Docs == nil && took.Box == referral.Out: // an older program packed it
		at = took.Created
	}
	if !at.IsZero() && (row.Since.IsZero() || at.Before(row.Since)) {
		row.Since = at
	}
	delete(known.Ready, partLate) // it was sealed without this
	return errors.Join(putRecord(tx, known), svc.sendLate(tx, c.Handle, row))
}

// releaseCopy ends the arrival of a case that stays with its source, and forwards what was written into the copy. The
// source fetches the addenda only once, and may have done so before this node came back from a backup.
func (svc *Service) releaseCopy(tx casework.Tx, rec record) error {
	before, err := casework.CaseOf(tx, rec.Case)
	if err != nil {
		return err
	}
	c, err := svc.cfg.Cases.Release(tx, rec.Case, rec.ID)
	if err != nil || c.State != casework.HandedOver || before.Revision == rec.Frozen {
		return err
	}
	return errors.Join(putRecord(tx, rec), svc.forwardAddenda(tx, c, time.Time{}))
}

// Went returns the balai that has got the addenda written here since a case went on offer, or
// "" while they are on their way.
func (svc *Service) Went(tx casework.Tx, c casework.Case) casework.BalaiCode {
	known, err := svc.custodies(c.Handle)
	owner := casework.BalaiCode(known[c.Handle].Owner)
	if err != nil || c.State != casework.HandedOver || owner == svc.cfg.Balai {
		return ""
	}
	var row lateAddenda
	waits, err := tx.Get(table.LateAddenda, casework.NodeOwner, c.Handle, &row)
	took, found, also := loadRecord(tx, c.Handoff)
	_, fetched := took.Ready[partAddenda]
	if err != nil || also != nil || waits && row.To == "" || !waits && found && !fetched && took.Packet != packetGone {
		return ""
	}
	return owner
}

// transferOf returns a transfer that proves to others that this balai had a case: the one that took
// the case away. Only after a restore or a reassignment does it search all handoffs, for the last one.
func transferOf(tx casework.Tx, c casework.Case) (last record, found bool, err error) {
	took, _, err := loadRecord(tx, c.Handoff)
	if err != nil || took.Box == referral.Out && took.Stage == ledger.Received.String() && !took.Forgot {
		return took, err == nil, err
	}
	err = eachRecord(tx, func(r record) (bool, error) {
		if r.Handle == c.Handle && r.Kind == referral.Transfer && r.Event > 0 && (r.Box == referral.Out || r.Accepted) && (!found || r.Event > last.Event) {
			last, found = r, true
		}
		return true, nil
	})
	return last, found, err
}

func (svc *Service) joinAddenda() {
	svc.addenda = svc.cfg.Courier.Join("addenda", openAddenda{svc})
	courier.Handle(svc.addenda, kindLate, courier.Handler[lateNotice]{Screen: svc.screenLate, Receive: svc.receiveLate, Done: svc.lateDone})
}

func (svc *Service) ownerOf(handle string) (casework.BalaiCode, error) {
	known, err := svc.custodies(handle)
	return casework.BalaiCode(known[handle].Owner), err
}

// sendLate stores row, and tells the balai that has the case that there is something to fetch.
func (svc *Service) sendLate(tx casework.Tx, handle string, row lateAddenda) error {
	owner, err := svc.ownerOf(handle)
	if err != nil {
		return err
	}
	if owner == svc.cfg.Balai && svc.writable() == nil { // the case came back, and what was written is with it
		return tx.Delete(table.LateAddenda, casework.NodeOwner, handle)
	}
	err = svc.addenda.Send(tx, standing.NothingOfAPerson(), courier.Message{
		To: owner, Kind: kindLate, About: handle, Body: lateNotice{Late: row.Handoff}, Replaces: true, Vital: true,
	})
	if err != nil && !errors.Is(err, casework.Invalid) { // the owner is no member now: see readdressLate
		return err
	}
	return tx.Put(table.LateAddenda, casework.NodeOwner, handle, row)
}

// lateDone notes who knows of the addenda. A notice that a later one has replaced does not come here.
func (svc *Service) lateDone(tx casework.Tx, m courier.Message, outcome courier.Outcome) error {
	var row lateAddenda
	if found, err := tx.Get(table.LateAddenda, casework.NodeOwner, m.About, &row); !found {
		return err
	}
	knows := outcome == courier.Delivered || outcome == courier.Unsupported && followedPacket(tx, row, m.To)
	owner, err := svc.ownerOf(m.About)
	if err != nil || !knows || m.To != owner {
		return err
	}
	row.To = m.To
	return tx.Put(table.LateAddenda, casework.NodeOwner, m.About, row)
}

// readdressLate queues the notices that the present owner of a case neither has nor is about to get.
// The case may have moved on while the notice waited, and earlier releases queued none.
func (svc *Service) readdressLate(ctx context.Context) error {
	var handles []string
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		return stored.Each(tx, table.LateAddenda, casework.NodeOwner, "", func(handle string, row lateAddenda) error {
			if row.To != "" {
				return nil
			}
			owner, err := svc.ownerOf(handle)
			if err != nil {
				return err
			}
			queued, err := svc.addenda.Queued(tx, owner, kindLate, handle)
			if !queued {
				handles = append(handles, handle)
			}
			return err
		})
	})
	for _, handle := range handles {
		repeat := func(tx casework.Tx) error { return openAddenda{svc}.Repeat(tx, courier.Thing{ID: handle}) }
		err = errors.Join(err, svc.cfg.Store.Update(ctx, repeat))
	}
	return err
}

// openAddenda are the late addenda that are still kept here. They are open with the balai that was
// told of them, which may not have passed them on, and with the one that has the case now.
type openAddenda struct{ *Service }

func (svc openAddenda) Open(tx casework.Tx) (open []courier.Thing, err error) {
	err = tx.Each(table.LateAddenda, casework.NodeOwner, "", func(handle string, decode func(any) error) (bool, error) {
		var row lateAddenda
		known, err := svc.custodies(handle)
		if err = errors.Join(err, decode(&row)); err != nil {
			return false, err
		}
		_, erased := casework.CaseOf(tx, row.Case)
		if errors.Is(erased, casework.NotFound) {
			return true, nil
		}
		owner := casework.BalaiCode(known[handle].Owner)
		open = append(open, courier.Thing{With: owner, ID: handle, Awaited: row.To == ""})
		if row.To != "" && row.To != owner {
			open = append(open, courier.Thing{With: row.To, ID: handle})
		}
		return true, nil
	})
	return open, err
}

func (svc openAddenda) Repeat(tx casework.Tx, t courier.Thing) error {
	var row lateAddenda
	if found, err := tx.Get(table.LateAddenda, casework.NodeOwner, t.ID, &row); !found {
		return err
	}
	row.To = ""
	return svc.sendLate(tx, t.ID, row)
}

// End gives nothing up: the words belong to the case, and go to the balai that the officers give it to.
func (svc openAddenda) End(tx casework.Tx, t courier.Thing) error { return svc.Repeat(tx, t) }

// followedPacket reports whether a balai has fetched with the addenda of its transfer
// what was written here.
func followedPacket(tx casework.Tx, row lateAddenda, to casework.BalaiCode) bool {
	c, err := casework.CaseOf(tx, row.Case)
	if err != nil {
		return false
	}
	took, _, err := loadRecord(tx, c.Handoff)
	_, fetched := took.Ready[partAddenda]
	return err == nil && fetched && took.other() == to && row.Since.IsZero()
}

// handleOfLate returns the handle of the case that a notice is about, if its sender had that file.
func (svc *Service) handleOfLate(from casework.BalaiCode, n lateNotice) (string, error) {
	id, err := ledger.ParseID(string(n.Late))
	if err != nil {
		return "", casework.Invalid.Because("this is not the id of a handoff")
	}
	h, known, err := svc.ledgerHandoff(id)
	switch {
	case err != nil:
		return "", fmt.Errorf("read the ledger: %w", err)
	case heldFile(h, ledger.NodeID(from)):
		return h.Case.String(), nil
	case !known || !h.Stage.Ended(): // the notice may overtake the ledger
		return "", errNotSeenYet
	}
	return "", casework.NotFound.Because("there is no such handoff of this balai")
}

// screenLate puts a notice off while the file of its case is still to come.
func (svc *Service) screenLate(from casework.BalaiCode, n lateNotice) (wanted bool, err error) {
	handle, err := svc.handleOfLate(from, n)
	if err != nil {
		return false, err
	}
	here, err := svc.caseNow(handle) // takeLate looks again before it adds anything
	if err != nil || here != "" {
		return true, err
	}
	erased, err := svc.recordsNow(func(r record) bool { return r.Erased && r.Handle == handle })
	if err != nil || len(erased) > 0 { // nothing is fetched, and the other balai does not learn why
		return false, err
	}
	return false, casework.Unavailable.Because("the file of this case is not here yet")
}

func (svc *Service) receiveLate(tx casework.Tx, from casework.BalaiCode, n lateNotice) error {
	handle, err := svc.handleOfLate(from, n)
	if err != nil {
		return err
	}
	return svc.requestPart(tx, partRequest{From: from, Handoff: n.Late, Handle: handle, Part: partLate})
}

// heldFile reports whether a balai had the file of the case that h moves.
func heldFile(h ledger.Handoff, code ledger.NodeID) bool {
	if h.Kind != ledger.Transfer || h.Case.IsZero() {
		return false
	}
	switch h.Stage {
	case ledger.Accepted, ledger.Departed, ledger.Cancelling, ledger.Received, ledger.Cancelled, ledger.Lapsed:
		return code == h.From || code == h.To
	}
	return code == h.From
}

// errandOf splits the id of what the fetch loop does.
func errandOf(id casework.HandoffID) (kind, about string) {
	for _, kind := range []string{askErrand, lostErrand} {
		if about, is := strings.CutPrefix(string(id), kind); is {
			return kind, about
		}
	}
	return "", string(id)
}
