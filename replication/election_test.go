package replication_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// The leader loses power. Of the two voters that are left, the one with the longer log would rather not lead.
func TestTheLongestLogLeadsAgainstItsPreference(t *testing.T) {
	t.Parallel()
	for reason, impair := range map[participation.Reason]func(*server){
		participation.ClockSkewed: func(s *server) { s.skew.Store(int64(-90 * time.Second)) },
		participation.Undialable:  func(s *server) { s.isUndialable.Store(true) },
	} {
		virtual.Run(t, string(reason), func(t *testing.T) {
			c := newCluster(t, 3, nil, nil)
			leader := c.leader()
			reluctant, behind := c.others(leader)[0], c.others(leader)[1]
			impair(c.servers[reluctant])
			c.pass(2 * time.Minute)
			if got := c.at(reluctant).Status().Reason; got != reason {
				t.Fatalf("its reason is %q", got)
			}
			c.switchOff(behind)
			c.requireCommit(leader)
			c.cutPower(leader)
			c.switchOn(behind)
			c.requireCommit(behind)
			if !c.within(progressWithin, func() bool { return c.at(behind).Status().Role == replication.Leader }) {
				t.Errorf("it keeps the lead, although the other voter now has the log\n%s", c.report())
			}
		})
	}
}

func TestTwoVotersThatWouldRatherNotLeadSeldomSwap(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, nil, nil)
		c.switchOff("CCC")
		c.servers["AAA"].skew.Store(int64(-90 * time.Second))
		c.servers["BBB"].isUndialable.Store(true)
		c.pass(30 * time.Minute)
		before := c.at("AAA").Status().Term
		c.pass(15 * time.Minute)
		if elections := c.at("AAA").Status().Term - before; elections > 4 {
			t.Errorf("after half an hour there are still %d elections in a quarter of an hour", elections)
		}
		c.requireCommit("AAA")
	})
}

// CCC is off while three voters grow to five, and the two other founders then lose power.
func TestAMajorityElectsAVoterThatOneOfThemHasNotHeardOf(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, nil, nil)
		c.admit("AAA")
		c.admit("AAA")
		c.requireLevel(c.members)
		c.switchOff("CCC")
		c.decide("AAA", ledger.Seat, ledger.FederationSubject(), &ledger.SeatBody{Voters: c.members})
		c.requireVoters("DDD", c.members...)
		c.requireVoters("EEE", c.members...)
		c.pass(time.Minute)
		c.cutPower("AAA")
		c.cutPower("BBB")
		c.switchOn("CCC")
		c.requireCommit("DDD")
	})
}

// The removed voter was cut off, so it still takes itself for one, and keeps standing.
func TestARemovedVoterDisturbsNoLeader(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 5, nil, nil)
		leader := c.leader()
		removed, voters := c.others(leader)[0], append(c.others(leader)[1:3], leader)
		slices.Sort(voters)
		c.mesh.set(string(removed), true)
		c.decide(leader, ledger.Seat, ledger.FederationSubject(), &ledger.SeatBody{Voters: voters})
		c.requireVoters(leader, voters...)
		before := c.at(leader).Status()
		for _, code := range c.members {
			c.mesh.refuseDials(code, removed, true) // so it never gets the new configuration
		}
		c.mesh.set(string(removed), false)
		c.pass(5 * time.Minute)
		if c.mesh.calls(removed, leader) == 0 || !c.at(removed).Status().RaftVoter {
			t.Fatalf("this test shows nothing:\n%s", c.report())
		}
		if now := c.at(leader).Status(); now.Role != replication.Leader || now.Term != before.Term {
			t.Errorf("the leader of term %d is now a %s in term %d", before.Term, now.Role, now.Term)
		}
	})
}

func TestALeaderWithASlowDiskMakesWayForQuickVoters(t *testing.T) {
	t.Parallel()
	for _, fsync := range []time.Duration{time.Second, 4 * time.Second} {
		virtual.Run(t, fsync.String(), func(t *testing.T) {
			c := newCluster(t, 5, nil, nil)
			slow := c.leader()
			other := c.others(slow)[0]
			c.servers[slow].fsync.Store(int64(fsync))
			c.pass(time.Minute) // the ledger is idle meanwhile
			if leader := c.at(other).Status().Leader; leader == "" || leader == slow {
				t.Fatalf("a minute after the fault began, %q leads\n%s", leader, c.report())
			}
			c.requireCommit(other)
			if got := c.at(slow).Status().Reason; got != participation.SlowDisk {
				t.Errorf("its reason is %q", got)
			}
			c.servers[slow].fsync.Store(0)
			if !c.within(progressWithin, func() bool { return c.at(slow).Status().Reason == "" }) {
				t.Error("its disk is quick again, and it may still not lead")
			}
		})
	}
}

func TestALeaderWithASlowDiskStaysUnlessAMajorityIsQuick(t *testing.T) {
	t.Parallel()
	for name, alsoSlow := range map[string]int{"all are slow": 2, "one other is quick": 1} {
		virtual.Run(t, name, func(t *testing.T) {
			c := newCluster(t, 3, nil, nil)
			leader := c.leader()
			term := c.at(leader).Status().Term
			for _, code := range append(c.others(leader)[:alsoSlow], leader) {
				c.servers[code].fsync.Store(int64(time.Second))
			}
			c.pass(5 * time.Minute)
			c.requireCommit(leader)
			if now := c.at(leader).Status(); now.Role != replication.Leader || now.Term != term {
				t.Errorf("the leader of term %d is now a %s in term %d", term, now.Role, now.Term)
			}
		})
	}
}

// The voter can dial the others, but takes no calls.
func TestAVoterThatIsOnlyBehindBlamesNoMember(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, nil, nil)
		leader := c.leader()
		behind := c.others(leader)[0]
		c.switchOff(behind)
		c.requireCommit(leader)
		c.requireCommit(leader)
		for _, code := range c.members {
			c.mesh.refuseDials(code, behind, true)
		}
		c.switchOn(behind)
		blames := func() bool { return c.at(behind).Status().Ahead != "" }
		if c.within(5*time.Minute, blames) {
			t.Errorf("it blames %s", c.at(behind).Status().Ahead)
		}
		if got := c.at(behind).Status().Reason; got != participation.Outdated {
			t.Errorf("this test shows nothing, because its reason is %q", got)
		}
	})
}
