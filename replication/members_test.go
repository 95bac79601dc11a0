package replication_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// voters are the codes that vote in the raft group as n sees it.
func voters(n *node) (codes []ledger.NodeID) {
	s := n.Status()
	for _, p := range s.Peers {
		if p.Voter {
			codes = append(codes, p.Code)
		}
	}
	if s.Voter {
		codes = append(codes, n.conf.Self)
	}
	slices.Sort(codes)
	return codes
}

func TestGroupGrowsFromOneToFive(t *testing.T) { virtual.Test(t, testGroupGrowsFromOneToFive) }

func testGroupGrowsFromOneToFive(t *testing.T) {
	g := start(t, nil, "AAA")
	first := g.leader()
	g.join(first, "BBB")
	g.settled(4)
	if got := voters(first); len(got) != 1 {
		t.Errorf("with two members %v vote, want one", got)
	}
	g.join(first, "CCC")
	wait.For(t, "three voters", func() bool { return len(voters(first)) == 3 })
	g.join(first, "DDD")
	g.join(first, "EEE")
	wait.For(t, "five voters", func() bool { return len(voters(first)) == 5 })
	g.close("AAA")
	g.must(g.leader(), g.anchor(g.nodes["EEE"], 1)) // four of five go on
	g.settled(first5)
}

func TestNewVotersOutliveTheFounder(t *testing.T) { virtual.Test(t, testNewVotersOutliveTheFounder) }

func testNewVotersOutliveTheFounder(t *testing.T) {
	g := start(t, nil, "AAA")
	founder := g.leader()
	g.join(founder, "BBB")
	g.join(founder, "CCC")
	for patience := wait.Patience(time.Hour); !g.nodes["CCC"].Status().Voter; { // wait.For rests for up to a round
		if !patience.Rest(0, 100*time.Millisecond) {
			t.Fatal("the ledger seats no voters")
		}
	}
	virtual.Sleep(2 * time.Second) // less than a round of housekeeping
	g.close("AAA")
	if s := g.nodes["CCC"].Status(); !s.RaftVoter {
		t.Fatalf("the ledger has three voters, but raft has not followed: %+v", s.Peers)
	}
	g.must(g.leader(), g.anchor(g.nodes["CCC"], 1))
}

func TestAVoteCountsOnlyInRaft(t *testing.T) { virtual.Test(t, testAVoteCountsOnlyInRaft) }

func testAVoteCountsOnlyInRaft(t *testing.T) {
	var held atomic.Bool
	g := start(t, func(c *replication.Config) {
		c.Timing.PromoteAfter = time.Minute
		c.FailPoint = func(name string) error {
			if name == "leader.before-change" && held.Load() {
				return errors.New("held back")
			}
			return nil
		}
	}, "AAA")
	g.join(g.leader(), "BBB")
	g.join(g.leader(), "CCC")
	g.settled(7)
	held.Store(true)
	newcomer := g.nodes["CCC"]
	wait.For(t, "its vote in the ledger", func() bool { return newcomer.Status().Voter })
	if newcomer.Status().RaftVoter {
		t.Error("its vote counts before raft has it")
	}
	held.Store(false)
	wait.For(t, "its vote in raft", func() bool { return newcomer.Status().RaftVoter })
}

// first5 are the events of a group that grew to five: the genesis, three acts
// for each newcomer, two seats, one anchor.
const first5 = 1 + 4*3 + 2 + 1

func TestRevokedMemberLeavesTheGroup(t *testing.T) { virtual.Test(t, testRevokedMemberLeavesTheGroup) }

func testRevokedMemberLeavesTheGroup(t *testing.T) {
	g := start(t, nil, five...)
	n := g.leader()
	gone := g.follower()
	code := gone.conf.Self
	g.decided(n, ledger.Revoke, ledger.MemberSubject(code), func(a []ledger.Approval) ledger.Body {
		return &ledger.VerdictBody{Approvals: a}
	})
	wait.For(t, "the removal", func() bool {
		return !slices.ContainsFunc(g.leader().Status().Peers, func(p replication.Peer) bool { return p.Code == code })
	})
	for _, other := range g.running() {
		if other != gone {
			g.must(other, g.anchor(other, 1))
		}
	}
	// It may have been cut off before it heard; then nobody leads it any more.
	wait.For(t, "the revoked node to be alone", func() bool {
		s := gone.Status()
		return s.Role == replication.Stopped && s.Halted != "" || s.Role == replication.Candidate && s.Leader == ""
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if r, err := gone.Propose(ctx, g.anchor(gone, 1)); err == nil && r.Refused == 0 {
		t.Error("the revoked node still decides")
	}
}

func TestAwayVoterLosesItsRoleOnly(t *testing.T) { virtual.Test(t, testAwayVoterLosesItsRoleOnly) }

func testAwayVoterLosesItsRoleOnly(t *testing.T) {
	early := time.Now().Add(-2 * ledger.SeatCooldown)
	g := start(t, func(c *replication.Config) {
		c.Clock = func() time.Time { return early }
	}, five[:3]...)
	n := g.leader()
	g.join(n, "DDD")
	away := g.nodes[five[0]]
	if away == n {
		away = g.nodes[five[1]]
	}
	for _, node := range g.running() { // later than the cool-down of seats allows
		code := node.conf.Self
		g.close(code)
		g.nodes[code].conf.Clock = nil
	}
	for _, code := range []ledger.NodeID{"AAA", "BBB", "CCC", "DDD"} {
		if code != away.conf.Self {
			g.open(code)
		}
	}
	wait.For(t, "the role to move", func() bool {
		var now []ledger.NodeID
		_ = g.leader().View(func(v ledger.View) error {
			for _, m := range v.Members() {
				if m.Voter {
					now = append(now, m.Code)
				}
			}
			return nil
		})
		return len(now) == 3 && slices.Contains(now, "DDD") && !slices.Contains(now, away.conf.Self)
	})
	wait.For(t, "raft to follow", func() bool {
		for _, p := range g.leader().Status().Peers {
			if p.Code == away.conf.Self {
				return !p.Voter // still a member
			}
		}
		return false
	})
}

// A member that was away while all voters it knew were replaced learns of the
// new ones from a member it knows, and catches up.
func TestLateMemberLearnsNewVoters(t *testing.T) { virtual.Test(t, testLateMemberLearnsNewVoters) }

func testLateMemberLearnsNewVoters(t *testing.T) {
	g := start(t, func(c *replication.Config) { c.Timing.PromoteAfter = time.Hour }, "AAA")
	first := g.leader()
	late := g.join(first, "BBB")
	g.join(first, "EEE") // whom the late one knows
	g.settled(7)
	g.close(late.conf.Self)
	g.close("AAA")
	g.nodes["AAA"].conf.Timing.PromoteAfter = 0
	first = g.open("AAA")
	g.leader()
	g.join(first, "CCC")
	for _, code := range []ledger.NodeID{"AAA", "CCC", "EEE"} { // until the others have it, the leader is one of two voters
		wait.For(t, "three voters", func() bool { return len(voters(g.nodes[code])) == 3 })
	}
	g.mesh.set("BBB", true)
	g.open("BBB")
	g.close("AAA")
	leader := g.leader()
	r := g.must(leader, g.anchor(leader, 1))
	g.mesh.set("BBB", false)
	g.settled(r.Event)
}

func TestTickPassesTime(t *testing.T) { virtual.Test(t, testTickPassesTime) }

func testTickPassesTime(t *testing.T) {
	g := start(t, nil, "AAA")
	for day := range uint64(2) {
		g.close("AAA")
		virtual.Sleep(24*time.Hour - 10*time.Minute)
		g.open("AAA")
		g.settled(2 + day)
	}
	g.settled(3)
	events, err := g.leader().Since(1, 1)
	if err != nil || len(events) != 1 || events[0].Act != ledger.Tick {
		t.Errorf("the second event is %v, %v; want a tick", events, err)
	}
}

func TestDeadlineIsClosedByTheClock(t *testing.T) { virtual.Test(t, testDeadlineIsClosedByTheClock) }

func testDeadlineIsClosedByTheClock(t *testing.T) {
	g := start(t, nil, "AAA", "BBB", "CCC")
	n := g.leader()
	to := g.follower().conf.Self
	p := g.fed.offer(t, n.conf.Self, to, 64)
	g.must(n, p)
	for _, node := range g.running() {
		g.close(node.conf.Self)
		g.nodes[node.conf.Self].conf.Clock = func() time.Time { return time.Now().Add(2 * time.Hour) }
	}
	for _, code := range five[:3] {
		g.open(code)
	}
	cmd, _ := ledger.DecodeCommand(p.Bytes)
	wait.For(t, "the offer to expire", func() (expired bool) {
		_ = g.leader().View(func(v ledger.View) error {
			h, ok := v.Handoff(cmd.Subject.ID())
			expired = ok && h.Stage == ledger.Expired
			return nil
		})
		return expired
	})
	g.settled(3)
	g.close("AAA")
	if lost, err := replication.Lost(g.nodes["AAA"].conf, 1); err != nil || len(lost) > 0 {
		t.Errorf("an offer that has expired would be said again: %d, %v", len(lost), err)
	}
}

func TestSkewedClockDoesNotLead(t *testing.T) { virtual.Test(t, testSkewedClockDoesNotLead) }

func testSkewedClockDoesNotLead(t *testing.T) {
	g := start(t, func(c *replication.Config) {
		if c.Self != "CCC" {
			c.Skew = func() (time.Duration, bool) { return 2 * time.Minute, true }
		}
	}, five[:3]...)
	g.must(g.nodes["AAA"], g.anchor(g.nodes["AAA"], 1))
	if l := g.leader(); l.conf.Self != "CCC" {
		t.Errorf("%s leads with a wrong clock", l.conf.Self)
	}
	if s := g.nodes["AAA"].Status(); !s.Skewed {
		t.Error("the status does not say so")
	}
}

// A leader whose clock runs away takes nobody with it: the others give its
// entries no vote, and it steps down when it hears how far it is off.
func TestStampsFromTheFutureAreRefused(t *testing.T) {
	virtual.Test(t, testStampsFromTheFutureAreRefused)
}

func testStampsFromTheFutureAreRefused(t *testing.T) {
	var astray atomic.Value // code of the node whose clock is off
	var aware atomic.Bool
	astray.Store(ledger.NodeID(""))
	g := start(t, func(c *replication.Config) {
		self := c.Self
		off := func() bool { return astray.Load() == self }
		c.Clock = func() time.Time {
			if off() {
				return time.Now().Add(time.Hour)
			}
			return time.Now()
		}
		c.Skew = func() (time.Duration, bool) {
			if off() {
				return time.Hour, aware.Load()
			}
			return 0, true
		}
	}, five[:3]...)
	n := g.leader()
	r := g.must(n, g.anchor(n, 1)) // the control: with the right time it is decided
	astray.Store(n.conf.Self)
	ctx, cancel := context.WithTimeout(t.Context(), 2*wanTimeout)
	defer cancel()
	if _, err := n.Propose(ctx, g.anchor(n, 2)); err == nil {
		t.Error("an entry of the next hour was decided")
	}
	aware.Store(true)
	var other *node
	wait.For(t, "another leader", func() bool {
		other = g.leader()
		return other != n
	})
	g.must(other, g.anchor(other, 3))
	g.settled(r.Event + 1)
	for _, o := range g.running() {
		if at := o.Status().Time; at > ledger.At(time.Now().Add(time.Minute)) {
			t.Errorf("ledger time at %s is %v", o.conf.Self, at.Time())
		}
	}
}

// A clock that ran away is set right before anybody noticed. The others still give no
// vote to what the leader stamped in the meantime, and it must not lead on for that.
func TestAClockIsMendedInTime(t *testing.T) { virtual.Test(t, testAClockIsMendedInTime) }

func testAClockIsMendedInTime(t *testing.T) {
	var astray atomic.Value
	astray.Store(ledger.NodeID(""))
	g := start(t, func(c *replication.Config) {
		self := c.Self
		c.Clock = func() time.Time {
			if astray.Load() == self {
				return time.Now().Add(24 * time.Hour)
			}
			return time.Now()
		}
		c.Skew = func() (time.Duration, bool) { return 0, true }
	}, five[:3]...)
	n := g.leader()
	r := g.must(n, g.anchor(n, 1))
	astray.Store(n.conf.Self)
	ctx, cancel := context.WithTimeout(t.Context(), 2*wanTimeout)
	defer cancel()
	if _, err := n.Propose(ctx, g.anchor(n, 2)); err == nil {
		t.Error("an entry of tomorrow was decided")
	}
	astray.Store(ledger.NodeID(""))
	g.must(n, g.anchor(n, 3))
	g.settled(r.Event + 1)
}

func TestHistoryThatDiffers(t *testing.T) { virtual.Test(t, testHistoryThatDiffers) }

func testHistoryThatDiffers(t *testing.T) {
	g := start(t, nil, five...)
	n := g.nodes["AAA"]
	g.must(n, g.anchor(n, 1))
	g.settled(2)
	events, _ := n.Since(1, 1)
	rows := []struct {
		liars int
		want  bool
	}{{0, false}, {1, false}, {2, false}, {3, true}}
	for _, row := range rows {
		virtual.Step(t, fmt.Sprintf("%d of five differ", row.liars), func(t *testing.T) {
			for i, code := range five[1:] {
				said := [8]byte(events[0].Hash[:8])
				if i < row.liars {
					said[0] ^= 1
				}
				n.Compare(string(code), 2, said)
			}
			if s := n.Status(); s.Diverge != row.want || len(s.Odd) != row.liars {
				t.Errorf("diverged %v with odd peers %v, want %v and %d", s.Diverge, s.Odd, row.want, row.liars)
			}
			p := g.anchor(n, uint64(10+row.liars))
			if !row.want {
				g.must(n, p)
			} else if _, err := n.Propose(t.Context(), p); !errors.Is(err, replication.ErrDiverged) {
				t.Errorf("propose: %v", err)
			}
		})
	}
}

// All the relays are off as planned, so a voter behind NAT is away without a fault of its own.
func TestAVoterIsNotReplacedWhileItsRelaysAreOff(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testRelaysAreOff)
}

func testRelaysAreOff(t *testing.T) {
	var isNight atomic.Bool
	isNight.Store(true)
	g := start(t, func(c *replication.Config) {
		c.Timing.PromoteAfter, c.Timing.AwayAfter = time.Second, time.Minute
		c.Closed = func(code ledger.NodeID) bool { return code == "CCC" }
		c.Hours = func(code ledger.NodeID) (bool, bool) { return code == "EEE", code == "EEE" && isNight.Load() }
		c.Sites = func() map[ledger.NodeID]replication.Site {
			return map[ledger.NodeID]replication.Site{"EEE": {IsRelay: true}}
		}
	}, five[:3]...)
	g.close("CCC")
	n := g.leader()
	g.decided(n, ledger.Seat, ledger.FederationSubject(), func(a []ledger.Approval) ledger.Body { // or the score would prefer DDD
		return &ledger.SeatBody{Voters: five[:3], Approvals: a}
	})
	g.invite(n, "EEE")
	g.join(n, "DDD")
	virtual.Sleep(ledger.SeatCooldown + 5*time.Minute)
	if got := voters(g.leader()); !slices.Equal(got, five[:3]) {
		t.Errorf("at night the voters are %v", got)
	}
	isNight.Store(false)
	wait.For(t, "the replacement by day", func() bool { return slices.Contains(voters(g.leader()), "DDD") })
}
