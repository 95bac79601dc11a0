package link_test

import (
	"slices"
	"testing"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func TestAStandInRelaysAndIsTrustedWithNothingElse(t *testing.T) {
	virtual.Test(t, testAStandInRelaysAndIsTrustedWithNothingElse)
}

func testAStandInRelaysAndIsTrustedWithNothingElse(t *testing.T) {
	federation := [32]byte{1}
	all := start(t, "MGL", "GWA", "BTR", "SRK")
	mgl, gwa, unnamed := all[0], all[1], all[2]
	named, err := link.PinnedRegistry([]link.Host{{ID: "MGL", Pin: mgl.self.Key()}, {ID: "GWA", Pin: gwa.self.Key()}})
	if err != nil {
		t.Fatal(err)
	}
	standIn := &node{id: "SRK", self: identity(t, "SRK"), reg: named}
	standIn.reopen(t, link.Config{Federation: federation, StandIn: true})
	standIn.endpoint.SetOffer(generous)
	for _, n := range all[:3] {
		n.reopen(t, link.Config{Federation: federation, RefuseDirect: true})
	}
	members := peers(all)
	members[3].Addr = standIn.endpoint.Advertised()
	for _, n := range all[:3] {
		set(t, n, members)
		echo(t, n, link.GRPC)
	}
	if _, err := mgl.endpoint.Dial(t.Context(), "SRK", link.Carry); err == nil {
		t.Error("a member that needs no relay accepts the stand-in")
	}
	for _, n := range all[:3] {
		n.endpoint.SeekRelays(true)
	}
	wait.For(t, "both to be relayed", func() bool {
		return slices.Equal(mgl.endpoint.Relays(), []string{"SRK"}) && slices.Equal(gwa.endpoint.Relays(), []string{"SRK"})
	})
	relayed := dial(t, mgl, "GWA", link.GRPC)
	roundTrip(t, relayed)

	for _, proto := range []string{link.GRPC, link.Raft, link.Gossip, link.Visit} {
		if _, err := mgl.endpoint.Dial(t.Context(), "SRK", proto); err == nil {
			t.Errorf("the stand-in passes for the member in %s", proto)
		}
	}
	if c, err := standIn.endpoint.Dial(t.Context(), "MGL", link.GRPC); err == nil && tryRoundTrip(c) == nil {
		t.Error("a member answers keys that nobody has admitted")
	}
	unnamed.endpoint.SetReachabilitySource(says{"GWA": {Closed: true, Relays: []string{"SRK"}}})
	if _, err := unnamed.endpoint.Dial(t.Context(), "GWA", link.GRPC); err == nil {
		t.Error("the stand-in relays for somebody whom its invitation does not name")
	}
	members[3].Active = false
	set(t, mgl, members)
	if !endsSoon(relayed) {
		t.Error("the stand-in of a revoked member still relays")
	}
}
