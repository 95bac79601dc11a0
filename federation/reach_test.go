package federation_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// A member that is asked dials the address and knows who answers there.
func TestMembersTryAnAddress(t *testing.T) { virtual.Test(t, testMembersTryAnAddress) }

func testMembersTryAnAddress(t *testing.T) {
	all := start(t, "SOE", "ANT", "GAU")
	all.allSee(t)
	soe := all[0]
	closed, err := virtual.Host(t).Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if err := closed.Close(); err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct {
		addr  string
		found bool
	}{
		"its own":    {soe.endpoint.Advertised(), true},
		"another's":  {all[2].endpoint.Advertised(), false},
		"of nobody":  {closed.Addr().String(), false},
		"by a name":  {strings.Replace(soe.endpoint.Advertised(), "127.0.0.1", "localhost", 1), true},
		"no address": {"here", false},
	} {
		virtual.Step(t, name, func(t *testing.T) {
			found, seen, err := soe.gossip.Reach(t.Context(), "ANT", tt.addr)
			if found != tt.found || (err != nil) != (name == "no address") || err == nil && seen != "127.0.0.1" {
				t.Errorf("found %v, seen at %q, error %v", found, seen, err)
			}
		})
	}
	if got := soe.gossip.Try(t.Context(), closed.Addr().String()); len(got.Lost) != 2 || got.Members != 2 {
		t.Errorf("nobody is there: %+v", got)
	}
}

// Released nodes hang up at a question that they do not know.
func TestOldMembersCannotTry(t *testing.T) { virtual.Test(t, testOldMembersCannotTry) }

func testOldMembersCannotTry(t *testing.T) {
	all := ports(t, "SOE", "ANT")
	all[0].open(t, all[0].config())
	ln := all[1].endpoint.Listener(link.Gossip)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			_ = c.Close()
		}
	}()
	t.Cleanup(func() { _ = ln.Close(); <-done })
	if _, _, err := all[0].gossip.Reach(t.Context(), "ANT", all[0].endpoint.Advertised()); !errors.Is(err, federation.ErrNoAnswer) {
		t.Errorf("an old member answered: %v", err)
	}
	if got := all[0].gossip.Try(t.Context(), all[0].endpoint.Advertised()); got.Silent != 1 || len(got.Lost) > 0 {
		t.Errorf("%+v", got)
	}
}

// A node that has moved says so itself, long before its next beat.
func TestMovedNodeIsHeardAtOnce(t *testing.T) { virtual.Test(t, testMovedNodeIsHeardAtOnce) }

func testMovedNodeIsHeardAtOnce(t *testing.T) {
	all := ports(t, "SOE", "ANT")
	slow := shipped
	slow.Beat = time.Hour
	for _, n := range all {
		c := n.config()
		c.Timing = &slow
		n.open(t, c)
	}
	all.allSee(t)
	const moved = "ant.balai.test:7400"
	if err := all[1].endpoint.Advertise(moved); err != nil {
		t.Fatal(err)
	}
	all[1].gossip.Speak()
	wait.For(t, "SOE to know where ANT is", func() bool { return all[0].sees("ANT").Addr == moved })
	if err := all[1].endpoint.Advertise("nowhere"); err == nil {
		t.Error("an address that is none was taken")
	}
}
