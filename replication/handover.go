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
func (rep *Replica) LeaderID() ledger.NodeID { return ledger.NodeID(rep.leader()) }

// BeginHandover chooses a successor, whom the caller announces to the voters. It returns the zero value if this
// node does not lead, or no voter has the log. Otherwise proposals now wait for the next leader, because a successor
// that lacks an entry would lose the election.
func (rep *Replica) BeginHandover() Handover {
	able := rep.possibleSuccessors()
	if !rep.leads() || len(able) == 0 {
		return Handover{}
	}
	rep.handingOver.Store(new(time.Now()))
	h := Handover{From: rep.conf.Self, To: rep.awaitSuccessor(able), Term: rep.raft.CurrentTerm()}
	rep.transport.ExpectSuccessor(h.To, h.Term+1)
	return h
}

// isHandingOver ends by itself, so that a leader that does not stop after all cannot block the ledger.
func (rep *Replica) isHandingOver() bool {
	since := rep.handingOver.Load()
	return since != nil && time.Since(*since) < rep.conf.Timing.Heartbeat
}

// possibleSuccessors returns the best first.
func (rep *Replica) possibleSuccessors() (able []ledger.NodeID) {
	lately := max(rep.conf.Timing.Heartbeat/2, min(rep.conf.Timing.Lease, time.Second))
	for _, s := range rep.configuration().Servers {
		code, contact := ledger.NodeID(s.Address), rep.transport.Peers.Get(string(s.Address))
		follows := rep.caughtUp(string(code)) && time.Since(contact.LastFollowed) < lately
		if s.Suffrage == raft.Voter && code != rep.conf.Self && follows {
			able = append(able, code)
		}
	}
	slices.SortStableFunc(able, rep.compareAsVoters)
	return able
}

// awaitSuccessor waits briefly until the best voter has the proposals that were under way. If it is too slow, the
// best one that has them takes its place.
func (rep *Replica) awaitSuccessor(able []ledger.NodeID) ledger.NodeID {
	ctx, cancel := context.WithTimeout(rep.ctx, rep.conf.Timing.Heartbeat/10)
	defer cancel()
	hasAll := func(code ledger.NodeID) bool {
		return rep.transport.Peers.Get(string(code)).Match >= rep.raft.LastIndex()
	}
	for rep.committing.Load() > 0 || !hasAll(able[0]) {
		select {
		case <-ctx.Done():
			return able[max(0, slices.IndexFunc(able, hasAll))]
		case <-time.After(rep.pollInterval() / 20):
		}
	}
	return able[0]
}

// AwaitHandover waits briefly for the successor to lead, because it may need the vote of this node.
func (rep *Replica) AwaitHandover(ctx context.Context, h Handover) {
	ctx, cancel := context.WithTimeout(ctx, rep.conf.Timing.Heartbeat/3)
	defer cancel()
	for ctx.Err() == nil && rep.ctx.Err() == nil {
		changed := rep.leadership.Load().over.Done()
		if rep.LeaderID() == h.To {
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
func (rep *Replica) FollowHandover(ctx context.Context, h Handover) {
	if h.From != rep.LeaderID() || h.Term != rep.raft.CurrentTerm() {
		return
	}
	rep.transport.ExpectSuccessor(h.To, h.Term+1)
	if h.To != rep.conf.Self || !rep.isRaftVoter() {
		return
	}
	select {
	case <-ctx.Done():
	case <-time.After(rep.conf.Timing.Heartbeat / 20): // the other voters must hear of it first
		if h.Term == rep.raft.CurrentTerm() && rep.may(participation.Lead) {
			rep.transport.Campaign(ctx)
		}
	}
}
