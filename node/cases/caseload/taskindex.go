package caseload

import (
	"context"
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// TaskIndex is the index of what waits in the balai. It reads the rows of all features,
// so it stands above this one: see tasklist.Over.
type TaskIndex interface {
	// AwaitingBasis returns the cases that have an UndecidedWithdrawal.
	AwaitingBasis(ctx context.Context) ([]domain.CaseID, error)
	// AtRisk returns the cases in which by may see a risk mark.
	AtRisk(tx domain.Tx, by domain.Actor) map[domain.CaseID]bool
	Stale() // all cases must be read again, because the search index has changed
	Refresh(ctx context.Context) error
	Dues(ctx context.Context, of domain.UserID) ([]care.Due, error)
	Drafts(ctx context.Context, of domain.UserID) ([][2]string, error)
	Told(ctx context.Context, by domain.Actor, id domain.CaseID) ([]domain.Colleague, error)
}

// A TaskSource is what the index reads cases with.
type TaskSource struct {
	Config
	Dues   func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error)
	Shows  func(domain.Tx, domain.Actor, care.Due) (bool, error)
	Shares func(func(tx domain.Tx, mine func(owner string) bool) error) error
}

// UseTaskIndex connects the index. Call it before any use case runs.
func (cs *Cases) UseTaskIndex(w TaskIndex) TaskSource {
	cs.taskIndex = w
	return TaskSource{Config: cs.cfg, Dues: cs.duesIn, Shows: cs.maySeeDue, Shares: cs.indexer.InShares}
}

// noTaskIndex serves commands that change cases while the node is off. It refuses
// questions, because "nothing waits" would be untrue.
type noTaskIndex struct{}

var errNoTaskIndex = errors.New("caseload: no index of waits is connected")

func (noTaskIndex) Stale()                        {}
func (noTaskIndex) Refresh(context.Context) error { return nil }

func (noTaskIndex) Dues(context.Context, domain.UserID) ([]care.Due, error) {
	return nil, errNoTaskIndex
}
func (noTaskIndex) Drafts(context.Context, domain.UserID) ([][2]string, error) {
	return nil, errNoTaskIndex
}

func (noTaskIndex) Told(context.Context, domain.Actor, domain.CaseID) ([]domain.Colleague, error) {
	return nil, errNoTaskIndex
}

func (noTaskIndex) AwaitingBasis(context.Context) ([]domain.CaseID, error) {
	return nil, errNoTaskIndex
}

func (noTaskIndex) AtRisk(domain.Tx, domain.Actor) map[domain.CaseID]bool { return nil }
