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
// that know of the request vote although they still have a leader. Unlike raft's own transfer, it never makes
// the leader refuse proposals. If it fails, an ordinary election follows.
type Handover struct {
	From, To ledger.NodeID
	Term     uint64
}

// LeaderID is the member that leads as far as this node knows, or empty.
func (l *Log) LeaderID() ledger.NodeID { return ledger.NodeID(l.leader()) }

// BeginHandover chooses a successor, whom the caller announces to the voters. It returns the zero value if this
// node does not lead, or no voter has the log.
func (l *Log) BeginHandover() Handover {
	var able []ledger.NodeID
	for _, s := range l.configuration().Servers {
		code, contact := ledger.NodeID(s.Address), l.transport.Peers.Get(string(s.Address))
		follows := l.caughtUp(string(code)) && time.Since(contact.LastFollowed) < l.conf.Timing.Lease
		if s.Suffrage == raft.Voter && code != l.conf.Self && follows {
			able = append(able, code)
		}
	}
	if !l.leads() || len(able) == 0 {
		return Handover{}
	}
	h := Handover{From: l.conf.Self, To: slices.MinFunc(able, l.compareAsVoters), Term: l.raft.CurrentTerm()}
	l.transport.ExpectSuccessor(h.To, h.Term+1)
	return h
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
