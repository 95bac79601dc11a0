package federation_test

import (
	"flag"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

var idleHours = flag.Int("idle-hours", 0, "virtual hours for which TestWhatIdleGossipCostsARelay counts bytes")

// Unlike serasi bench scale, this counts what happens hourly. It has no ledger.
func TestWhatIdleGossipCostsARelay(t *testing.T) {
	if *idleHours == 0 {
		t.Skip("a measurement; -idle-hours 2 runs it")
	}
	virtual.Test(t, func(t *testing.T) {
		const ceiling = 20e6
		all := startBehindRelays(t, 41, 8, 20)
		virtual.Sleep(20 * time.Minute) // the traffic of the start ends
		before := all.sent()
		virtual.Sleep(time.Duration(*idleHours) * time.Hour)
		aDay := func(first, count int) (mean float64) {
			for i, sent := range all[first : first+count].sent() {
				mean += (sent - before[first+i]) * 24 / float64(*idleHours*count)
			}
			return mean
		}
		t.Logf("MB a day: a relay %.1f, a reachable member %.1f, a relayed one %.1f", aDay(0, 8)/1e6, aDay(8, 13)/1e6, aDay(21, 20)/1e6)
		if aDay(0, 8) > ceiling {
			t.Errorf("a relay sends more than %.0f MB", ceiling/1e6)
		}
		all.allSee(t)
	})
}

// A lost answer would go unnoticed but for the round trip, because memberlist then asks again over a stream.
func TestShortProbesAreAnswered(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		all := start(t, "SRK", "MGL")
		for _, n := range all { // else each keeps asking the other
			if err := n.gossip.PublishReachability(federation.Reachability{}); err != nil {
				t.Fatal(err)
			}
		}
		wait.For(t, "a probe to be answered", func() bool { return all[0].sees("MGL").RoundTrip > 0 })
		virtual.Sleep(time.Minute)
		const intervals, ceiling = 24, 60 // bytes in one; probes as memberlist writes them take about 80
		least := math.Inf(1)
		for range 3 { // two of these may hold a full exchange or a comparison
			before := all.sent()[0]
			virtual.Sleep(intervals * shipped.Probe)
			least = min(least, (all.sent()[0]-before)/intervals)
		}
		if least > ceiling {
			t.Errorf("a node sends %.0f bytes between two probes", least)
		}
	})
}

func TestAPositionIsSpreadHourlyToAMemberThatGetsNoBeats(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		all, network := ports(t, "SRK", "MGL", "GWA"), virtual.Network(t)
		network.Host("SRK").Set(network.Host("GWA"), memnet.Down)
		for _, n := range all {
			n.open(t, n.config())
		}
		for event := range uint64(3) {
			all[0].move(federation.Position{Event: event + 1})
			virtual.Sleep(shipped.Spread + 2*shipped.Beat)
			if seen := all[2].sees("SRK").Position.Event; seen != event+1 {
				t.Fatalf("an hour after event %d, the member knows of event %d", event+1, seen)
			}
		}
	})
}

// startBehindRelays starts members of which the first are relays, and the last cannot be dialled.
func startBehindRelays(t *testing.T, members, relays, relayed int) group {
	var codes []string
	for i := range members {
		codes = append(codes, fmt.Sprint("B", 10+i))
	}
	all, network := ports(t, codes...), virtual.Network(t)
	for i, n := range all {
		n.endpoint.SetOffer(link.Offer{Calls: i < relays, ControlConns: i < relays, PerDay: 2 << 30})
	}
	for _, n := range all[members-relayed:] {
		for _, other := range slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return code == n.id }) {
			network.Host(other).Set(network.Host(n.id), memnet.Down)
		}
		n.endpoint.SeekRelays(true)
		wait.For(t, n.id+" to have two relays", func() bool { return len(n.endpoint.Relays()) == 2 })
	}
	for i, n := range all {
		n.open(t, n.config())
		way := federation.Reachability{Closed: i >= members-relayed, Carries: i < relays, Relays: n.endpoint.Relays()}
		if err := n.gossip.PublishReachability(way); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// sent returns the bytes that each node has sent so far, with TLS.
func (g group) sent() []float64 {
	sent := make([]float64, len(g))
	for i, n := range g {
		for _, bytes := range n.endpoint.Stats().Out {
			sent[i] += float64(bytes)
		}
	}
	return sent
}
