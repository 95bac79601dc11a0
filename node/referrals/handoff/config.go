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

// These are the interfaces through which the service uses other packages. The packages under internal describe the methods.
type (
	// Ledger is the log that all balai replicate. replication.Replica implements it.
	Ledger = replica.Log
	// Files stores content that is too large for a database row, such as documents and packets.
	Files = packet.Files
	// A Partial is a packet whose download has begun and can be resumed.
	Partial = packet.Partial
	// Peers downloads packets from the nodes of other balai.
	Peers = fetch.Peers
	// Letters writes the official letters that go with the steps of a handoff. letter.Service implements it.
	Letters = outbox.Letters
	// Partners refers cases to organisations that run no node. partner.Register implements it.
	Partners = drafts.Partners
)

// packing turns a local case into a bundle that can travel, and a bundle into a local case.
// Its methods run inside the transactions of this package.
type packing interface {
	// Export returns the file of a case as it would travel now.
	Export(tx domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error)
	// SizeOf returns how large the file of a case is, so that an offer that is too large is refused before it is packed.
	SizeOf(tx domain.Tx, id domain.CaseID) (caseload.FileSize, error)
	// MarkOf returns the current version stamp of a case. Freeze compares stamps to notice an edit since the export.
	MarkOf(tx domain.Tx, id domain.CaseID) (caseload.VersionStamp, error)
	// Place returns the local id of the case that has a handle. It knows only cases that were offered or have arrived.
	Place(tx domain.Tx, handle string) (domain.CaseID, bool, error)
	// Adopt stores a bundle as an arriving case. A second call with the same bundle adds nothing.
	Adopt(tx domain.Tx, b caseload.Bundle, a caseload.Arrival) (domain.Case, error)
	// Attach adds the entries that another balai wrote during a transfer. A second call with the same entries adds nothing.
	Attach(tx domain.Tx, id domain.CaseID, from domain.BalaiCode, a caseload.Addenda, blobs map[domain.DocumentID]string) error
}

// moves changes the state of a local case to match the ledger. Its methods run inside the transactions of this package.
// Each is idempotent: a second call for the same handoff changes nothing.
type moves interface {
	// Freeze puts a case on offer, which blocks edits. The error is Conflict if the case has changed since mark was taken.
	Freeze(
		tx domain.Tx, by domain.UserID, id domain.CaseID, mark caseload.VersionStamp, h domain.HandoffID, to domain.BalaiCode,
	) (domain.Case, error)
	// Thaw makes a frozen case editable again, after its transfer has ended without a handover.
	Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	// Revive lets a transfer that had ended at this node freeze its case again.
	Revive(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	// Unclose reopens a case that is closed at this node although another balai has received it.
	Unclose(tx domain.Tx, id domain.CaseID) error
	// HandOver turns a case that another balai has received into a read-only stub.
	HandOver(tx domain.Tx, s caseload.Stub) (domain.Case, error)
	// TakeOver makes an arriving case editable at this balai. at is when the person arrived, and zero means now.
	TakeOver(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64, at time.Time) (domain.Case, error)
	// TakeBack makes a handed-over case editable again, after the federation officers have reassigned it to this balai.
	TakeBack(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64) (domain.Case, error)
	// Release ends the arrival of a case whose transfer has ended without a handover.
	Release(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	// SawEpoch stores the custody epoch of a case, which grows whenever another balai becomes responsible.
	// It ignores an epoch that is lower than the stored one.
	SawEpoch(tx domain.Tx, id domain.CaseID, epoch uint64) error
}

// Cases is everything that this package does to local cases. caseload.Cases implements it.
type Cases interface {
	packing
	moves
	// LostDocuments returns the service for documents whose content is missing, or has yet to follow their case.
	LostDocuments() lostdocs.Service
	// Link ties a handoff to a case, so that the timeline of the case shows it.
	Link(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	// Entrust makes a worker the lead of a case that is open or arriving at this balai.
	Entrust(tx domain.Tx, by domain.UserID, id domain.CaseID, worker domain.UserID) error
	// AnswerIn returns how long the destination has to answer an offer of this urgency, if the offer names no term.
	AnswerIn(tx domain.Tx, u domain.Urgency) (time.Duration, error)
	// Hide makes a case so confidential that a reader needs the grants of all confidentiality groups.
	Hide(tx domain.Tx, id domain.CaseID) error
	// TakeSigns adds the signs of danger that the source reported after it had packed the case file.
	TakeSigns(tx domain.Tx, id domain.CaseID, signs []danger.Sign) error
	// AskLeadToCall gives the lead of a case the task to phone a balai whose node did not get a message.
	AskLeadToCall(tx domain.Tx, id domain.CaseID, balai domain.BalaiCode) error
	// TakeBackToldDeath removes a mistaken report of a death from the copy that an ended transfer has left at this balai.
	TakeBackToldDeath(tx domain.Tx, id domain.CaseID, from domain.BalaiCode) error
}

// Config holds the dependencies of a Service. A field is required unless its comment says what its zero value means.
type Config struct {
	feature.Base
	Timing
	TestHooks

	// Federation is the id of the federation. Every sealed message is bound to it.
	Federation ledger.Hash
	// Incarnation is this node's Raft id. If it is zero, the node that the ledger lists for this balai counts as this node.
	Incarnation ledger.RaftID

	Ledger Ledger
	Cases  Cases
	Files  Files
	Peers  Peers
	// Courier delivers the messages that go directly to another balai and not through the ledger, such as notes.
	Courier *peerqueue.Courier
	// Jobs runs the housekeeping. If it is nil, the service uses a scheduler that stores nothing.
	Jobs *schedule.Scheduler

	// Sign fills in the version, federation, actor and key of a command, and signs it.
	Sign func(ledger.Command) (ledger.Signed, error)
	// NewTimedID returns a new id for a handoff or a command. The id begins with the current time.
	NewTimedID func() ledger.ID
	// TrailHead returns the number of entries in the audit trail, and the hash of the last one in hex.
	TrailHead func(tx domain.Tx) (count uint64, hash string, err error)

	// HoldsNoCases reports whether a member only relays and votes, and so takes no offers. If it is nil, all members take offers.
	HoldsNoCases func(domain.BalaiCode) bool
	// Releases says which members get nothing of a case, because their release is too old or unknown.
	// If it is nil, all members are supported.
	Releases peer.SupportFunc
	// Preconnect starts to dial a member, so that a later download begins sooner. It must not block, and may be nil.
	Preconnect func(domain.BalaiCode)
	// Relayed reports whether calls to a member go through a relay. If it is nil, none do.
	Relayed func(domain.BalaiCode) bool
	// Outage says why a balai cannot be reached now. It must not block, and may be nil.
	Outage func(domain.BalaiCode) referral.Outage
	// BalaiName returns the name of a balai. It must not block, and may be nil.
	BalaiName func(domain.BalaiCode) string
	// DutyPhone returns the duty phone number of a balai, or "". It must not block, and may be nil.
	DutyPhone func(domain.BalaiCode) string

	// EndStay frees the bed of a person who has left the destination of an open transfer. If it is nil, there are no beds.
	EndStay func(domain.Tx, domain.CaseID) error
	// MedicineAccess says what a user may see and do of a person's medicines. If it is nil, nobody gives doses.
	MedicineAccess func(*domain.GuardedTx, domain.Actor, domain.Case, bool) (caseload.MedicineAccess, error)
	// Letters returns the letter service, which is created after this one. If it is nil, no letters are written.
	Letters func() Letters
	// Partners returns the partner service, which is created after this one. If it is nil, no referral to a partner can be signed.
	Partners func() Partners
	// Notify writes a notice to users of this balai, inside the caller's transaction. If it is nil, nobody is notified.
	Notify func(tx domain.Tx, n access.Notice, to ...domain.UserID) error

	// TraceStep starts a trace span for one phase of a handoff, and returns the function that ends the span.
	// The first span of a handoff is named "offer". Neither function may block. If it is nil, nothing is traced.
	TraceStep func(handoff domain.HandoffID, name string) (end func(error))
}

// Timing holds the intervals and timeouts of a Service. A zero field gets its default.
type Timing struct {
	// Poll is how often a loop with unfinished work looks again if nothing wakes it. The default is 1 second.
	Poll time.Duration
	// Backoff is the pause after the first failed try of a command or download. The default is 500 milliseconds.
	Backoff time.Duration
	// MaxBackoff is the longest pause between two tries of a command or download. The default is 15 minutes.
	MaxBackoff time.Duration
	// AnswerWithin is how long the outbox waits for the ledger to answer one command. The default is 20 seconds.
	AnswerWithin time.Duration
	// RotateEvery is the age at which this node replaces its sealing key. The default is 7 days.
	RotateEvery time.Duration
	// AnchorEvery is how often the latest hash of the audit trail is written to the ledger. The default is 24 hours.
	AnchorEvery time.Duration
	// KeepSealed is how long the source keeps a packet after the handover. The default is 90 days.
	KeepSealed time.Duration
	// KeepHouse is how often the service looks for housekeeping that is due. The default is 10 minutes.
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
