// Package notes exchanges the notes that the two ends of a handoff write outside the ledger.
package notes

import (
	"time"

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

	// ApplyReturn ends the care under a lapsed transfer.
	ApplyReturn func(casework.Tx, *record.Record) error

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
