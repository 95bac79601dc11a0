package transport

import (
	"time"

	"github.com/hashicorp/raft"
)

// HoldPreVotes delays this node's pre-votes until a time from now has passed.
func (t *Transport) HoldPreVotes(d time.Duration) { t.preVotesFrom.Store(new(time.Now().Add(d))) }

// awaitPreVoteTurn reports whether a pre-vote for a term is still of use once this node's turn has come.
func (t *Transport) awaitPreVoteTurn(term uint64) bool {
	from := t.preVotesFrom.Load()
	if from == nil || time.Until(*from) <= 0 {
		return true
	}
	select {
	case <-t.ctx.Done():
		return false
	case <-time.After(time.Until(*from)):
	}
	return t.guard.raft.State() == raft.Candidate && t.guard.raft.CurrentTerm() < term
}

// TCP doubles its pause after each lost packet, so a drop of five seconds silences a connection for about eight. That
// is longer than the lease. In the last part of a voter's lease, the leader therefore hedges an unanswered heartbeat:
// it repeats it on other connections, which have no pause to wait for, and takes the first answer.
const (
	hedges      = 5
	hedgesApart = 25 // the lease divided by this lies between two hedges
)

type heartbeatAnswer struct {
	response raft.AppendEntriesResponse
	err      error
}

// heartbeat sends one heartbeat, and hedges it if the peer is a voter. Only the first call can make it fail.
func (t *Transport) heartbeat(
	id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	if t.conf.HedgeWithin == 0 || !t.checks.isRaftVoter(string(id), string(to)) {
		return t.append(id, to, req, resp)
	}
	first, hedged := make(chan heartbeatAnswer, 1), make(chan heartbeatAnswer, hedges)
	t.startHeartbeat(id, to, *req, first)
	for sent, lastSent := 0, time.Now(); ; {
		var due <-chan time.Time
		at, isInLease := t.nextHedge(string(to), lastSent)
		if isInLease && sent < hedges {
			due = time.After(time.Until(at))
		}
		select {
		case answer := <-first:
			*resp = answer.response
			return answer.err
		case answer := <-hedged:
			if answer.err == nil {
				*resp = answer.response
				return nil
			}
		case <-due:
			again, _ := t.nextHedge(string(to), lastSent) // the voter may have answered another call meanwhile
			if again.Equal(at) && t.checks.leads() {
				t.startHeartbeat(id, to, *req, hedged)
				sent++
			}
			lastSent = time.Now()
		}
	}
}

// nextHedge returns when to repeat a heartbeat, and whether the voter's last answer still counts for the lease then.
func (t *Transport) nextHedge(peer string, lastSent time.Time) (at time.Time, isInLease bool) {
	apart := t.conf.HedgeWithin / hedgesApart
	leaseEnd := t.Peers.Get(peer).lastAnswer.Add(t.conf.HedgeWithin)
	at = leaseEnd.Add(-hedges * apart)
	if earliest := lastSent.Add(apart); at.Before(earliest) {
		at = earliest
	}
	return at, at.Before(leaseEnd)
}

// startHeartbeat makes a call in the background. The channel must have room for its answer.
func (t *Transport) startHeartbeat(id raft.ServerID, to raft.ServerAddress, req raft.AppendEntriesRequest, done chan<- heartbeatAnswer) {
	started := t.startCall(func() {
		var answer heartbeatAnswer
		answer.err = t.append(id, to, &req, &answer.response)
		done <- answer
	})
	if !started {
		done <- heartbeatAnswer{err: raft.ErrTransportShutdown}
	}
}

// startCall runs a call in the background, unless Close is already waiting for those that have started.
func (t *Transport) startCall(call func()) (started bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		return false
	}
	t.wg.Go(call)
	return true
}
