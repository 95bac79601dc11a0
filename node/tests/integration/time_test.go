package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

const farAhead = 400 * 24 * time.Hour

func tellsAtOnce(cfg *datadir.Config) { cfg.Tuning.Patience = time.Millisecond }

func tells(c *nodetest.Cluster, b *nodetest.Balai, code string, want bool) {
	c.T.Helper()
	c.WaitFor(b.Code+" to change its word on "+code, func() bool { return slices.Contains(b.Checkup().Codes(), code) == want })
}

func tryInvite(b *nodetest.Balai, code string) error {
	return b.Do("admin", http.MethodPost, "/invitations", map[string]any{"code": code}, nil)
}

// Two of three voters start, and the clock of the one that leads runs away. The other takes
// over, and work goes on at the right time.
func TestOneClockOfTwoMovesNothing(t *testing.T) { virtual.Test(t, testOneClockOfTwoMovesNothing) }

func testOneClockOfTwoMovesNothing(t *testing.T) {
	c := nodetest.Start(t, tellsAtOnce, "SRK", "MGL", "GWA")
	c.Kill("SRK", "MGL", "GWA")
	wrong, right := c.Of("SRK"), c.Of("MGL")
	wrong.Start()
	right.Start()
	if c.Leader().Code == right.Code {
		wrong, right = right, wrong
	}
	wrong.SetClock(farAhead)
	tells(c, right, "clock.apart", true)
	c.WaitFor("an invitation", func() bool { return tryInvite(right, "BKS") == nil })
	if at := right.LedgerTime(); at.AheadSeconds > 0 {
		t.Fatalf("the ledger's time is %v", at.Ledger)
	}
	wrong.SetClock(0)
	tells(c, right, "clock.apart", false)
	c.Of("GWA").Start()
	c.Check()
}

func TestTheOnlyVoterAfterALongWeekend(t *testing.T) {
	virtual.Test(t, testTheOnlyVoterAfterALongWeekend)
}

func testTheOnlyVoterAfterALongWeekend(t *testing.T) {
	const weekend = 64 * time.Hour
	c := nodetest.Start(t, tellsAtOnce, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	srk.Stop()
	srk.SetClock(weekend)
	mgl.SetClock(weekend)
	srk.Start()
	tells(c, srk, "time.unconfirmed", true)
	if !strings.Contains(firstPage(t, srk), `href="/konsensus/waktu"`) || !strings.Contains(adminPage(t, srk, "/konsensus/waktu"), "Ya, tanggalnya benar") {
		t.Error("the pages do not ask")
	}
	out, in := srk.Offer(srk.Open("Paimin", nil).ID, "MGL", nil), mgl.Offer(mgl.Open("Suparmi", nil).ID, "SRK", nil)
	c.WaitFor("the reason", func() bool {
		err := tryInvite(srk, "BKS")
		return err != nil && strings.Contains(err.Error(), "serasi time confirm")
	})
	refused(t, srk.Do("admin", http.MethodPost, "/ledger/time/confirm", map[string]any{"now": time.Now()}, nil), http.StatusUnprocessableEntity, "now")
	if at := srk.LedgerTime(); time.Until(at.Ledger) > time.Hour {
		t.Fatalf("nobody has answered, and the ledger's time is %v", at.Ledger)
	}
	srk.ConfirmTime()
	mgl.WaitStage(out.ID, "offered")
	srk.WaitStage(in.ID, "offered")
	tells(c, srk, "time.unconfirmed", false)
	c.Check()
}

func TestOfficersSetTheTimeBack(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testOfficersSetTheTimeBack)
}

func testOfficersSetTheTimeBack(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		tellsAtOnce(cfg)
		cfg.Tuning.LedgerVersion = 2 // which cannot set the time back
	}, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	setBack := membership.Matter{Act: membership.SetBack}
	refused(t, srk.Do("admin", http.MethodPost, "/motions", setBack, nil), http.StatusConflict, "")
	before := srk.Offer(srk.Open("Paimin", nil).ID, "MGL", map[string]any{"answerIn": 86400})
	mgl.WaitStage(before.ID, "offered")
	const leap = 20 * 24 * time.Hour // the tokens of the test outlive it
	for _, b := range c.Balai {
		b.SetClock(leap)
	}
	for _, b := range c.Balai {
		c.WaitFor("the leap", func() bool { return time.Until(b.LedgerTime().Ledger) > leap/2 })
	}
	for _, b := range c.Balai {
		b.SetClock(0)
	}
	mgl.WaitStage(before.ID, "expired")
	tells(c, mgl, "time.stuck", true)
	var answer error
	c.WaitFor("an answer of the ledger", func() bool { // a leap of the clocks can cause an election
		answer = tryInvite(srk, "BKS")
		return !client.IsStatus(answer, http.StatusServiceUnavailable)
	})
	refused(t, answer, http.StatusUnprocessableEntity, "")
	refused(t, srk.Do("admin", http.MethodPost, "/motions", setBack, nil), http.StatusConflict, "")
	during := srk.Offer(srk.Open("Suparmi", nil).ID, "MGL", map[string]any{"answerIn": 86400})
	mgl.WaitStage(during.ID, "offered")

	c.DecideMatter(srk, membership.Matter{Act: "switch", Terms: &membership.MotionTerms{Version: 3}})
	tells(c, mgl, "time.ahead", true)
	if !strings.Contains(adminPage(t, mgl, "/konsensus/waktu"), "serasi officer sign set-back.json") {
		t.Error("the page does not say how to sign")
	}
	c.DecideMatter(mgl, setBack)
	for _, b := range []*nodetest.Balai{srk, mgl} {
		tells(c, b, "time.ahead", false)
		c.WaitFor("a deadline of tomorrow", func() bool { return time.Until(b.Handoff(during.ID).Deadline) < 25*time.Hour })
		if h := b.Handoff(before.ID); h.Stage != "expired" || time.Until(h.Ended) > time.Hour {
			t.Errorf("at %s the offer that the leap ended is %s since %v", b.Code, h.Stage, h.Ended)
		}
	}
	c.Join("BKS").WaitLevel() // through a history that has stamps of the future
	c.Check()
}

// A key is replaced for its age when the ledger agrees that it is old, and not on the word of one clock.
func TestAKeyIsReplacedAfterAYear(t *testing.T) { virtual.Test(t, testAKeyIsReplacedAfterAYear) }

func testAKeyIsReplacedAfterAYear(t *testing.T) {
	c := nodetest.Start(t, tellsAtOnce, "SRK")
	srk := c.Of("SRK")
	srk.Stop()
	srk.SetClock(farAhead)
	srk.Start()
	tells(c, srk, "time.unconfirmed", true)
	admin := srk.SignIn("admin") // its token has expired
	replaced := func() bool {
		events, _ := admin.LedgerEvents(t.Context(), client.LedgerEventsQuery{})
		return slices.ContainsFunc(events.Items, func(e client.Event) bool { return e.Act == "rotate" })
	}
	if replaced() {
		t.Fatal("the key was replaced before anybody confirmed the time")
	}
	if _, err := admin.ConfirmTime(t.Context(), client.ConfirmTimeInput{Now: time.Now().Add(farAhead)}); err != nil {
		t.Fatal(err)
	}
	c.WaitFor("the node to open again", func() bool { return c.Revive() > 0 })
	c.WaitFor("the new key", replaced)
}
