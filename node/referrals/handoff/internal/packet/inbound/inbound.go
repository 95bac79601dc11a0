// Package inbound takes in the case files that other balai send, and recovers lost ones from their copies.
package inbound

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/packet/sealkeys"
	"serasi/node/referrals/handoff/internal/reconcile"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps/families"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Place(tx domain.Tx, handle string) (domain.CaseID, bool, error)
	Adopt(tx domain.Tx, b caseload.Bundle, a caseload.Arrival) (domain.Case, error)
	TakeOver(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64, at time.Time) (domain.Case, error)
	Link(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	Entrust(tx domain.Tx, by domain.UserID, id domain.CaseID, worker domain.UserID) error
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases     Cases
	Files     packet.Files
	TraceStep func(handoff domain.HandoffID, name string) (end func(error))

	Packets   *packet.Store
	Records   *record.Store
	Replica   *replica.Ledger
	Outbox    *outbox.Queue
	SealKeys  *sealkeys.Rotator
	Fetches   *fetch.Queue
	Documents *documents.Service
	Changes   *changes.Service
	Aligner   *reconcile.Aligner
	Families  *families.Service

	// FailPoint is a test hook. See handoff.TestHooks.
	FailPoint func(name string)
}

// A Service downloads case files and stores them as local cases. Its methods may be called concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
