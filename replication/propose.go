package replication

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/time/rate"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// Propose sends a signed command to the Raft leader, and waits for the ledger's result. While there is no leader, it waits
// for one until ctx ends.
//
// If the ledger refuses the command, that is a result and not an error. After a temporary refusal, the caller may send it again
// later. Every error but ErrDiverged and ErrStopped wraps ErrUnknown, which means that the command may or may not take effect.
// The caller must then send the same bytes again until it gets a result. That is safe, because the ledger applies a command once.
//
// When Propose returns, the command's event may not be visible to [Replica.Since] on this node yet.
func (rep *Replica) Propose(ctx context.Context, p ledger.Proposal) (ledger.Result, error) {
	for {
		// The channel is taken before the attempt, so that a change of leader during the attempt is not missed.
		leaderChanged := rep.leadership.Load().over.Done()
		result, err := rep.proposeOnce(ctx, p)
		if !errors.As(err, new(NotLeader)) {
			return result, err
		}
		select {
		case <-ctx.Done():
			return ledger.Result{}, fmt.Errorf("%w: %w: %w", ErrUnknown, err, ctx.Err())
		case <-rep.ctx.Done():
			return ledger.Result{}, ErrStopped
		case <-leaderChanged:
		case <-time.After(rep.pollInterval()):
		}
	}
}

// pollInterval is how long a caller that found no leader waits before it looks for one again.
func (rep *Replica) pollInterval() time.Duration {
	return min(max(rep.conf.Timing.Heartbeat/20, 5*time.Millisecond), 500*time.Millisecond)
}

// checkMayPropose returns an error if this node may not send commands to the ledger: ErrDiverged if its ledger
// differs from that of most voters, and otherwise an ErrStopped.
func (rep *Replica) checkMayPropose() error {
	facts := rep.tracker.Facts()
	d := participation.Decide(facts)
	if d.May(participation.Propose) {
		return nil
	}
	if facts.Diverged {
		return ErrDiverged
	}
	if cause := rep.tracker.HaltedBy(); cause != nil {
		return stoppedBy(cause)
	}
	return fmt.Errorf("%w: %s", ErrStopped, d.Reason)
}

// proposeOnce commits a proposal here if this node leads, and otherwise forwards it to the leader. A NotLeader error means
// that the caller should try again with the next leader.
func (rep *Replica) proposeOnce(ctx context.Context, p ledger.Proposal) (ledger.Result, error) {
	if err := rep.checkMayPropose(); err != nil {
		return ledger.Result{}, err
	}
	if rep.leads() {
		return rep.commit(ctx, string(rep.conf.Self), p)
	}
	leader := rep.leader()
	anotherNodeLeads := leader != "" && leader != string(rep.conf.Self)
	if !anotherNodeLeads || rep.conf.Forward == nil {
		return ledger.Result{}, NotLeader{}
	}
	return rep.forward(ctx, leader, p)
}

// forward sends a proposal to the leader, where Receive handles it, and returns the leader's result.
func (rep *Replica) forward(ctx context.Context, leader string, p ledger.Proposal) (ledger.Result, error) {
	leadership := rep.leadership.Load()
	ctx, end := rep.whileLeads(ctx, leader)
	answer, err := rep.conf.Forward.Propose(ctx, leader, p.Encode())
	leaderWasReplaced := end()
	rep.reachability.noteAnswer(leadership, err)
	if err != nil {
		// A leader that was replaced during the call may have committed the command. Sending it to the next leader is still
		// safe, because the ledger answers a repeated command with its first result.
		var notLeader NotLeader
		if errors.As(err, &notLeader) || leaderWasReplaced {
			return ledger.Result{}, notLeader
		}
		return ledger.Result{}, fmt.Errorf("%w: through %s: %w", ErrUnknown, leader, err)
	}
	result, err := ledger.DecodeResult(answer)
	if err != nil {
		return result, fmt.Errorf("%w: answer of %s: %w", ErrUnknown, leader, err)
	}
	return result, nil
}

// Receive commits an encoded proposal that another node has forwarded, and returns the encoded result. from is the
// authenticated balai code of that node. The error is a NotLeader if this node does not lead. Any other error means that
// the command may or may not take effect.
func (rep *Replica) Receive(ctx context.Context, from string, proposal []byte) ([]byte, error) {
	p, err := ledger.DecodeProposal(proposal)
	if err != nil {
		return ledger.Result{Refused: ledger.Malformed}.Encode(), nil
	}
	if !rep.leads() {
		return nil, NotLeader{rep.leader()}
	}
	r, err := rep.commit(ctx, from, p)
	if err != nil {
		return nil, err
	}
	return r.Encode(), nil
}

// commit runs on the Raft leader. It adds the time to a signed command, checks the sender's rate limit and the signature,
// and has Raft replicate the entry. Apart from the rate limit and a departure that would leave no majority, it refuses
// only what the ledger would refuse too.
func (rep *Replica) commit(ctx context.Context, from string, p ledger.Proposal) (ledger.Result, error) {
	stamp, err := rep.stampFor(p)
	if err != nil {
		return ledger.Result{}, err
	}
	if !rep.budgets.spend(from) {
		return ledger.Result{Refused: ledger.OverBudget}, nil
	}
	start := time.Now()
	entry := ledger.Entry{Stamp: stamp, Proposal: p}.Encode()
	if why := rep.verifyEntry(entry); why != ledger.NotRefused {
		return ledger.Result{Refused: why}, nil
	}
	if err := rep.conf.FailPoint("leader.before-append"); err != nil {
		return ledger.Result{}, unknownOutcome(err)
	}

	future, err := rep.append(ctx, p.Signed, entry)
	switch {
	case errors.Is(err, errStillNeeded):
		return ledger.Result{Refused: ledger.StillNeeded}, nil
	case errors.As(err, new(NotLeader)):
		return ledger.Result{}, err
	case err != nil:
		return ledger.Result{}, unknownOutcome(err)
	}
	defer rep.committing.Add(-1)

	result, err := rep.awaitResult(ctx, future)
	if err != nil {
		return ledger.Result{}, err
	}
	rep.latency.Add(time.Since(start))
	if err := rep.conf.FailPoint("leader.after-commit"); err != nil {
		return ledger.Result{}, unknownOutcome(err)
	}
	return result, nil
}

// append gives the log entry of a command to Raft, and counts it in rep.committing unless there is an error.
func (rep *Replica) append(ctx context.Context, command ledger.Signed, entry []byte) (raft.ApplyFuture, error) {
	shares := int64(1)
	departure, isDeparture := departureIn(command)
	if isDeparture {
		shares = allShares
	}
	if err := rep.appendLock.Acquire(ctx, shares); err != nil {
		return nil, err
	}
	defer rep.appendLock.Release(shares)
	if isDeparture {
		if err := rep.prepareDeparture(ctx, departure, entry); err != nil {
			return nil, err
		}
	}
	rep.committing.Add(1)
	// A leader that is handing over its leadership takes no new entries, so that its successor can catch up with its log.
	if rep.isHandingOver() {
		rep.committing.Add(-1)
		return nil, NotLeader{}
	}
	return rep.raft.Apply(entry, enqueueTimeout), nil
}

// awaitResult waits until Raft has committed an entry and this node has applied it. Every error wraps ErrUnknown, because
// Raft's errors do not say whether the entry will still be committed.
func (rep *Replica) awaitResult(ctx context.Context, future raft.ApplyFuture) (ledger.Result, error) {
	if err := rep.await(ctx, future); err != nil {
		return ledger.Result{}, unknownOutcome(err)
	}
	response, ok := future.Response().(fsm.Response)
	if !ok {
		return ledger.Result{}, ErrUnknown
	}
	if response.Err != nil {
		return ledger.Result{}, unknownOutcome(response.Err)
	}
	return response.Result, nil
}

func unknownOutcome(cause error) error { return fmt.Errorf("%w: %w", ErrUnknown, cause) }

// verifyEntry refuses an entry that is malformed or not signed by a member. The followers would refuse to store such an
// entry, and in the leader's log it would block all entries after it.
func (rep *Replica) verifyEntry(entry []byte) ledger.Reason {
	members := rep.fsm.Roster()
	known, err := rep.fsm.Vet(members, entry)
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

// SetBudget changes how fast each member may send proposals while this node leads. A zero field means its default.
func (rep *Replica) SetBudget(limit Budget) {
	rep.budgets.mu.Lock()
	defer rep.budgets.mu.Unlock()
	rep.budgets.limit = limit.filled()
	for _, bucket := range rep.budgets.all {
		bucket.SetLimit(rate.Limit(rep.budgets.limit.PerSecond))
		bucket.SetBurst(rep.budgets.limit.Burst)
	}
}

// budgets limits how fast each balai may send commands. Only the Raft leader checks it, before it appends a command
// to the log. Applying an entry never does, so the leader's clock cannot make the ledgers of two nodes differ.
type budgets struct {
	mu    sync.Mutex // mu guards limit and all.
	limit Budget
	all   map[string]*rate.Limiter // all has a token bucket for each member that has proposed, by balai code.
}

// spend counts one command against the rate limit of the balai from. It reports false if that balai has reached its limit for now.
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
