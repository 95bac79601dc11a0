// Package permission decides how much of a handoff a user may see or do.
package permission

import "serasi/node/platform/feature"

// Config is what a Checker needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
}

// A Checker may be used concurrently.
type Checker struct {
	cfg Config
}

// New returns a Checker.
func New(cfg Config) *Checker {
	return &Checker{cfg: cfg}
}
