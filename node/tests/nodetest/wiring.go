package nodetest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/server/bench/faultproxy"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
)

// A wiring connects the nodes of a cluster, which it knows by their codes.
type wiring interface {
	// attach gives a new node its addresses and its timings.
	attach(b *Balai)
	// set changes what becomes of the connections that from dials to.
	set(from, to string, s memnet.State)
	shape(a, b string, q faultproxy.Quality)
	open(from, to string) int
	close()
}

// inMemory is the wiring in virtual time. Nodes have the shipped timings of the profile wan.
type inMemory struct{ *memnet.Network }

func (w inMemory) attach(b *Balai) {
	host := w.Host(b.Code)
	b.http.Transport = virtual.Transport(b.c.T)
	b.config.Listen, b.config.People = host.Addr(7400), w.FreeAddr()
	b.config.Profile, b.config.Tuning.Network = replication.WAN, host
	// Ten idle minutes at each founding would cost more than most tests. The tests of replication wait for them.
	b.config.Tuning.PromoteAfter = time.Second
}

func (w inMemory) set(from, to string, s memnet.State) { w.Host(from).Set(w.Host(to), s) }
func (w inMemory) shape(a, b string, q faultproxy.Quality) {
	w.Host(a).Shape(w.Host(b), q.Delay, q.Rate)
}
func (w inMemory) open(from, to string) int { return w.Host(from).Open(w.Host(to)) }
func (inMemory) close()                     {}

// cables is the wiring on the wall clock, for tests with a browser or another program: TCP on loopback
// through a proxy for each pair, and timings that are short enough to wait for.
type cables map[[2]string]*faultproxy.Cable

func (w cables) attach(b *Balai) {
	b.http.Transport = anyCertificate
	b.config.Listen, b.config.People = FreePort(b.c.T), FreePort(b.c.T)
	b.config.Profile, b.config.Peers = replication.LAN, filepath.Join(b.c.dir, b.Code+".peers")
	// A call may take longer than an election, so that a slow machine keeps
	// the connections it has just made, and elects somebody in the end.
	tuning, beat := &b.config.Tuning, wait.Stretch(1200*time.Millisecond)
	tuning.Raft = replication.Timing{
		Heartbeat: beat, Election: beat, Lease: beat,
		Commit: 40 * time.Millisecond, Housekeeping: 100 * time.Millisecond, RPC: 5 * time.Second,
	}
	tuning.PromoteAfter, tuning.SwapAfter = 100*time.Millisecond, time.Hour
	tuning.GossipInterval, tuning.RetryAtMost = 500*time.Millisecond, 500*time.Millisecond
	for _, other := range b.c.Balai {
		w.tie(b, other)
		w.tie(other, b)
	}
}

// tie lays the cable by which from dials to, and tells from about it.
func (w cables) tie(from, to *Balai) {
	l, err := faultproxy.New()
	from.require("lay a cable", err)
	l.Lead(to.config.Listen)
	w[[2]string{from.Code, to.Code}] = l
	f, err := os.OpenFile(from.config.Peers, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	from.require("open the file of peers", err)
	_, err = fmt.Fprintf(f, "%s %s\n", to.Code, l.Addr())
	from.require("write the file of peers", errors.Join(err, f.Close()))
}

func (w cables) set(from, to string, s memnet.State) { w[[2]string{from, to}].Cut(s != memnet.Up) }
func (w cables) shape(a, b string, q faultproxy.Quality) {
	faultproxy.Slow(q, w[[2]string{a, b}], w[[2]string{b, a}])
}
func (w cables) open(from, to string) int { return w[[2]string{from, to}].Open() }

func (w cables) close() {
	for _, l := range w {
		l.Close()
	}
}

// Cut disconnects a balai from all others: connections are reset, and dials fail at once.
func (c *Cluster) Cut(code string) { c.isolate(code, memnet.Down) }

// Silence is a Cut that nobody is told of: only time-outs show it. On the wall clock it is Cut.
func (c *Cluster) Silence(code string) { c.isolate(code, memnet.Silent) }

// Heal connects a balai again.
func (c *Cluster) Heal(code string) { c.isolate(code, memnet.Up) }

func (c *Cluster) isolate(code string, s memnet.State) {
	c.lineMu.Lock()
	defer c.lineMu.Unlock()
	for _, other := range c.others(code) {
		state := s
		if other.ghost.Load() || c.Of(code).ghost.Load() { // a killed node stays cut off
			state = memnet.Down
		}
		c.wiring.set(code, other.Code, state)
		c.wiring.set(other.Code, code, state)
	}
}

func (c *Cluster) others(code string) []*Balai {
	return slices.DeleteFunc(slices.Clone(c.Balai), func(b *Balai) bool { return b.Code == code })
}

// CutOneWay cuts the line on which from dials to; the other direction stays.
func (c *Cluster) CutOneWay(from, to string) { c.wiring.set(from, to, memnet.Down) }

// Shut drops what others dial to a balai, as a router does that stops forwarding. Heal ends that.
func (c *Cluster) Shut(code string) {
	for _, b := range c.others(code) {
		c.wiring.set(b.Code, code, memnet.Silent)
	}
}

// Slow gives every line between two balai that quality. On the wall clock only new connections get it.
func (c *Cluster) Slow(q faultproxy.Quality) {
	for i, a := range c.Balai {
		for _, b := range c.Balai[:i] {
			c.wiring.shape(a.Code, b.Code, q)
		}
	}
}

// Lines returns how many connections between a balai and others are open, in either direction.
func (c *Cluster) Lines(code string) (open int) {
	for _, b := range c.others(code) {
		open += c.wiring.open(code, b.Code) + c.wiring.open(b.Code, code)
	}
	return open
}

// BytesSent returns how many bytes all nodes have sent so far, with TLS and without TCP. It needs virtual time.
func (c *Cluster) BytesSent() uint64 { return c.wiring.(inMemory).Written() }
