package transport

import (
	"context"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
)

// WouldBeElected asks the voters for pre-votes, as Raft does only after a time-out, and reports whether a majority
// grants them. lastIndex and lastTerm are those of this node's last entry.
func (t *Transport) WouldBeElected(ctx context.Context, lastIndex, lastTerm uint64) bool {
	self := fsm.ServerID(t.guard.ID)
	request := raft.RequestPreVoteRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(self), Addr: []byte(t.guard.Self)},
		Term:      t.guard.raft.CurrentTerm() + 1, LastLogIndex: lastIndex, LastLogTerm: lastTerm,
	}
	servers := t.guard.configuration().Servers
	answers := make(chan bool, len(servers))
	asked, own := 0, 0
	for _, s := range servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		if s.ID == self {
			own = 1
			continue
		}
		asked++
		started := t.startCall(func() {
			var answer raft.RequestPreVoteResponse
			err := t.RequestPreVote(s.ID, s.Address, new(request), &answer)
			answers <- err == nil && answer.Granted
		})
		if !started {
			return false
		}
	}
	needed := (asked+own)/2 + 1 - own
	for ; needed > 0 && asked >= needed; asked-- {
		select {
		case <-ctx.Done():
			return false
		case isGranted := <-answers:
			if isGranted {
				needed--
			}
		}
	}
	return needed == 0
}
