package transport

import (
	"sync"

	"github.com/hashicorp/raft"
)

// Raft tells followers of a commit only with the next entry, or after one or two commit time-outs. So the transport
// sends that same empty append at once. It writes nothing to any log, and every release understands it.

// A followerLog is the end of a follower's log, as it last confirmed it to this leader.
type followerLog struct {
	id      raft.ServerID
	request raft.AppendEntriesRequest // an empty append at that end, with the commit index that was last sent
	sending bool
}

type announcer struct {
	mu        sync.Mutex // guards all
	followers map[raft.ServerAddress]*followerLog
	news      chan struct{} // nil while nobody waits
	closed    bool
}

// nextNews returns a channel that is closed at the next entry or commit.
func (a *announcer) nextNews() <-chan struct{} {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.news == nil {
		a.news = make(chan struct{})
	}
	return a.news
}

func (a *announcer) signalNews() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.news != nil {
		close(a.news)
		a.news = nil
	}
}

func (a *announcer) close() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.closed = true
}

// AnnounceCommit tells the followers how far the log is committed, if this node leads. It never waits for them.
func (t *Transport) AnnounceCommit() {
	t.announcer.signalNews()
	t.announcer.mu.Lock()
	defer t.announcer.mu.Unlock()
	for to, f := range t.announcer.followers {
		t.announceIfDue(to, f)
	}
}

// noteAppended follows a successful append. A slow follower confirms an entry when it is committed already.
func (t *Transport) noteAppended(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest) {
	a := &t.announcer
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.followers == nil {
		a.followers = map[raft.ServerAddress]*followerLog{}
	}
	if a.followers[to] == nil {
		a.followers[to] = new(followerLog)
	}
	f := a.followers[to]
	f.id, f.request = id, *req
	f.request.Entries = nil
	if n := len(req.Entries); n > 0 {
		f.request.PrevLogEntry, f.request.PrevLogTerm = req.Entries[n-1].Index, req.Entries[n-1].Term
	}
	t.announceIfDue(to, f)
}

// announceIfDue is called with the announcer's lock held.
func (t *Transport) announceIfDue(to raft.ServerAddress, f *followerLog) {
	if f.sending || t.announcer.closed {
		return
	}
	commit := t.checks.commitToAnnounce(f.request.Term, f.request.PrevLogEntry)
	if commit <= f.request.LeaderCommitIndex {
		return
	}
	f.sending, f.request.LeaderCommitIndex = true, commit
	id, request := f.id, f.request
	t.wg.Go(func() {
		t.sendCommit(id, to, &request)
		t.announcer.mu.Lock()
		defer t.announcer.mu.Unlock()
		f.sending = false
		t.announceIfDue(to, f)
	})
}

// sendCommit tries once. After a failure Raft's own timer tells the follower.
func (t *Transport) sendCommit(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest) {
	if !t.checks.leads() {
		return
	}
	resp := new(raft.AppendEntriesResponse)
	err := t.checks.checkedCall(id, req.Term, resp, func() error { return t.NetworkTransport.AppendEntries(id, to, req, resp) })
	if err == nil && resp.Success {
		t.Peers.noteCommit(string(to), req.LeaderCommitIndex)
	}
}

// commitToAnnounce returns the commit index for a follower that had this leader's log up to last in a term. It is
// zero if the term is over, or if Raft has more entries to send, which take the commit index along.
func (g *guard) commitToAnnounce(term, last uint64) uint64 {
	commit := g.raft.CommitIndex() // before the term: a later leader's commit may be of other entries
	if g.raft.CurrentTerm() != term || g.raft.LastIndex() > last {
		return 0
	}
	return min(commit, last)
}
