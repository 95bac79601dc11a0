// Package obstacles checks whether a referral can be sent.
package obstacles

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/permission"
	"serasi/node/handoff/internal/recipients"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	SizeOf(tx casework.Tx, id casework.CaseID) (caseload.FileSize, error)
}

// Config is what a Checker needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Cases   Cases
	NoCases func(casework.BalaiCode) bool

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *disclosure.Policy
	Permissions *permission.Checker
	Recipients  *recipients.Rules
}

// A Checker may be used concurrently.
type Checker struct {
	cfg Config
}

// New returns a Checker.
func New(cfg Config) *Checker {
	return &Checker{cfg: cfg}
}
