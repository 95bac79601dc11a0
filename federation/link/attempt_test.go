package link_test

import (
	"net"
	"slices"
	"testing"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
)

func TestADialSaysWhatItMet(t *testing.T) { virtual.Test(t, testADialSaysWhatItMet) }

func testADialSaysWhatItMet(t *testing.T) {
	all := start(t, "ANT", "SOE", "GAU")
	caller, called, other := all[0], all[1], all[2]
	echo(t, called, link.GRPC)
	listen := func(host link.Network) net.Listener {
		ln, err := host.Listen("tcp", ":0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = ln.Close() })
		return ln
	}
	expect := func(peer link.Peer, addr string, outcome link.Outcome) {
		t.Helper()
		peer.Addr = addr
		set(t, caller, []link.Peer{caller.peer(), peer, other.peer()})
		c, err := caller.endpoint.Dial(t.Context(), peer.ID, link.GRPC)
		if err == nil {
			err = tryRoundTrip(c)
		}
		var want []link.Attempt
		if outcome != "" {
			want = []link.Attempt{{Addr: addr, Outcome: outcome}}
		}
		if got := caller.endpoint.LastAttempts(peer.ID); !slices.Equal(got, want) {
			t.Errorf("got %v, want %v: %v", got, want, err)
		}
	}
	far := virtual.Network(t).Host("far")
	mute := listen(far)
	expect(called.peer(), mute.Addr().String(), link.HandshakeHung)
	_ = mute.Close()
	expect(called.peer(), mute.Addr().String(), link.Refused)
	virtual.Host(t).(*memnet.Host).Set(far, memnet.Silent)
	expect(called.peer(), mute.Addr().String(), link.Silence)
	expect(called.peer(), other.endpoint.Advertised(), link.NotTheMember)

	outdated := called.peer()
	outdated.Certs = [][]byte{identity(t, called.id).Certificate()}
	expect(outdated, outdated.Addr, link.UnknownKey)

	set(t, called, []link.Peer{called.peer()})
	expect(called.peer(), outdated.Addr, link.KeyRefused)
	set(t, called, peers(all))
	expect(called.peer(), outdated.Addr, "")
}

func TestAnExtraAddressIsTriedBesideTheKnownOne(t *testing.T) {
	virtual.Test(t, testAnExtraAddressIsTriedBesideTheKnownOne)
}

func testAnExtraAddressIsTriedBesideTheKnownOne(t *testing.T) {
	all := start(t, "ANT", "SOE", "GAU")
	caller, moved, stayed := all[0], all[1], all[2]
	_ = moved.endpoint.Close()
	moved.reopen(t, link.Config{})
	caller.reopen(t, link.Config{ExtraAddresses: writeFile(t, "SOE "+moved.endpoint.Advertised()+"\nGAU 127.0.0.1:1\n")})
	for _, n := range []*node{moved, stayed} {
		echo(t, n, link.GRPC)
		roundTrip(t, dial(t, caller, n.id, link.GRPC))
	}
}
