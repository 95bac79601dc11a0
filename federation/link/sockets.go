package link

import (
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"syscall"
	"time"
)

// A socket is a TCP connection of the operating system that ends at a member. A relayed connection is a socket to its
// relay, and a call that this node relays is two sockets.
type socket struct {
	tcp     *net.TCPConn
	raw     syscall.RawConn
	member  string
	toRelay bool // this node has dialled it to be relayed
	opened  time.Time
}

// liveness is what the kernel knows of whether the other end of a socket still answers.
type liveness struct {
	heard      time.Time // when the last data or acknowledgement arrived
	unanswered int       // retransmissions or keepalives since then
	rtt        time.Duration
}

// sockets are the open sockets of a port, and what is known of the members at their other ends.
type sockets struct {
	mu       sync.Mutex // guards all
	open     map[*net.TCPConn]*socket
	met      map[string]time.Time // when a handshake with a member last succeeded, on any path
	doubted  map[string]bool      // members whose sockets are to be checked although none has stalled
	checking map[string]bool
}

func newSockets() *sockets {
	return &sockets{
		open: map[*net.TCPConn]*socket{}, met: map[string]time.Time{}, doubted: map[string]bool{}, checking: map[string]bool{},
	}
}

// add notes a connection whose handshake has just succeeded.
func (s *sockets) add(c *Conn) {
	tcp := tcpBelow(c.wire.Conn)
	if tcp == nil || c.peer == "" {
		return
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.met[c.peer] = time.Now()
	if c.via == "" { // the socket of a relayed connection was added at its handshake with the relay
		s.open[tcp] = &socket{tcp: tcp, raw: raw, member: c.peer, toRelay: c.proto == Carry && !c.inbound, opened: time.Now()}
	}
}

func (s *sockets) lastMet(member string) time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.met[member]
}

func (s *sockets) doubt(member string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.doubted[member] = true
}

func (s *sockets) doubtAll() {
	for _, one := range s.all() {
		s.doubt(one.member)
	}
}

// takeDoubt reports whether a member was doubted since the last call.
func (s *sockets) takeDoubt(member string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer delete(s.doubted, member)
	return s.doubted[member]
}

// setChecking reports whether it has changed anything.
func (s *sockets) setChecking(member string, is bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	was := s.checking[member]
	s.checking[member] = is
	return was != is
}

func (s *sockets) all() []*socket {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.open))
}

// read asks the kernel about some sockets. It leaves out those that are closed, and forgets them.
func (s *sockets) read(some []*socket) map[*socket]liveness {
	found := make(map[*socket]liveness, len(some))
	for _, one := range some {
		if state, isOpen := readLiveness(one.raw); isOpen {
			found[one] = state
			continue
		}
		s.mu.Lock()
		delete(s.open, one.tcp)
		s.mu.Unlock()
	}
	return found
}

// anyHeardSince reports whether a packet has arrived on any socket after a time.
func (s *sockets) anyHeardSince(t time.Time) bool {
	return lastHeard(s.read(s.all())).After(t)
}

func lastHeard(states map[*socket]liveness) (last time.Time) {
	for _, state := range states {
		if state.heard.After(last) {
			last = state.heard
		}
	}
	return last
}

func longestRTT(states map[*socket]liveness) (longest time.Duration) {
	for _, state := range states {
		longest = max(longest, state.rtt)
	}
	return longest
}

func setKeepAlive(some []*socket, config net.KeepAliveConfig) {
	for _, one := range some {
		_ = one.tcp.SetKeepAliveConfig(config) // fails only if it is closed
	}
}

func anyEndsAt(some []*socket, host netip.Addr) bool {
	return slices.ContainsFunc(some, func(one *socket) bool { return sourceOf(one.tcp) == host })
}
