// Package inbound takes in the case files that other balai send, and recovers lost ones from their copies.
package inbound

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/handoff/internal/alignment"
	"serasi/node/handoff/internal/changes"
	"serasi/node/handoff/internal/documents"
	"serasi/node/handoff/internal/families"
	"serasi/node/handoff/internal/fetch"
	"serasi/node/handoff/internal/outbox"
	"serasi/node/handoff/internal/packet"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/handoff/internal/sealkeys"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Place(tx casework.Tx, handle string) (casework.CaseID, bool, error)
	Adopt(tx casework.Tx, b caseload.Bundle, a caseload.Arrival) (casework.Case, error)
	TakeOver(tx casework.Tx, id casework.CaseID, h casework.HandoffID, epoch uint64, at time.Time) (casework.Case, error)
	Link(tx casework.Tx, id casework.CaseID, h casework.HandoffID) error
	Entrust(tx casework.Tx, by casework.UserID, id casework.CaseID, worker casework.UserID) error
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Cases Cases
	Files packet.Files
	Point func(name string)
	Step  func(handoff casework.HandoffID, name string) (end func(error))

	Packets   *packet.Store
	Records   *record.Store
	Replica   *replica.Ledger
	Outbox    *outbox.Queue
	SealKeys  *sealkeys.Rotator
	Fetches   *fetch.Queue
	Documents *documents.Service
	Changes   *changes.Service
	Aligner   *alignment.Aligner
	Families  *families.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
