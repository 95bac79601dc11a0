package caseload

import (
	"context"
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

// Waits is the index of what waits in the balai. It reads the rows of all rooms,
// so it stands above this one: see waits.Over.
type Waits interface {
	// AwaitingBasis returns the cases that have an UndecidedWithdrawal.
	AwaitingBasis(ctx context.Context) ([]casework.CaseID, error)
	// AtRisk returns the cases in which by may see a risk mark.
	AtRisk(tx casework.Tx, by casework.Actor) map[casework.CaseID]bool
	Changed(id casework.CaseID) // one case must be read again
	Stale()                     // all cases must be read again
	Refresh(ctx context.Context) error
	Dues(ctx context.Context, of casework.UserID) ([]care.Due, error)
	Drafts(ctx context.Context, of casework.UserID) ([][2]string, error)
	Told(ctx context.Context, by casework.Actor, id casework.CaseID) ([]casework.Colleague, error)
}

// A WaitSource is what the index reads cases with.
type WaitSource struct {
	Config
	Dues   func(casework.Tx, care.Calendar) func(casework.Case) ([]care.Due, error)
	Shows  func(casework.Tx, casework.Actor, care.Due) (bool, error)
	Shares func(func(tx casework.Tx, mine func(owner string) bool) error) error
}

// UseWaits connects the index. Call it before any use case runs.
func (cs *Cases) UseWaits(w Waits) WaitSource {
	cs.waits = w
	return WaitSource{Config: cs.cfg, Dues: cs.duesIn, Shows: cs.maySeeDue, Shares: cs.indexer.InShares}
}

// noWaits serves commands that change cases while the node is off. It refuses
// questions, because "nothing waits" would be untrue.
type noWaits struct{}

var errNoWaits = errors.New("caseload: no index of waits is connected")

func (noWaits) Changed(casework.CaseID)       {}
func (noWaits) Stale()                        {}
func (noWaits) Refresh(context.Context) error { return nil }

func (noWaits) Dues(context.Context, casework.UserID) ([]care.Due, error)    { return nil, errNoWaits }
func (noWaits) Drafts(context.Context, casework.UserID) ([][2]string, error) { return nil, errNoWaits }

func (noWaits) Told(context.Context, casework.Actor, casework.CaseID) ([]casework.Colleague, error) {
	return nil, errNoWaits
}

func (noWaits) AwaitingBasis(context.Context) ([]casework.CaseID, error) { return nil, errNoWaits }

func (noWaits) AtRisk(casework.Tx, casework.Actor) map[casework.CaseID]bool { return nil }
