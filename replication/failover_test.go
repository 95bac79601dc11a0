package replication_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// setConnections changes all connections to and from a node.
func (g *group) setConnections(of *node, state memnet.State) {
	for _, n := range g.running() {
		g.host(of).Set(g.host(n), state)
		g.host(n).Set(g.host(of), state)
	}
}

// awaitLeaderAfter returns how long it takes until a node leads in a later term.
func (g *group) awaitLeaderAfter(term uint64) time.Duration {
	g.t.Helper()
	leads := func(n *node) bool {
		status := n.Status()
		return status.Role == replication.Leader && status.Term > term
	}
	began := time.Now()
	for !slices.ContainsFunc(g.running(), leads) { // wait.For pauses too long for a measurement
		if time.Since(began) > wait.Minute() {
			g.t.Fatalf("nobody leads after term %d", term)
		}
		<-time.After(50 * time.Millisecond)
	}
	return time.Since(began).Round(10 * time.Millisecond)
}

// silenceLeaders silences one leader after the other, and returns the times until the next led, in ascending order.
// If isWriting, the silence begins while an entry is on its way, so that some voters may lack it.
func (g *group) silenceLeaders(times int, isWriting bool) (took []time.Duration) {
	for range times {
		virtual.Sleep(15*time.Second + rand.N(2*time.Second))
		leader := g.leader()
		term := leader.Status().Term
		ctx, stopWriting := context.WithCancel(g.t.Context())
		if isWriting {
			entry := g.anchor(leader, leader.Status().Event+1)
			go func() { _, _ = leader.Propose(ctx, entry) }()
			virtual.Sleep(rand.N(2 * memnet.Delay))
		}
		g.setConnections(leader, memnet.Silent)
		took = append(took, g.awaitLeaderAfter(term))
		g.setConnections(leader, memnet.Up)
		stopWriting()
	}
	g.agree()
	slices.Sort(took)
	g.t.Log("until another led:", took)
	return took
}

// The times are virtual, so they depend on the protocol's timers alone.
func TestASilentLeaderIsReplacedSoon(t *testing.T) {
	t.Parallel()
	threeRelayed := func(c *replication.Config) {
		c.Closed = func(code ledger.NodeID) bool { return slices.Contains(five[:3], code) }
	}
	for name, c := range map[string]struct {
		voters    int
		isWriting bool
		tune      func(*replication.Config)
	}{
		"three voters":         {voters: 3},
		"five voters":          {voters: 5},
		"during a write":       {voters: 5, isWriting: true},
		"three relayed voters": {voters: 5, tune: threeRelayed},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			if !c.isWriting { // one case shows the race detector all the code
				long.SkipWithRace(t)
			}
			took := start(t, c.tune, five[:c.voters]...).silenceLeaders(15, c.isWriting)
			if median := took[len(took)/2]; median > 8*time.Second {
				t.Errorf("the ledger had no leader for %v", median)
			}
		})
	}
}

// The heartbeats of the pause arrive after the leader has stepped down, and the voters follow it for a whole new lease.
func TestALeaderThatPausesForAboutALeaseStandsAgain(t *testing.T) {
	t.Parallel()
	for name, voters := range map[string]int{"three voters": 3, "five voters": 5} {
		virtual.Run(t, name, func(t *testing.T) {
			g := start(t, nil, five[:voters]...)
			leads := func(n *node) bool { return n.Status().Role == replication.Leader }
			var leaderless []time.Duration
			for i := range 20 {
				virtual.Sleep(10*time.Second + rand.N(2*time.Second))
				leader, pause := g.leader(), 6200*time.Millisecond+time.Duration(i)*40*time.Millisecond
				term := leader.Status().Term
				g.setConnections(leader, memnet.Silent)
				virtual.Sleep(pause)
				g.setConnections(leader, memnet.Up)
				if !leads(leader) {
					leaderless = append(leaderless, pause+g.awaitLeaderAfter(term))
				}
			}
			g.agree()
			slices.Sort(leaderless)
			t.Log("until one led again:", leaderless)
			// Two candidates can still split the vote, so one slow election is no fault.
			if n := len(leaderless); n < 5 || leaderless[n-3] > 9*time.Second {
				t.Errorf("the voters waited for a leader that had stepped down, or it never did: %v", leaderless)
			}
		})
	}
}

// It would compete with its successor, and win just before it stops.
func TestALeaderThatHandsOverDoesNotStandAgain(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		g := start(t, nil, five[:3]...)
		for range 5 {
			virtual.Sleep(30 * time.Second)
			leader := g.leader()
			term := leader.Status().Term
			if leader.BeginHandover().To == "" {
				t.Fatal("the leader names no successor")
			}
			g.setConnections(leader, memnet.Silent)
			for leader.Status().Role == replication.Leader { // wait.For pauses so long that the voters would give it up
				virtual.Sleep(20 * time.Millisecond)
			}
			g.setConnections(leader, memnet.Up)
			virtual.Sleep(2 * time.Second)
			if now := leader.Status(); now.Role == replication.Leader {
				t.Fatalf("it has handed over in term %d, and leads in term %d", term, now.Term)
			}
		}
	})
}

// Releases up to 0.9 have a lease as long as the heartbeat time-out, and so wait for Raft's own timers.
func TestVotersWithTheLongerLeaseElectToo(t *testing.T) {
	long.SkipWithRace(t)
	t.Parallel()
	for name, earlier := range map[string][]ledger.NodeID{"one": five[:1], "most": five[:3], "all but one": five[1:]} {
		virtual.Run(t, name, func(t *testing.T) {
			g := start(t, func(c *replication.Config) {
				if slices.Contains(earlier, c.Self) {
					c.Timing.Lease = wanTimeout
				}
			}, five...)
			took := g.silenceLeaders(9, true)
			if median := took[len(took)/2]; median > 3*wanTimeout {
				t.Errorf("the ledger had no leader for %v", median)
			}
		})
	}
}

func TestAShortDropCostsNoElection(t *testing.T) { virtual.Test(t, testAShortDropCostsNoElection) }

func testAShortDropCostsNoElection(t *testing.T) {
	g := start(t, nil, five...)
	leader := g.leader()
	term := leader.Status().Term
	for range 10 {
		virtual.Sleep(20 * time.Second)
		g.setConnections(leader, memnet.Silent)
		virtual.Sleep(5 * time.Second)
		g.setConnections(leader, memnet.Up)
	}
	virtual.Sleep(wanTimeout)
	if now := g.leader().Status().Term; now != term {
		t.Errorf("the term went from %d to %d", term, now)
	}
}

func TestAVoterThatGivesUpAloneUnseatsNobody(t *testing.T) {
	virtual.Test(t, testAVoterThatGivesUpAloneUnseatsNobody)
}

func testAVoterThatGivesUpAloneUnseatsNobody(t *testing.T) {
	g := start(t, nil, five[:3]...)
	leader, voter := g.leader(), g.follower()
	term := leader.Status().Term
	for _, outage := range []time.Duration{7 * time.Second, 9 * time.Second, time.Minute} {
		g.host(leader).Set(g.host(voter), memnet.Silent)
		virtual.Sleep(outage)
		g.host(leader).Set(g.host(voter), memnet.Up)
		wait.For(t, "the voter to follow", func() bool { return voter.LeaderID() == leader.conf.Self })
		virtual.Sleep(wanTimeout)
	}
	if now := g.leader().Status().Term; now != term {
		t.Errorf("the term went from %d to %d", term, now)
	}
}
