// Package replica reads this node's copy of the ledger, and knows whether that copy can be trusted.
package replica

import (
	"sync/atomic"

	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Config is what a Ledger needs. handoff.Config describes the fields of the same name.
type Config struct {
	Federation ledger.Hash
	Ledger     Log

	Records *record.Store
}

// A Ledger may be used concurrently.
type Ledger struct {
	cfg Config

	Diverged   atomic.Bool // the ledger here is not the one the cursor comes from
	Restored   atomic.Bool // back from a backup and not yet caught up with the ledger
	Misaligned atomic.Bool // a case here may contradict the ledger
	Start      StartCheck
}

// New returns a Ledger.
func New(cfg Config) *Ledger {
	return &Ledger{cfg: cfg}
}
