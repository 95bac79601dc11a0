// Package groups shows the handoffs of a family or collective referral together, and takes a step for all of them.
package groups

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps"
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/node/referrals/handoff/internal/steps/notes"
	"serasi/node/referrals/handoff/internal/views"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	TraceStep func(handoff domain.HandoffID, name string) (end func(error))

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *mayleave.Policy
	Permissions *permission.Checker
	Notes       *notes.Service
	Families    *families.Service
	Steps       *steps.Service
	Views       *views.Service
	Drafts      *drafts.Service

	// FailPoint is a test hook. See handoff.TestHooks.
	FailPoint func(name string)
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
