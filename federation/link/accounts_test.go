package link_test

import (
	"io"
	"slices"
	"testing"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// ANT reaches GAU through MID and then SOE, and uses up a day there.
func TestARelayIsNotChargedForWhatItPassesOn(t *testing.T) {
	virtual.Test(t, testARelayIsNotChargedForWhatItPassesOn)
}

func testARelayIsNotChargedForWhatItPassesOn(t *testing.T) {
	all := start(t, "ANT", "MID", "SOE", "GAU")
	ant, mid, soe, gau := all[0], all[1], all[2], all[3]
	gau.reopen(t, link.Config{RefuseDirect: true})
	for _, n := range all {
		set(t, n, peers(all))
	}
	mid.endpoint.SetOffer(link.Offer{Calls: true, PerDay: 1 << 30})
	soe.endpoint.SetOffer(link.Offer{Calls: true, ControlConns: true, PerDay: 64 << 10})
	ant.endpoint.SetReachabilitySource(says{"GAU": {Closed: true, Relays: []string{"MID"}}})
	mid.endpoint.SetReachabilitySource(says{"GAU": {Closed: true, Relays: []string{"SOE"}}})
	gau.endpoint.SeekRelays(true)
	wait.For(t, "a line", func() bool { return slices.Equal(gau.endpoint.Relays(), []string{"SOE"}) })
	echo(t, gau, link.GRPC)

	c := dial(t, ant, "GAU", link.GRPC)
	var err error
	for i := 0; i < 100 && err == nil; i++ {
		c.Write(make([]byte, 1<<10))
		_, err = io.ReadFull(c, make([]byte, 1<<10))
	}
	if err == nil {
		t.Fatal("ANT has no limit at SOE")
	}
	roundTrip(t, dial(t, mid, "GAU", link.GRPC))
}
