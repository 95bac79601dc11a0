// Package recipients decides which balai may fetch which part of a case.
package recipients

import (
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// Config is what a Rules needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Ledger replica.Log

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *mayleave.Policy
}

// A Rules may be used concurrently.
type Rules struct {
	cfg Config
}

// New returns a Rules.
func New(cfg Config) *Rules {
	return &Rules{cfg: cfg}
}
