// Package sealkeys keeps and rotates the keys to which other balai encrypt what they send here.
package sealkeys

import (
	"time"

	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Config is what a Rotator needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Incarnation ledger.RaftID
	RotateEvery time.Duration

	Records *record.Store
	Replica *replica.Ledger
	Outbox  *outbox.Queue
}

// A Rotator may be used concurrently.
type Rotator struct {
	cfg Config
}

// New returns a Rotator.
func New(cfg Config) *Rotator {
	return &Rotator{cfg: cfg}
}
