// Package memnet is a TCP network in memory, with delay, bandwidth, partitions and routers. It starts no
// goroutine and waits only on timers and condition variables, so it works in testing/synctest.
//
// It differs from TCP in two ways. A write never blocks: libraries hold a mutex while they write, and a wait
// for a mutex stops virtual time. And all hosts share one table of addresses, loopback included.
package memnet

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
	"time"
)

const (
	// Delay is the time from one host to another, unless Shape says otherwise.
	Delay = 15 * time.Millisecond
	// localDelay is not zero, so that two calls in a row never happen at the same time.
	localDelay = 500 * time.Microsecond
	// giveUp is how long TCP bears silence, with Go's keep-alive probes.
	giveUp = 150 * time.Second
)

var loopback = netip.MustParseAddr("127.0.0.1")

// A Network is a set of hosts. All methods may be called from any goroutine.
type Network struct {
	mu        sync.Mutex // guards the network and all that belongs to it
	hosts     map[string]*Host
	listeners map[netip.AddrPort]*listener
	paths     map[[2]*Host]*path
	lastPort  uint16
	written   uint64 // bytes, on all connections
}

// New returns a network without hosts.
func New() *Network {
	return &Network{hosts: map[string]*Host{}, listeners: map[netip.AddrPort]*listener{}, paths: map[[2]*Host]*path{}}
}

// A Host is one machine. It implements link.Network.
type Host struct {
	net *Network
	ip  netip.Addr
}

// Written returns how many bytes all hosts have written so far.
func (n *Network) Written() uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.written
}

// Host returns the machine with that name, and adds it if it is new.
func (n *Network) Host(name string) *Host {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.hosts[name] == nil {
		number := len(n.hosts) + 1
		n.hosts[name] = &Host{n, netip.AddrFrom4([4]byte{198, 18, byte(number >> 8), byte(number)})} // reserved for benchmarks
	}
	return n.hosts[name]
}

// Addr returns host:port for a port of the machine.
func (h *Host) Addr(port uint16) string { return netip.AddrPortFrom(h.ip, port).String() }

// FreeAddr returns a loopback address at which nobody listens.
func (n *Network) FreeAddr() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.freePort(loopback).String()
}

func (n *Network) freePort(ip netip.Addr) netip.AddrPort {
	// Above the ports that Linux or other tests hand out, so that a real client that is given one by mistake finds nobody.
	const first, count = 61_000, 4_000
	for {
		n.lastPort = (n.lastPort + 1) % count
		if at := netip.AddrPortFrom(ip, first+n.lastPort); n.listeners[at] == nil {
			return at
		}
	}
}

// resolve knows no name but localhost.
func (h *Host) resolve(addr string) (netip.AddrPort, error) {
	name, port, err := net.SplitHostPort(addr)
	if err != nil {
		return netip.AddrPort{}, err
	}
	switch name {
	case "localhost":
		name = loopback.String()
	case "", "0.0.0.0", "::":
		name = h.ip.String()
	}
	at, err := netip.ParseAddrPort(net.JoinHostPort(name, port))
	if err != nil {
		return at, &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
	}
	return at, nil
}

// Listen opens a port; port 0 takes a free one.
func (h *Host) Listen(_, addr string) (net.Listener, error) {
	at, err := h.resolve(addr)
	if err != nil {
		return nil, opError("listen", err)
	}
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if at.Port() == 0 {
		at = n.freePort(at.Addr())
	}
	if n.listeners[at] != nil {
		return nil, opError("listen", syscall.EADDRINUSE)
	}
	n.listeners[at] = &listener{host: h, at: at, changed: sync.NewCond(&n.mu)}
	return n.listeners[at], nil
}

// DialContext connects after one round trip. While nothing answers, it tries again as TCP does.
func (h *Host) DialContext(ctx context.Context, _, addr string) (net.Conn, error) {
	to, err := h.resolve(addr)
	if err != nil {
		return nil, opError("dial", err)
	}
	pause := h.roundTrip(to)
	for begun := time.Now(); time.Since(begun) < giveUp; pause = max(2*pause, time.Second) {
		select {
		case <-ctx.Done():
			return nil, opError("dial", ctx.Err())
		case <-time.After(pause):
		}
		if c, err := h.connect(to); c != nil || err != nil {
			return c, err
		}
	}
	return nil, opError("dial", syscall.ETIMEDOUT)
}

func (h *Host) roundTrip(to netip.AddrPort) time.Duration {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	return 2 * h.net.path(h, h.owner(to)).delayTo(to)
}

// owner is the host that answers for an address.
func (h *Host) owner(at netip.AddrPort) *Host {
	if l := h.net.listeners[at]; l != nil {
		return l.host
	}
	for _, other := range h.net.hosts {
		if other.ip == at.Addr() {
			return other
		}
	}
	return h
}

// connect returns neither a connection nor an error if nothing answers.
func (h *Host) connect(to netip.AddrPort) (net.Conn, error) {
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	p, l := n.path(h, h.owner(to)), n.listeners[to]
	switch {
	case p.state == Silent:
		return nil, nil
	case p.state == Down:
		return nil, opError("dial", syscall.EHOSTUNREACH)
	case l == nil:
		return nil, opError("dial", syscall.ECONNREFUSED)
	}
	source := h.ip
	if to.Addr().IsLoopback() {
		source = loopback
	}
	from := n.freePort(source)
	near := &conn{net: n, local: from, dialled: p, out: p, changed: sync.NewCond(&n.mu)}
	far := &conn{net: n, local: to, dialled: p, out: n.path(l.host, h), changed: sync.NewCond(&n.mu)}
	near.peer, far.peer = far, near
	p.ends[near], p.ends[far] = true, true
	l.waiting = append(l.waiting, far)
	l.changed.Signal()
	return near, nil
}

func opError(op string, err error) error { return &net.OpError{Op: op, Net: "tcp", Err: err} }

type listener struct {
	host    *Host
	at      netip.AddrPort
	changed *sync.Cond
	waiting []*conn
	closed  bool
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.at) }

func (l *listener) Accept() (net.Conn, error) {
	l.host.net.mu.Lock()
	defer l.host.net.mu.Unlock()
	for len(l.waiting) == 0 && !l.closed {
		l.changed.Wait()
	}
	if l.closed {
		return nil, opError("accept", net.ErrClosed)
	}
	c := l.waiting[0]
	l.waiting = l.waiting[1:]
	return c, nil
}

func (l *listener) Close() error {
	l.host.net.mu.Lock()
	defer l.host.net.mu.Unlock()
	if l.closed {
		return opError("close", net.ErrClosed)
	}
	l.closed = true
	delete(l.host.net.listeners, l.at)
	for _, c := range l.waiting {
		c.fail(syscall.ECONNRESET)
		c.peer.fail(syscall.ECONNRESET)
	}
	l.changed.Broadcast()
	return nil
}
