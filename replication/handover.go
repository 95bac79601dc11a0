package replication

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// A Handover is a stopping leader's request that another voter lead. The successor stands at once, and voters
// that know of the request vote although they still have a leader. Unlike raft's own transfer, it cannot make
// the leader refuse proposals for good. If it fails, an ordinary election follows.
type Handover struct {
	From, To ledger.NodeID
	Term     uint64
}

// LeaderID is the member that leads as far as this node knows, or empty.
func (l *Log) LeaderID() ledger.NodeID { return ledger.NodeID(l.leader()) }

// BeginHandover chooses a successor, whom the caller announces to the voters. It returns the zero value if this
// node does not lead, or no voter has the log. Otherwise proposals now wait for the next leader, because a successor
// that lacks an entry would lose the election.
func (l *Log) BeginHandover() Handover {
	able := l.possibleSuccessors()
	if !l.leads() || len(able) == 0 {
		return Handover{}
	}
	l.handingOver.Store(new(time.Now()))
	h := Handover{From: l.conf.Self, To: l.awaitSuccessor(able), Term: l.raft.CurrentTerm()}
	l.transport.ExpectSuccessor(h.To, h.Term+1)
	return h
}

// isHandingOver ends by itself, so that a leader that does not stop after all cannot block the ledger.
func (l *Log) isHandingOver() bool {
	since := l.handingOver.Load()
	return since != nil && time.Since(*since) < l.conf.Timing.Heartbeat
}

// possibleSuccessors returns the best first.
func (l *Log) possibleSuccessors() (able []ledger.NodeID) {
	lately := max(l.conf.Timing.Heartbeat/2, min(l.conf.Timing.Lease, time.Second))
	for _, s := range l.configuration().Servers {
		code, contact := ledger.NodeID(s.Address), l.transport.Peers.Get(string(s.Address))
		follows := l.caughtUp(string(code)) && time.Since(contact.LastFollowed) < lately
		if s.Suffrage == raft.Voter && code != l.conf.Self && follows {
			able = append(able, code)
		}
	}
	slices.SortStableFunc(able, l.compareAsVoters)
	return able
}

// awaitSuccessor waits briefly until the best voter has the proposals that were under way. If it is too slow, the
// best one that has them takes its place.
func (l *Log) awaitSuccessor(able []ledger.NodeID) ledger.NodeID {
	ctx, cancel := context.WithTimeout(l.ctx, l.conf.Timing.Heartbeat/10)
	defer cancel()
	hasAll := func(code ledger.NodeID) bool { return l.transport.Peers.Get(string(code)).Match >= l.raft.LastIndex() }
	for l.committing.Load() > 0 || !hasAll(able[0]) {
		select {
		case <-ctx.Done():
			return able[max(0, slices.IndexFunc(able, hasAll))]
		case <-time.After(l.pollInterval() / 20):
		}
	}
	return able[0]
}

// AwaitHandover waits briefly for the successor to lead, because it may need the vote of this node.
func (l *Log) AwaitHandover(ctx context.Context, h Handover) {
	ctx, cancel := context.WithTimeout(ctx, l.conf.Timing.Heartbeat/3)
	defer cancel()
	for ctx.Err() == nil && l.ctx.Err() == nil {
		changed := l.leadership.Load().over.Done()
		if l.LeaderID() == h.To {
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}

// FollowHandover acts on a request that the caller knows to be signed by h.From. It ignores any but that of the
// present leader in the present term.
func (l *Log) FollowHandover(ctx context.Context, h Handover) {
	if h.From != l.LeaderID() || h.Term != l.raft.CurrentTerm() {
		return
	}
	l.transport.ExpectSuccessor(h.To, h.Term+1)
	if h.To != l.conf.Self || !l.isRaftVoter() {
		return
	}
	select {
	case <-ctx.Done():
	case <-time.After(l.conf.Timing.Heartbeat / 20): // the other voters must hear of it first
		if h.Term == l.raft.CurrentTerm() && l.may(participation.Lead) {
			l.transport.Campaign(ctx)
		}
	}
}
