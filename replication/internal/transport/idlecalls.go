package transport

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
func (t *Transport) delayIdleCall(id raft.ServerID, peer string, req *raft.AppendEntriesRequest) {
	if len(req.Entries) > 0 || t.checks.isRaftVoter(string(id), peer) {
		return
	}
	limit, news := t.conf.Heartbeat/restShare, func() bool { return false }
	every := limit            // no news ends the wait of a heartbeat
	if req.PrevLogEntry > 0 { // an append: raft has sent all entries, and heartbeats go beside it
		limit, every = maxPeerWait, t.conf.Poll
		news = func() bool {
			return t.guard.raft.LastIndex() > req.PrevLogEntry || t.guard.raft.CommitIndex() > t.Peers.Get(peer).commit
		}
	}
	look := time.NewTicker(every)
	defer look.Stop()
	wake := t.announcer.nextNews()
	for end := time.Now().Add(limit); t.checks.leads() && !t.unreachable.gone(peer) && !news() && time.Now().Before(end); {
		select {
		case <-t.ctx.Done():
			return
		case <-wake:
			wake = t.announcer.nextNews()
		case <-look.C:
		}
	}
}
