package handoff

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// Rows of Settings that are ours. The names are stored.
const (
	cursorRow   = "handoff cursor"
	keysRow     = "sealing keys"
	counterRow  = "outbox counter"
	preparedRow = "prepared counter"
	anchorRow   = "anchored"
	restoredRow = "restored"   // written by a restore; gone once it is reconciled
	doneRow     = "reconciled" // what came of the last one
	pastRow     = "past"       // written when a node returns without a part of what it followed
)

// restoration is the row that says that this node is not caught up with the ledger.
type restoration struct {
	Returned bool      `json:"returned,omitempty"` // with its own disk: what waits was asked for and still holds
	Copied   bool      `json:"copied,omitempty"`   // with a copy of its disk, perhaps of an earlier day; what waits still holds
	Old      time.Time `json:"old,omitzero"`       // when the last case was opened that may have left since

	LastNumber string `json:"lastNumber,omitempty"` // highest number of a case that may have left; earlier releases did not note it
}

// covers reports whether c was in the backup or copy. A later date or a higher number shows that it
// was not. Neither is enough alone: an intake may be backdated, and the year in a number may be that
// of a wrong clock.
func (r restoration) covers(c casework.Case) bool {
	return !r.Old.IsZero() && !c.Opened.After(r.Old) && c.Number <= r.LastNumber
}

// cursor says up to which event effects were written here. The hash tells
// whether the ledger is still the one they came from.
type cursor struct {
	N    uint64      `json:"n"`
	Hash ledger.Hash `json:"hash"`

	Pulled ledger.Time `json:"pulled,omitempty"` // when, by this node's clock; earlier programs did not note it
}

// Words of Handoff.Packet.
const (
	packetNone     = "none"
	packetSealed   = "sealed"   // at the source, ready to be fetched
	packetFetching = "fetching" // at the destination, on its way
	packetHere     = "here"     // at the destination, whole and checked
	packetGone     = "gone"     // dropped after its time
	packetLost     = "lost"     // with the disk of its source
)

// Stage of a handoff that the ledger does not have yet, and of an offer that it
// refused for good.
const (
	stageQueued   = "queued"
	stageRejected = "rejected"
)

// record is a row of Handoffs: a referral.Handoff, as other rooms read it, and
// what only this room needs. Talk and Summary lie in the correspondence.
type record struct {
	referral.Stored
	Head     ledger.Hash           `json:"head"` // of the handoff, as pulled
	Last     string                `json:"lastBy,omitempty"`
	Content  ledger.Hash           `json:"content"`
	Packed   *packetInfo           `json:"packed,omitempty"`   // source: the packet as offered
	Docs     []casework.DocumentID `json:"docs"`               // source: documents in it; nil: not known
	Frozen   uint64                `json:"frozen,omitempty"`   // revision of the case once it was on offer, or its file had come
	Forgot   bool                  `json:"forgot,omitempty"`   // source: learned from the ledger, because this node comes from an older state
	SealKey  ledger.KeyID          `json:"sealKey"`            // the key the offer names
	Accepted bool                  `json:"accepted,omitempty"` // was accepted once
	Arrives  casework.CaseID       `json:"arrives,omitempty"`  // destination: id of the case, if its handle is new
	Ready    map[string]sealedFile `json:"ready,omitempty"`    // parts sealed for the other end, by name
	Basis    casework.Basis        `json:"basis,omitempty"`    // source: what the sending rests on
	Erased   bool                  `json:"erased,omitempty"`   // its person was erased here
	Outdated bool                  `json:"outdated,omitempty"` // a sealed part may hold an entry that was retracted since
	Salt     string                `json:"salt"`               // of staff pseudonyms

	Fetched int64 `json:"fetched,omitempty"` // destination: bytes of the sealed packet

	Unheard  time.Time `json:"unheard,omitzero"`  // since when the newest note of this balai is known not to have arrived
	Withheld time.Time `json:"withheld,omitzero"` // source: see newlyWithheld

	Stop       standing.Obstacle    `json:"stop,omitempty"`       // that was last followed
	StopAt     string               `json:"stopAt,omitempty"`     // source: its place then
	HiddenAt   []casework.BalaiCode `json:"hiddenAt,omitempty"`   // who was told to hide the case
	HideFailed bool                 `json:"hideFailed,omitempty"` // one of them has not
}

// Words of record.Follow.
const (
	followWanted = referral.AddendaWanted
	followHere   = "here"
)

// sealedFile is a part of a packet as sealed for the other end.
type sealedFile struct {
	Name   string   `json:"name"`
	Size   int64    `json:"size"`
	Digest [32]byte `json:"digest"` // of the sealed bytes
	Key    string   `json:"key"`    // id of the key it is sealed to

	Revision uint64 `json:"revision,omitempty"` // of the case before it was sealed
}

// correspondence is a row of Correspondence: what people wrote and may read at this end.
type correspondence struct {
	referral.Told
	Terms   *referral.NewOffer     `json:"terms,omitempty"` // source: the offer as it was made
	Notes   []referral.HandoffNote `json:"notes,omitempty"`
	NoteIDs []string               `json:"noteIds,omitempty"` // by the index in Notes: see noteID

	DangerTaken bool `json:"dangerTaken,omitempty"` // destination: the case has the signs of Danger
	DangerHeld  bool `json:"dangerHeld,omitempty"`  // source: Danger may not leave yet

	Links       []familyLink `json:"links,omitempty"` // destination
	Separations []separation `json:"separations,omitempty"`
}

func (r record) id() ledger.ID {
	id, _ := ledger.ParseID(string(r.ID)) // ids of rows were checked when they came in
	return id
}

func (r record) other() casework.BalaiCode {
	if r.Box == referral.In {
		return r.From
	}
	return r.To
}

// asLedger is r as the table of moves sees it.
func (r record) asLedger() ledger.Handoff {
	stage, _ := ledger.ParseStage(r.Stage)
	return ledger.Handoff{
		ID:    r.id(),
		Kind:  kindOf(r.Kind),
		From:  ledger.NodeID(r.From),
		To:    ledger.NodeID(r.To),
		Stage: stage,
	}
}

func (r record) ended() bool {
	stage, ok := ledger.ParseStage(r.Stage)
	return r.Stage == stageRejected || !r.Aside.IsZero() || ok && stage.Ended()
}

// leaving reports whether r is on its way to another balai.
func (r record) leaving() bool { return r.Box == referral.Out && !r.ended() }

func kindOf(k referral.HandoffKind) ledger.HandoffKind {
	if k == referral.Referral {
		return ledger.Referral
	}
	return ledger.Transfer
}

func kindWord(k ledger.HandoffKind) referral.HandoffKind {
	if k == ledger.Referral {
		return referral.Referral
	}
	return referral.Transfer
}

func loadRecord(tx casework.Tx, id casework.HandoffID) (r record, found bool, err error) {
	found, err = tx.Get(table.Handoffs, casework.NodeOwner, string(id), &r)
	if err != nil {
		return r, false, fmt.Errorf("read handoff %s: %w", id, err)
	}
	return r, found, nil
}

func needRecord(tx casework.Tx, id casework.HandoffID) (record, error) {
	r, found, err := loadRecord(tx, id)
	if err == nil && !found {
		err = errNoHandoff
	}
	return r, err
}

func putRecord(tx casework.Tx, r record) error {
	r.Talk, r.Summary, r.Actions, r.Prepares = nil, nil, nil, nil // these have their own place
	r.Notes, r.MayNote = nil, nil
	return tx.Put(table.Handoffs, casework.NodeOwner, string(r.ID), r)
}

func loadCorrespondence(tx casework.Tx, r record) (correspondence, error) {
	return stored.Row[correspondence](tx, table.Correspondence, r.Held, r.ID)
}

// putCorrespondence keeps nothing of a person who was erased here, although the other end may still write.
func putCorrespondence(tx casework.Tx, r record, p correspondence) error {
	if r.Erased {
		return nil
	}
	return tx.Put(table.Correspondence, r.Held, string(r.ID), p)
}

// eachRecord calls f for all handoffs in order of id, until f returns false.
func eachRecord(tx casework.Tx, f func(record) (bool, error)) error {
	return tx.Each(table.Handoffs, casework.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
		var r record
		if err := decode(&r); err != nil {
			return false, err
		}
		return f(r)
	})
}

func recordsWhere(tx casework.Tx, want func(record) bool) (list []record, err error) {
	err = eachRecord(tx, func(r record) (bool, error) {
		if want(r) {
			list = append(list, r)
		}
		return true, nil
	})
	return list, err
}

func (svc *Service) recordsNow(want func(record) bool) ([]record, error) {
	return stored.In(svc.cfg.Store.View, func(tx casework.Tx) ([]record, error) { return recordsWhere(tx, want) })
}

func (svc *Service) recordNow(id casework.HandoffID) (record, error) {
	return stored.In(svc.cfg.Store.View, func(tx casework.Tx) (record, error) { return needRecord(tx, id) })
}

// withRecord runs f in a write transaction with the row of a handoff. To change the row, f calls putRecord.
func (svc *Service) withRecord(ctx context.Context, id casework.HandoffID, f func(casework.Tx, record) error) error {
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		rec, err := needRecord(tx, id)
		if err != nil {
			return err
		}
		return f(tx, rec)
	})
}

// readRow reads one row that the node owns, in a transaction of its own.
func (svc *Service) readRow(t table.Name, id string, into any) (found bool, err error) {
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		found, err = tx.Get(t, casework.NodeOwner, id, into)
		return err
	})
	if err != nil {
		return false, fmt.Errorf("read row %q of %s: %w", id, t, err)
	}
	return found, nil
}

func eachCase(tx casework.Tx, f func(casework.Case)) error {
	return stored.All(tx, table.Cases, func(_, _ string, c casework.Case) error {
		f(c)
		return nil
	})
}

// inWords is what people may read of an error.
func inWords(err error) string {
	if _, words := casework.Explain(err); words != "" {
		return words
	}
	return "a fault of this node; see its log"
}

// isRefusal reports whether err is a refusal of a use case and not a fault of the
// store: to try again would change nothing.
func isRefusal(err error) bool {
	for _, kind := range []casework.Kind{casework.Conflict, casework.Frozen, casework.NotFound, casework.Invalid, casework.Unsupported} {
		if errors.Is(err, kind) {
			return true
		}
	}
	return false
}
