package replication_test

import (
	"sync"
	"testing"
	"time"

	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
)

// The times in this file are virtual, so they count round trips and timers.

func TestFollowersLearnOfACommitAtOnce(t *testing.T) {
	virtual.Test(t, testFollowersLearnOfACommitAtOnce)
}

func testFollowersLearnOfACommitAtOnce(t *testing.T) {
	g := start(t, func(c *replication.Config) { c.Timing.PromoteAfter = time.Hour }, "AAA", "BBB", "CCC")
	leader := g.leader()
	g.join(leader, "DDD")
	g.host(leader).Shape(g.host(g.follower()), 2*memnet.Delay, 0) // it confirms what is committed already
	for i := range uint64(10) {
		virtual.Sleep(7 * time.Second)
		before := leader.Status().Commit
		g.must(leader, g.anchor(leader, i+1))
		virtual.Sleep(16 * memnet.Delay) // enough for a call that was under way, and a new connection
		for _, n := range g.running() {
			if commit := n.Status().Commit; commit != before+1 {
				t.Fatalf("round %d: %s knows of commit %d, and not of %d", i, n.conf.Self, commit, before+1)
			}
		}
	}
}

func (g *group) host(n *node) *memnet.Host { return g.mesh.network.Host(string(n.conf.Self)) }

func TestAStoppingLeaderTakesNoProposal(t *testing.T) {
	virtual.Test(t, testAStoppingLeaderTakesNoProposal)
}

func testAStoppingLeaderTakesNoProposal(t *testing.T) {
	g := start(t, nil, "AAA", "BBB", "CCC")
	leader, proposer := g.leader(), g.follower()
	virtual.Sleep(5 * time.Second)
	var all sync.WaitGroup
	all.Go(func() {
		for range 100 {
			if _, err := proposer.Propose(t.Context(), g.fed.offer(t, proposer.conf.Self, leader.conf.Self, 100)); err != nil {
				t.Error(err)
			}
		}
	})
	virtual.Sleep(10 * memnet.Delay)
	h := leader.BeginHandover()
	commit := leader.Status().Commit
	virtual.Sleep(time.Second)
	if now := leader.Status().Commit; now != commit {
		t.Errorf("a stopping leader went from commit %d to %d", commit, now)
	}
	for _, n := range g.running() {
		all.Go(func() { n.FollowHandover(t.Context(), h) })
	}
	leader.AwaitHandover(t.Context(), h)
	if now := leader.LeaderID(); h.To == "" || now != h.To {
		t.Errorf("%q leads after %+v", now, h)
	}
	all.Wait()

	// A leader that does not stop after all goes on.
	virtual.Sleep(5 * time.Second)
	next := g.leader()
	next.BeginHandover()
	g.must(next, g.anchor(next, 1))
}
