// Package families keeps relatives linked through transfers, and asks for a reason when a step parts them.
package families

import (
	"serasi/node/casework"
	"serasi/node/handoff/internal/permission"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Place(tx casework.Tx, handle string) (casework.CaseID, bool, error)
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	// WithoutNames returns a text without the names and numbers of the people of some cases.
	WithoutNames func(tx casework.Tx, text string, cases ...casework.CaseID) (string, error)

	Cases Cases

	Records     *record.Store
	Replica     *replica.Ledger
	Permissions *permission.Checker
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
