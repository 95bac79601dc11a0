// Package steps checks a step of a handoff, such as an acceptance, and queues it in the outbox.
package steps

import (
	"time"

	"serasi/node/casework"
	"serasi/node/handoff/internal/families"
	"serasi/node/handoff/internal/outbox"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Entrust(tx casework.Tx, by casework.UserID, id casework.CaseID, worker casework.UserID) error
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Cases   Cases
	Letters func() outbox.Letters

	// SendDeparture tells of a departure that the ledger cannot take, because it has one that was taken back.
	SendArrival   func(tx casework.Tx, rec record.Record, at time.Time, condition string) error
	SendDeparture func(casework.Tx, record.Record, record.Message) error

	Records  *record.Store
	Replica  *replica.Ledger
	Outbox   *outbox.Queue
	Families *families.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
