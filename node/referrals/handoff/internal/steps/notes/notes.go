// Package notes exchanges the notes that the two ends of a handoff write outside the ledger.
package notes

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Courier    *peerqueue.Courier
	KeepSealed time.Duration

	EndStay        func(domain.Tx, domain.CaseID) error
	MedicineAccess func(*domain.GuardedTx, domain.Actor, domain.Case, bool) (caseload.MedicineAccess, error)

	// ReleaseCopy gives up the destination's copy of a case, whose person has left after the end of their transfer.
	ReleaseCopy func(domain.Tx, *record.Record) error
	// FollowDocuments stops the exchange of documents at the sender of such a transfer.
	FollowDocuments func(domain.Tx, *record.Record) error

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *mayleave.Policy
	Permissions *permission.Checker
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	post *peerqueue.Post
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.join()
	return svc
}
