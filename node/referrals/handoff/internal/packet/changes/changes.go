// Package changes sends the other balai the entries that are written in a case after its file was packed for a transfer.
//
// One exchange serves both directions, from the acceptance on and after the end. It needs no ledger majority:
//
//  1. The author notices a change (watch.go) or a late entry (late.go), and sends a notice that holds only ids.
//  2. The other balai asks for the changes, and names the digest of those that it has (receive.go).
//  3. The author answers with all changes that may leave, or with nothing if the digests are equal (serve.go).
//
// The asker repeats step 2 until the answer is empty. That last request is its confirmation, and the empty
// answer is the author's word that nothing is left. Neither end relies on what it remembers of the other, so
// a restore of either needs no repair.
//
// A member that must upgrade gets the notice, but no answer in step 3. Staff are asked to phone it: see held.go.
package changes

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/recipients"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/packet/sealkeys"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Export(tx domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error)
	Attach(tx domain.Tx, id domain.CaseID, from domain.BalaiCode, a caseload.Addenda, blobs map[domain.DocumentID]string) error
	Release(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases      Cases
	Files      packet.Files
	Courier    *peerqueue.Courier
	Releases   peer.SupportFunc
	Outage     func(domain.BalaiCode) referral.Outage
	DutyPhone  func(domain.BalaiCode) string
	Poll       time.Duration
	KeepSealed time.Duration

	Packets    *packet.Store
	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *mayleave.Policy
	SealKeys   *sealkeys.Rotator
	Fetches    *fetch.Queue
	Recipients *recipients.Rules
	Documents  *documents.Service

	// FailPoint is a test hook. See handoff.TestHooks.
	FailPoint func(name string)
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	addenda *peerqueue.Post
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.join()
	return svc
}
