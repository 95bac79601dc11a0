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
	PacketNone     = "none"     // There is no case file to send or download, for example before the transfer is accepted.
	PacketSealed   = "sealed"   // The sending balai has exported the case file, which the other may download after accepting.
	PacketFetching = "fetching" // The receiving balai is downloading the case file.
	PacketHere     = "here"     // The receiving balai has the whole case file, and has verified its digest.
	PacketGone     = "gone"     // The exported case file was deleted, because it expired or the person's data was erased.
	PacketLost     = "lost"     // The exported case file was lost with the disk of the sending balai.
)

// These are the stages of a transfer or referral that never reached the ledger, or has not yet. All others are those of ledger.Stage.
const (
	StageQueued   = "queued"   // The command that offers the case is queued, and is not yet known to be in the ledger.
	StageRejected = "rejected" // The ledger refused the command that offers the case, or staff withdrew it before it was sent.
)

// These are the values of Record.Follow. After a transfer ends, a node downloads the last entries that the other balai added to the case.
// Follow says whether that download is still needed or is done.
const (
	FollowWanted = referral.AddendaWanted
	FollowHere   = "here"
)

// A Record is this node's database row for one transfer or referral. It embeds the fields that other packages read, and adds those that
// only package handoff needs. The case summary and the staff's messages are stored apart, in a Correspondence.
type Record struct {
	referral.Stored
	// Head is the hash of the latest step, such as "accept", that this node has applied from the ledger.
	// The next command names it, so that the ledger can refuse a command that is based on an outdated state.
	Head ledger.Hash `json:"head"`
	// Last is the name of the latest step of the transfer or referral, such as "accept".
	Last string `json:"lastBy,omitempty"`
	// Content is the digest of the exported case file, as the ledger stores it. The receiving balai checks its download against it.
	Content ledger.Hash `json:"content"`
	// Packed says where on disk the sending balai has stored the exported case file.
	Packed *packet.Info `json:"packed,omitempty"`
	// Docs lists, at the sending balai, the documents that are attached to the exported case file. It is nil if they are not known.
	Docs []domain.DocumentID `json:"docs"`
	// FrozenRevision is the revision that the case had when the sending balai locked it, or when the receiving balai stored it.
	// A different revision means that staff have added entries since, which the other balai needs.
	FrozenRevision uint64 `json:"frozen,omitempty"`
	// HasUnmarkedEntries is true if the case got entries from an earlier balai during this transfer that name no transfer.
	// They cannot be told from those in the exported case file, so all entries are sent as changes.
	HasUnmarkedEntries bool `json:"unmarkedEntries,omitempty"`
	// RebuiltFromLedger is true if the sending balai lost this record, for example in a restore, and made it again from the ledger.
	RebuiltFromLedger bool `json:"forgot,omitempty"`
	// SealKey is the id of the receiving balai's public key with which the case summary was encrypted.
	SealKey ledger.KeyID `json:"sealKey"`
	// Accepted is true once the receiving balai has accepted the transfer, however it ended. That balai may then hold a copy of the case.
	Accepted bool `json:"accepted,omitempty"`
	// NewCaseID is the local id that the receiving balai has reserved for the case before storing its downloaded file.
	NewCaseID domain.CaseID `json:"arrives,omitempty"`
	// Ready holds the files that were encrypted for the other balai to download, keyed by their kind, such as packet.PartCopy.
	// They are kept because an interrupted download can resume only with the same bytes.
	Ready map[string]packet.SealedFile `json:"ready,omitempty"`
	// Basis is the legal basis on which the sending balai shares the person's data, such as their consent.
	Basis domain.Basis `json:"basis,omitempty"`
	// Erased is true if this balai has erased the data of the person whom the transfer or referral is about.
	Erased bool `json:"erased,omitempty"`
	// Outdated is true if a case file that was exported for this transfer may hold an entry that staff have retracted since.
	Outdated bool `json:"outdated,omitempty"`
	// Salt is hashed into the pseudonyms under which the ledger shows staff, so that a user has a different one in each transfer.
	Salt string `json:"salt"`

	// Fetched is the size in bytes of the encrypted case file that the receiving balai has downloaded.
	Fetched int64 `json:"fetched,omitempty"`

	// UndeliveredSince is when this node learned that its newest direct message did not reach the other balai. Staff must then phone.
	UndeliveredSince time.Time `json:"unheard,omitzero"`
	// ResendAsked is the value that Event had when this node last asked the other balai for texts that it cannot read, or 0.
	ResendAsked uint64 `json:"resendAsked,omitempty"`
	// Withheld is when the case's lead worker was asked to phone the other balai, because new entries of the case do not reach it.
	Withheld time.Time `json:"withheld,omitzero"`
	// Settled is true once the other balai has confirmed that it has all entries that were added to the case until the transfer ended.
	Settled bool `json:"settled,omitempty"`
	// WithheldFrom is the balai to phone, if new entries of the case are not sent to it until it upgrades its software.
	WithheldFrom domain.BalaiCode `json:"withheldFrom,omitempty"`

	Journey Journey `json:"journey,omitzero"`

	// BackAtSender was written by versions 0.8 and 0.9.
	// It is true if it was the sending balai that recorded the person's return to it, at the time in Returned.
	BackAtSender bool `json:"backAtSender,omitempty"`

	// Nurses lists the nurses who had the person down as back at the sending balai when the other balai completed the transfer.
	// They are stored so that they can still be told, because they lose their link to the case when the person's bed is freed.
	Nurses []domain.UserID `json:"nurses,omitempty"`

	// Stop is the latest reason not to send the person's data, such as a withdrawn consent, to which this node has reacted.
	Stop disclosure.Obstacle `json:"stop,omitempty"`
	// StopAt is how far the transfer had come (see Position) when this node last reacted to a reason not to send the person's data.
	// Once the transfer has come further, the node reacts again.
	StopAt string `json:"stopAt,omitempty"`
	// HiddenAt lists the balai that were asked to make their copy of the case confidential.
	HiddenAt []domain.BalaiCode `json:"hiddenAt,omitempty"`
	// HideFailed is true if a balai that was asked to make its copy of the case confidential has not done so.
	HideFailed bool `json:"hideFailed,omitempty"`
	// HideAsked is true once the destination was asked to hide this offer, because the case had become confidential.
	HideAsked bool `json:"hideAsked,omitempty"`
	// HideAtEnd is true while the sender's request to hide this offer waits for the offer to end here.
	HideAtEnd bool `json:"hideAtEnd,omitempty"`

	// Change is the number of the latest change to this record, among those to all records. It is 0 if release 1.1 stored it.
	Change uint64 `json:"change,omitempty"`

	// HoldsTold says, at the sending balai, what each other balai was last told about the case's holds on erasure.
	HoldsTold map[domain.BalaiCode]HoldsTold `json:"holdsTold,omitempty"`
}

var HandoffsTable = stored.Table[Record]{Name: table.Handoffs}

// HoldsTold names the state of a case's holds on erasure that another balai was told of.
type HoldsTold struct {
	Digest  string `json:"digest"`
	ByPhone bool   `json:"byPhone,omitempty"` // its node drops holds, so the head was asked to phone
}

// LedgerID returns the record's id as a ledger.ID.
func (r Record) LedgerID() ledger.ID {
	id, _ := ledger.ParseID(string(r.ID)) // The id was valid when the record was made, so parsing cannot fail.
	return id
}

// Other returns the other balai of the transfer or referral: the sender if this balai receives, and the receiver if it sends.
func (r Record) Other() domain.BalaiCode {
	if r.Box == referral.In {
		return r.From
	}
	return r.To
}

// AsLedger converts the record to a ledger.Handoff, with only the fields that decide which steps, such as "accept", are legal now.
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

// HasEnded reports whether the transfer or referral is over for this balai: the ledger has ended it, it will never reach the
// ledger, or staff have shelved it.
func (r Record) HasEnded() bool {
	if r.Stage == StageRejected || !r.Aside.IsZero() {
		return true
	}
	stage, isLedgerStage := ledger.ParseStage(r.Stage)
	return isLedgerStage && stage.Ended()
}

// IsLeaving reports whether this balai started the transfer or referral, and it has not ended.
func (r Record) IsLeaving() bool { return r.Box == referral.Out && !r.HasEnded() }

// KindOf converts the kind of a handoff, transfer or referral, to the ledger's type.
func KindOf(kind referral.HandoffKind) ledger.HandoffKind {
	if kind == referral.Referral {
		return ledger.Referral
	}
	return ledger.Transfer
}

// KindFromLedger converts the kind of a handoff, transfer or referral, from the ledger's type.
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

// Load returns the record of a transfer or referral. A missing record is no error, and found is then false.
func Load(tx domain.Tx, id domain.HandoffID) (rec Record, found bool, err error) {
	found, err = HandoffsTable.Get(tx, domain.NodeOwner, id, &rec)
	if err != nil {
		return rec, false, fmt.Errorf("read handoff %s: %w", id, err)
	}
	return rec, found, nil
}

// Need returns the record of a transfer or referral that must exist. The error is ErrNoHandoff if it does not.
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

// Put stores the record of a transfer or referral.
func Put(tx domain.Tx, rec Record) error {
	// Texts about the person are left out, because this row is kept after the person's data is erased.
	// They are stored in a Correspondence, which is erased with the case.
	rec.Talk, rec.Summary, rec.Notes = nil, nil, nil
	// The lists of what a user may do next are computed for each user, and are never stored.
	rec.Actions, rec.Prepares, rec.MayNote = nil, nil, nil
	change, err := countChange(tx)
	if err != nil {
		return err
	}
	rec.Change = change
	return HandoffsTable.Put(tx, domain.NodeOwner, rec.ID, rec)
}

// MarkErased marks a record after its person's data was erased, and removes from it the times at which the person travelled.
func MarkErased(tx domain.Tx, rec Record) error {
	rec.Erased = true
	rec.ClearNoteTimes()
	return Put(tx, rec)
}

// Each calls visit for every transfer and referral in the order of their ids, until visit returns false or an error.
func Each(tx domain.Tx, visit func(Record) (bool, error)) error {
	return HandoffsTable.Scan(tx, domain.NodeOwner, "", func(_ string, decode func(*Record) error) (bool, error) {
		var rec Record
		if err := decode(&rec); err != nil {
			return false, err
		}
		return visit(rec)
	})
}

// Where returns the transfers and referrals for which want is true. It scans all that this node has stored.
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
	return domain.CasesTable.All(tx, func(_, _ string, c domain.Case) error {
		visit(c)
		return nil
	})
}

// CheckNotSentOn returns a Conflict error if rec already has a follow-up transfer of the same person that is under way or has succeeded,
// so that the person is not sent to a further balai twice.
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

// LateAddenda is a database row that says that this node holds entries for a case that another balai is now responsible for.
//
// Staff may add entries to a case during its transfer, or before this node learns that the case has left. Those must reach the balai that
// has the case now, however often it was transferred. So this node notifies the balai that the ledger names. That balai downloads the
// entries, and passes them on in the same way if the case has left it too.
type LateAddenda struct {
	Case domain.CaseID `json:"case"`
	// Handoff is a transfer of the case in which this balai took part. It proves to the recipient that this balai had the case.
	Handoff domain.HandoffID `json:"handoff"`
	// Since is the time from which the case's entries are sent, if this node does not know which of them the other balai already got with
	// the case file. See caseload.Owed.
	Since time.Time `json:"since,omitzero"`
	// To is the balai that has been told of the entries. It is empty while the balai that has the case has yet to be told.
	To domain.BalaiCode `json:"to,omitempty"`
	At time.Time        `json:"at"`
}

var LateAddendaTable = stored.Table[LateAddenda]{Name: table.LateAddenda}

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

// latestTransferOf searches all records for the latest transfer in which this balai held the file of a case. The search is needed only
// after a restore from backup, or if the case changed its balai without a transfer. The case may then name an outdated transfer or none.
func latestTransferOf(tx domain.Tx, handle string) (latest Record, found bool, err error) {
	err = Each(tx, func(rec Record) (bool, error) {
		isTransferOfCase := rec.Handle == handle && rec.Kind == referral.Transfer
		heldFile := rec.Box == referral.Out || rec.Accepted
		provesCustody := isTransferOfCase && heldFile
		// A transfer that never reached the ledger has the event number 0, so it is never chosen.
		if provesCustody && rec.Event > latest.Event {
			latest = rec
			found = true
		}
		return true, nil
	})
	return latest, found, err
}
