// Package notes exchanges the notes that the two ends of a handoff write outside the ledger.
package notes

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/courier"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/permission"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Courier    *courier.Courier
	KeepSealed time.Duration

	FollowsTakingBack func(casework.BalaiCode) (follows, known bool)
	FollowsReturns    func(casework.BalaiCode) (follows, known bool)
	EndStay           func(casework.Tx, casework.CaseID) error
	MedicineAccess    func(*casework.Reader, casework.Actor, casework.Case, bool) (caseload.MedicineAccess, error)

	// ReleaseCopy gives up the destination's copy of a case, whose person has left after the end of their transfer.
	ReleaseCopy func(casework.Tx, *record.Record) error
	// FollowDocuments stops the exchange of documents at the sender of such a transfer.
	FollowDocuments func(casework.Tx, *record.Record) error

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *disclosure.Policy
	Permissions *permission.Checker
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	post *courier.Post
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.join()
	return svc
}
