package replication

import (
	"time"

	"github.com/hashicorp/raft"
)

// restShare is how much of a heartbeat time-out passes at least between two
// heartbeats to a member without a vote. With raft's own pause, which is up to
// a fifth, one may be lost on the way before it believes that nobody leads.
const restShare = 4

// delayIdleCall holds back what would tell a member without a vote nothing new. Raft sends
// heartbeats and appends without entries to all followers alike, which with many members
// is nearly all that the leader of a quiet group sends. But a member without a vote never
// stands for election: it need only know who leads, and what is new.
//
// The call is made later and not left out, because raft counts its answer as a
// sign of life. A voter is never held back: the leader's lease and reads rest on
// its answers.
func (g *guard) delayIdleCall(id raft.ServerID, peer string, req *raft.AppendEntriesRequest) {
	if len(req.Entries) > 0 || g.votesHere(string(id), peer) {
		return
	}
	limit, news := g.conf.Timing.Heartbeat/restShare, func() bool { return false }
	every := limit            // no news ends the wait of a heartbeat
	if req.PrevLogEntry > 0 { // an append: raft has sent all entries, and heartbeats go beside it
		limit, every = maxPeerWait, g.pollInterval()
		news = func() bool {
			return g.raft.LastIndex() > req.PrevLogEntry || g.raft.CommitIndex() > g.trans.peers.get(peer).commit
		}
	}
	look := time.NewTicker(every)
	defer look.Stop()
	for end := time.Now().Add(limit); g.leads() && !g.trans.away.gone(peer) && !news() && time.Now().Before(end); {
		select {
		case <-g.ctx.Done():
			return
		case <-look.C:
		}
	}
}
