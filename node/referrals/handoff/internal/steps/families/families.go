// Package families keeps relatives linked through transfers, and asks for a reason when a step parts them.
package families

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Place(tx domain.Tx, handle string) (domain.CaseID, bool, error)
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	// WithoutNames returns a text without the names and numbers of the people of some cases.
	WithoutNames func(tx domain.Tx, text string, cases ...domain.CaseID) (string, error)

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
