package link_test

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// withLines opens a caller, a relay, and n members that ask it for a line, one after the other.
func withLines(t *testing.T, n int) (caller, relay *node, shut []*node) {
	t.Helper()
	all := start(t, "ANT", "SOE")
	caller, relay = all[0], all[1]
	relay.endpoint.SetOffer(generous)
	ways := says{}
	for i := range n {
		one := &node{id: fmt.Sprintf("B%03d", i), reg: link.NewRegistry()}
		one.self = identity(t, one.id)
		one.reopen(t, link.Config{RefuseDirect: true})
		set(t, one, peers([]*node{caller, relay, one}))
		shut, ways[one.id] = append(shut, one), link.Reachability{Closed: true, Relays: []string{"SOE"}}
	}
	for _, end := range all {
		set(t, end, peers(slices.Concat(all, shut)))
	}
	caller.endpoint.SetReachabilitySource(ways)
	for _, one := range shut {
		one.endpoint.SeekRelays(true)
		wait.For(t, "an answer to "+one.id, func() bool { return slices.Contains(append(one.endpoint.Relays(), one.endpoint.Declined()...), "SOE") })
	}
	return caller, relay, shut
}

func TestMembersPerRelayAreLimited(t *testing.T) { virtual.Test(t, testMembersPerRelayAreLimited) }

func testMembersPerRelayAreLimited(t *testing.T) {
	_, _, shut := withLines(t, 65)
	for i, one := range shut {
		if carried := len(one.endpoint.Relays()) > 0; carried != (i < 64) {
			t.Errorf("member %d has a relay: %v, want one for the first 64 only", i+1, carried)
		}
	}
	if err := shut[0].endpoint.Close(); err != nil {
		t.Fatal(err)
	}
	wait.For(t, "the last to get the line that is free", func() bool { return len(shut[64].endpoint.Relays()) > 0 })
}

func TestRelayedCallsPerMemberAreLimited(t *testing.T) {
	virtual.Test(t, testRelayedCallsPerMemberAreLimited)
}

func testRelayedCallsPerMemberAreLimited(t *testing.T) {
	caller, _, shut := withLines(t, 8) // none of them takes that many from one member
	for _, one := range shut {
		echo(t, one, link.GRPC)
	}
	var last *link.Conn
	for i := range 256 {
		last = dial(t, caller, shut[i%len(shut)].id, link.GRPC)
	}
	if _, err := caller.endpoint.Dial(t.Context(), shut[0].id, link.GRPC); !errors.Is(err, link.ErrOverLimit) {
		t.Errorf("a call beyond the limit returned %v, want ErrOverLimit", err)
	}
	roundTrip(t, last)
	_ = last.Close()
	wait.For(t, "room for a call", func() bool { _, err := caller.endpoint.Dial(t.Context(), shut[0].id, link.GRPC); return err == nil })
}

// guests returns how a newcomer with a code calls its inviter through a relay that takes its word.
func guests(t *testing.T) (join func(code string) (*link.Conn, error), member *node) {
	t.Helper()
	member, relay, shut, _ := carried(t)
	echo(t, shut, link.Join)
	relay.endpoint.SetHosts(func(_ *link.Conn, proof []byte) (string, string, bool) { return string(proof), "", true })
	return func(code string) (*link.Conn, error) {
		n := link.Newcomer{Network: virtual.Host(t), Self: identity(t, code), Prove: func(*link.Conn) ([]byte, error) { return []byte(code), nil }}
		return n.Join(t.Context(), link.Host{ID: shut.id, Pin: shut.self.Key()},
			link.Host{ID: relay.id, Addrs: []string{relay.endpoint.Advertised()}, Pin: relay.self.Key()})
	}, member
}

func TestANewcomerHasFourCallsAtOnce(t *testing.T) { virtual.Test(t, testANewcomerHasFourCallsAtOnce) }

func testANewcomerHasFourCallsAtOnce(t *testing.T) {
	join, member := guests(t)
	for i, code := range []string{"BUD", "BUD", "BUD", "BUD", "BUD", "KDR"} {
		c, err := join(code)
		if err == nil {
			defer c.Close()
		}
		if i == 4 && !errors.Is(err, link.ErrOverLimit) || i != 4 && err != nil {
			t.Errorf("call %d, by %s, returned %v; want ErrOverLimit for the fifth only", i+1, code, err)
		}
	}
	roundTrip(t, dial(t, member, "GAU", link.GRPC))
}

func TestANewcomersCallEndsAfterAMinute(t *testing.T) {
	virtual.Test(t, testANewcomersCallEndsAfterAMinute)
}

func testANewcomersCallEndsAfterAMinute(t *testing.T) {
	join, _ := guests(t)
	c, err := join("BUD")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	begun := time.Now()
	_ = c.SetReadDeadline(begun.Add(2 * time.Minute))
	_, err = io.Copy(io.Discard, c)
	if lasted := time.Since(begun); lasted < 50*time.Second || lasted > 100*time.Second {
		t.Errorf("the newcomer's call ended after %v with %v, want about a minute", lasted, err)
	}
}
