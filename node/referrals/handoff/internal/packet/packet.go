// Package packet encodes case files and later additions for a transfer, and stores them plain or encrypted.
package packet

import (
	"sync"

	"serasi/node/platform/feature"
)

// Config is what a Store needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Files Files
}

// A Store may be used concurrently.
type Store struct {
	cfg Config

	Sealing sync.Map // files that are being sealed, by name
}

// New returns a Store.
func New(cfg Config) *Store {
	return &Store{cfg: cfg}
}
