package memnet

import (
	"net/netip"
	"syscall"
	"time"
)

// A State says what becomes of the connections that one host dials to another. Those that the other host
// dials are not touched, so a router without port forwarding is Silent or Down in one direction.
type State int

// The states.
const (
	Up     State = iota
	Down         // connections are reset, and dials fail at once
	Silent       // nothing arrives and nobody is told; connections go on if it ends before TCP gives up
)

// A path leads from one host to another.
type path struct {
	// Of the connections that were dialled this way.
	state   State
	changes int
	ends    map[*conn]bool

	// Of the bytes that go this way, whoever has dialled.
	delay   time.Duration
	rate    int     // bytes a second; 0: no limit
	senders []*conn // with a backlog, in the order of their turns
	carried uint64
}

func (n *Network) path(from, to *Host) *path {
	key := [2]*Host{from, to}
	if n.paths[key] == nil {
		n.paths[key] = &path{delay: Delay, ends: map[*conn]bool{}}
	}
	return n.paths[key]
}

func (p *path) delayTo(at netip.AddrPort) time.Duration {
	if at.Addr().IsLoopback() {
		return localDelay
	}
	return p.delay
}

// Set changes the state of the connections that h dials to another host.
func (h *Host) Set(to *Host, s State) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	p := h.net.path(h, to)
	if p.state == s {
		return
	}
	p.state = s
	p.changes++
	switch s {
	case Up:
		for c := range p.ends {
			c.changed.Broadcast()
		}
	case Down:
		p.fail(syscall.ECONNRESET)
	case Silent:
		change := p.changes
		h.net.after(giveUp, func() {
			if p.changes == change {
				p.fail(syscall.ETIMEDOUT)
			}
		})
	}
}

func (p *path) fail(why error) {
	for c := range p.ends {
		c.fail(why)
	}
}

// Shape sets the delay between two hosts, and the bytes a second that their connections share in each
// direction. A rate of 0 is no limit.
func (h *Host) Shape(other *Host, delay time.Duration, rate int) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	for _, p := range []*path{h.net.path(h, other), h.net.path(other, h)} {
		p.delay, p.rate = delay, rate
	}
}

// Open counts the connections that h has dialled to another host, and that neither end has closed.
func (h *Host) Open(to *Host) int {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	ends := 0
	for c := range h.net.path(h, to).ends {
		if !c.peer.closed {
			ends++
		}
	}
	return ends / 2
}

// Carried counts the bytes that two hosts have sent each other.
func (h *Host) Carried(other *Host) uint64 {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	return h.net.path(h, other).carried + h.net.path(other, h).carried
}

// after runs f later, with the lock held.
func (n *Network) after(d time.Duration, f func()) *time.Timer {
	return time.AfterFunc(d, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		f()
	})
}

// packetSize is how many bytes one connection sends before the next has its turn.
const packetSize = 1400

// transmit sends one packet of the first sender at the path's rate, and goes on while there are senders.
func (p *path) transmit() {
	c := p.senders[0]
	size, takes := len(c.backlog), time.Duration(0)
	if p.rate > 0 {
		size = min(size, packetSize)
		takes = time.Duration(size) * time.Second / time.Duration(p.rate)
	}
	c.net.after(takes, func() {
		c.send(c.backlog[:size])
		c.backlog = c.backlog[size:]
		p.senders = p.senders[1:]
		switch {
		case c.peer.broken != nil || c.peer.closed:
			c.backlog = nil
		case len(c.backlog) > 0:
			p.senders = append(p.senders, c)
		case c.closed:
			c.send(nil)
		}
		if len(p.senders) > 0 {
			p.transmit()
		}
	})
}
