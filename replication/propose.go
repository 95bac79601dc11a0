package replication

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// Propose offers p to the group, through whoever leads, and waits for the
// ledger's answer. A refusal is an answer; if its reason is not Final, the same
// bytes may be sent again later. Every error but ErrDiverged and ErrStopped is
// ErrUnknown: the outcome may yet be either, and the same bytes must be sent
// again until there is an answer. Without a leader it waits for one as long as
// ctx lasts.
//
// The answer says what the ledger holds, not that Since shows it here already.
func (l *Log) Propose(ctx context.Context, p ledger.Proposal) (ledger.Result, error) {
	for {
		leaderChanged := l.leadership.Load().over.Done()
		r, err := l.attempt(ctx, p)
		if none := (NotLeader{}); !errors.As(err, &none) {
			return r, err
		}
		select {
		case <-ctx.Done():
			return ledger.Result{}, fmt.Errorf("%w: %w: %w", ErrUnknown, err, ctx.Err())
		case <-l.ctx.Done():
			return ledger.Result{}, ErrStopped
		case <-leaderChanged:
		case <-time.After(l.pollInterval()):
		}
	}
}

// pollInterval is how long to wait before asking again who leads.
func (l *Log) pollInterval() time.Duration {
	return min(max(l.conf.Timing.Heartbeat/20, 5*time.Millisecond), 500*time.Millisecond)
}

// checkMayPropose puts a refusal into the errors that Propose promises.
func (l *Log) checkMayPropose() error {
	facts := l.tracker.Facts()
	d := participation.Decide(facts)
	if d.May(participation.Propose) {
		return nil
	}
	if facts.Diverged {
		return ErrDiverged
	}
	if cause := l.tracker.HaltedBy(); cause != nil {
		return stoppedBy(cause)
	}
	return fmt.Errorf("%w: %s", ErrStopped, d.Reason)
}

func (l *Log) attempt(ctx context.Context, p ledger.Proposal) (ledger.Result, error) {
	if err := l.checkMayPropose(); err != nil {
		return ledger.Result{}, err
	}
	if l.leads() {
		return l.commit(ctx, string(l.conf.Self), p)
	}
	leader := l.leader()
	if leader == "" || leader == string(l.conf.Self) || l.conf.Forward == nil {
		return ledger.Result{}, NotLeader{}
	}
	asked := l.leadership.Load()
	ctx, end := l.whileLeads(ctx, leader)
	b, err := l.conf.Forward.Propose(ctx, leader, p.Encode())
	deposed := end()
	l.reachability.noteAnswer(asked, err)
	if none := (NotLeader{}); errors.As(err, &none) || err != nil && deposed {
		return ledger.Result{}, none // the same bytes go to the next one
	}
	if err != nil {
		return ledger.Result{}, fmt.Errorf("%w: through %s: %w", ErrUnknown, leader, err)
	}
	r, err := ledger.DecodeResult(b)
	if err != nil {
		return r, fmt.Errorf("%w: answer of %s: %w", ErrUnknown, leader, err)
	}
	return r, nil
}

// Receive answers a proposal that another node forwarded. from is its proven
// code, proposal and the answer are as encoded by the ledger. The error is a
// NotLeader if this node does not lead, and else means that the outcome is
// unknown.
func (l *Log) Receive(ctx context.Context, from string, proposal []byte) ([]byte, error) {
	p, err := ledger.DecodeProposal(proposal)
	if err != nil {
		return ledger.Result{Refused: ledger.Malformed}.Encode(), nil
	}
	if !l.leads() {
		return nil, NotLeader{l.leader()}
	}
	r, err := l.commit(ctx, from, p)
	if err != nil {
		return nil, err
	}
	return r.Encode(), nil
}

// commit orders p as the leader. What it refuses by itself rests on facts that
// every node's Apply would find too.
func (l *Log) commit(ctx context.Context, from string, p ledger.Proposal) (ledger.Result, error) {
	stamp, err := l.stampFor(p)
	if err != nil {
		return ledger.Result{}, err
	}
	if !l.budgets.spend(from) {
		return ledger.Result{Refused: ledger.OverBudget}, nil
	}
	start := time.Now()
	entry := ledger.Entry{Stamp: stamp, Proposal: p}.Encode()
	if why := l.screen(entry); why != ledger.NotRefused {
		return ledger.Result{Refused: why}, nil
	}
	if err := l.conf.Point("leader.before-append"); err != nil {
		return ledger.Result{}, fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	if err := l.intake.Acquire(ctx, 1); err != nil {
		return ledger.Result{}, fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	l.committing.Add(1)
	defer l.committing.Add(-1)
	if l.isHandingOver() {
		l.intake.Release(1)
		return ledger.Result{}, NotLeader{}
	}
	f := l.raft.Apply(entry, enqueueTimeout)
	l.intake.Release(1)
	if err := l.await(ctx, f); err != nil {
		return ledger.Result{}, fmt.Errorf("%w: %w", ErrUnknown, err) // raft's errors do not say whether it was taken
	}
	a, ok := f.Response().(fsm.Response)
	if !ok {
		return ledger.Result{}, ErrUnknown
	}
	if a.Err != nil {
		return ledger.Result{}, fmt.Errorf("%w: %w", ErrUnknown, a.Err)
	}
	l.latency.Add(time.Since(start))
	if err := l.conf.Point("leader.after-commit"); err != nil {
		return ledger.Result{}, fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	return a.Result, nil
}

// screen keeps out of the log what every guard would refuse to store.
func (l *Log) screen(entry []byte) ledger.Reason {
	members := l.fsm.Roster()
	known, err := l.fsm.Vet(members, entry)
	switch {
	case errors.Is(err, ledger.ErrMalformed):
		return ledger.Malformed
	case err != nil:
		return ledger.BadSignature
	case known:
		return ledger.NotRefused
	case !members.Founded:
		return ledger.NoFederation
	default:
		return ledger.UnknownKey
	}
}

// SetBudget bounds what members may propose from now on; zero fields are the
// defaults.
func (l *Log) SetBudget(limit Budget) {
	l.budgets.mu.Lock()
	defer l.budgets.mu.Unlock()
	l.budgets.limit = limit.filled()
	for _, bucket := range l.budgets.all {
		bucket.SetLimit(rate.Limit(l.budgets.limit.PerSecond))
		bucket.SetBurst(l.budgets.limit.Burst)
	}
}

// budgets is what each member may still propose. Only the leader asks it, before it appends a proposal to the log.
// Applying an entry never does, so the leader's clock cannot make the ledgers of two nodes differ.
type budgets struct {
	mu    sync.Mutex // guards both
	limit Budget
	all   map[string]*rate.Limiter
}

func (b *budgets) spend(from string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.all == nil {
		b.all = map[string]*rate.Limiter{}
	}
	if b.all[from] == nil {
		b.all[from] = rate.NewLimiter(rate.Limit(b.limit.PerSecond), b.limit.Burst)
	}
	return b.all[from].Allow()
}
