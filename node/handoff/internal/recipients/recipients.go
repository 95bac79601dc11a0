// Package recipients decides which balai may fetch which part of a case, and in which packet format.
package recipients

import (
	"sync/atomic"

	"serasi/node/casework"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Config is what a Rules needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Ledger       replica.Log
	ReadsRecords func(casework.BalaiCode) (reads, known bool)

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *disclosure.Policy
}

// A Rules may be used concurrently.
type Rules struct {
	cfg Config

	recordReaders atomic.Pointer[[]casework.BalaiCode] // as in recordReadersRow
}

// New returns a Rules.
func New(cfg Config) *Rules {
	return &Rules{cfg: cfg}
}
