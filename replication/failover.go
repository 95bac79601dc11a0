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
func (rep *Replica) watchSilence() {
	timing := rep.conf.Timing
	hasGivenUp := false
	for {
		heard := rep.raft.LastContact()
		leaseLeft := timing.Lease - time.Since(heard)
		isLeaseOver := !heard.IsZero() && leaseLeft <= 0
		givesUp := isLeaseOver && rep.raft.State() != raft.Leader && rep.isRaftVoter()
		switch {
		case givesUp && !hasGivenUp:
			rep.transport.HoldPreVotes(rep.electionTurn())
			rep.setRaftTimeouts(timing.Lease, timing.Lease)
		case !givesUp && hasGivenUp:
			rep.setRaftTimeouts(timing.Heartbeat, timing.Election)
		}
		hasGivenUp = givesUp

		pause := leaseLeft
		if pause <= 0 {
			pause = timing.Lease / 2 // soon enough to notice a new contact before its lease is over too
		}
		select {
		case <-rep.ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// A leader that has paused for about a lease steps down, but its last heartbeats still arrive. The voters then wait a
// whole new lease for it, and refuse every candidate but itself. So it stands again at once. If it is cut off, or another
// has been elected, its pre-votes fail and disturb nobody.

// watchOwnLease runs until the log ends.
func (rep *Replica) watchOwnLease() {
	for rep.ctx.Err() == nil {
		current := rep.leadership.Load()
		led, term := rep.raft.State() == raft.Leader, rep.raft.CurrentTerm()
		select {
		case <-rep.ctx.Done():
		case <-current.over.Done():
		}
		hasLostLease := led && rep.raft.State() == raft.Follower && rep.raft.CurrentTerm() == term
		// A leader that hands over also steps down in its own term, when an answer shows it the successor's new one.
		if hasLostLease && !rep.isHandingOver() {
			rep.standAgain(term)
		}
	}
}

// standAgain asks for pre-votes until a majority grants them, another leads, or Raft's own timers take over.
func (rep *Replica) standAgain(ledTerm uint64) {
	ctx, cancel := context.WithTimeout(rep.leadership.Load().over, rep.conf.Timing.Lease)
	defer cancel()
	mayStand := func() bool {
		isLeaderless := rep.raft.State() == raft.Follower && rep.leader() == ""
		return isLeaderless && rep.isRaftVoter() && rep.may(participation.Lead)
	}
	for ctx.Err() == nil && mayStand() {
		term := rep.raft.CurrentTerm()
		isWanted := rep.transport.WouldBeElected(ctx, rep.raft.LastIndex(), ledTerm) // a leader's last entry is of its own term
		isStillWanted := isWanted && rep.raft.CurrentTerm() == term
		if isStillWanted && mayStand() {
			rep.transport.Campaign(ctx)
			return
		}
		select {
		case <-ctx.Done():
		case <-time.After(rep.conf.Timing.Lease / 16):
		}
	}
}

// electionTurn is how long this voter holds back its pre-votes after it has given up the leader. The first voter waits
// until the others have given up too. They then stand in the order of their codes, because candidates that stand at
// the same moment split the vote. The silent leader has no turn, nor has a voter that nobody can dial.
func (rep *Replica) electionTurn() time.Duration {
	lease, silent := rep.conf.Timing.Lease, rep.LeaderID()
	turn := lease / 8
	for _, s := range rep.configuration().Servers {
		code := ledger.NodeID(s.Address)
		mayStand := s.Suffrage == raft.Voter && code != silent && !rep.conf.Closed(code)
		if mayStand && code < rep.conf.Self {
			turn += lease / 6
		}
	}
	return turn
}

func (rep *Replica) setRaftTimeouts(heartbeat, election time.Duration) {
	rep.reloadRaft(func(c *raft.ReloadableConfig) { c.HeartbeatTimeout, c.ElectionTimeout = heartbeat, election })
}

// reloadRaft changes some of Raft's settings, and keeps those that another goroutine has changed.
func (rep *Replica) reloadRaft(change func(*raft.ReloadableConfig)) {
	rep.reloading.Lock()
	defer rep.reloading.Unlock()
	c := rep.raft.ReloadableConfig()
	change(&c)
	if err := rep.raft.ReloadConfig(c); err != nil { // Config.Check has excluded all that Raft refuses
		rep.log.Error("Raft refuses its settings", "err", err)
	}
}
