package integration_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/domain/referral"
	"serasi/node/server/bench/faultproxy"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// In virtual time only the network and timers take time. So a step that lasts as long as its messages waits for no timer.
func TestATransferTakesTheFewestRoundTrips(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testATransferTakesTheFewestRoundTrips)
}

func testATransferTakesTheFewestRoundTrips(t *testing.T) {
	const roundTrip = 50 * time.Millisecond
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA", "BTR", "PLU")
	c.Slow(faultproxy.Quality{Delay: roundTrip / 2})
	leader := c.Leader()
	followers := slices.DeleteFunc(slices.Clone(c.Balai), func(b *nodetest.Balai) bool { return b == leader })
	from, to := followers[0], followers[1]
	var h referral.Handoff
	trips := map[string][]float64{}
	measure := func(step string, act func(), isDone func(referral.Handoff) bool) {
		virtual.Sleep(3 * time.Second)
		act()
		began := time.Now()
		for !isDone(to.Handoff(h.ID)) && time.Since(began) < 5*time.Second {
			virtual.Sleep(roundTrip / 10)
		}
		trips[step] = append(trips[step], float64(time.Since(began))/float64(roundTrip))
	}
	for _, name := range []string{"Paimin", "Sarinah", "Tukijo", "Wagiyem", "Ngadiman", "Legiman", "Juminten"} {
		id := from.Open(name, nil).ID
		measure("offer", func() { h = from.Offer(id, to.Code, nil) }, func(h referral.Handoff) bool { return h.Stage == "offered" })
		measure("accept", func() { to.Act(h.ID, "accept", nil) }, func(h referral.Handoff) bool { return h.Case != "" })
		measure("receive", func() { to.Act(h.ID, "receive", nil) }, func(h referral.Handoff) bool { return h.Stage == "received" })
	}
	for step, fewest := range map[string]float64{"offer": 2, "accept": 3, "receive": 2} {
		t.Logf("%s: %.1f round trips", step, trips[step])
		// The median, because a step may meet an idle call of Raft, or need a new connection.
		if all := slices.Sorted(slices.Values(trips[step])); all[len(all)/2] > fewest+0.5 {
			t.Errorf("%s takes %.1f round trips", step, all)
		}
	}
	c.Check()
}
