// Package fetch schedules, retries and resumes downloads from other balai.
package fetch

import (
	"context"
	"sync"
	"time"

	"serasi/node/casework"
	"serasi/node/handoff/internal/packet"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Config is what a Queue needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Ledger     replica.Log
	Files      packet.Files
	Peers      Peers
	Fetch      func(ctx context.Context, id casework.HandoffID) (from casework.BalaiCode, err error) // one try
	Point      func(name string)
	Backoff    time.Duration
	MaxBackoff time.Duration

	Replica *replica.Ledger
}

// A Queue may be used concurrently.
type Queue struct {
	cfg Config

	arrivals chan struct{} // rings when there may be a packet to fetch

	fetchMu sync.Mutex                        // guards the two below
	wanted  map[casework.HandoffID]fetchState // packets to fetch
	fetched map[casework.HandoffID]Progress   // how far their packets have come
}

// New returns a Queue.
func New(cfg Config) *Queue {
	return &Queue{
		cfg:      cfg,
		arrivals: make(chan struct{}, 1), wanted: map[casework.HandoffID]fetchState{}, fetched: map[casework.HandoffID]Progress{},
	}
}
