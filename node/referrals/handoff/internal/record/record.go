// Package record defines the stored rows of a handoff, which all parts of package handoff share.
package record

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Place(tx domain.Tx, handle string) (domain.CaseID, bool, error)
}

// Config is what a Store needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases Cases
}

// A Store reads and updates the records of handoffs. Its methods may be called concurrently.
type Store struct {
	cfg Config
}

// New returns a Store.
func New(cfg Config) *Store {
	return &Store{cfg: cfg}
}
