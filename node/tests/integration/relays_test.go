package integration_test

import (
	"errors"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// behindRouters makes some balai hang up on whoever dials them.
func behindRouters(codes ...string) func(*datadir.Config) {
	return func(cfg *datadir.Config) { cfg.RefuseDials = slices.Contains(codes, filepath.Base(cfg.Dir)) }
}

// handOver brings a case from one balai to another, and returns its id there.
func handOver(from, to *nodetest.Balai, id domain.CaseID) domain.CaseID {
	h := from.Offer(id, to.Code, nil)
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", nil)
	to.WaitPacket(h.ID)
	to.Act(h.ID, "receive", nil)
	from.WaitStage(h.ID, "received")
	to.WaitStage(h.ID, "received")
	return to.Handoff(h.ID).Case
}

func waitCarriedBy(c *nodetest.Cluster, seenAt *nodetest.Balai, code string, relays ...domain.BalaiCode) {
	c.T.Helper()
	c.WaitFor(code+" to have its carriers", func() bool {
		m := seenAt.Member(code)
		return m.Carried == (len(relays) > 0) && slices.Equal(m.Relays, relays)
	})
}

// Two balai that nobody can dial join, the second by the invitation of the first, hand a case over
// both ways and pass a request. The one that can be dialled keeps the lead.
func TestTwoBalaiThatNobodyCanDial(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testTwoBalaiThatNobodyCanDial)
}

func testTwoBalaiThatNobodyCanDial(t *testing.T) {
	c := nodetest.Start(t, behindRouters("MGL", "GWA"), "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	waitCarriedBy(c, mgl, "MGL", "SRK")
	gwa := c.JoinThrough(mgl, "GWA")
	if mgl.Way != "carried" || gwa.Way != "carried" {
		t.Errorf("join said %q and %q", mgl.Way, gwa.Way)
	}
	waitCarriedBy(c, mgl, "GWA", "SRK")

	handOver(gwa, mgl, handOver(mgl, gwa, mgl.Open("Paimin", nil).ID))

	asked, err := mgl.As("head").TakeDownPublicRequest(t.Context(), client.Submission{Need: "kursi roda"})
	if err == nil {
		_, err = mgl.As("head").PassPublicRequest(t.Context(), asked.ID, 1, client.RequestPassing{To: "GWA"})
	}
	if err != nil {
		t.Fatal(err)
	}
	c.WaitFor("the request to arrive", func() bool {
		page, _ := gwa.As("head").ListPublicRequests(t.Context(), client.ListPublicRequestsQuery{})
		return len(page.Items) == 1 && page.Items[0].From == "MGL"
	})
	c.WaitFor("the lead to be where it can be dialled", func() bool { return c.Leader() == srk })
	c.Check()
}

// A leader that loses its way in finds that out, is carried, gives up the lead and then its seat,
// takes another relay when one dies, and is dialled directly again when that is possible.
func TestALeaderLosesItsWayIn(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testALeaderLosesItsWayIn)
}

func testALeaderLosesItsWayIn(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.NoCases = filepath.Base(cfg.Dir) == "BTR"
	}, "SRK", "MGL", "GWA", "BTR")
	shut := c.Leader()
	rest := slices.DeleteFunc(slices.Clone(c.Balai), func(b *nodetest.Balai) bool { return b == shut })
	if rest[0].Way != "direct" && rest[0].Code != "SRK" {
		t.Errorf("join said %q", rest[0].Way)
	}
	c.Shut(shut.Code)
	c.WaitFor("two carriers", func() bool { m := rest[0].Member(shut.Code); return m.Carried && len(m.Relays) == 2 })
	c.WaitFor("another leader", func() bool { return c.Leader() != shut })

	for _, b := range c.Balai { // seats move once an hour
		b.SetClock(61 * time.Minute)
	}
	c.WaitFor("the seat to move", func() bool { return !rest[0].Member(shut.Code).Voter && rest[0].Member("BTR").Voter })

	before := shut.Member(shut.Code).Relays
	dead := c.Of(string(before[0]))
	c.Kill(dead.Code)
	c.WaitFor("another carrier", func() bool {
		now := shut.Member(shut.Code).Relays
		return len(now) == 2 && !slices.Contains(now, before[0])
	})
	dead.Start()
	handOver(shut, rest[0], shut.Open("Sumi", nil).ID)

	c.Heal(shut.Code)
	waitCarriedBy(c, rest[0], shut.Code)

	var no *nodetest.Problem
	_, err := rest[0].TryOffer(rest[0].Open("Tono", nil).ID, "BTR", nil)
	if !errors.As(err, &no) || !strings.Contains(err.Error(), "takes no cases") {
		t.Errorf("an offer to a member without cases: %v", err)
	}
	if _, err := c.Of("BTR").TryOpen("satu", "Tini"); !errors.As(err, &no) || no.Status != http.StatusConflict {
		t.Errorf("a case at a member without cases: %v", err)
	}
	if m := rest[0].Member("BTR"); !m.NoCases {
		t.Errorf("the member without cases is %+v", m)
	}
	c.Check()

	rest[0].Stop()
	rest[0].Adjust(func(cfg *datadir.Config) { cfg.NoCases = true })
	if err := rest[0].TryStart(); err == nil || !strings.Contains(err.Error(), "this folder holds some") {
		t.Errorf("a balai with cases starts with no-cases: %v", err)
	}
}

// A balai whose line lets it dial only one member reaches all others through that one.
func TestALineThatLetsLittleOut(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testALineThatLetsLittleOut)
}

func testALineThatLetsLittleOut(t *testing.T) {
	c := nodetest.Start(t, behindRouters("GWA"), "SRK", "MGL", "GWA")
	c.CutOneWay("GWA", "SRK")
	waitCarriedBy(c, c.Of("SRK"), "GWA", "MGL")
	handOver(c.Of("SRK"), c.Of("GWA"), c.Of("SRK").Open("Paimin", nil).ID)
	c.Check()
}

// The only voter is lost for good, and the survivor that the officers choose cannot be dialled.
func TestACarriedSurvivorRecoversTheFederation(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testACarriedSurvivorRecoversTheFederation)
}

func testACarriedSurvivorRecoversTheFederation(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, behindRouters("MGL"), "SRK", "MGL", "BTR")
	srk, mgl, btr := c.Of("SRK"), c.Of("MGL"), c.Of("BTR")
	waitCarriedBy(c, mgl, "MGL", "BTR", "SRK")
	for _, b := range c.Balai {
		b.WaitLevel()
	}
	srk.Stop()
	mgl.Stop()
	mgl.Recover()
	mgl.Start()
	btr.WaitReopened()
	btr.WaitLevel()
	handOver(btr, mgl, btr.Open("Paimin", nil).ID)
}
