package replication_test

import (
	"context"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// These tests run five voters with the shipped timings, on the kernel's TCP and the port's TLS. Unlike the network in
// memory, TCP doubles its pause after each lost packet, so a connection stays silent for longer than a drop lasts.

var (
	goodModem = hosts.Quality{Delay: 12500 * time.Microsecond} // a round trip of 50 ms between two voters
	deadModem = hosts.Quality{Loss: 1}
)

type modemGroup struct {
	*group
	internet *hosts.Internet
	modems   map[ledger.NodeID]*hosts.Modem
}

// inNamespace opens the sockets of members in a namespace.
type inNamespace struct{ host hosts.Namespace }

func (n inNamespace) DialContext(ctx context.Context, network, addr string) (c net.Conn, err error) {
	err = n.host.Inside(func() (err error) {
		c, err = link.ForMembers(nil).DialContext(ctx, network, addr)
		return err
	})
	return c, err
}

func (n inNamespace) Listen(network, addr string) (ln net.Listener, err error) {
	err = n.host.Inside(func() (err error) {
		ln, err = link.ForMembers(nil).Listen(network, addr)
		return err
	})
	return ln, err
}

type raftPort struct{ endpoint *link.Endpoint }

func (p raftPort) Listener() net.Listener { return p.endpoint.Listener(link.Raft) }

func (p raftPort) Dial(ctx context.Context, code string) (net.Conn, error) {
	c, err := p.endpoint.Dial(ctx, code, link.Raft)
	if err != nil {
		return nil, err
	}
	return c, nil
}

func startBehindModems(t *testing.T) *modemGroup {
	long.SkipWithRace(t)
	t.Parallel()
	g := &modemGroup{group: newGroup(t, five...), internet: hosts.NewInternet(t), modems: map[ledger.NodeID]*hosts.Modem{}}
	g.tune = func(c *replication.Config) { c.WALSegment = 1 << 20 }
	g.networks = map[ledger.NodeID]replication.Network{}
	var members []link.Peer
	var registries []*link.Registry
	for _, code := range five {
		self, err := link.NewIdentity(string(code), nil)
		g.check(err)
		modem, registry := g.internet.ServerBehindModem(goodModem), link.NewRegistry()
		endpoint, err := link.Listen(link.Config{
			Listen: modem.Address + ":7400", Identity: self, Registry: registry, Network: inNamespace{modem.Host},
		})
		g.check(err)
		t.Cleanup(func() { _ = endpoint.Close() })
		g.modems[code], g.networks[code] = modem, raftPort{endpoint}
		members = append(members, link.Peer{ID: string(code), Certs: [][]byte{self.Certificate()}, Addr: endpoint.Advertised(), Active: true})
		registries = append(registries, registry)
	}
	for _, registry := range registries {
		g.check(registry.Set(members))
	}
	g.foundWith(five)
	return g
}

func (g *modemGroup) check(err error) {
	g.t.Helper()
	if err != nil {
		g.t.Fatal(err)
	}
}

// steadyLeader waits until the last fault is over, and ends at a random moment between two heartbeats.
func (g *modemGroup) steadyLeader() (modem *hosts.Modem, term uint64) {
	wait.For(g.t, "one leader for all", func() bool {
		leader := g.leader().conf.Self
		return !slices.ContainsFunc(g.running(), func(n *node) bool { return n.LeaderID() != leader })
	})
	<-time.After(12*time.Second + rand.N(2*time.Second))
	leader := g.leader()
	return g.modems[leader.conf.Self], leader.Status().Term
}

// electionsIn counts the terms that begin during a fault of the leader's modem, or soon after it.
func (g *modemGroup) electionsIn(fault func(*hosts.Modem)) uint64 {
	modem, before := g.steadyLeader()
	fault(modem)
	modem.Set(goodModem)
	<-time.After(wanTimeout / 2)
	return g.leader().Status().Term - before
}

// TestModemsLoseTheLeader logs the figures of the performance page.
func TestModemsLoseTheLeader(t *testing.T) {
	long.ProofOnly(t)
	g := startBehindModems(t)
	var took []time.Duration
	for range 5 {
		modem, term := g.steadyLeader()
		modem.Set(deadModem)
		took = append(took, g.awaitLeaderAfter(term))
		modem.Set(goodModem)
	}
	g.agree()
	slices.Sort(took)
	t.Log("until another led:", took)
}

func TestModemsKeepTheLeader(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	for name, c := range map[string]struct {
		times int
		fault func(*modemGroup, *hosts.Modem)
	}{
		"drop of 5 s":          {10, dropBriefly},
		"satellite, 10 % loss": {3, useLossySatellite},
		"queue of 4 s":         {3, fillUplink},
	} {
		t.Run(name, func(t *testing.T) {
			g := startBehindModems(t)
			var elections uint64
			for range c.times {
				elections += g.electionsIn(func(m *hosts.Modem) { c.fault(g, m) })
			}
			t.Logf("%d elections in %d faults", elections, c.times)
			if elections > 1 { // Loss is random, so one fault in very many silences a majority for a whole lease.
				t.Error("the leader does not survive this fault")
			}
		})
	}
}

func dropBriefly(_ *modemGroup, m *hosts.Modem) {
	m.Set(deadModem)
	<-time.After(5 * time.Second)
}

func useLossySatellite(_ *modemGroup, m *hosts.Modem) {
	m.Set(hosts.Quality{Delay: 290 * time.Millisecond, Loss: 0.1})
	<-time.After(50 * time.Second)
}

// fillUplink uploads with plain TCP, which fills the modem's 256 KiB. They take four seconds to leave.
func fillUplink(g *modemGroup, m *hosts.Modem) {
	m.Set(hosts.Quality{Delay: goodModem.Delay, UpKbit: 512})
	website, address := g.internet.Server()
	ln, err := inNamespace{website}.Listen("tcp", address+":0")
	g.check(err)
	defer ln.Close()
	out, err := m.Host.Dial(ln.Addr().String())
	g.check(err)
	defer out.Close()
	in, err := ln.Accept()
	g.check(err)
	defer in.Close()
	g.check(out.(*net.TCPConn).SetLinger(0)) // so that closing discards what is unsent
	go func() { _, _ = io.Copy(io.Discard, in) }()
	go func() { _, _ = io.Copy(out, rand.NewChaCha8([32]byte{})) }()
	wait.For(g.t, "a long queue", func() bool { return m.Queued.Load() > 128<<10 })
	<-time.After(50 * time.Second)
}
