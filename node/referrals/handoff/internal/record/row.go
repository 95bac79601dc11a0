package record

import (
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/replication/ledger"
)

// What is written of a case that is on its way, and what is written here while this
// node does not know that the case has left, must reach whoever has the case now,
// however often it moved on. So this balai tells the one that the ledger names, and
// that one fetches it, and passes it on likewise if the case has left there too.

// LateAddenda is a row of LateAddenda.
type LateAddenda struct {
	Case    domain.CaseID    `json:"case"`
	Handoff domain.HandoffID `json:"handoff"`        // a transfer of the case that this balai took part in
	Since   time.Time        `json:"since,omitzero"` // see caseload.Owed
	To      domain.BalaiCode `json:"to,omitempty"`   // who knows of it
	At      time.Time        `json:"at"`
}

// TransferOf returns a transfer that proves to others that this balai had a case: the one that took
// the case away. Only after a restore or a reassignment does it search all handoffs, for the last one.
func TransferOf(tx domain.Tx, c domain.Case) (last Record, found bool, err error) {
	took, _, err := Load(tx, c.Handoff)
	if err != nil || took.Box == referral.Out && took.Stage == ledger.Received.String() && !took.Forgot {
		return took, err == nil, err
	}
	err = Each(tx, func(r Record) (bool, error) {
		if r.Handle == c.Handle && r.Kind == referral.Transfer && r.Event > 0 && (r.Box == referral.Out || r.Accepted) && (!found ||
			r.Event > last.Event) {
			last, found = r, true
		}
		return true, nil
	})
	return last, found, err
}

func MarkErased(tx domain.Tx, rec Record) error {
	rec.Erased = true
	rec.ClearNoteTimes()
	return Put(tx, rec)
}

// NotSentOn refuses a second journey while the first is under way.
func NotSentOn(tx domain.Tx, rec Record) error {
	if rec.Next == "" {
		return nil
	}
	next, found, err := Load(tx, rec.Next)
	if err == nil && found && (!next.HasEnded() || next.Stage == ledger.Received.String()) {
		err = domain.Conflict.Because("this person was sent on already")
	}
	return err
}

// Words of Handoff.Packet.
const (
	PacketNone     = "none"
	PacketSealed   = "sealed"   // at the source, ready to be fetched
	PacketFetching = "fetching" // at the destination, on its way
	PacketHere     = "here"     // at the destination, whole and checked
	PacketGone     = "gone"     // dropped after its time
	PacketLost     = "lost"     // with the disk of its source
)

// Stage of a handoff that the ledger does not have yet, and of an offer that it
// refused for good.
const (
	StageQueued   = "queued"
	StageRejected = "rejected"
)

// Record is a row of Handoffs: a referral.Handoff, as other rooms read it, and
// what only this room needs. Talk and Summary lie in the correspondence.
type Record struct {
	referral.Stored
	Head    ledger.Hash         `json:"head"` // of the handoff, as pulled
	Last    string              `json:"lastBy,omitempty"`
	Content ledger.Hash         `json:"content"`
	Packed  *packet.Info        `json:"packed,omitempty"` // source: the packet as offered
	Docs    []domain.DocumentID `json:"docs"`             // source: documents in it; nil: not known
	Frozen  uint64              `json:"frozen,omitempty"` // revision of the case once it was on offer, or its file had come
	// Source: learned from the ledger, because this node comes from an older state.
	Forgot   bool                         `json:"forgot,omitempty"`
	SealKey  ledger.KeyID                 `json:"sealKey"`            // the key the offer names
	Accepted bool                         `json:"accepted,omitempty"` // was accepted once
	Arrives  domain.CaseID                `json:"arrives,omitempty"`  // destination: id of the case, if its handle is new
	Ready    map[string]packet.SealedFile `json:"ready,omitempty"`    // parts sealed for the other end, by name
	Basis    domain.Basis                 `json:"basis,omitempty"`    // source: what the sending rests on
	Erased   bool                         `json:"erased,omitempty"`   // its person was erased here
	Outdated bool                         `json:"outdated,omitempty"` // a sealed part may hold an entry that was retracted since
	Salt     string                       `json:"salt"`               // of staff pseudonyms

	Fetched int64 `json:"fetched,omitempty"` // destination: bytes of the sealed packet

	Unheard  time.Time `json:"unheard,omitzero"`  // since when the newest note of this balai is known not to have arrived
	Withheld time.Time `json:"withheld,omitzero"` // when the lead was asked to phone about entries that do not arrive
	Settled  bool      `json:"settled,omitempty"` // the other end has confirmed all changes up to the end

	WithheldFrom domain.BalaiCode `json:"withheldFrom,omitempty"` // whom to phone, if the entries wait for that balai's upgrade

	Journey Journey `json:"journey,omitzero"`

	BackAtSender bool `json:"backAtSender,omitempty"` // releases 0.8 and 0.9: the return in Returned was the sender's

	// Nurses cared for the person at the sender when a handover overruled "is back". Those of a house leave the team with the bed.
	Nurses []domain.UserID `json:"nurses,omitempty"`

	Stop       disclosure.Obstacle `json:"stop,omitempty"`       // that was last followed
	StopAt     string              `json:"stopAt,omitempty"`     // source: its place then
	HiddenAt   []domain.BalaiCode  `json:"hiddenAt,omitempty"`   // who was told to hide the case
	HideFailed bool                `json:"hideFailed,omitempty"` // one of them has not
}

// Words of record.Follow.
const (
	FollowWanted = referral.AddendaWanted
	FollowHere   = "here"
)

func (r Record) LedgerID() ledger.ID {
	id, _ := ledger.ParseID(string(r.ID)) // ids of rows were checked when they came in
	return id
}

func (r Record) Other() domain.BalaiCode {
	if r.Box == referral.In {
		return r.From
	}
	return r.To
}

// AsLedger is r as the table of moves sees it.
func (r Record) AsLedger() ledger.Handoff {
	stage, _ := ledger.ParseStage(r.Stage)
	return ledger.Handoff{
		ID:    r.LedgerID(),
		Kind:  KindOf(r.Kind),
		From:  ledger.NodeID(r.From),
		To:    ledger.NodeID(r.To),
		Stage: stage,
	}
}

func (r Record) HasEnded() bool {
	stage, ok := ledger.ParseStage(r.Stage)
	return r.Stage == StageRejected || !r.Aside.IsZero() || ok && stage.Ended()
}

// IsLeaving reports whether r is on its way to another balai.
func (r Record) IsLeaving() bool { return r.Box == referral.Out && !r.HasEnded() }

func KindOf(k referral.HandoffKind) ledger.HandoffKind {
	if k == referral.Referral {
		return ledger.Referral
	}
	return ledger.Transfer
}

func KindWord(k ledger.HandoffKind) referral.HandoffKind {
	if k == ledger.Referral {
		return referral.Referral
	}
	return referral.Transfer
}

func Load(tx domain.Tx, id domain.HandoffID) (r Record, found bool, err error) {
	found, err = tx.Get(table.Handoffs, domain.NodeOwner, string(id), &r)
	if err != nil {
		return r, false, fmt.Errorf("read handoff %s: %w", id, err)
	}
	return r, found, nil
}

func Need(tx domain.Tx, id domain.HandoffID) (Record, error) {
	r, found, err := Load(tx, id)
	if err == nil && !found {
		err = ErrNoHandoff
	}
	return r, err
}

func Put(tx domain.Tx, r Record) error {
	r.Talk, r.Summary, r.Actions, r.Prepares = nil, nil, nil, nil // these have their own place
	r.Notes, r.MayNote = nil, nil
	return tx.Put(table.Handoffs, domain.NodeOwner, string(r.ID), r)
}

// Each calls f for all handoffs in order of id, until f returns false.
func Each(tx domain.Tx, f func(Record) (bool, error)) error {
	return tx.Each(table.Handoffs, domain.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
		var r Record
		if err := decode(&r); err != nil {
			return false, err
		}
		return f(r)
	})
}

func Where(tx domain.Tx, want func(Record) bool) (list []Record, err error) {
	err = Each(tx, func(r Record) (bool, error) {
		if want(r) {
			list = append(list, r)
		}
		return true, nil
	})
	return list, err
}

func EachCase(tx domain.Tx, f func(domain.Case)) error {
	return stored.All(tx, table.Cases, func(_, _ string, c domain.Case) error {
		f(c)
		return nil
	})
}

// WallTime is ledger time for people; zero stays zero.
func WallTime(t ledger.Time) time.Time {
	if t == 0 {
		return time.Time{}
	}
	return t.Time()
}
