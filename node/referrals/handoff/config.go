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

// What the service needs of other packages. The packages under internal describe the methods.
type (
	// Ledger is the replicated log. replication.Log is one.
	Ledger = replica.Log
	// Files keeps large content outside the rows.
	Files = packet.Files
	// A Partial is a packet being fetched.
	Partial = packet.Partial
	// Peers are the other nodes.
	Peers = fetch.Peers
	// Letters writes the official letters. letter.Service is one.
	Letters = outbox.Letters
	// Partners refers cases to organisations that run no node. partner.Register is one.
	Partners = drafts.Partners
)

// Packing takes cases apart and puts them together, inside our transactions.
type Packing interface {
	// Export returns the file of a case as it would travel now.
	Export(tx domain.Tx, r disclosure.Release) (caseload.Bundle, error)
	// MarkOf returns the mark that the file of a case has now.
	SizeOf(tx domain.Tx, id domain.CaseID) (caseload.FileSize, error)
	MarkOf(tx domain.Tx, id domain.CaseID) (caseload.Mark, error)
	// Place returns the case here that has a handle, if it ever travelled.
	Place(tx domain.Tx, handle string) (domain.CaseID, bool, error)
	// Adopt stores a bundle as an arriving case; again, it adds nothing.
	Adopt(tx domain.Tx, b caseload.Bundle, a caseload.Arrival) (domain.Case, error)
	// Attach adds what the other end wrote meanwhile; again, it adds nothing.
	Attach(tx domain.Tx, id domain.CaseID, from domain.BalaiCode, a caseload.Addenda, blobs map[domain.DocumentID]string) error
}

// Moves does to a case what the ledger says, inside our transactions. All of
// it is idempotent by handoff.
type Moves interface {
	// Freeze puts a case on offer. It is Conflict if the case changed since mark.
	Freeze(
		tx domain.Tx, by domain.UserID, id domain.CaseID, mark caseload.Mark, h domain.HandoffID, to domain.BalaiCode,
	) (domain.Case, error)
	// Thaw makes it editable again after an offer that moved nothing.
	Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	// Revive lets a transfer that had ended here freeze the case again.
	Revive(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	// Unclose opens a case that is closed here though another balai received it.
	Unclose(tx domain.Tx, id domain.CaseID) error
	// HandOver leaves a stub of a case that another balai has received.
	HandOver(tx domain.Tx, s caseload.Stub) (domain.Case, error)
	// TakeOver makes an arriving case editable here. at is when the person came; zero: now.
	TakeOver(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64, at time.Time) (domain.Case, error)
	// TakeBack makes a case that went elsewhere editable here again: officers
	// said so.
	TakeBack(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64) (domain.Case, error)
	// Release ends the arrival of a case that was not received.
	Release(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	// SawEpoch notes the custody epoch; it never goes back.
	SawEpoch(tx domain.Tx, id domain.CaseID, epoch uint64) error
}

// Cases are the use cases on local cases. caseload.Cases is one.
type Cases interface {
	Packing
	Moves
	// LostDocuments completes the documents that follow the record of their case.
	LostDocuments() lostdocs.Service
	// Link notes a referral of a case for its timeline.
	Link(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	// Entrust gives a case that is here or on its way to a worker.
	Entrust(tx domain.Tx, by domain.UserID, id domain.CaseID, worker domain.UserID) error
	// AnswerIn returns how long another balai has to answer an offer that is made
	// now of a case so urgent, if the letter does not say it.
	AnswerIn(tx domain.Tx, u domain.Urgency) (time.Duration, error)
	// Hide makes a case need every grant.
	Hide(tx domain.Tx, id domain.CaseID) error
	// TakeSigns puts on a case the signs of danger that came after its file.
	TakeSigns(tx domain.Tx, id domain.CaseID, signs []danger.Sign) error
	// AskLeadToCall has a balai told by telephone what its node did not hear.
	AskLeadToCall(tx domain.Tx, id domain.CaseID, balai domain.BalaiCode) error
	// TakeBackToldDeath corrects the copy that an ended transfer has left here.
	TakeBackToldDeath(tx domain.Tx, id domain.CaseID, from domain.BalaiCode) error
}

// Config is what a Service needs. What has no default in its comment is required.
type Config struct {
	Jobs *schedule.Scheduler // runs KeepHouse; nil: one that stores nothing

	feature.Base
	Federation ledger.Hash
	Ledger     Ledger
	Cases      Cases
	Files      Files
	Peers      Peers
	Courier    *peerqueue.Courier
	// NoCases reports whether a member only carries and votes; nil means that none does.
	NoCases func(domain.BalaiCode) bool
	// Releases says which members get nothing of a case until they upgrade, or are heard; nil means that all are supported.
	Releases peer.SupportFunc
	// EndStay frees the bed of somebody who has left the destination of an open transfer; nil means that there are no beds.
	EndStay func(domain.Tx, domain.CaseID) error
	// MedicineAccess is caseload.Assistance.MedicineAccess; nil means that nobody gives doses.
	MedicineAccess func(*domain.Reader, domain.Actor, domain.Case, bool) (caseload.MedicineAccess, error)
	// Preconnect begins to dial a member, and does not wait. It may be nil.
	Preconnect func(domain.BalaiCode)
	// Relayed reports whether calls to a member go through a relay; nil means that none do.
	Relayed func(domain.BalaiCode) bool
	// Outage says why nothing reaches a balai now, and BalaiName what it is called. Neither waits; both may be nil.
	Outage    func(domain.BalaiCode) referral.Outage
	BalaiName func(domain.BalaiCode) string
	// DutyPhone returns the duty phone number of a balai, or "". It does not wait, and may be nil.
	DutyPhone func(domain.BalaiCode) string
	// Sign completes a command (version, federation, actor, key) and signs it.
	Sign func(ledger.Command) (ledger.Signed, error)
	// TrailHead returns how many lines the audit trail has and the hash of the last, in hex.
	TrailHead func(tx domain.Tx) (count uint64, hash string, err error)
	// Incarnation is this node's raft id. If it is zero, whichever the ledger lists counts as this node.
	Incarnation ledger.RaftID

	// NewTimedID draws the id of a handoff or a command, which begins with the time.
	NewTimedID func() ledger.ID

	// Letters and Partners are asked for when they are needed, because they come after the
	// service. Letters nil: none are written. Partners nil: nobody signs one to them.
	Letters  func() Letters
	Partners func() Partners
	// Tell writes a notice to people here, inside our transactions; nil: nobody is told.
	Tell  func(tx domain.Tx, n access.Notice, to ...domain.UserID) error
	Point func(name string) // named fail points, for tests; nil: none
	// Step is told when a step of a handoff begins, and what it returns when that
	// ends, with its error; nil: nobody is told. Neither may wait. The first step
	// of all is called offer.
	Step func(handoff domain.HandoffID, name string) (end func(error))

	Poll         time.Duration // how often to look without a ring; 0: 1 s
	Backoff      time.Duration // wait after the first failed try; 0: 500 ms
	MaxBackoff   time.Duration // longest wait; 0: 15 min
	AnswerWithin time.Duration // for one Propose; 0: 20 s
	RotateEvery  time.Duration // age of a sealing key; 0: 7 days
	AnchorEvery  time.Duration // head of the audit trail into the ledger; 0: 24 h
	KeepSealed   time.Duration // a packet after it was received; 0: 90 days
	KeepHouse    time.Duration // how often to rotate, anchor and tidy; 0: 10 min
}

// Check returns all that is wrong with c.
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
		c.MedicineAccess = func(*domain.Reader, domain.Actor, domain.Case, bool) (none caseload.MedicineAccess, _ error) {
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
	if c.Point == nil {
		c.Point = func(string) {}
	}
	if c.Step == nil {
		c.Step = func(domain.HandoffID, string) func(error) { return func(error) {} }
	}
	return c
}
