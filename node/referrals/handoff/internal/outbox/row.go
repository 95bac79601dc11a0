package outbox

import (
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// QueueReceipt tells the other balai that its last message arrived, or that somebody read it.
func (svc *Queue) QueueReceipt(tx domain.Tx, rec record.Record, act ledger.Act) error {
	waiting, err := PendingOf(tx, func(r Row) bool { return r.Handoff == rec.ID && r.Receipt && r.LedgerAct() == act })
	if err != nil || len(waiting) > 0 {
		return err
	}
	row := Row{Queued: referral.Queued{Handoff: rec.ID, Act: act.String(), To: rec.Other()}, Receipt: true}
	return svc.Enqueue(tx, &row)
}

// Letters writes the official letters, inside our transactions. letter.Service is one.
type Letters interface {
	// Along writes the letter that an act calls for, signed by that act. A refusal does not block
	// the act.
	Along(tx domain.Tx, by domain.Actor, h referral.Handoff, act string, said referral.Said) error
	// Void revokes the letter of an act that does not count.
	Void(tx domain.Tx, id domain.HandoffID, act, why string) error
	// Redact takes an erased person out of the letters of a handoff.
	Redact(tx domain.Tx, id domain.HandoffID, redact func(texts ...*string) bool) error
}

// States of an outbox row. They are stored and shown.
const (
	Pending   = "pending"
	Committed = "committed"
	Rejected  = "rejected"
	Undecided = "undecided" // waited when a backup was made: a person decides whether it still holds
)

// Row is a row of Outbox: one command on its way to the ledger. A row that
// ended moves to the owner sentOwner, so that those that wait are few.
type Row struct {
	referral.Queued
	Handle  string             `json:"handle,omitempty"` // case, for the words of a rejection
	Prev    ledger.Hash        `json:"prev"`             // head of the subject as the person saw it
	Offer   *ledger.OfferBody  `json:"offer,omitempty"`
	Step    *ledger.StepBody   `json:"step,omitempty"`
	Rotate  *ledger.RotateBody `json:"rotate,omitempty"`
	Anchor  *ledger.AnchorBody `json:"anchor,omitempty"`
	Held    string             `json:"held,omitempty"`    // owner of the words that go sealed with it
	HasWord bool               `json:"hasWord,omitempty"` // there are some
	Staff   ledger.Staff       `json:"staff"`
	By      domain.UserID      `json:"by,omitempty"`
	Receipt bool               `json:"receipt,omitempty"` // deliver and read: made by the node
	Command ledger.ID          `json:"command"`           // id of the command below
	Bytes   []byte             `json:"bytes,omitempty"`   // as signed: the same for ever
	Sig     [64]byte           `json:"sig"`
	Payload []byte             `json:"payload,omitempty"`
}

// counterRow is the row of Settings that numbers the rows.
const counterRow = "outbox counter"

// sentOwner owns the outbox rows that have ended.
const sentOwner = "sent"

func rowID(number uint64) string { return fmt.Sprintf("%016x", number) }

func (r Row) LedgerAct() ledger.Act {
	a, _ := ledger.ParseAct(r.Act)
	return a
}

// IsStored reports whether bytes of this row may have been sent.
func (r Row) IsStored() bool { return len(r.Bytes) > 0 }

func (r Row) Proposal() ledger.Proposal {
	return ledger.Proposal{Signed: ledger.Signed{Bytes: r.Bytes, Sig: r.Sig}, Payload: r.Payload}
}

// Forget drops the bytes, so that the row is sealed and signed anew. It is only
// for a command that can never take effect any more.
func (r *Row) Forget() {
	r.Command, r.Bytes, r.Sig, r.Payload = ledger.ID{}, nil, [64]byte{}, nil
}

// Enqueue gives r an id, the next in order, and writes it. The worker is called
// once the transaction is durable.
func (svc *Queue) Enqueue(tx domain.Tx, r *Row) error {
	var last uint64
	if _, err := tx.Get(table.Settings, domain.NodeOwner, counterRow, &last); err != nil {
		return fmt.Errorf("read the outbox counter: %w", err)
	}
	last++
	if err := tx.Put(table.Settings, domain.NodeOwner, counterRow, last); err != nil {
		return fmt.Errorf("write the outbox counter: %w", err)
	}
	r.ID, r.State, r.Created = rowID(last), Pending, svc.cfg.Records.Now()
	tx.After(svc.Kick)
	return Put(tx, *r)
}

func Put(tx domain.Tx, r Row) error {
	return tx.Put(table.Outbox, domain.NodeOwner, r.ID, r)
}

// PendingOf returns the rows that have not ended and that want is true of, in
// order.
func PendingOf(tx domain.Tx, want func(Row) bool) ([]Row, error) {
	rows, err := stored.Rows[Row](tx, table.Outbox, domain.NodeOwner)
	return slices.DeleteFunc(rows, func(r Row) bool { return !want(r) }), err
}

func Load(tx domain.Tx, id string) (r Row, waits bool, err error) {
	waits, err = tx.Get(table.Outbox, domain.NodeOwner, id, &r)
	if err != nil {
		return r, false, fmt.Errorf("read outbox row %s: %w", id, err)
	}
	return r, waits, nil
}

// messageRow is the row of Correspondence for what a person wrote with an act that waits. It
// lies with the case, so that it is erased with it.
func messageRow(outID string) string { return "word " + outID }

func (svc *Queue) PutMessage(tx domain.Tx, r Row, w record.Message) error {
	return tx.Put(table.Correspondence, r.Held, messageRow(r.ID), w)
}

func LoadMessage(tx domain.Tx, r Row) (w record.Message, err error) {
	if !r.HasWord {
		return w, nil
	}
	if _, err := tx.Get(table.Correspondence, r.Held, messageRow(r.ID), &w); err != nil {
		return w, fmt.Errorf("read the words of outbox row %s: %w", r.ID, err)
	}
	return w, nil
}

// Close closes r. What was written on it has gone to the talk of the handoff, or
// is of no use any more, and what was sealed is in the ledger or void.
func (svc *Queue) Close(tx domain.Tx, r Row, state, reason string, event uint64) error {
	r.State, r.Reason, r.Event, r.Ended = state, reason, event, svc.cfg.Records.Now()
	if r.HasWord {
		if err := tx.Delete(table.Correspondence, r.Held, messageRow(r.ID)); err != nil {
			return fmt.Errorf("drop the words of outbox row %s: %w", r.ID, err)
		}
	}
	r.HasWord, r.Bytes, r.Payload, r.Sig = false, nil, nil, [64]byte{}
	tx.After(func() {
		svc.forget(r.ID)
		svc.Kick() // the next in line may go
	})
	if err := tx.Put(table.Outbox, sentOwner, r.ID, r); err != nil {
		return fmt.Errorf("close outbox row %s: %w", r.ID, err)
	}
	return tx.Delete(table.Outbox, domain.NodeOwner, r.ID)
}

// Reject closes a row that can never take effect, and undoes what was done here
// because of it.
func (svc *Queue) Reject(tx domain.Tx, r Row, words string) error {
	if err := svc.Close(tx, r, Rejected, words, 0); err != nil {
		return err
	}
	if svc.cfg.Letters != nil && r.Handoff != "" {
		if err := svc.cfg.Letters().Void(tx, r.Handoff, r.Act, words); err != nil {
			return fmt.Errorf("revoke the letter of a step: %w", err)
		}
	}
	if r.Offer == nil {
		return nil
	}
	rec, found, err := record.Load(tx, r.Handoff)
	if err != nil || !found || rec.Stage != record.StageQueued {
		return err
	}
	rec.Stage, rec.Ended, rec.Reason = record.StageRejected, svc.cfg.Records.Now(), words
	if rec.Kind == referral.Transfer {
		if _, err := svc.cfg.Cases.Thaw(tx, rec.Case, rec.ID); err != nil && !record.IsRefusal(err) {
			return fmt.Errorf("thaw case %s: %w", rec.Case, err)
		}
		if err := svc.cfg.Realign(domain.AsNode(tx), rec.Case); err != nil { // perhaps it was refused because the case is elsewhere
			return err
		}
	}
	return record.Put(tx, rec)
}

// OfHandoff selects the rows of one handoff.
func OfHandoff(id domain.HandoffID) func(Row) bool {
	return func(r Row) bool { return r.Handoff == id }
}

// PendingAct returns what people here have asked of a handoff and the ledger has
// not answered yet; the last of it, if there are two.
func PendingAct(tx domain.Tx, id domain.HandoffID) (r Row, found bool, err error) {
	rows, err := PendingOf(tx, func(r Row) bool { return r.Handoff == id && !r.Receipt })
	if err != nil || len(rows) == 0 {
		return Row{}, false, err
	}
	return rows[len(rows)-1], true, nil
}

// TellRead queues the receipt that the last message of the other side was read, if the ledger
// does not have it yet.
func (svc *Queue) TellRead(tx domain.Tx, rec record.Record) error {
	h, known, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil || !known {
		return err
	}
	unreadThere := h.Read == 0
	if rec.Box == referral.Out {
		unreadThere = h.SourceRead == 0 && h.Answered != 0
	}
	if !unreadThere {
		return nil
	}
	return svc.QueueReceipt(tx, rec, ledger.Read)
}
