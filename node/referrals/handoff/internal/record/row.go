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

// These are the values of Handoff.Packet, which says where the case file of a transfer is.
const (
	PacketNone     = "none"     // There is no file to send or fetch, for example before the acceptance at the destination.
	PacketSealed   = "sealed"   // The source has packed the file, and the destination can fetch it after accepting.
	PacketFetching = "fetching" // The destination is downloading the file.
	PacketHere     = "here"     // The destination has the whole file, and has checked it against the offer.
	PacketGone     = "gone"     // The packet was deleted, because its retention ended or its person was erased.
	PacketLost     = "lost"     // The packet was lost with the disk of the source.
)

// These are the stages of a handoff that the ledger does not have. All other stages are those of ledger.Stage.
const (
	StageQueued   = "queued"   // The offer waits in the outbox.
	StageRejected = "rejected" // The offer will never be committed: the ledger refused it, or it was withdrawn unsent.
)

// These are the values of Record.Follow, which says whether the other balai's last entries of an ended transfer have arrived.
const (
	FollowWanted = referral.AddendaWanted
	FollowHere   = "here"
)

// A Record is a handoff as the table Handoffs stores it. It embeds the part that other packages read, and adds
// what only package handoff needs. The summary and the messages are stored apart, in the Correspondence.
type Record struct {
	referral.Stored
	// Head is the hash of the handoff's latest step that this node has pulled. The next step names it as its predecessor.
	Head ledger.Hash `json:"head"`
	// Last is the act of the handoff's latest step, such as "accept".
	Last string `json:"lastBy,omitempty"`
	// Content is the digest of the unencrypted packet, as the offer names it. The destination checks its download against it.
	Content ledger.Hash `json:"content"`
	// Packed says where the source has stored the packet that it offered.
	Packed *packet.Info `json:"packed,omitempty"`
	// Docs lists, at the source, the documents of the offered packet. It is nil if they are not known.
	Docs []domain.DocumentID `json:"docs"`
	// FrozenRevision is the revision that the case had when the source froze it, or when the destination stored its file.
	// A different revision means that staff have added entries since, which the other balai needs.
	FrozenRevision uint64 `json:"frozen,omitempty"`
	// RebuiltFromLedger is true if the source lost this record, for example in a restore, and made it again from the ledger.
	RebuiltFromLedger bool `json:"forgot,omitempty"`
	// SealKey is the id of the destination's key to which the offer was sealed.
	SealKey ledger.KeyID `json:"sealKey"`
	// Accepted is true once the destination has accepted the transfer, however it ended. The destination may then hold a copy.
	Accepted bool `json:"accepted,omitempty"`
	// NewCaseID is the local id that the destination has reserved for an arriving case that it does not have yet.
	NewCaseID domain.CaseID `json:"arrives,omitempty"`
	// Ready holds the files that were sealed for the other balai, by the name of their part, so that a download can resume.
	Ready map[string]packet.SealedFile `json:"ready,omitempty"`
	// Basis is the legal basis on which the source sends the person's data, such as their consent.
	Basis domain.Basis `json:"basis,omitempty"`
	// Erased is true if the person of this handoff was erased at this balai.
	Erased bool `json:"erased,omitempty"`
	// Outdated is true if a packed or sealed file may hold an entry that staff have retracted since.
	Outdated bool `json:"outdated,omitempty"`
	// Salt is mixed into the pseudonyms of staff in the ledger, so that they differ from handoff to handoff.
	Salt string `json:"salt"`

	// Fetched is the size in bytes of the sealed packet that the destination has downloaded.
	Fetched int64 `json:"fetched,omitempty"`

	// UndeliveredSince is when it became known that this balai's newest note did not reach the other one. Staff must then phone.
	UndeliveredSince time.Time `json:"unheard,omitzero"`
	// Withheld is when the lead of the case was asked to phone the other balai about entries that do not reach it.
	Withheld time.Time `json:"withheld,omitzero"`
	// Settled is true once the other balai has confirmed all entries that were written until the transfer ended.
	Settled bool `json:"settled,omitempty"`
	// WithheldFrom is the balai to phone, if entries are held back until that balai upgrades.
	WithheldFrom domain.BalaiCode `json:"withheldFrom,omitempty"`

	Journey Journey `json:"journey,omitzero"`

	// BackAtSender was written by releases 0.8 and 0.9. It is true if the source recorded the return whose time is in Returned.
	BackAtSender bool `json:"backAtSender,omitempty"`

	// Nurses lists who cared for the person at the source when a handover overruled the note that the person was back there.
	// They are stored so that they can be told, because a dormitory's nurses leave the case team when the bed is freed.
	Nurses []domain.UserID `json:"nurses,omitempty"`

	// Stop is the latest obstacle to sending, such as a withdrawn consent, to which this node has reacted.
	Stop disclosure.Obstacle `json:"stop,omitempty"`
	// StopAt is the Position of the handoff when the source reacted to Stop. After a further step, it reacts again.
	StopAt string `json:"stopAt,omitempty"`
	// HiddenAt lists the balai that were asked to hide their copy of the case.
	HiddenAt []domain.BalaiCode `json:"hiddenAt,omitempty"`
	// HideFailed is true if one of the balai in HiddenAt has not hidden its copy.
	HideFailed bool `json:"hideFailed,omitempty"`
}

// LedgerID returns the id of the handoff in the ledger's type.
func (r Record) LedgerID() ledger.ID {
	id, _ := ledger.ParseID(string(r.ID)) // The id was valid when the record was made, so parsing cannot fail.
	return id
}

// Other returns the balai at the other end of the handoff.
func (r Record) Other() domain.BalaiCode {
	if r.Box == referral.In {
		return r.From
	}
	return r.To
}

// AsLedger returns the handoff with the fields that the ledger's table of moves needs to say which steps are legal.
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

// HasEnded reports whether the handoff is over for this balai: the ledger has ended it, its offer was rejected,
// or staff have laid it aside.
func (r Record) HasEnded() bool {
	if r.Stage == StageRejected || !r.Aside.IsZero() {
		return true
	}
	stage, isLedgerStage := ledger.ParseStage(r.Stage)
	return isLedgerStage && stage.Ended()
}

// IsLeaving reports whether this balai is the source of the handoff, and the handoff has not ended.
func (r Record) IsLeaving() bool { return r.Box == referral.Out && !r.HasEnded() }

// KindOf converts the kind of a handoff to the ledger's type.
func KindOf(kind referral.HandoffKind) ledger.HandoffKind {
	if kind == referral.Referral {
		return ledger.Referral
	}
	return ledger.Transfer
}

// KindFromLedger converts the kind of a handoff from the ledger's type.
func KindFromLedger(kind ledger.HandoffKind) referral.HandoffKind {
	if kind == ledger.Referral {
		return referral.Referral
	}
	return referral.Transfer
}

// WallTime converts a time of the ledger to a time.Time. The ledger's zero, which means "not yet", becomes the zero time.Time.
func WallTime(t ledger.Time) time.Time {
	if t == 0 {
		return time.Time{}
	}
	return t.Time()
}

// Load returns the record of a handoff. A missing record is no error, and found is then false.
func Load(tx domain.Tx, id domain.HandoffID) (rec Record, found bool, err error) {
	found, err = tx.Get(table.Handoffs, domain.NodeOwner, string(id), &rec)
	if err != nil {
		return rec, false, fmt.Errorf("read handoff %s: %w", id, err)
	}
	return rec, found, nil
}

// Need returns the record of a handoff that must exist. The error is ErrNoHandoff if it does not.
func Need(tx domain.Tx, id domain.HandoffID) (Record, error) {
	rec, found, err := Load(tx, id)
	if err != nil {
		return rec, err
	}
	if !found {
		return rec, ErrNoHandoff
	}
	return rec, nil
}

// Put stores the record of a handoff.
func Put(tx domain.Tx, rec Record) error {
	// What staff wrote about the person belongs in the Correspondence, which is erased with the case. The record outlives that.
	rec.Talk, rec.Summary, rec.Notes = nil, nil, nil
	// What a user may do with the handoff is worked out for each reader, and is never stored.
	rec.Actions, rec.Prepares, rec.MayNote = nil, nil, nil
	return tx.Put(table.Handoffs, domain.NodeOwner, string(rec.ID), rec)
}

// MarkErased stores that the person of a handoff was erased, and removes the times of their journey from the record.
func MarkErased(tx domain.Tx, rec Record) error {
	rec.Erased = true
	rec.ClearNoteTimes()
	return Put(tx, rec)
}

// Each calls visit for every handoff in the order of their ids, until visit returns false or an error.
func Each(tx domain.Tx, visit func(Record) (bool, error)) error {
	return tx.Each(table.Handoffs, domain.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
		var rec Record
		if err := decode(&rec); err != nil {
			return false, err
		}
		return visit(rec)
	})
}

// Where returns the handoffs for which want is true. It reads every handoff of this node.
func Where(tx domain.Tx, want func(Record) bool) (list []Record, err error) {
	err = Each(tx, func(rec Record) (bool, error) {
		if want(rec) {
			list = append(list, rec)
		}
		return true, nil
	})
	return list, err
}

// EachCase calls visit for every case of this node.
func EachCase(tx domain.Tx, visit func(domain.Case)) error {
	return stored.All(tx, table.Cases, func(_, _ string, c domain.Case) error {
		visit(c)
		return nil
	})
}

// CheckNotSentOn refuses to send the person of a handoff on to another balai, if an onward transfer is under way or has succeeded.
func CheckNotSentOn(tx domain.Tx, rec Record) error {
	if rec.Next == "" {
		return nil
	}
	onward, found, err := Load(tx, rec.Next)
	if err != nil {
		return err
	}
	if found && !onward.HasFailed() {
		return domain.Conflict.Because("this person was sent on already")
	}
	return nil
}

// LateAddenda records that this node holds entries of a case that has left, as the table LateAddenda stores it.
//
// Staff may write such entries during a transfer, or while this node does not know that the case has left. They must reach
// the balai that has the case now, however often it has moved. So this node notifies the balai that the ledger names.
// That balai fetches the entries, and passes them on in the same way if the case has left it too.
type LateAddenda struct {
	Case domain.CaseID `json:"case"`
	// Handoff is a transfer of the case in which this balai took part. It proves to the recipient that this balai had the case.
	Handoff domain.HandoffID `json:"handoff"`
	// Since is the time from which entries are sent, if this node does not know which ones were in the packet. See caseload.Owed.
	Since time.Time `json:"since,omitzero"`
	// To is the balai that knows of the entries. It is empty while the responsible balai has yet to be told.
	To domain.BalaiCode `json:"to,omitempty"`
	At time.Time        `json:"at"`
}

// TransferOf returns a transfer that proves to other balai that this one had a case.
// Ordinarily that is the transfer that took the case away, which the case itself names.
func TransferOf(tx domain.Tx, c domain.Case) (transfer Record, found bool, err error) {
	named, _, err := Load(tx, c.Handoff)
	if err != nil {
		return named, false, err
	}
	tookCaseAway := named.Box == referral.Out && named.Stage == ledger.Received.String()
	if tookCaseAway && !named.RebuiltFromLedger {
		return named, true, nil
	}
	return latestTransferOf(tx, c.Handle)
}

// latestTransferOf searches all handoffs for the latest transfer in which this balai held the file of a case.
// The search is needed only after a restore or a reassignment, when the case may name an outdated transfer or none.
func latestTransferOf(tx domain.Tx, handle string) (latest Record, found bool, err error) {
	err = Each(tx, func(rec Record) (bool, error) {
		isTransferOfCase := rec.Handle == handle && rec.Kind == referral.Transfer
		heldFile := rec.Box == referral.Out || rec.Accepted
		// An offer that the ledger has not committed has the event number 0, so it is never chosen.
		if isTransferOfCase && heldFile && rec.Event > latest.Event {
			latest = rec
			found = true
		}
		return true, nil
	})
	return latest, found, err
}
