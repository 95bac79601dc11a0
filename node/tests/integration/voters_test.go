package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func declareEarlyHours(all ...*nodetest.Balai) {
	for _, b := range all {
		b.Must("admin", http.MethodPut, "/node/plan/hours", earlyHours, nil)
	}
}

// moveClocks ends the hour in which the ledger allows no exchange of voters.
func moveClocks(c *nodetest.Cluster, ahead time.Duration) {
	for _, b := range c.Balai {
		b.SetClock(ahead)
	}
}

func votersAt(b *nodetest.Balai) string {
	return domain.JoinCodes(slices.Sorted(slices.Values(watchAt(b).Voters())))
}

func awaitVoters(c *nodetest.Cluster, at *nodetest.Balai, want string) {
	c.T.Helper()
	c.WaitFor("the voters "+want, func() bool {
		s, err := at.Status()
		return err == nil && s.Raft.Leader != "" && s.Raft.Voters == 1+strings.Count(want, ",") && votersAt(at) == want
	})
}

// voterChanges returns the reasons in the history, the newest first.
func voterChanges(at *nodetest.Balai) (reasons []string) {
	var page domain.Page[health.HealthEvent]
	at.Must("admin", http.MethodGet, "/watch/events", nil, &page)
	for _, e := range page.Items {
		if e.Kind == health.EventVoters {
			reasons = append(reasons, e.In(domain.English).Reason)
		}
	}
	return reasons
}

// expectNoChange gives the leader many rounds.
func expectNoChange(t *testing.T, at *nodetest.Balai, d time.Duration) {
	t.Helper()
	before := voterChanges(at)
	virtual.Sleep(d)
	if after := voterChanges(at); !slices.Equal(before, after) {
		t.Fatalf("the voters have changed: %q", after)
	}
}

func adviceOnVoters(at *nodetest.Balai) health.Finding {
	a, _ := domain.First(at.Checkup().Reminders, func(a health.Finding) bool { return strings.HasPrefix(a.Code, "voters.") })
	return a
}

func nameVoters(c *nodetest.Cluster, through *nodetest.Balai, voters ...domain.BalaiCode) {
	c.DecideMatter(through, membership.Matter{Act: "seat", Terms: &membership.MotionTerms{Voters: voters}})
}

func TestTwoBalaiThatStayOnCanTransferAtNight(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testTwoThatStayOn)
}

func testTwoThatStayOn(t *testing.T) {
	c := nodetest.StartWithSeats(t, 5, nil, "TMG", "KPG", "PLU", "MND", "SRK")
	tmg, kpg, others := c.Of("TMG"), c.Of("KPG"), []*nodetest.Balai{c.Of("PLU"), c.Of("MND"), c.Of("SRK")}
	activateFewerVoters(c, tmg)
	declareEarlyHours(others...)
	moveClocks(c, 2*time.Hour)
	c.WaitFor("the advice", func() bool { return adviceOnVoters(tmg).Code == "voters.hours" })
	expectNoChange(t, tmg, time.Minute)

	evidence := adviceOnVoters(tmg).Evidence
	fewer, _, _ := strings.Cut(evidence, ";")
	var advised []domain.BalaiCode
	for _, b := range c.Balai {
		if strings.Contains(fewer, b.Code) {
			advised = append(advised, domain.BalaiCode(b.Code))
		}
	}
	nameVoters(c, tmg, advised...)
	awaitVoters(c, tmg, domain.JoinCodes(slices.Sorted(slices.Values(advised))))
	c.WaitFor("the advice and the pauses to end", func() bool { return adviceOnVoters(tmg).Code == "" && len(watchAt(tmg).Pauses) == 0 })
	if last := voterChanges(tmg)[0]; !strings.Contains(last, "officers") || !strings.HasSuffix(last, "1 of them may fail") {
		t.Errorf("the history says %q", last)
	}
	for _, b := range others {
		b.Stop()
	}
	given(c, tmg, kpg, tmg.Open("Paimin", nil).ID)
	for _, b := range others {
		b.Start()
	}
	c.Check()
}

// activateFewerVoters puts the version in force whose rules would let a leader take two votes away.
func activateFewerVoters(c *nodetest.Cluster, through *nodetest.Balai) {
	var realm membership.Realm
	through.Must("admin", http.MethodGet, "/federation", nil, &realm)
	if realm.Version < 5 {
		c.DecideMatter(through, membership.Matter{Act: "switch", Terms: &membership.MotionTerms{Version: 5}})
	}
}

func TestThreeVotersGrowOnceTheyGainNothing(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testThreeVotersGrow)
}

func testThreeVotersGrow(t *testing.T) {
	c := nodetest.StartWithSeats(t, 3, nil, "TMG", "KPG", "PLU", "MND", "SRK")
	tmg := c.Of("TMG")
	activateFewerVoters(c, tmg)
	declareEarlyHours(c.Of("PLU"), c.Of("MND"), c.Of("SRK"))
	c.WaitFor("all to know the hours", func() bool {
		return !slices.ContainsFunc(c.Balai, func(at *nodetest.Balai) bool {
			return len(slices.DeleteFunc(watchAt(at).Balais, func(b health.MemberHealth) bool { return !b.Plan.IsPartTime() })) < 3
		})
	})
	c.DecideMatter(tmg, membership.Matter{Act: "council", Terms: &membership.MotionTerms{Seats: 5}})
	c.WaitFor("the question to the officers", func() bool { return adviceOnVoters(tmg).Code == "voters.few" })
	expectNoChange(t, tmg, time.Minute)

	declareEarlyHours(tmg, c.Of("KPG"))
	awaitVoters(c, tmg, "KPG, MND, PLU, SRK, TMG")
	moveClocks(c, 2*time.Hour)
	expectNoChange(t, tmg, time.Minute)
	if last := voterChanges(tmg)[0]; !strings.HasSuffix(last, "2 of them may fail") || adviceOnVoters(tmg).Code != "" {
		t.Errorf("the history says %q, and the advice is %+v", last, adviceOnVoters(tmg))
	}
	c.Check()
}

func TestTheOfficersChoiceSurvivesACouncilAndARestore(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testChoiceSurvives)
}

func testChoiceSurvives(t *testing.T) {
	c := nodetest.StartWithSeats(t, 5, nodetest.WithBackupPeers, "TMG", "KPG", "PLU", "MND", "SRK")
	tmg, plu := c.Of("TMG"), c.Of("PLU")
	key := plu.Backup()
	declareEarlyHours(plu) // so the score would prefer another
	plu.WaitKept()
	nameVoters(c, tmg, "KPG", "PLU", "TMG")
	awaitVoters(c, tmg, "KPG, PLU, TMG")
	c.DecideMatter(tmg, membership.Matter{Act: "council", Terms: &membership.MotionTerms{Seats: 5}})
	moveClocks(c, 2*time.Hour)
	expectNoChange(t, tmg, time.Minute)

	plu.Stop()
	if _, err := plu.ComeBack(nodetest.Comeback{Key: key, Inviter: tmg, Kept: c.Mark()}); err != nil {
		t.Fatal(err)
	}
	plu.Start()
	plu.WaitLevel()
	moveClocks(c, 4*time.Hour)
	awaitVoters(c, tmg, "KPG, PLU, TMG")
	c.WaitFor("the restore in the history", func() bool {
		return slices.ContainsFunc(voterChanges(tmg), func(reason string) bool { return strings.Contains(reason, "KPG, TMG, and 0 of them") })
	})
	c.Check()
}

func TestVotesSpreadOverIslands(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testVotesSpread)
}

func testVotesSpread(t *testing.T) {
	c := nodetest.StartWithSeats(t, 3, nil, "TMG", "SRK", "KPG", "PLU") // the first two are on Java
	moveClocks(c, 2*time.Hour)
	kpg := c.Of("KPG")
	c.WaitFor("a vote for Sulawesi", func() bool {
		voters := votersAt(kpg)
		return voters == "KPG, PLU, TMG" || voters == "KPG, PLU, SRK"
	})
	moveClocks(c, 4*time.Hour)
	expectNoChange(t, kpg, time.Minute)
	c.Check()
}

// A voter behind NAT has the longest hours, but one that can be dialled is free.
func TestHoursAndRoutersDoNotUndoEachOther(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testHoursAndRouters)
}

func testHoursAndRouters(t *testing.T) {
	c := nodetest.StartWithSeats(t, 3, func(cfg *datadir.Config) {
		behindRouters("GWA")(cfg)
		cfg.Tuning.SwapAfter = 30 * time.Second
	}, "SRK", "MGL", "GWA", "BTR")
	srk, long := c.Of("SRK"), earlyHours
	long.Until = "22:00"
	declareEarlyHours(c.Of("MGL"), c.Of("BTR"))
	c.Of("GWA").Must("admin", http.MethodPut, "/node/plan/hours", long, nil)
	virtual.Sleep(time.Minute)
	for _, hours := range []time.Duration{2, 4} {
		moveClocks(c, hours*time.Hour)
		expectNoChange(t, srk, time.Minute)
	}
	awaitVoters(c, srk, "GWA, MGL, SRK")
	c.Check()
}
