package replication

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/instance"
	"serasi/replication/internal/transport"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// After a start, a node finds out from the voters whether its disk was reverted or its copy is old.

// copyWaitsFor is how many election time-outs a copy leaves the other voters to elect a leader without it.
const copyWaitsFor = 4

// confirmPosition asks the voters whether they remember more of this node than it does. The node votes once a
// majority has said no, and asks the rest until it follows a leader. Alone it could not win an election anyway.
func (rep *Replica) confirmPosition() {
	var allWelcomed time.Time
	for wait := rep.pollInterval(); !rep.isHalted(); wait = min(2*wait, rep.conf.Timing.Heartbeat) { // alone it may be for weeks
		asked, need := rep.whomToAsk()
		welcomes, disputes := rep.greet(asked)
		hasMajority := welcomes >= need || rep.laterVotersWelcome(asked)
		if hasMajority && disputes == 0 {
			rep.tracker.Confirm()
			rep.poll.nudge() // the network is up, so the members can be asked now
		}
		allWelcomed = rep.confirmCopy(asked, allWelcomed)
		nobodyIsLeft := welcomes == len(asked) || rep.leader() != "" || rep.onlyVoter()
		if nobodyIsLeft && !rep.tracker.Reported().Unconfirmed && !rep.tracker.State().Copied {
			return
		}
		select {
		case <-rep.ctx.Done():
			return
		case <-time.After(wait):
		}
	}
}

// whomToAsk returns the other voters, and how many of them make a majority with this node.
// The only voter asks the other members, and needs none of them.
func (rep *Replica) whomToAsk() (others []string, need int) {
	alone, voters, self := rep.onlyVoter(), 0, 0
	for _, s := range rep.configuration().Servers {
		votes, isSelf := s.Suffrage == raft.Voter, string(s.Address) == string(rep.conf.Self)
		if votes {
			voters++
		}
		if votes && isSelf {
			self = 1
		}
		if !isSelf && (votes || alone) {
			others = append(others, string(s.Address))
		}
	}
	return others, min(len(others), voters/2+1-self)
}

// laterVoters returns the active voters by the signed events that this node knows, which may be later than its own Raft
// configuration. The voters of that configuration may be off or gone, while most of today's are on.
func (rep *Replica) laterVoters() (codes []string) {
	present := rep.learner.Present()
	for _, code := range present.Voters() {
		if present.Members[code].Standing == ledger.Active {
			codes = append(codes, string(code))
		}
	}
	return codes
}

// laterVotersWelcome reports whether a majority of the later voters remembers no more of this node than it does.
func (rep *Replica) laterVotersWelcome(asked []string) bool {
	voters := rep.laterVoters()
	others := slices.DeleteFunc(slices.Clone(voters), func(code string) bool { return code == string(rep.conf.Self) })
	rep.greet(slices.DeleteFunc(slices.Clone(others), func(code string) bool { return slices.Contains(asked, code) }))
	welcomes, disputes := rep.countVerdicts(others)
	own := len(voters) - len(others)
	return disputes == 0 && 2*(welcomes+own) > len(voters)
}

// greet dials those who have not given their verdict yet, and counts all verdicts.
func (rep *Replica) greet(codes []string) (welcomes, disputes int) {
	rep.dialAll(slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return rep.transport.Peers.Get(code).HasVerdict }))
	return rep.countVerdicts(codes)
}

func (rep *Replica) countVerdicts(codes []string) (welcomes, disputes int) {
	for _, code := range codes {
		switch k := rep.transport.Peers.Get(code); {
		case k.Verdict == transport.Reverted:
			disputes++
		case k.HasVerdict && k.Verdict == transport.Accepted:
			welcomes++
		}
	}
	return welcomes, disputes
}

// dialAll greets some members at once, and counts those that welcome this node.
func (rep *Replica) dialAll(codes []string) int {
	var dialling sync.WaitGroup
	var welcomes atomic.Int64
	for _, code := range codes {
		dialling.Go(func() {
			if rep.transport.Greet(code) {
				welcomes.Add(1)
			}
		})
	}
	dialling.Wait()
	return int(welcomes.Load())
}

// confirmCopy lets a copy vote again when it has all that a leader has committed. If all voters keep welcoming it and
// still elect nobody, they were probably moved together. It returns since when they have done so, or zero.
func (rep *Replica) confirmCopy(voters []string, since time.Time) time.Time {
	if !rep.tracker.State().Copied {
		return time.Time{}
	}
	ctx, cancel := context.WithTimeout(rep.ctx, rep.conf.Timing.RPC)
	defer cancel()
	_, err := rep.Fresh(ctx)
	isAlone := rep.onlyVoter() && !rep.tracker.Reported().Unconfirmed
	isConfirmed := err == nil || isAlone
	switch {
	case isConfirmed:
	case rep.leader() != "" || rep.dialAll(voters) < len(voters):
		return time.Time{}
	case since.IsZero():
		return time.Now()
	case time.Since(since) <= copyWaitsFor*rep.conf.Timing.Election:
		return since
	}
	rep.tracker.TryUpdate(func(s *instance.State) { s.Copied = false })
	return time.Time{}
}

// markReverted ends this instance, because a peer remembers a later state of it. Only the first verdict of each voter
// after a start counts, or any member could stop the leader.
func (rep *Replica) markReverted(code string) {
	asked, _ := rep.whomToAsk()
	hasLed := rep.onlyVoter() && !rep.tracker.Reported().Unconfirmed
	isVoter := slices.Contains(asked, code) || slices.Contains(rep.laterVoters(), code)
	if hasLed || !isVoter || !rep.tracker.Has(instance.VotersAreAskedAtStart) {
		return
	}
	if err := rep.tracker.Update(func(s *instance.State) { s.RevertedBy = code }); err != nil {
		rep.halt(participation.Reverted, errors.Join(errReverted, err))
		return
	}
	rep.fail(fmt.Errorf("%w: %w", ErrRestart, errReverted)) // whatever else the node has stored is as old
}

var errReverted = errors.New("replication: a voter remembers a later state of this node; it returns by: serasi restore")
