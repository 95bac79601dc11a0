package replication_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
)

var five = []ledger.NodeID{"AAA", "BBB", "CCC", "DDD", "EEE"}

func TestEveryNodeCanProposeACommand(t *testing.T) {
	t.Parallel()
	for name, size := range map[string]int{"one": 1, "three": 3, "five": 5} {
		virtual.Run(t, name, func(t *testing.T) {
			g := start(t, nil, five[:size]...)
			for _, n := range g.running() {
				first := g.must(n, g.anchor(n, 1))
				if again := g.must(n, g.anchor(n, 2)); again.Event <= first.Event {
					t.Errorf("%s: the second command got event %d, want one after event %d", n.conf.Self, again.Event, first.Event)
				}
			}
			g.settled(uint64(1 + 2*size))
		})
	}
}

func TestRepeatedProposalGetsItsFirstResult(t *testing.T) {
	virtual.Test(t, testRepeatedProposalGetsItsFirstResult)
}

func testRepeatedProposalGetsItsFirstResult(t *testing.T) {
	g := start(t, nil, five[:3]...)
	leader, other := g.leader(), g.follower()
	p := g.anchor(leader, 1)
	first := g.must(leader, p)
	g.must(leader, g.anchor(leader, 2))
	if again := g.must(other, p); again != first {
		t.Errorf("the repeated proposal got %+v, want the first result %+v", again, first)
	}
	g.settled(3)
}

func TestLeaderAppendsNoEntryThatFollowersWouldRefuse(t *testing.T) {
	virtual.Test(t, testLeaderAppendsNoEntryThatFollowersWouldRefuse)
}

func testLeaderAppendsNoEntryThatFollowersWouldRefuse(t *testing.T) {
	g := start(t, nil, five[:3]...)
	n := g.leader()
	altered := g.anchor(n, 1)
	altered.Bytes = slices.Clone(altered.Bytes)
	altered.Bytes[len(altered.Bytes)-1] ^= 1
	stranger := ledger.Proposal{
		Signed: g.fed.sign(t, "XXX", ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}}),
	}
	short := g.fed.offer(t, n.conf.Self, g.follower().conf.Self, 64)
	short.Payload = short.Payload[:63]
	rows := map[string]struct {
		p   ledger.Proposal
		why ledger.Reason
	}{
		"altered after signing": {altered, ledger.BadSignature},
		"key of nobody":         {stranger, ledger.UnknownKey},
		"not a command":         {ledger.Proposal{Signed: ledger.Signed{Bytes: []byte("x")}}, ledger.Malformed},
		"payload cut":           {short, ledger.Malformed},
	}
	for name, row := range rows {
		virtual.Step(t, name, func(t *testing.T) {
			before := n.Status().Last
			g.refused(n, row.p, row.why)
			if after := n.Status().Last; after != before {
				t.Errorf("refused proposals made Raft's log grow from index %d to %d", before, after)
			}
		})
	}
	g.must(n, g.anchor(n, 1)) // the control
}

func TestLeaderDiesAndNothingIsLost(t *testing.T) { virtual.Test(t, testLeaderDiesAndNothingIsLost) }

func testLeaderDiesAndNothingIsLost(t *testing.T) {
	g := start(t, nil, five[:3]...)
	old := g.leader()
	p := g.anchor(old, 1)
	want := g.must(old, p)
	code := old.conf.Self
	g.close(code)
	n := g.leader()
	if r := g.must(n, p); r != want {
		t.Errorf("after the leader died, the repeated proposal got %+v, want %+v", r, want)
	}
	g.must(n, g.anchor(n, 1))
	g.open(code)
	g.settled(3)
}

// Whoever asked a leader that then stands still is answered by the next one.
func TestProposalToAHungLeaderIsAnsweredByTheNext(t *testing.T) {
	virtual.Test(t, testProposalToAHungLeaderIsAnsweredByTheNext)
}

func testProposalToAHungLeaderIsAnsweredByTheNext(t *testing.T) {
	g := start(t, nil, five[:3]...)
	leader, other := g.leader(), g.follower()
	g.mesh.freeze(string(leader.conf.Self))
	if r := g.must(other, g.anchor(other, 1)); r.Event != 2 { // the next one may lose its reign, too
		t.Errorf("the proposal got %+v, want event 2", r)
	}
}

// A quiet group is level, though raft's own entries, as that of a new term, never
// come to the state machine.
func TestIdleNodesApplyTheWholeLogAfterAnElection(t *testing.T) {
	virtual.Test(t, testIdleNodesApplyTheWholeLogAfterAnElection)
}

func testIdleNodesApplyTheWholeLogAfterAnElection(t *testing.T) {
	g := start(t, nil, five[:3]...)
	first := g.leader()
	term := first.Status().Term
	g.close(first.conf.Self)
	for _, n := range g.running() {
		wait.For(t, "nothing to be left to apply at "+string(n.conf.Self), func() bool {
			s := n.Status()
			if s.Applied > s.Commit {
				t.Fatalf("the applied index %d is beyond the commit index %d", s.Applied, s.Commit)
			}
			return s.Term > term && s.Leader != "" && s.Commit == s.Last && s.Applied == s.Commit
		})
	}
}

func TestAllRestartAndGoOn(t *testing.T) { virtual.Test(t, testAllRestartAndGoOn) }

func testAllRestartAndGoOn(t *testing.T) {
	g := start(t, nil, five[:3]...)
	for i := range uint64(3) {
		g.must(g.leader(), g.anchor(g.nodes["AAA"], i+1))
		for _, code := range five[:3] {
			g.close(code)
		}
		for _, code := range five[:3] {
			g.open(code)
		}
		g.settled(i + 2)
	}
}

// A node that starts without a majority still has all it ever showed, and does
// not lead.
func TestRestartedAloneKeepsItsState(t *testing.T) { virtual.Test(t, testRestartedAloneKeepsItsState) }

func testRestartedAloneKeepsItsState(t *testing.T) {
	g := start(t, nil, five[:3]...)
	g.must(g.leader(), g.anchor(g.nodes["BBB"], 1))
	g.settled(2)
	for _, code := range five[:3] {
		g.close(code)
	}
	n := g.open("BBB")
	if s := n.Status(); s.Event != 2 || s.Head.IsZero() {
		t.Errorf("restarted alone, the node shows %d events, want 2 and their hash", s.Event)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*wanTimeout)
	defer cancel()
	if _, err := n.Propose(ctx, g.anchor(n, 2)); !errors.Is(err, replication.ErrUnknown) {
		t.Errorf("a proposal without a majority: %v, want ErrUnknown", err)
	}
	if _, err := n.Fresh(ctx); !errors.Is(err, replication.ErrUnknown) {
		t.Errorf("a strong read without a majority: %v, want ErrUnknown", err)
	}
	g.open("AAA")
	g.must(n, g.anchor(n, 2)) // two of three are a majority
	g.settled(3)
}

func TestFreshShowsCommandsOfOtherNodes(t *testing.T) {
	virtual.Test(t, testFreshShowsCommandsOfOtherNodes)
}

func testFreshShowsCommandsOfOtherNodes(t *testing.T) {
	g := start(t, nil, five[:3]...)
	leader, other := g.leader(), g.follower()
	for i := range uint64(10) {
		r := g.must(leader, g.anchor(leader, i+1))
		asOf, err := other.Fresh(t.Context())
		if err != nil || asOf < r.Event {
			t.Fatalf("Fresh = %d, %v; want at least event %d", asOf, err, r.Event)
		}
		if events, err := other.Since(r.Event-1, 1); err != nil || len(events) != 1 {
			t.Fatalf("Since does not return event %d after Fresh: %v", r.Event, err)
		}
	}
}

// Members without a vote still answer a leader that no other voter hears. Raft
// takes that for a majority, while the voters may have chosen another.
func TestFreshNeedsAMajorityOfVoters(t *testing.T) { virtual.Test(t, testFreshNeedsAMajorityOfVoters) }

func testFreshNeedsAMajorityOfVoters(t *testing.T) {
	g := start(t, func(c *replication.Config) {
		c.Timing.PromoteAfter = time.Hour
	}, five[:3]...)
	leader := g.leader()
	for _, code := range five[3:] {
		g.join(leader, code)
	}
	g.settled(leader.Status().Event)
	for _, code := range five[:3] {
		g.mesh.set(string(code), code != leader.conf.Self)
	}
	if at, err := leader.ReadIndex(t.Context()); err == nil {
		t.Errorf("ReadIndex returned event %d although the leader reaches no other voter", at.Event)
	}
	for _, code := range five[:3] {
		g.mesh.set(string(code), false)
	}
	g.answered(leader, func(ctx context.Context) error { _, err := leader.Fresh(ctx); return err })
}

func TestEachSubscriberIsNotifiedUntilItCancels(t *testing.T) {
	virtual.Test(t, testEachSubscriberIsNotifiedUntilItCancels)
}

func testEachSubscriberIsNotifiedUntilItCancels(t *testing.T) {
	g := start(t, nil, five[:1]...)
	n := g.leader()
	one, stopOne := n.Subscribe()
	two, stopTwo := n.Subscribe()
	defer stopTwo()
	g.must(n, g.anchor(n, 1))
	for i, bell := range []<-chan struct{}{one, two} {
		select {
		case <-bell:
		case <-time.After(wait.Minute()):
			t.Fatalf("subscriber %d was not woken", i+1)
		}
	}
	stopOne()
	g.must(n, g.anchor(n, 2))
	<-two
	select {
	case <-one:
		t.Error("a subscriber was notified after it had cancelled")
	default:
	}
}

func TestFilesThatDoNotFitAreRefused(t *testing.T) {
	t.Parallel()
	rows := map[string]struct {
		damage func(t *testing.T, c *replication.Config)
		want   error
	}{
		"untouched":                  {func(*testing.T, *replication.Config) {}, nil},
		"ledger.db damaged":          {func(t *testing.T, c *replication.Config) { spoil(t, filepath.Join(c.Dir, "ledger.db")) }, nil},
		"witness damaged":            {func(t *testing.T, c *replication.Config) { spoil(t, filepath.Join(c.Dir, "witness")) }, nil},
		"note of a recovery damaged": {func(t *testing.T, c *replication.Config) { spoil(t, filepath.Join(c.Dir, "superseded")) }, nil},
		"another incarnation": {func(_ *testing.T, c *replication.Config) {
			c.Raft = raftID(c.Self, 2)
		}, replication.ErrForeign},
		"another federation": {func(_ *testing.T, c *replication.Config) {
			c.Federation = ledger.Hash{9}
		}, replication.ErrForeign},
	}
	for name, row := range rows {
		virtual.Run(t, name, func(t *testing.T) {
			g := start(t, nil, "AAA")
			n := g.leader()
			g.must(n, g.anchor(n, 1))
			g.close("AAA")
			row.damage(t, &g.nodes["AAA"].conf)
			if err := g.tryOpen("AAA"); !errors.Is(err, row.want) {
				t.Fatalf("Open returned %v, want %v", err, row.want)
			}
			if row.want == nil {
				g.settled(2)
				g.must(g.leader(), g.anchor(n, 2))
			}
		})
	}
}

// spoil leaves nothing of a file but a wrong beginning.
func spoil(t *testing.T, path string) {
	t.Helper()
	if err := os.WriteFile(path, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
}

func remove(t *testing.T, path string) {
	t.Helper()
	if err := os.RemoveAll(path); err != nil {
		t.Fatal(err)
	}
}

// Raft still has the log: the ledger is applied again from it.
func TestLostLedgerIsRebuiltFromTheLog(t *testing.T) {
	virtual.Test(t, testLostLedgerIsRebuiltFromTheLog)
}

func testLostLedgerIsRebuiltFromTheLog(t *testing.T) {
	g := start(t, nil, five[:3]...)
	g.must(g.leader(), g.anchor(g.nodes["CCC"], 1))
	g.settled(2)
	g.close("CCC")
	remove(t, filepath.Join(g.nodes["CCC"].conf.Dir, "ledger.db"))
	g.open("CCC")
	g.settled(2)
}

// Raft forgets whom it owes an answer when it shuts down.
func TestCloseEndsWaitingCalls(t *testing.T) { virtual.Test(t, testCloseEndsWaitingCalls) }

func testCloseEndsWaitingCalls(t *testing.T) {
	for range 3 {
		g := start(t, nil, five[:3]...)
		n := g.leader()
		log := n.Replica // outlives its place in the group
		var asking sync.WaitGroup
		for i := range 16 {
			offer := g.fed.offer(t, n.conf.Self, g.follower().conf.Self, 16)
			asking.Go(func() {
				for err := error(nil); err == nil; {
					if i%2 == 0 {
						_, err = log.ReadIndex(context.Background())
					} else {
						_, err = log.Propose(context.Background(), offer)
					}
				}
			})
		}
		wait.For(t, "an offer", func() bool { return n.Status().Event > 8 })
		g.close(n.conf.Self)
		asking.Wait()
	}
}
