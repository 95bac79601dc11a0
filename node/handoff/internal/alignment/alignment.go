// Package alignment corrects local cases whose state contradicts their custody in the ledger.
package alignment

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/handoff/internal/changes"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	MarkOf(tx casework.Tx, id casework.CaseID) (caseload.Mark, error)
	Freeze(
		tx casework.Tx, by casework.UserID, id casework.CaseID, mark caseload.Mark, h casework.HandoffID, to casework.BalaiCode,
	) (casework.Case, error)
	Thaw(tx casework.Tx, id casework.CaseID, h casework.HandoffID) (casework.Case, error)
	Revive(tx casework.Tx, id casework.CaseID, h casework.HandoffID) error
	Unclose(tx casework.Tx, id casework.CaseID) error
	HandOver(tx casework.Tx, s caseload.Stub) (casework.Case, error)
	TakeBack(tx casework.Tx, id casework.CaseID, h casework.HandoffID, epoch uint64) (casework.Case, error)
}

// Config is what an Aligner needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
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
