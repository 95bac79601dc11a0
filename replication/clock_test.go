package replication_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
)

// clocks are those of a group in which nobody knows another's, as just after a start.
type clocks struct{ off sync.Map }

func (k *clocks) set(by time.Duration, codes ...ledger.NodeID) {
	for _, code := range codes {
		k.off.Store(code, by)
	}
}

func (k *clocks) tune(c *replication.Config) {
	self := c.Self
	k.set(0, self)
	c.Clock = func() time.Time {
		by, _ := k.off.Load(self)
		return time.Now().Add(by.(time.Duration))
	}
}

func (g *group) timeIsRight() {
	g.t.Helper()
	for _, n := range g.running() {
		if at := n.Status().Time.Time(); time.Since(at).Abs() > time.Hour {
			g.t.Errorf("the ledger's time at %s is %v", n.conf.Self, at)
		}
	}
}

// stampTheFuture lets the leader's clock run ahead until its log holds a tick of that time.
func stampTheFuture(g *group, k *clocks) (n *node) {
	wait.For(g.t, "an entry of the future", func() bool {
		n = g.leader()
		last := n.Status().Last
		k.set(65*time.Hour, n.conf.Self)
		ctx, cancel := context.WithTimeout(g.t.Context(), 2*wanTimeout)
		defer cancel()
		if r, err := n.Propose(ctx, g.anchor(n, 1000)); err == nil && r.Time > ledger.At(time.Now().Add(time.Hour)) {
			g.t.Fatal("one clock has moved the ledger's time")
		}
		k.set(0, n.conf.Self)
		return n.Status().Last > last
	})
	return n
}

// With one of three away nobody can replace the entry. The leader gives up and says so, and
// the ledger goes on when the third is back.
func TestALeaderThatCommitsNothingStepsDown(t *testing.T) {
	virtual.Test(t, testALeaderThatCommitsNothingStepsDown)
}

func testALeaderThatCommitsNothingStepsDown(t *testing.T) {
	var k clocks
	g := start(t, k.tune, five[:3]...)
	away := g.follower().conf.Self
	g.close(away)
	n := stampTheFuture(g, &k)
	k.set(65*time.Hour, n.conf.Self) // so it does not know that the entry is early
	wait.For(t, "the leader to give up", func() bool { s := n.Status(); return s.Stalled && s.Role != replication.Leader })
	k.set(0, n.conf.Self)
	g.open(away)
	g.settled(g.must(n, g.anchor(n, 1001)).Event)
	wait.For(t, "it to say so no more", func() bool { return !n.Status().Stalled })
	g.timeIsRight()
}

func TestAStampOfTheFutureAfterAPowerCut(t *testing.T) {
	virtual.Test(t, testAStampOfTheFutureAfterAPowerCut)
}

func testAStampOfTheFutureAfterAPowerCut(t *testing.T) {
	var k clocks
	g := start(t, k.tune, five...)
	var all sync.WaitGroup
	for range 300 { // more than raft sends at once
		p := g.fed.offer(t, "AAA", "BBB", 8)
		all.Go(func() { g.settle(g.nodes["AAA"], p) })
	}
	all.Wait()
	g.settled(301)
	n := stampTheFuture(g, &k)
	for _, code := range five {
		g.close(code)
	}
	g.open(n.conf.Self)
	for _, code := range five {
		if code != n.conf.Self {
			g.open(code)
		}
	}
	g.settled(g.must(n, g.anchor(n, 1001)).Event)
	g.timeIsRight()
}

func TestARecoveryLeavesOutAStampOfTheFuture(t *testing.T) {
	virtual.Test(t, testARecoveryLeavesOutAStampOfTheFuture)
}

func testARecoveryLeavesOutAStampOfTheFuture(t *testing.T) {
	var k clocks
	g := start(t, k.tune, five[:3]...)
	g.settled(g.must(g.leader(), g.anchor(g.leader(), 1)).Event)
	g.close(g.follower().conf.Self)
	n := stampTheFuture(g, &k)
	for _, other := range g.running() {
		g.close(other.conf.Self)
	}
	err := replication.Recover(n.conf, func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
		if at.Future == 0 {
			t.Error("the officers are not told that something is left out")
		}
		return g.recovery(n.conf.Self, at, v), nil
	})
	if err != nil {
		t.Fatal(err)
	}
	g.open(n.conf.Self)
	g.settled(g.must(g.leader(), g.anchor(n, 1001)).Event)
	g.timeIsRight()
}

// setBack switches to the version that has the act, and returns it, signed by the officers.
func (g *group) setBack(n *node) ledger.Proposal {
	g.t.Helper()
	g.decided(n, ledger.Switch, ledger.FederationSubject(), func(a []ledger.Approval) ledger.Body {
		return &ledger.SwitchBody{Version: 3, Approvals: a}
	})
	g.answered(n, func(ctx context.Context) error { _, err := n.Fresh(ctx); return err })
	var m ledger.Motion
	if err := n.View(func(v ledger.View) error {
		m = v.MotionFor(ledger.SetBack, ledger.FederationSubject(), ledger.Hash{})
		return nil
	}); err != nil {
		g.t.Fatal(err)
	}
	s, err := ledger.Sign(key("sign"+string(n.conf.Self)), ledger.Command{
		Version: 3, Federation: g.fed.id, ID: randomID(), Actor: n.conf.Self,
		Act: ledger.SetBack, Subject: ledger.FederationSubject(), Body: &ledger.SetBackBody{Approvals: g.fed.approvals(m)},
	})
	if err != nil {
		g.t.Fatal(err)
	}
	return ledger.Proposal{Signed: s}
}

func TestTheTimeIsSetBackToTheVotersClocksOnly(t *testing.T) {
	virtual.Test(t, testTheTimeIsSetBackToTheVotersClocksOnly)
}

func testTheTimeIsSetBackToTheVotersClocksOnly(t *testing.T) {
	var k clocks
	g := start(t, k.tune, five[:3]...)
	k.set(9600*time.Hour, five[:3]...)
	// Whoever lacks an entry of that time would take it later only on the word of gossip, and here is none.
	wait.For(t, "a tick of that time, and the same log everywhere", func() bool {
		last := g.leader().Status().Last
		return !slices.ContainsFunc(g.running(), func(n *node) bool {
			s := n.Status()
			return time.Until(s.Time.Time()) < time.Hour || s.Last != last || s.Applied != last
		})
	})
	k.set(0, five[:3]...)
	p := g.setBack(g.leader())
	n := g.leader()
	k.set(-720*time.Hour, n.conf.Self)
	ctx, cancel := context.WithTimeout(t.Context(), 2*wanTimeout)
	defer cancel()
	if r, err := n.Propose(ctx, p); err == nil && time.Since(r.Time.Time()) > time.Hour {
		t.Fatalf("one clock has set the time back to %v", r.Time.Time())
	}
	g.close(n.conf.Self)
	g.settled(g.must(g.leader(), p).Event)
	g.timeIsRight()
}

func TestTheOnlyVoterAsksBeforeALeap(t *testing.T) { virtual.Test(t, testTheOnlyVoterAsksBeforeALeap) }

func testTheOnlyVoterAsksBeforeALeap(t *testing.T) {
	var k clocks
	g := start(t, k.tune, "AAA")
	count := uint64(0)
	for _, step := range []struct {
		clock   time.Duration
		restart bool
		asks    bool
	}{
		{20 * time.Hour, true, false}, {40 * time.Hour, true, false}, // off for the night
		{9600 * time.Hour, false, true}, {9600 * time.Hour, true, true}, // a restart is no answer
		{-9600 * time.Hour, true, false}, {41 * time.Hour, false, false}, // a clock without a battery, which is then set
		{105 * time.Hour, true, true}, // off over a weekend
	} {
		if step.restart {
			g.close("AAA")
		}
		if k.set(step.clock, "AAA"); step.restart {
			g.open("AAA")
		}
		n, what := g.leader(), fmt.Sprintf("%+v", step)
		count++
		r, err := n.Propose(t.Context(), g.anchor(n, count))
		if errors.Is(err, replication.ErrLeap) != step.asks || (n.Status().Leap > 0) != step.asks || !step.asks && err != nil {
			t.Fatalf("%s: %v, leap %v", what, err, n.Status().Leap)
		}
		g.settled(r.Event)
		if at := n.Status().Time.Time(); time.Until(at) > 42*time.Hour {
			t.Fatalf("%s: the ledger's time is %v", what, at)
		}
	}
	n := g.nodes["AAA"]
	if err := n.ConfirmTime(n.conf.Clock()); err != nil {
		t.Fatal(err)
	}
	if r := g.must(n, g.anchor(n, 100)); time.Until(r.Time.Time()) < 104*time.Hour || n.Status().Leap != 0 {
		t.Errorf("confirmed, and the time is %v", r.Time.Time())
	}
}
