// Package fetch schedules, retries and resumes downloads from other balai.
package fetch

import (
	"context"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/replica"
)

// Config is what a Queue needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Ledger     replica.Log
	Files      packet.Files
	Peers      Peers
	Fetch      func(ctx context.Context, id domain.HandoffID) (from domain.BalaiCode, err error) // one try
	Backoff    time.Duration
	MaxBackoff time.Duration

	Replica *replica.Ledger

	// FailPoint is a test hook. See handoff.TestHooks.
	FailPoint func(name string)
}

// A Queue may be used concurrently.
type Queue struct {
	cfg Config

	arrivals chan struct{} // rings when there may be a packet to fetch

	requests rowcache.Extracts[Request, Request]

	fetchMu sync.Mutex                      // guards all below
	wanted  map[domain.HandoffID]fetchState // packets to fetch
	fetched map[domain.HandoffID]Progress   // how far their packets have come
	ready   []domain.HandoffID              // of wanted: those that became due at once
	soonest time.Time                       // no other is due before this; zero if that is not known
}

// New returns a Queue.
func New(cfg Config) *Queue {
	return &Queue{
		cfg:      cfg,
		arrivals: make(chan struct{}, 1), wanted: map[domain.HandoffID]fetchState{}, fetched: map[domain.HandoffID]Progress{},
	}
}
