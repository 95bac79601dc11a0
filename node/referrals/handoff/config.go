package handoff

import (
	"cmp"
	"errors"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/schedule"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/replication/ledger"
)

// These are the interfaces through which a Service uses other packages. Their methods are documented where each is declared.
type (
	// Ledger is the log that all balai replicate. replication.Replica implements it.
	Ledger = replica.Log
	// Files stores content that is too large for a database row, such as documents and packed case files.
	Files = packet.Files
	// A Partial is a file whose download from another balai has begun and can be resumed.
	Partial = packet.Partial
	// Peers downloads case files from the nodes of other balai.
	Peers = fetch.Peers
	// Letters writes the official letters of a transfer or referral, such as the referral letter. letter.Service implements it.
	Letters = outbox.Letters
	// Partners refers cases to outside organisations, which do not run this program. partner.Register implements it.
	Partners = drafts.Partners
)

// packing exports a local case as a caseload.Bundle for another balai, and imports such a bundle as a local case.
// Its methods run inside the caller's database transaction.
type packing interface {
	// Export returns the current file of a case, in the form in which it is sent to another balai.
	Export(tx domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error)
	// SizeOf returns how large the file of a case is, so that a case that is too large to transfer is refused before it is exported.
	SizeOf(tx domain.Tx, id domain.CaseID) (caseload.FileSize, error)
	// MarkOf returns the current version of a case. Freeze compares versions to notice an edit since the case was exported.
	MarkOf(tx domain.Tx, id domain.CaseID) (caseload.VersionStamp, error)
	// Place returns the local id of a case, given the id by which all balai know it (its handle).
	// It finds only cases that this balai has offered to another or got from another.
	Place(tx domain.Tx, handle string) (domain.CaseID, bool, error)
	// Adopt stores a case file from another balai as a local case whose transfer is still under way. A repeated call adds nothing.
	Adopt(tx domain.Tx, b caseload.Bundle, a caseload.Arrival) (domain.Case, error)
	// Attach adds to a case the entries that another balai wrote while the case was being transferred. A repeated call adds nothing.
	Attach(tx domain.Tx, id domain.CaseID, from domain.BalaiCode, a caseload.Addenda, blobs map[domain.DocumentID]string) error
}

// moves changes the state of a local case to match what the ledger says about its transfer.
// Its methods run inside the caller's database transaction. Each is idempotent: a second call for the same transfer changes nothing.
type moves interface {
	// Freeze locks a case against edits while it is being transferred. The error is Conflict if the case is no longer at version mark.
	Freeze(
		tx domain.Tx, by domain.UserID, id domain.CaseID, mark caseload.VersionStamp, h domain.HandoffID, to domain.BalaiCode,
	) (domain.Case, error)
	// Thaw makes a locked case editable again, after its transfer has ended without the other balai taking it over.
	Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	// Revive lets a transfer that had ended lock its case again. That is needed if a ledger rebuilt from older data lacks the end.
	Revive(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	// Unclose reopens a case that staff closed at this node although it belongs to another balai, because only an open
	// case can be marked as transferred.
	Unclose(tx domain.Tx, id domain.CaseID) error
	// HandOver makes the local copy of a case read-only, after another balai has become responsible for it.
	HandOver(tx domain.Tx, s caseload.Stub) (domain.Case, error)
	// TakeOver makes a case editable at the balai to which it was transferred. at is when the person arrived, and zero means now.
	TakeOver(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64, at time.Time) (domain.Case, error)
	// TakeBack makes the read-only copy of a case editable again, after the ledger has reassigned the case to this balai.
	TakeBack(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64) (domain.Case, error)
	// Release makes the receiving balai's copy of a case read-only, after the transfer was cancelled or has timed out.
	Release(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	// SawEpoch stores the epoch of a case, a counter that the ledger raises whenever another balai becomes responsible for the case.
	// It ignores an epoch that is lower than the stored one.
	SawEpoch(tx domain.Tx, id domain.CaseID, epoch uint64) error
}

// Cases is everything that this package does to local cases. caseload.Cases implements it.
type Cases interface {
	packing
	moves
	// LostDocuments returns the service that tracks documents whose content is missing from disk, or is yet to be downloaded.
	LostDocuments() lostdocs.Service
	// Link adds a transfer or referral to the timeline of a case.
	Link(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	// Entrust makes a staff member the lead worker of a case that is open at this balai, or is being transferred to it.
	Entrust(tx domain.Tx, by domain.UserID, id domain.CaseID, worker domain.UserID) error
	// AnswerIn returns how long the staff of another balai get by default to accept or decline a case of this urgency.
	AnswerIn(tx domain.Tx, u domain.Urgency) (time.Duration, error)
	// Hide gives a case the strictest confidentiality: only users who are cleared for every category of confidential case may read it.
	Hide(tx domain.Tx, id domain.CaseID) error
	// TakeSigns adds to a case the warnings of danger to the person that the sending balai reported after it had exported the case.
	TakeSigns(tx domain.Tx, id domain.CaseID, signs []danger.Sign) error
	// AskLeadToCall gives the lead worker of a case the task to phone a balai whose node did not get a message.
	AskLeadToCall(tx domain.Tx, id domain.CaseID, balai domain.BalaiCode) error
	// TakeBackToldDeath removes another balai's mistaken report of the person's death from this balai's copy of their case.
	TakeBackToldDeath(tx domain.Tx, id domain.CaseID, from domain.BalaiCode) error
}

// Config holds the dependencies of a Service. A field is required unless its comment says what its zero value means.
type Config struct {
	feature.Base
	Timing
	TestHooks

	// Federation is the id of the network of balai that share the ledger. An encrypted message decrypts only under the same id.
	Federation ledger.Hash
	// Incarnation is this node's Raft id. If it is zero, the node that the ledger lists for this balai counts as this node.
	Incarnation ledger.RaftID

	Ledger Ledger
	Cases  Cases
	Files  Files
	Peers  Peers
	// Courier delivers the messages that go directly to another balai and not through the ledger, such as news of a person's journey.
	Courier *peerqueue.Courier
	// Jobs runs the periodic maintenance (Service.KeepHouse). If it is nil, the service uses a scheduler that stores nothing.
	Jobs *schedule.Scheduler

	// Sign signs a ledger command in this balai's name. It first fills in the command's version, federation, actor and key fields.
	Sign func(ledger.Command) (ledger.Signed, error)
	// NewTimedID returns a new id for a transfer, a referral or a ledger command. The id begins with the current time.
	NewTimedID func() ledger.ID
	// TrailHead returns the number of entries in this node's hash-chained audit log, and the hash of the last one in hex.
	TrailHead func(tx domain.Tx) (count uint64, hash string, err error)

	// OwnStanding says whether this balai was revoked or has left. The copy of the ledger may never show that, because the
	// members stop sending events at once. It must not use the store. If it is nil, the balai counts as active.
	OwnStanding func() ledger.MemberStatus
	// HoldsNoCases reports whether a node only relays connections and votes in Raft, so that no case may be sent to it.
	// If it is nil, every node takes cases.
	HoldsNoCases func(domain.BalaiCode) bool
	// Releases says which balai must get no case data, because their version of this program is too old or unknown.
	// If it is nil, no balai is excluded.
	Releases peer.SupportFunc
	// DropsHolds reports whether a balai is known to run a release that drops the hold on erasure of a case. It may be nil.
	DropsHolds func(domain.BalaiCode) bool
	// Preconnect starts to dial another balai, so that a later download begins sooner. It must not block, and may be nil.
	Preconnect func(domain.BalaiCode)
	// Relayed reports whether connections to a balai go through a third node. If it is nil, all connections count as direct.
	Relayed func(domain.BalaiCode) bool
	// Outage says why a balai cannot be reached now. It must not block, and may be nil.
	Outage func(domain.BalaiCode) referral.Outage
	// BalaiName returns the name of a balai. It must not block, and may be nil.
	BalaiName func(domain.BalaiCode) string
	// DutyPhone returns the duty phone number of a balai, or "". It must not block, and may be nil.
	DutyPhone func(domain.BalaiCode) string

	// EndStay frees the bed of a person who has left the receiving balai before their transfer was completed. It may be nil.
	EndStay func(domain.Tx, domain.CaseID) error
	// MedicineAccess says whether a user may see a person's medicines and record doses. If it is nil, no user may.
	MedicineAccess func(*domain.GuardedTx, domain.Actor, domain.Case, bool) (caseload.MedicineAccess, error)
	// Letters returns the service that writes official letters. It is a function because that service is created after this one.
	// If it is nil, no letters are written.
	Letters func() Letters
	// Partners returns the service for referrals to outside organisations.
	// It is a function because that service is created after this one. If it is nil, no such referral can be signed.
	Partners func() Partners
	// Notify writes a notice to users of this balai, inside the caller's transaction. If it is nil, nobody is notified.
	Notify func(tx domain.Tx, n access.Notice, to ...domain.UserID) error

	// TraceStep starts a tracing span for one phase of a transfer or referral, and returns the function that ends the span.
	// The first span is named "offer". Neither function may block. If it is nil, nothing is traced.
	TraceStep func(handoff domain.HandoffID, name string) (end func(error))
}

// Timing holds the intervals and timeouts of a Service. A zero field gets its default.
type Timing struct {
	// Poll is how often a background loop with unfinished work checks again if nothing wakes it. The default is 1 second.
	Poll time.Duration
	// Backoff is the pause after the first failed try of a ledger command or a download. The default is 500 milliseconds.
	Backoff time.Duration
	// MaxBackoff is the longest pause between two tries of a ledger command or a download. The default is 15 minutes.
	MaxBackoff time.Duration
	// AnswerWithin is the network timeout of one try to submit a command to the ledger. The default is 20 seconds, and a large command
	// gets more. It is unrelated to Cases.AnswerIn, the time that another balai's staff have to accept or decline a case.
	AnswerWithin time.Duration
	// RotateEvery is the age at which this node replaces the key with which other balai encrypt data for it. The default is 7 days.
	RotateEvery time.Duration
	// AnchorEvery is how often the latest hash of this node's audit log is written to the ledger, so that a later change of the log can
	// be detected. A quiet balai renews its Lease in this way, so it must be much shorter than that. The default is 24 hours.
	AnchorEvery time.Duration
	// KeepSealed is how long the sending balai keeps the exported case file after a completed transfer. The default is 90 days.
	KeepSealed time.Duration
	// KeepHouse is how often the service checks whether maintenance, such as a key rotation, is due. The default is 10 minutes.
	KeepHouse time.Duration
}

// TestHooks lets tests interrupt a Service. A node in production leaves it zero.
type TestHooks struct {
	// FailPoint is called with the name of each place at which a crash test may kill the node, such as "offer.queued".
	FailPoint func(name string)
}

// Check returns an error that names every required field that is missing, and every duration that is negative.
func (c Config) Check() error {
	errs := []error{domain.Lacking("handoff", map[string]bool{
		"Federation": c.Federation.IsZero(),
		"Ledger":     c.Ledger == nil,
		"Cases":      c.Cases == nil,
		"TrailHead":  c.TrailHead == nil,
		"Courier":    c.Courier == nil,
		"Files":      c.Files == nil,
		"Peers":      c.Peers == nil,
		"Sign":       c.Sign == nil,
		"NewTimedID": c.NewTimedID == nil,
	})}
	for name, d := range map[string]time.Duration{
		"Poll": c.Poll, "Backoff": c.Backoff, "MaxBackoff": c.MaxBackoff, "AnswerWithin": c.AnswerWithin,
		"RotateEvery": c.RotateEvery, "AnchorEvery": c.AnchorEvery, "KeepSealed": c.KeepSealed, "KeepHouse": c.KeepHouse,
	} {
		if d < 0 {
			errs = append(errs, errors.New("handoff: "+name+" is negative"))
		}
	}
	return errors.Join(errs...)
}

// withDefaults returns a copy of c in which the optional durations and functions have their defaults.
func (c Config) withDefaults() Config {
	c.Poll = cmp.Or(c.Poll, time.Second)
	c.Backoff = cmp.Or(c.Backoff, 500*time.Millisecond)
	c.MaxBackoff = cmp.Or(c.MaxBackoff, 15*time.Minute)
	c.AnswerWithin = cmp.Or(c.AnswerWithin, 20*time.Second)
	c.RotateEvery = cmp.Or(c.RotateEvery, 7*24*time.Hour)
	c.AnchorEvery = cmp.Or(c.AnchorEvery, 24*time.Hour)
	c.KeepSealed = cmp.Or(c.KeepSealed, time.Duration(table.Correspondence.Days())*24*time.Hour)
	c.KeepHouse = cmp.Or(c.KeepHouse, 10*time.Minute)
	if c.EndStay == nil {
		c.EndStay = func(domain.Tx, domain.CaseID) error { return nil }
	}
	if c.MedicineAccess == nil {
		c.MedicineAccess = func(*domain.GuardedTx, domain.Actor, domain.Case, bool) (none caseload.MedicineAccess, _ error) {
			return none, nil
		}
	}
	if c.OwnStanding == nil {
		c.OwnStanding = func() ledger.MemberStatus { return ledger.Active }
	}
	if c.Outage == nil {
		c.Outage = func(domain.BalaiCode) referral.Outage { return referral.Outage{} }
	}
	if c.DutyPhone == nil {
		c.DutyPhone = func(domain.BalaiCode) string { return "" }
	}
	if c.Preconnect == nil {
		c.Preconnect = func(domain.BalaiCode) {}
	}
	if c.Relayed == nil {
		c.Relayed = func(domain.BalaiCode) bool { return false }
	}
	if c.FailPoint == nil {
		c.FailPoint = func(string) {}
	}
	if c.TraceStep == nil {
		c.TraceStep = func(domain.HandoffID, string) func(error) { return func(error) {} }
	}
	return c
}
