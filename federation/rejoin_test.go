package federation_test

import (
	"fmt"
	"io"
	"sync/atomic"
	"testing"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// A newcomer would have to refuse every name in the answer, and so would go on to the next member, and the next.
func TestNobodyIsJoinedBeforeSignaturesCanBeChecked(t *testing.T) {
	virtual.Test(t, testNobodyIsJoinedBeforeSignaturesCanBeChecked)
}

func testNobodyIsJoinedBeforeSignaturesCanBeChecked(t *testing.T) {
	all := ports(t, "SOE", "ANT")
	var exchanges, checks atomic.Int32
	ln, done := all[1].endpoint.Listener(link.Gossip), make(chan struct{})
	go func() {
		defer close(done)
		for c, err := ln.Accept(); err == nil; c, err = ln.Accept() {
			var kind [1]byte
			if _, err := io.ReadFull(c, kind[:]); err == nil && kind[0] == federation.KindStream {
				exchanges.Add(1)
			}
			_ = c.Close()
		}
	}()
	t.Cleanup(func() { _ = ln.Close(); <-done })
	var learnt atomic.Bool
	c := all[0].config()
	c.Verify = func(id string, msg, sig []byte) bool { checks.Add(1); return learnt.Load() && verify(id, msg, sig) }
	all[0].open(t, c)
	wait.For(t, "three rounds without keys", func() bool { return checks.Load() >= 3 })
	if n := exchanges.Load(); n > 0 {
		t.Errorf("%d full exchanges without keys", n)
	}
	learnt.Store(true)
	wait.For(t, "a full exchange", func() bool { return exchanges.Load() > 0 })
}

func TestAMissingMemberIsNotDialledByAll(t *testing.T) {
	t.Parallel()
	const pause = time.Minute
	for _, c := range []struct {
		name         string
		living       int
		tried, spoke bool
		waited       time.Duration
		want         bool
	}{
		{"the pilots try at once", 4, false, false, 0, true},
		{"and then after their pause", 4, true, false, pause - 1, false},
		{"not later", 4, true, false, pause, true},
		{"many do not try at once", 149, false, false, 0, false},
		{"and each tries a ninth as often", 149, true, false, 9*pause - 1, false},
		{"but tries", 149, true, false, 9 * pause, true},
		{"sooner if the member has spoken to it", 149, true, true, pause, true},
	} {
		if got := federation.RetryDue(c.living, c.tried, c.spoke, pause, c.waited); got != c.want {
			t.Errorf("%s: due is %v", c.name, got)
		}
	}
}

func TestAStatementIsNotSentToAllWhoAreAway(t *testing.T) {
	virtual.Test(t, testAStatementIsNotSentToAllWhoAreAway)
}

func testAStatementIsNotSentToAllWhoAreAway(t *testing.T) {
	var codes []string
	for i := range 30 {
		codes = append(codes, fmt.Sprintf("N%02d", i))
	}
	all := ports(t, codes...)
	for _, n := range all[1:] {
		if err := n.endpoint.Close(); err != nil {
			t.Fatal(err)
		}
	}
	keeping(t, all[0])
	g := all[0].gossip
	if err := g.State("weather", []byte("rain")); err != nil {
		t.Fatal(err)
	}
	wait.For(t, "some to be tried", func() bool { return g.Boxes() >= 16 })
	all[0].close(t)
	if n := g.Boxes(); n != 16 {
		t.Errorf("it was sent to %d of 29", n)
	}
}
