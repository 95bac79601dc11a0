// Package holders lists the balai that hold a case file or an offer, for data subject requests.
package holders

import (
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Ledger replica.Log

	Records   *record.Store
	Replica   *replica.Ledger
	Documents *documents.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
