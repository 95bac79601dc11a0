// Package drafts keeps the offers and answers that workers prepare for the head to sign.
package drafts

import (
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps/families"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Partners  func() Partners
	Notify    func(tx domain.Tx, n access.Notice, to ...domain.UserID) error
	Poll      time.Duration
	KeepHouse time.Duration

	Records     *record.Store
	Replica     *replica.Ledger
	Permissions *permission.Checker
	Families    *families.Service
	Obstacles   *obstacles.Checker
}

// A Service may be used concurrently.
type Service struct {
	cfg Config
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
