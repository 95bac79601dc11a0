package handoff

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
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
	tellErrand = "tell " // followed by the handle of a case
	askErrand  = "ask "  // followed by the id of a row of FilesAsked
	lostErrand = "lost " // followed by the id of a handoff to us whose file was lost
)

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
	svc.scheduleFetch(tx, casework.HandoffID(tellErrand+c.Handle))
	return errors.Join(putRecord(tx, known), tx.Put(table.LateAddenda, casework.NodeOwner, c.Handle, row))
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

// tellLate tells the balai that has a case that there is something to fetch.
func (svc *Service) tellLate(ctx context.Context, handle string) (to casework.BalaiCode, err error) {
	known, err := svc.custodies(handle)
	if err != nil {
		return "", err
	}
	to = casework.BalaiCode(known[handle].Owner)
	var row lateAddenda
	found, err := svc.readRow(table.LateAddenda, handle, &row)
	if err != nil || !found || row.To == to {
		return to, err
	}
	if to != svc.cfg.Balai {
		text, err := json.Marshal(lateNotice{Late: row.Handoff})
		if err == nil {
			err = svc.cfg.Peers.Tell(ctx, to, text)
		}
		if errors.Is(err, casework.Invalid) && svc.followedPacket(row, to) { // its program is older
			err = nil
		}
		if err != nil {
			return to, fmt.Errorf("tell %s that there is more of a case: %w", to, err)
		}
	}
	return to, svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		var now lateAddenda
		found, err := tx.Get(table.LateAddenda, casework.NodeOwner, handle, &now)
		switch {
		case err != nil || !found:
			return err
		case to == svc.cfg.Balai: // the case came back, and what was written is with it
			return tx.Delete(table.LateAddenda, casework.NodeOwner, handle)
		case now != row: // there is more since
			return nil
		}
		now.To = to
		return tx.Put(table.LateAddenda, casework.NodeOwner, handle, now)
	})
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
	row.To, row.At = "", row.At.Add(time.Nanosecond) // a telling that is under way does not count
	svc.scheduleFetch(tx, casework.HandoffID(tellErrand+t.ID))
	return tx.Put(table.LateAddenda, casework.NodeOwner, t.ID, row)
}

// End gives nothing up: the words belong to the case, and go to the balai that the officers give it to.
func (svc openAddenda) End(tx casework.Tx, t courier.Thing) error { return svc.Repeat(tx, t) }

// followedPacket reports whether a balai has fetched with the addenda of its transfer
// what was written here.
func (svc *Service) followedPacket(row lateAddenda, to casework.BalaiCode) (did bool) {
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		c, err := casework.CaseOf(tx, row.Case)
		if err != nil {
			return err
		}
		took, _, err := loadRecord(tx, c.Handoff)
		_, fetched := took.Ready[partAddenda]
		did = fetched && took.To == to && row.Since.IsZero()
		return err
	})
	return err == nil && did
}

// Hear takes what another node told this one, if it is about handoffs; else mine is
// false. The error is NotFound if that balai has no part in a case that is here, and
// Unavailable while the file of the case is still to come.
func (svc *Service) Hear(ctx context.Context, from casework.BalaiCode, text []byte) (mine bool, err error) {
	var b lateNotice
	if json.Unmarshal(text, &b) != nil || b.Late == "" {
		return false, nil
	}
	id, err := ledger.ParseID(string(b.Late))
	if err != nil {
		return true, casework.Invalid.Because("this is not the id of a handoff")
	}
	h, _, err := svc.ledgerHandoff(id)
	if err != nil {
		return true, fmt.Errorf("read the ledger: %w", err)
	}
	if !heldFile(h, ledger.NodeID(from)) {
		return true, casework.NotFound.Because("there is no such handoff of this balai")
	}
	here, err := svc.caseNow(h.Case.String()) // takeLate looks again before it adds anything
	if err == nil && here == "" {
		erased, also := svc.recordsNow(func(r record) bool { return r.Erased && r.Handle == h.Case.String() })
		if also != nil || len(erased) > 0 { // nothing is fetched, and the other balai does not learn why
			return true, also
		}
		err = casework.Unavailable.Because("the file of this case is not here yet")
	}
	if err != nil {
		return true, err
	}
	return true, svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		return svc.requestPart(tx, partRequest{From: from, Handoff: b.Late, Handle: h.Case.String(), Part: partLate})
	})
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
	for _, kind := range []string{tellErrand, askErrand, lostErrand} {
		if about, is := strings.CutPrefix(string(id), kind); is {
			return kind, about
		}
	}
	return "", string(id)
}
