// Package steps checks a step of a handoff, such as an acceptance, and queues it in the outbox.
package steps

import (
	"time"

	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps/families"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Entrust(tx domain.Tx, by domain.UserID, id domain.CaseID, worker domain.UserID) error
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases   Cases
	Letters func() outbox.Letters

	// SendArrival sends a note of an arrival that follows a return of the person.
	SendArrival func(tx domain.Tx, rec record.Record, at time.Time, condition string) error
	// SendDeparture tells of a departure that the ledger cannot take, because it has one that was taken back.
	SendDeparture func(domain.Tx, record.Record, time.Time, record.Message) error

	Records  *record.Store
	Replica  *replica.Ledger
	Outbox   *outbox.Queue
	Families *families.Service
}

// A Service checks the steps that staff take and writes them to the outbox. Its methods may be called concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
