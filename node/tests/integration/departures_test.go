package integration_test

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// departures are the ways in which a member stops voting. The other balai brings the officers' decision to the ledger.
var departures = map[string]func(c *nodetest.Cluster, goes, other *nodetest.Balai){
	"leaves": func(c *nodetest.Cluster, goes, _ *nodetest.Balai) {
		if err := tryLeave(goes); err != nil {
			c.T.Fatalf("%s leaves: %v", goes.Code, err)
		}
	},
	"is merged":    func(c *nodetest.Cluster, goes, other *nodetest.Balai) { c.Merge(goes, other) },
	"is revoked":   func(c *nodetest.Cluster, goes, other *nodetest.Balai) { c.Decide(other, "revoke", goes.Code) },
	"is suspended": func(c *nodetest.Cluster, goes, other *nodetest.Balai) { c.Decide(other, "suspend", goes.Code) },
}

func tryLeave(b *nodetest.Balai) error {
	b.SignInAgain("admin", "read", "node", "stepup")
	return b.Do("admin", http.MethodPost, "/membership/leave", map[string]any{"code": b.Code}, nil)
}

// leaderAndFollowers is for a federation whose nodes all run.
func leaderAndFollowers(c *nodetest.Cluster) (leader *nodetest.Balai, followers []*nodetest.Balai) {
	leader = c.Leader()
	return leader, slices.DeleteFunc(slices.Clone(c.Balai), func(b *nodetest.Balai) bool { return b == leader })
}

// startTwoVoters lets one of three voters leave.
func startTwoVoters(t *testing.T) (c *nodetest.Cluster, leader, follower *nodetest.Balai) {
	c = nodetest.Start(t, nil)
	leader, followers := leaderAndFollowers(c)
	departures["leaves"](c, followers[1], leader)
	followers[1].Stop()
	awaitVoterCount(c, leader, 2, 2)
	awaitVoterCount(c, followers[0], 2, 2)
	return c, leader, followers[0]
}

func awaitVoterCount(c *nodetest.Cluster, b *nodetest.Balai, voters, reachable int) {
	c.T.Helper()
	c.WaitFor("the count of voters at "+b.Code, func() bool {
		s, err := b.Status()
		return err == nil && s.Raft.Voters == voters && s.Raft.Reachable == reachable
	})
}

// awaitCommit makes an invitation, which is an event of the ledger.
func awaitCommit(c *nodetest.Cluster, b *nodetest.Balai) {
	c.T.Helper()
	c.WaitFor(b.Code+" to commit", func() bool {
		return b.Do("admin", http.MethodPost, "/invitations", map[string]any{"code": "KDR"}, nil) == nil
	})
}

func previewOf(b *nodetest.Balai, act, code string) (m membership.Motion) {
	b.Must("admin", http.MethodPost, "/motions", membership.Matter{Act: act, Code: domain.BalaiCode(code)}, &m)
	return m
}

func realmOf(b *nodetest.Balai) (r membership.Realm) {
	b.Must("admin", http.MethodGet, "/federation", nil, &r)
	return r
}

func TestTheLedgerGoesOnWhenOneOfTwoVotersGoes(t *testing.T) {
	for how, depart := range departures {
		for _, role := range []string{"leader", "follower"} {
			virtual.Run(t, "the "+role+" "+how, func(t *testing.T) {
				if how != "leaves" || role != "leader" {
					long.Test(t)
				}
				c, goes, stays := startTwoVoters(t)
				if role == "follower" {
					goes, stays = stays, goes
				}
				depart(c, goes, stays)
				goes.Stop()
				awaitVoterCount(c, stays, 1, 1)
				awaitCommit(c, stays)
				if m := stays.Member(goes.Code); m.Standing == "active" {
					t.Errorf("%s is still active", goes.Code)
				}
				c.Check()
			})
		}
	}
}

func TestTheLedgerGoesOnAfterTwoOfThreeVotersAreSuspended(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil)
		leader, followers := leaderAndFollowers(c)
		last := followers[0]
		c.Decide(last, "suspend", followers[1].Code)
		awaitVoterCount(c, last, 2, 2)
		c.Decide(last, "suspend", leader.Code)
		awaitVoterCount(c, last, 1, 1)
		awaitCommit(c, last)
		realm := realmOf(last)
		if len(realm.Voters) != 3 || !slices.Equal(realm.Counted, []domain.BalaiCode{domain.BalaiCode(last.Code)}) {
			t.Errorf("the voters are %v, and %v are counted", realm.Voters, realm.Counted)
		}
		if want := (membership.Quorum{Voters: 1, Needed: 1, Heard: 1}); realm.Quorum != want {
			t.Errorf("the quorum is %+v", realm.Quorum)
		}
		if err := tryLeave(last); !refusedWith(err, http.StatusConflict, "only voter", "serasi voters") {
			t.Errorf("the last voter leaves: %v", err)
		}
		if m := previewOf(last, "revoke", last.Code); !strings.Contains(m.Warning(), "too few voters are left") {
			t.Errorf("revoking the last voter has the warning %q", m.Warning())
		}

		for _, b := range c.Balai {
			b.SetClock(73 * time.Hour)
			b.RenewTokens()
		}
		last.ConfirmTime() // it is the only voter, and its clock has jumped
		awaitCommit(c, last)
		awaitVoterCount(c, last, 3, 3)
		c.Check()
	})
}

func refusedWith(err error, status int, words ...string) bool {
	problem, isProblem := errors.AsType[*nodetest.Problem](err)
	if !isProblem || problem.Status != status {
		return false
	}
	return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(err.Error(), w) })
}

// startWithOneVoterOff returns once both other voters miss it.
func startWithOneVoterOff(t *testing.T) (c *nodetest.Cluster, leader, follower, off *nodetest.Balai) {
	c = nodetest.Start(t, nil)
	leader, followers := leaderAndFollowers(c)
	followers[1].Stop()
	awaitVoterCount(c, leader, 3, 2)
	awaitVoterCount(c, followers[0], 3, 2)
	return c, leader, followers[0], followers[1]
}

func TestALeaveOrMergerIsRefusedWhileTheOthersAreNoMajority(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c, leader, goes, off := startWithOneVoterOff(t)
		own, err := goes.As("admin").Membership(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(own.Stays, []string{"majority"}) || !slices.Equal(own.Silent, []string{off.Code}) {
			t.Errorf("it stays for %v, and misses %v", own.Stays, own.Silent)
		}
		advice := []string{"have " + off.Code + " switched on", "serasi voters"}
		if err := tryLeave(goes); !refusedWith(err, http.StatusServiceUnavailable, advice...) {
			t.Errorf("the leave: %v", err)
		}
		terms := &membership.MotionTerms{Successor: domain.BalaiCode(leader.Code)}
		merger := membership.Matter{Act: "succeed", Code: domain.BalaiCode(goes.Code), Terms: terms}
		if err := leader.Do("admin", http.MethodPost, "/motions", merger, nil); !refusedWith(err, http.StatusServiceUnavailable, advice...) {
			t.Errorf("the merger: %v", err)
		}

		off.Start()
		awaitVoterCount(c, goes, 3, 3)
		off.WaitLevel()
		// A follower learns who follows the ledger from the leader's statement, which may still be from the outage.
		c.WaitFor("the leave to be accepted", func() bool {
			err := tryLeave(goes)
			if err != nil && !refusedWith(err, http.StatusServiceUnavailable, advice...) {
				t.Fatalf("the leave after the voter's return: %v", err)
			}
			return err == nil
		})
		goes.Stop()
		awaitCommit(c, off)
		c.Check()
	})
}

// The node's own check goes by Health, which takes half a minute to miss a voter. The leader notices sooner.
func TestTheLeaderRefusesALeaveJustAfterAVoterWentOff(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil)
		leader, followers := leaderAndFollowers(c)
		c.Silence(followers[1].Code)
		virtual.Sleep(15 * time.Second)
		if err := tryLeave(followers[0]); !refusedWith(err, http.StatusConflict, "no majority", "have all voters switched on") {
			t.Errorf("the leave: %v", err)
		}
		awaitCommit(c, leader)
		c.Heal(followers[1].Code)
		c.Check()
	})
}

func TestASanctionThatStopsTheLedgerIsAnnouncedAndRecovered(t *testing.T) {
	for _, act := range membership.Sanctions {
		virtual.Run(t, act, func(t *testing.T) {
			c, leader, barred, lost := startWithOneVoterOff(t)
			if m := previewOf(leader, act, lost.Code); m.Effect.Risk != "" {
				t.Errorf("the voter that is off has the risk %q", m.Effect.Risk)
			}
			m := previewOf(leader, act, barred.Code)
			if m.Effect.Risk != membership.RiskStops || !strings.Contains(m.Warning(), "Have "+lost.Code+" switched on") {
				t.Errorf("the preview has the effect %+v", *m.Effect)
			}
			if page := adminPage(t, leader, "/anggota/"+barred.Code+"?putusan="+act); !strings.Contains(page, "jalankan serasi restore") {
				t.Error("the page does not lead to a recovery")
			}

			c.Decide(leader, act, barred.Code)
			c.WaitFor("the majority to be lost", func() bool { return leader.Checkup().Has("quorum.lost") })
			checkOneOfThreeVoters(t, c, leader)
			if m := previewOf(leader, "revoke", lost.Code); m.Effect.Risk != membership.RiskNoMajority {
				t.Errorf("without a majority the risk is %q", m.Effect.Risk)
			}

			barred.Stop()
			leader.Stop()
			leader.Recover()
			leader.Start()
			awaitCommit(c, leader)
			c.Check()
		})
	}
}

// The warning and the manual name these two ways beside a recovery.
func TestALedgerThatASuspensionStoppedGoesOnWithoutARecovery(t *testing.T) {
	stop := func(t *testing.T) (c *nodetest.Cluster, leader, suspended, off *nodetest.Balai) {
		c, leader, suspended, off = startWithOneVoterOff(t)
		c.Decide(leader, "suspend", suspended.Code)
		c.WaitFor("the majority to be lost", func() bool { return leader.Checkup().Has("quorum.lost") })
		return c, leader, suspended, off
	}
	virtual.Run(t, "the missing voter is switched on", func(t *testing.T) {
		c, leader, suspended, off := stop(t)
		off.Start()
		awaitCommit(c, leader)
		awaitVoterCount(c, leader, 2, 2)
		suspended.Stop()
		c.Check()
	})
	virtual.Run(t, "the suspension ends", func(t *testing.T) {
		c, leader, suspended, _ := stop(t)
		for _, b := range []*nodetest.Balai{leader, suspended} {
			b.SetClock(73 * time.Hour)
			b.RenewTokens()
		}
		awaitCommit(c, leader)
		awaitVoterCount(c, leader, 3, 2)
		c.Check()
	})
}

// checkOneOfThreeVoters wants the same count wherever it is shown.
func checkOneOfThreeVoters(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai) {
	t.Helper()
	awaitVoterCount(c, b, 3, 1)
	if status(t, b).Raft.Quorum {
		t.Error("the status shows a majority")
	}
	if g := b.Checkup().Group; g.Voters != 3 || g.Reachable != 1 {
		t.Errorf("Health counts %d of %d voters", g.Reachable, g.Voters)
	}
	if q := realmOf(b).Quorum; q != (membership.Quorum{Voters: 3, Needed: 2, Heard: 1}) {
		t.Errorf("the federation's quorum is %+v", q)
	}
	metrics := string(b.Metrics())
	for _, want := range []string{"serasi_raft_voters 3\n", "serasi_raft_quorum 0\n"} {
		if !strings.Contains(metrics, want) {
			t.Errorf("the metrics lack %q", want)
		}
	}
}

func TestThePreviewSaysThatOneOfTwoVotersMustTakePart(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c, leader, other := startTwoVoters(t)
		var invitation struct{ Text string }
		leader.Must("admin", http.MethodPost, "/invitations", map[string]string{"code": other.Code}, &invitation)
		replacement := nodetest.Admin{Balai: other}.Config()
		replacement.Dir, replacement.Listen = t.TempDir(), nodetest.FreePort(t)
		if _, err := member.Join(t.Context(), replacement, "WIB", invitation.Text); err != nil {
			t.Fatal(err)
		}
		for _, act := range []string{"suspend", "revoke", "activate"} {
			m := previewOf(leader, act, other.Code)
			if m.Effect.Risk != membership.RiskNeedsMember || !strings.Contains(m.Warning(), "node of "+other.Code+" takes part") {
				t.Errorf("%s has the effect %+v", act, *m.Effect)
			}
			if m.Effect.Before.Voters != 2 || m.Effect.After.Voters != 1 || m.Need != realmOf(leader).K {
				t.Errorf("%s needs %d officers, and has the effect %+v", act, m.Need, *m.Effect)
			}
		}
		c.Check()
	})
}

// Raft elects only the longest log, so the skewed voter must lead although it would rather not.
func TestAVoterWithASkewedClockLeadsIfNoOtherCan(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil)
		leader, followers := leaderAndFollowers(c)
		skewed, behind := followers[0], followers[1]
		skewed.SetClock(-90 * time.Second)
		c.WaitFor("the wrong clock to be found", func() bool { return skewed.Checkup().Has("clock.off") })
		behind.Stop()
		awaitCommit(c, leader)
		c.Kill(leader.Code)
		behind.Start()
		virtual.Sleep(time.Minute) // it first gives the others six election time-outs
		awaitCommit(c, behind)
		c.WaitFor("the wrong clock to be still reported", func() bool { return skewed.Checkup().Has("clock.off") })
		skewed.SetClock(0)
		leader.Start()
		c.Check()
	})
}

func TestTwoSlowClocksOfFourStopNothingAndAreReported(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "BKS", "GWA", "BTR")
		leader, followers := leaderAndFollowers(c)
		c.Decide(leader, "revoke", followers[3].Code)
		followers[3].Stop()
		awaitVoterCount(c, leader, 4, 4)
		for _, b := range followers[:2] {
			b.SetClock(-3 * time.Minute)
		}
		virtual.Sleep(6 * time.Minute) // a clock that was set back shows only in the next heartbeat
		for _, b := range []*nodetest.Balai{leader, followers[0]} {
			c.WaitFor("the clocks to be compared at "+b.Code, func() bool { return b.Checkup().Has("clock.apart") })
			if b.Checkup().Has("clock.off") {
				t.Errorf("%s takes its own clock for wrong", b.Code)
			}
			awaitCommit(c, b)
		}
		for _, b := range followers[:2] {
			b.SetClock(0)
		}
		c.Check()
	})
}

func TestAVoterThatIsOnlyBehindIsNotToldToRecover(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.NoCarry = true })
		leader, followers := leaderAndFollowers(c)
		behind := followers[1]
		behind.Stop()
		offer := leader.Offer(leader.Open("Paimin", nil).ID, followers[0].Code, nil)
		followers[0].WaitStage(offer.ID, "offered")
		behind.Adjust(func(cfg *datadir.Config) { cfg.RefuseDials = true })
		behind.Start()
		for range 60 { // five minutes, in which every check of the ledger has its say
			virtual.Sleep(5 * time.Second)
			if found := behind.Checkup(); found.Has("ledger.outdated") || found.NoMajority != "" || found.Group.Ahead != "" {
				t.Fatalf("it is led to a recovery: %q, %+v", found.NoMajority, found.Findings)
			}
		}
		if !behind.Checkup().Has("address.lost") {
			t.Error("it is not told that nobody can dial it")
		}
		behind.Stop()
		behind.Adjust(func(cfg *datadir.Config) { cfg.RefuseDials = false })
		behind.Start()
		c.Check()
	})
}
