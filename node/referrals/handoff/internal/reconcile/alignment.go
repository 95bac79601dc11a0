// Package reconcile corrects local cases whose state contradicts their custody in the ledger.
package reconcile

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/replica"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	MarkOf(tx domain.Tx, id domain.CaseID) (caseload.VersionStamp, error)
	Freeze(
		tx domain.Tx, by domain.UserID, id domain.CaseID, mark caseload.VersionStamp, h domain.HandoffID, to domain.BalaiCode,
	) (domain.Case, error)
	Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
	Revive(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error
	Unclose(tx domain.Tx, id domain.CaseID) error
	HandOver(tx domain.Tx, s caseload.Stub) (domain.Case, error)
	TakeBack(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64) (domain.Case, error)
}

// Config is what an Aligner needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases Cases

	Replica *replica.Ledger
	Changes *changes.Service
}

// An Aligner may be used concurrently.
type Aligner struct {
	cfg Config
}

// New returns an Aligner.
func New(cfg Config) *Aligner {
	return &Aligner{cfg: cfg}
}
