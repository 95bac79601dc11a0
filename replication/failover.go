package replication

import (
	"context"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// Raft's followers check their leader only once in one to two heartbeat time-outs, and an election must wait until a
// majority has checked. But Raft checks at once when its time-out is lowered. So each voter watches the leader itself,
// and lowers the time-out when the leader's lease is over. Pre-votes still protect a leader that a majority hears.

// watchSilence makes Raft give up a leader that has been silent for a lease. It runs until the log ends.
func (l *Log) watchSilence() {
	timing := l.conf.Timing
	hasGivenUp := false
	for {
		heard := l.raft.LastContact()
		leaseLeft := timing.Lease - time.Since(heard)
		isLeaseOver := !heard.IsZero() && leaseLeft <= 0
		givesUp := isLeaseOver && l.raft.State() != raft.Leader && l.isRaftVoter()
		switch {
		case givesUp && !hasGivenUp:
			l.transport.HoldPreVotes(l.electionTurn())
			l.setRaftTimeouts(timing.Lease, timing.Lease)
		case !givesUp && hasGivenUp:
			l.setRaftTimeouts(timing.Heartbeat, timing.Election)
		}
		hasGivenUp = givesUp

		pause := leaseLeft
		if pause <= 0 {
			pause = timing.Lease / 2 // soon enough to notice a new contact before its lease is over too
		}
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// A leader that has paused for about a lease steps down, but its last heartbeats still arrive. The voters then wait a
// whole new lease for it, and refuse every candidate but itself. So it stands again at once. If it is cut off, or another
// has been elected, its pre-votes fail and disturb nobody.

// watchOwnLease runs until the log ends.
func (l *Log) watchOwnLease() {
	for l.ctx.Err() == nil {
		current := l.leadership.Load()
		led, term := l.raft.State() == raft.Leader, l.raft.CurrentTerm()
		select {
		case <-l.ctx.Done():
		case <-current.over.Done():
		}
		hasLostLease := led && l.raft.State() == raft.Follower && l.raft.CurrentTerm() == term
		if hasLostLease {
			l.standAgain(term)
		}
	}
}

// standAgain asks for pre-votes until a majority grants them, another leads, or Raft's own timers take over.
func (l *Log) standAgain(ledTerm uint64) {
	ctx, cancel := context.WithTimeout(l.leadership.Load().over, l.conf.Timing.Lease)
	defer cancel()
	mayStand := func() bool {
		isLeaderless := l.raft.State() == raft.Follower && l.leader() == ""
		return isLeaderless && l.isRaftVoter() && l.may(participation.Lead)
	}
	for ctx.Err() == nil && mayStand() {
		term := l.raft.CurrentTerm()
		isWanted := l.transport.WouldBeElected(ctx, l.raft.LastIndex(), ledTerm) // a leader's last entry is of its own term
		if isWanted && l.raft.CurrentTerm() == term && mayStand() {
			l.transport.Campaign(ctx)
			return
		}
		select {
		case <-ctx.Done():
		case <-time.After(l.conf.Timing.Lease / 16):
		}
	}
}

// electionTurn is how long this voter holds back its pre-votes after it has given up the leader. The first voter waits
// until the others have given up too. They then stand in the order of their codes, because candidates that stand at
// the same moment split the vote. The silent leader has no turn, nor has a voter that nobody can dial.
func (l *Log) electionTurn() time.Duration {
	lease, silent := l.conf.Timing.Lease, l.LeaderID()
	turn := lease / 8
	for _, s := range l.configuration().Servers {
		code := ledger.NodeID(s.Address)
		mayStand := s.Suffrage == raft.Voter && code != silent && !l.conf.Closed(code)
		if mayStand && code < l.conf.Self {
			turn += lease / 6
		}
	}
	return turn
}

func (l *Log) setRaftTimeouts(heartbeat, election time.Duration) {
	l.reloadRaft(func(c *raft.ReloadableConfig) { c.HeartbeatTimeout, c.ElectionTimeout = heartbeat, election })
}

// reloadRaft changes some of Raft's settings, and keeps those that another goroutine has changed.
func (l *Log) reloadRaft(change func(*raft.ReloadableConfig)) {
	l.reloading.Lock()
	defer l.reloading.Unlock()
	c := l.raft.ReloadableConfig()
	change(&c)
	if err := l.raft.ReloadConfig(c); err != nil { // Config.Check has excluded all that Raft refuses
		l.log.Error("Raft refuses its settings", "err", err)
	}
}
