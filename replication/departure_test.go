package replication_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
)

// departure is a command that takes a member out, as another member sees the ledger.
func (c *cluster) departure(seenAt, code ledger.NodeID, act ledger.Act) ledger.Proposal {
	c.t.Helper()
	subject := ledger.MemberSubject(code)
	switch act {
	case ledger.Leave:
		return c.command(seenAt, code, act, subject, &ledger.LeaveBody{})
	case ledger.Succeed:
		return c.command(seenAt, seenAt, act, subject, &ledger.SucceedBody{Successor: seenAt})
	default:
		return c.command(seenAt, seenAt, act, subject, &ledger.VerdictBody{})
	}
}

func (c *cluster) requireVoters(at ledger.NodeID, want ...ledger.NodeID) {
	c.t.Helper()
	slices.Sort(want)
	if !c.within(progressWithin, func() bool { return slices.Equal(c.at(at).Status().RaftVoters(), want) }) {
		c.t.Fatalf("Raft's voters at %s do not become %v\n%s", at, want, c.report())
	}
}

func (c *cluster) requireCommit(at ledger.NodeID) {
	c.t.Helper()
	c.must(at, c.anyCommand(at))
}

// newPair returns the leader and the follower of a federation from which the third voter has left.
func newPair(t *testing.T) (c *cluster, leader, follower ledger.NodeID) {
	t.Helper()
	c = newCluster(t, 3, nil, nil)
	leader = c.leader()
	others := c.others(leader)
	c.requireLevel(c.members)
	c.must(leader, c.departure(leader, others[1], ledger.Leave))
	c.switchOff(others[1])
	c.requireVoters(others[0], leader, others[0])
	c.requireLevel([]ledger.NodeID{leader, others[0]})
	return c, leader, others[0]
}

func TestTheLedgerOutlivesOneOfTwoVoters(t *testing.T) {
	t.Parallel()
	for _, act := range []ledger.Act{ledger.Leave, ledger.Succeed, ledger.Suspend, ledger.Revoke} {
		for role, isLeader := range map[string]bool{"leader": true, "follower": false} {
			virtual.Run(t, act.String()+" of the "+role, func(t *testing.T) {
				c, stays, goes := newPair(t)
				if isLeader {
					stays, goes = goes, stays
				}
				outlook := c.at(stays).OutlookWithout(goes, func(ledger.NodeID) bool { return true })
				if outlook.Stops || !outlook.NeedsMember {
					t.Errorf("the outlook is %+v", outlook)
				}
				c.must(stays, c.departure(stays, goes, act))
				c.switchOff(goes, stays)
				c.switchOn(stays)
				c.requireCommit(stays)
			})
		}
	}
}

func TestSuspendedVotersGetTheirVotesBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, nil, nil)
		c.must("AAA", c.departure("AAA", "BBB", ledger.Suspend))
		c.must("AAA", c.departure("AAA", "CCC", ledger.Suspend))
		c.requireVoters("AAA", "AAA")
		c.requireCommit("AAA")
		c.advanceClocks(ledger.SuspendedFor + time.Hour)
		c.requireVoters("AAA", c.members...)
		c.requireLevel(c.members)
	})
}

func TestOnlyALeaveOrMergerWaitsForASilentVoter(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, nil, nil)
		leader := c.leader()
		goes, silent := c.others(leader)[0], c.others(leader)[1]
		c.switchOff(silent)
		c.pass(time.Minute)
		outlook := c.at(leader).OutlookWithout(goes, func(code ledger.NodeID) bool { return code != silent })
		if !outlook.Stops || !slices.Equal(outlook.Silent, []ledger.NodeID{silent}) {
			t.Errorf("the outlook is %+v", outlook)
		}
		for _, act := range []ledger.Act{ledger.Leave, ledger.Succeed} {
			if result := c.submit(leader, c.departure(leader, goes, act)); result.Refused != ledger.StillNeeded {
				t.Fatalf("%v: the answer is %+v", act, result)
			}
		}
		c.must(leader, c.departure(leader, goes, ledger.Revoke))
		c.switchOn(silent)
		c.requireCommit(leader)
	})
}

func TestADepartureThatTheLedgerRefusesCostsNoVote(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c, leader, follower := newPair(t)
		subject, before := ledger.MemberSubject(follower), c.at(leader).Status()
		unsigned, err := c.fed.signAs(leader, ledger.Command{
			Act: ledger.Revoke, Subject: subject, Prev: c.memberAt(leader, follower).Docket, Body: &ledger.VerdictBody{},
		})
		c.require(err)
		if result := c.submit(leader, ledger.Proposal{Signed: unsigned}); result.Refused != ledger.TooFewOfficers {
			t.Fatalf("the answer is %+v", result)
		}
		if now := c.at(leader).Status().RaftVoters(); !slices.Equal(now, before.RaftVoters()) {
			t.Errorf("the voters are now %v", now)
		}
	})
}

// The leader stores its own demotion, which the other voter never gets. Its log is then the longest.
func TestALeaderThatLosesPowerDuringItsOwnDemotionStandsAgain(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c, goes, stays := newPair(t)
		c.cutsAtNextChange.Store(true)
		if _, err := c.tryAt(goes, c.departure(goes, goes, ledger.Leave), time.Second); !errors.Is(err, replication.ErrUnknown) {
			t.Fatalf("the leave ends with %v", err)
		}
		c.cutPower(goes)
		if own, other := c.logOf(goes).voters, c.logOf(stays).voters; len(own) != 1 || len(other) != 2 {
			t.Fatalf("this test shows nothing:\n%s", c.report())
		}
		c.mesh.set(string(goes), false)
		c.switchOn(goes)
		c.requireCommit(stays)
	})
}

// A voter ends its last handoff and leaves, and another gets its vote.
func TestAFollowerAcceptsTheVoterThatReplacesALeaver(t *testing.T) {
	t.Parallel()
	play := func(t *testing.T) *cluster {
		c := newCluster(t, 5, nil, nil)
		c.admit("AAA")
		referral := ledger.HandoffOf(randomID())
		offer := &ledger.OfferBody{Kind: ledger.Referral, To: "AAA", SealKey: ledger.KeyIDOf(founding("AAA").Seal), AnswerIn: 86400}
		c.decide("DDD", ledger.Offer, referral, offer)
		c.requireLevel(c.members)
		c.switchOff("EEE")
		c.decide("DDD", ledger.Withdraw, referral, &ledger.StepBody{})
		c.requireLevel(c.others("EEE"))
		c.must("AAA", c.departure("AAA", "DDD", ledger.Leave))
		c.switchOff("DDD")
		c.decide("AAA", ledger.Seat, ledger.FederationSubject(), &ledger.SeatBody{Voters: []ledger.NodeID{"FFF"}})
		c.requireVoters("FFF", "FFF")
		c.pass(2 * time.Minute) // the leader's next call to EEE then has all these entries in one batch
		return c
	}
	virtual.Run(t, "the voter that was off", func(t *testing.T) {
		c := play(t)
		c.switchOn("EEE")
		c.requireLevel(c.others("DDD"))
	})
	virtual.Run(t, "a newcomer", func(t *testing.T) {
		c := play(t)
		c.requireLevel([]ledger.NodeID{c.admit("FFF")})
	})
}

func TestAFollowerAcceptsALeaderWhoseSuspensionEndedWhileItWasOff(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, nil, nil)
		late := c.admit("AAA")
		c.must("AAA", c.departure("AAA", "BBB", ledger.Suspend))
		c.requireLevel(c.others("BBB"))
		c.switchOff(late)
		c.advanceClocks(ledger.SuspendedFor + time.Hour)
		c.requireVoters("BBB", "AAA", "BBB", "CCC")
		c.requireCommit("BBB")
		c.decide("BBB", ledger.Seat, ledger.FederationSubject(), &ledger.SeatBody{Voters: []ledger.NodeID{"BBB"}})
		c.requireVoters("BBB", "BBB")
		c.requireCommit("BBB")
		c.switchOff("AAA", "CCC")
		c.switchOn(late)
		c.requireLevel([]ledger.NodeID{"BBB", late})
	})
}

// The officers name a newcomer that has not started yet. The founder leads until the newcomer has the log.
func TestANewcomerAcceptsTheFormerVoterThatItReplaces(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil, nil)
		c.mesh.set("BBB", true)
		newcomer := c.admit("AAA")
		c.decide("AAA", ledger.Seat, ledger.FederationSubject(), &ledger.SeatBody{Voters: []ledger.NodeID{newcomer}})
		c.switchOff(newcomer)
		c.configure(newcomer, []ledger.NodeID{newcomer})
		c.mesh.set("BBB", false)
		c.switchOn(newcomer)
		c.requireVoters(newcomer, newcomer)
		c.requireCommit(newcomer)
	})
}
