// Package drafts keeps the offers and answers that workers prepare for the head to sign.
package drafts

import (
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/handoff/internal/families"
	"serasi/node/handoff/internal/obstacles"
	"serasi/node/handoff/internal/permission"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Partners  func() Partners
	Tell      func(tx casework.Tx, n access.Notice, to ...casework.UserID) error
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
