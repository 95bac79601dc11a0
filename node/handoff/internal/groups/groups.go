// Package groups shows the handoffs of a family or collective referral together, and takes a step for all of them.
package groups

import (
	"serasi/node/casework"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/drafts"
	"serasi/node/handoff/internal/families"
	"serasi/node/handoff/internal/notes"
	"serasi/node/handoff/internal/permission"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/handoff/internal/steps"
	"serasi/node/handoff/internal/views"
	"serasi/node/room"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Point func(name string)
	Step  func(handoff casework.HandoffID, name string) (end func(error))

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *disclosure.Policy
	Permissions *permission.Checker
	Notes       *notes.Service
	Families    *families.Service
	Steps       *steps.Service
	Views       *views.Service
	Drafts      *drafts.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
