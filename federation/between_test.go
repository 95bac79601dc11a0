package federation_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// large is a federation too large for each to gossip with each, of which three run. The relay is
// of the circle of the receiver, and serves no other that runs.
type large struct {
	sender, relay, receiver *node
	voter, neighbour, afar  *node // they do not run; the last two are of the relay's circle and of another
}

func startLarge(t *testing.T, idle time.Duration) (l large) {
	t.Helper()
	next := 0
	of := func(circle byte) string {
		for next++; federation.CircleOf(fmt.Sprintf("N%d", next)) != circle; {
			next++
		}
		return fmt.Sprintf("N%d", next)
	}
	codes := []string{of(9), of(3), of(3), of(3), of(3)}
	for len(codes) <= federation.Large {
		codes = append(codes, of(12))
	}
	all := ports(t, codes...)
	l = large{all[0], all[1], all[2], all[3], all[4], all[5]}
	var peers []link.Peer
	for i, n := range all {
		peers = append(peers, link.Peer{ID: n.id, Certs: [][]byte{n.self.Certificate()}, Active: true, Voter: n == l.voter})
		if i < 3 {
			peers[i].Addr = n.endpoint.Advertised()
		}
	}
	timing := shipped // only beats tell of a position
	timing.PushPull, timing.Spread, timing.Idle = time.Hour, 1000*time.Hour, idle
	for _, n := range all[:3] {
		if err := n.reg.Set(peers); err != nil {
			t.Fatal(err)
		}
	}
	for _, n := range all[:3] {
		c := n.config()
		c.Timing, c.Statements = &timing, map[string][]federation.Statement{"weather": nil}
		n.open(t, c)
		if err := n.gossip.PublishReachability(federation.Reachability{Carries: n == l.relay}); err != nil {
			t.Fatal(err)
		}
	}
	all[:3].allSee(t)
	wait.For(t, "the carrier to go between", func() bool {
		return l.sender.gossip.GoBetween(l.receiver.id) == l.relay.id && len(l.relay.gossip.Statements(federation.WayTopic)) == 3
	})
	return l
}

func TestALargeFederationGossipsThroughGoBetweens(t *testing.T) {
	virtual.Test(t, testALargeFederationGossipsThroughGoBetweens)
}

func testALargeFederationGossipsThroughGoBetweens(t *testing.T) {
	l := startLarge(t, time.Hour)
	from, to := l.sender, l.receiver
	wait.For(t, "the direct connection to be given up", func() bool { return !from.gossip.HasBox(to.id) })
	tell := func(event uint64) {
		t.Helper()
		from.move(federation.Position{Event: event})
		words := bytes.Repeat([]byte{byte(event)}, 900)
		if err := from.gossip.State("weather", words); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "beat and statement", func() bool {
			said, seen := to.gossip.Statements("weather"), to.sees(from.id)
			return seen.Position.Event == event && seen.State == federation.Connected && len(said) == 1 && bytes.Equal(said[0].Body, words)
		})
	}
	tell(7)
	if from.gossip.HasBox(to.id) {
		t.Error("the sender has dialled the receiver for it")
	}

	l.relay.close(t)
	wait.For(t, "the sender to do without", func() bool { return from.gossip.GoBetween(to.id) == "" })
	tell(8)
}

func TestAnEarlierReleaseIsToldDirectly(t *testing.T) {
	virtual.Test(t, testAnEarlierReleaseIsToldDirectly)
}

func testAnEarlierReleaseIsToldDirectly(t *testing.T) {
	l := startLarge(t, time.Hour)
	g := l.sender.gossip
	g.Pass(federation.WayTopic, federation.Statement{Owner: l.neighbour.id, Version: 1, Body: []byte{1, 0, 0}}, l.neighbour.sign)
	g.Pass(federation.WayTopic, federation.Statement{Owner: l.voter.id, Version: 1, Body: []byte{1, 8, 0}}, l.voter.sign)
	wait.For(t, "a later way to count", func() bool { return g.GoBetween(l.voter.id) == l.relay.id })
	if via := g.GoBetween(l.neighbour.id); via != "" {
		t.Errorf("it goes through %s, and would hang up", via)
	}
}

// No member can make another dial the whole federation, or work that it has not offered.
func TestAGoBetweenServesOnlyItsCircle(t *testing.T) {
	virtual.Test(t, testAGoBetweenServesOnlyItsCircle)
}

func testAGoBetweenServesOnlyItsCircle(t *testing.T) {
	l := startLarge(t, time.Second)
	for _, c := range []struct {
		at, to *node
		want   bool
	}{{l.relay, l.afar, false}, {l.receiver, l.neighbour, false}, {l.relay, l.neighbour, true}} {
		// Closed, so that nobody looks for it.
		c.at.gossip.Pass(federation.WayTopic, federation.Statement{Owner: c.to.id, Version: 1, Body: []byte{1, 9, 0}}, c.to.sign)
		wait.For(t, "what it was told as one who is away", func() bool { return !c.at.gossip.HasBox(c.to.id) })
		if err := c.at.gossip.PassOn(c.to.id, []byte("x")); err != nil || c.at.gossip.HasBox(c.to.id) != c.want {
			t.Errorf("%s to %s: want %v: %v", c.at.id, c.to.id, c.want, err)
		}
	}
}

func TestABeatAtSecondHand(t *testing.T) { virtual.Test(t, testABeatAtSecondHand) }

func testABeatAtSecondHand(t *testing.T) {
	l := startLarge(t, time.Hour)
	now := time.Now()
	for i, c := range []struct {
		name       string
		of, signer *node
		wall       time.Time
		counts     bool
	}{
		{"the first", l.afar, l.afar, now.Add(-time.Hour), true},
		{"an older one", l.afar, l.afar, now.Add(-2 * time.Hour), false},
		{"one of a clock that ran ahead", l.afar, l.afar, now.AddDate(1, 0, 0), true},
		{"and was set right", l.afar, l.afar, now, true},
		{"a forged one", l.afar, l.relay, now.Add(time.Minute), false},
		{"a voter's", l.voter, l.voter, now, false},
	} {
		at := federation.Position{Event: uint64(i + 1)}
		raw, err := federation.SignedMeta(c.of.id, 1, "127.0.0.1:1", at, c.wall, c.signer.sign)
		if err != nil {
			t.Fatal(err)
		}
		l.receiver.gossip.PassedBeat(raw)
		if seen := l.receiver.sees(c.of.id); (seen.Position == at) != c.counts || c.counts && seen.LastHeard.IsZero() {
			t.Errorf("%s: %+v", c.name, seen)
		}
	}
}

func FuzzOnward(f *testing.F) {
	f.Add([]byte("\x02\x03SOE\x03ANTmpacket"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if again, err := federation.RecodeOnward(b); err == nil && !bytes.Equal(again, b) {
			t.Errorf("%x comes back as %x", b, again)
		}
	})
}
