// Package mayleave asks whether a step or a file of a handoff may leave, given the person's consent and restrictions.
package mayleave

import (
	"serasi/node/cluster/peer"
	"serasi/node/referrals/handoff/internal/record"
)

// Config is what a Policy needs. handoff.Config describes the fields of the same name.
type Config struct {
	Records  *record.Store
	Releases peer.SupportFunc
}

// A Policy may be used concurrently.
type Policy struct {
	cfg Config
}

// New returns a Policy.
func New(cfg Config) *Policy {
	return &Policy{cfg: cfg}
}
