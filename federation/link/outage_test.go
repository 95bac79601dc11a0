package link_test

import (
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
)

// A triangle is three hosts that reach each other. ANT has dialled GAU directly, and SOE would relay between them.
type triangle struct {
	caller    *node
	called    *node
	setDirect func(memnet.State) // changes the path from ANT to GAU
}

func startTriangle(t *testing.T) triangle {
	t.Helper()
	network := virtual.Network(t)
	var all []*node
	for _, code := range []string{"ANT", "SOE", "GAU"} {
		n := &node{id: code, self: identity(t, code), reg: link.NewRegistry()}
		host := network.Host(code)
		endpoint, err := link.Listen(link.Config{Listen: host.Addr(7400), Identity: n.self, Registry: n.reg, Network: host})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = endpoint.Close() })
		n.endpoint = endpoint
		all = append(all, n)
	}
	for _, n := range all {
		set(t, n, peers(all))
		n.endpoint.SetOffer(generous)
	}
	echo(t, all[2], link.GRPC)
	all[0].endpoint.SetReachabilitySource(says{"GAU": {Alive: true, Relays: []string{"SOE"}}})
	tr := triangle{caller: all[0], called: all[2]}
	tr.setDirect = func(s memnet.State) { network.Host("ANT").Set(network.Host("GAU"), s) }
	tr.mustConnectVia(t, "")
	return tr
}

func (tr triangle) mustConnectVia(t *testing.T, relay string) {
	t.Helper()
	c := dial(t, tr.caller, "GAU", link.GRPC)
	roundTrip(t, c)
	if c.Via() != relay {
		t.Fatalf("connected through %q, want %q", c.Via(), relay)
	}
}

// mustFailFor dials once a second.
func (tr triangle) mustFailFor(t *testing.T, seconds int) {
	t.Helper()
	for second := range seconds {
		if c, err := tr.caller.endpoint.Dial(t.Context(), "GAU", link.GRPC); err == nil {
			t.Fatalf("connected through %q in second %d of the outage", c.Via(), second)
		}
		virtual.Sleep(time.Second)
	}
}

func TestABriefOutageLeavesNoConnectionOnARelay(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := startTriangle(t)
		for range 3 {
			tr.setDirect(memnet.Down)
			tr.mustFailFor(t, 5)
			tr.setDirect(memnet.Up)
			tr.mustConnectVia(t, "")
		}
	})
}

func TestALongerOutageIsRelayed(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := startTriangle(t)
		tr.setDirect(memnet.Down)
		tr.mustFailFor(t, 9)
		virtual.Sleep(2 * time.Second)
		tr.mustConnectVia(t, "SOE")
		tr.mustConnectVia(t, "SOE")
		tr.setDirect(memnet.Up)
		tr.mustConnectVia(t, "")
	})
}

func TestAPathThatDropsPacketsIsRelayedAtTheFirstDial(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := startTriangle(t)
		tr.setDirect(memnet.Silent)
		tr.mustConnectVia(t, "SOE")
	})
}

func TestAMemberThatSaysItIsUnreachableIsRelayedAtTheFirstDial(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := startTriangle(t)
		tr.setDirect(memnet.Down)
		tr.caller.endpoint.SetReachabilitySource(says{"GAU": {Closed: true, Relays: []string{"SOE"}}})
		tr.mustConnectVia(t, "SOE")
	})
}

// The relay is already dialling the old address when the member that has moved connects to it.
func TestACallThatWaitsAtARelayTakesANewControlConnection(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr, network := startTriangle(t), virtual.Network(t)
		tr.setDirect(memnet.Silent)
		network.Host("SOE").Set(network.Host("GAU"), memnet.Silent)
		time.AfterFunc(3*time.Second, func() { tr.called.endpoint.SeekRelays(true) })
		tr.mustConnectVia(t, "SOE")
	})
}
