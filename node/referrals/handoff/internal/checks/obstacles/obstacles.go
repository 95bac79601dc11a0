// Package obstacles checks whether a referral can be sent.
package obstacles

import (
	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	SizeOf(tx domain.Tx, id domain.CaseID) (caseload.FileSize, error)
}

// Config is what a Checker needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases        Cases
	HoldsNoCases func(domain.BalaiCode) bool
	OwnStanding  func() ledger.MemberStatus
	Releases     peer.SupportFunc

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *mayleave.Policy
	Permissions *permission.Checker
}

// A Checker may be used concurrently.
type Checker struct {
	cfg Config
}

// New returns a Checker.
func New(cfg Config) *Checker {
	return &Checker{cfg: cfg}
}
