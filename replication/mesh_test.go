package replication_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"testing"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
)

// mesh is the network between the nodes of one test.
type mesh struct {
	network *memnet.Network // nil in a benchmark, which uses TCP
	callLog *callLog
	admits  func(from, to string) bool // if set, it decides who may connect

	mu     sync.Mutex // guards what follows
	addrs  map[string]string
	logs   map[string]forwardee
	cut    map[string]bool                                 // cut off from all others
	apart  map[[2]string]bool                              // these two cannot reach each other
	still  map[string]bool                                 // takes calls and never answers
	noDial map[[2]string]bool                              // the first cannot dial the second for Raft
	lies   map[string]func(from uint64) []byte             // what a member teaches instead of the truth
	shows  map[string]func(from uint64, signed int) []byte // what a member shows instead of its evidence
	wrote  map[[2]string]int                               // writes from one to another, as the caller of the connection
}

// A forwardee is the far end of a Forwarder.
type forwardee interface {
	Receive(ctx context.Context, from string, proposal []byte) ([]byte, error)
	ReadIndex(context.Context) (replication.ReadPoint, error)
	Events(from uint64) ([]byte, error)
	Evidence(from uint64, signed int) ([]byte, error)
}

func newMesh(t testing.TB) *mesh {
	return &mesh{
		network: virtual.Network(t), addrs: map[string]string{}, logs: map[string]forwardee{}, cut: map[string]bool{},
		callLog: newCallLog(t), apart: map[[2]string]bool{},
		still: map[string]bool{}, noDial: map[[2]string]bool{},
		lies: map[string]func(uint64) []byte{}, wrote: map[[2]string]int{},
		shows: map[string]func(uint64, int) []byte{},
	}
}

// host returns the machine of a node, and where it listens.
func (m *mesh) host(code string) (link.Network, string) {
	if m.network == nil {
		return link.OrSystem(nil), "127.0.0.1:0"
	}
	return m.network.Host(code), ":0"
}

func (m *mesh) find(from, to string) (addr string, log forwardee) {
	m.mu.Lock()
	isCut := m.cut[from] || m.cut[to] || m.apart[[2]string{from, to}]
	addr, log = m.addrs[to], m.logs[to]
	m.mu.Unlock()
	isChecked := m.admits != nil && to != "" // a rogue names no recipient
	if isCut {
		return "", nil
	}
	if isChecked && !m.admits(from, to) {
		return "", nil
	}
	return addr, log
}

// serve passes the forwarded calls for a member to its node, which is nil while it is off.
func (m *mesh) serve(code ledger.NodeID, log forwardee) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.logs[string(code)] = log
}

// separate ends and refuses all connections between two nodes.
func (m *mesh) separate(a, b ledger.NodeID, areApart bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.apart[[2]string{string(a), string(b)}] = areApart
	m.apart[[2]string{string(b), string(a)}] = areApart
}

// freeze has a node stand still: calls to it hang, and nobody hears from it.
func (m *mesh) freeze(code string) {
	m.set(code, true)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.still[code] = true
}

func (m *mesh) set(code string, cut bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.cut[code] = cut
}

func (m *mesh) isCut(code ledger.NodeID) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.cut[string(code)]
}

// refuseDials makes new Raft connections fail in one direction.
func (m *mesh) refuseDials(from, to ledger.NodeID, isRefused bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.noDial[[2]string{string(from), string(to)}] = isRefused
}

// calls is how often one node has written to another.
func (m *mesh) calls(from, to ledger.NodeID) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.wrote[[2]string{string(from), string(to)}]
}

// port is one node's end of the mesh: plain connections that begin with the
// caller's code, which the tests believe.
type port struct {
	*mesh
	code string
	ln   net.Listener
}

func (m *mesh) open(t testing.TB, code string) *port {
	t.Helper()
	host, addr := m.host(code)
	ln, err := host.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.addrs[code] = ln.Addr().String()
	return &port{m, code, ln}
}

func (p *port) Listener() net.Listener { return identifying{p.ln, p} }

func (p *port) Dial(ctx context.Context, code string) (net.Conn, error) {
	addr, _ := p.find(p.code, code)
	p.mu.Lock()
	isRefused := p.noDial[[2]string{p.code, code}]
	p.mu.Unlock()
	if addr == "" || isRefused {
		return nil, errors.New("cut")
	}
	return dialAs(ctx, p.mesh, p.code, code, addr)
}

func dialAs(ctx context.Context, m *mesh, from, to, addr string) (net.Conn, error) {
	host, _ := m.host(from)
	c, err := host.DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	if _, err := fmt.Fprintf(c, "%-8s", from); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return &cable{c, m, from, to}, nil
}

// cable is a connection that carries nothing while one end is cut off.
type cable struct {
	net.Conn
	mesh     *mesh
	from, to string
}

func (c *cable) Peer() string { return c.from }

func (c *cable) Write(b []byte) (int, error) {
	if a, _ := c.mesh.find(c.from, c.to); a == "" && c.to != "" {
		return 0, errors.Join(errors.New("cut"), c.Close())
	}
	c.mesh.mu.Lock()
	c.mesh.wrote[[2]string{c.from, c.to}]++
	c.mesh.mu.Unlock()
	return c.Conn.Write(b)
}

type identifying struct {
	net.Listener
	p *port
}

func (l identifying) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		line := make([]byte, 8)
		if _, err := io.ReadFull(c, line); err == nil {
			return &cable{c, l.p.mesh, strings.TrimSpace(string(line)), l.p.code}, nil
		}
		_ = c.Close()
	}
}

// The port is a Forwarder that calls the other logs directly.

func (p *port) reach(to string) (forwardee, error) {
	if p.network != nil {
		virtual.Sleep(memnet.Delay)
	}
	if _, l := p.find(p.code, to); l != nil {
		return l, nil
	}
	return nil, errors.New("cut")
}

func (p *port) Propose(ctx context.Context, leader string, proposal []byte) ([]byte, error) {
	p.mu.Lock()
	still := p.still[leader]
	p.mu.Unlock()
	if still {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	l, err := p.reach(leader)
	if err != nil {
		return nil, err
	}
	result, err := l.Receive(ctx, p.code, proposal)
	p.callLog.note("%s > %s proposal: %v", p.code, leader, err)
	return result, err
}

func (p *port) ReadIndex(ctx context.Context, leader string) (replication.ReadPoint, error) {
	l, err := p.reach(leader)
	if err != nil {
		return replication.ReadPoint{}, err
	}
	return l.ReadIndex(ctx)
}

func (p *port) Events(_ context.Context, peer string, from uint64) ([]byte, error) {
	l, err := p.reach(peer)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	lie := p.lies[peer]
	p.mu.Unlock()
	if lie != nil {
		return lie(from), nil
	}
	lesson, err := l.Events(from)
	p.callLog.note("%s > %s members after event %d: %d bytes, %v", p.code, peer, from, len(lesson), err)
	return lesson, err
}

func (p *port) Evidence(ctx context.Context, peer string, from uint64, signed int) ([]byte, error) {
	p.mu.Lock()
	still, lie := p.still[peer], p.shows[peer]
	p.mu.Unlock()
	if still {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	l, err := p.reach(peer)
	if err != nil {
		return nil, err
	}
	if lie != nil {
		return lie(from, signed), nil
	}
	evidence, err := l.Evidence(from, signed)
	p.callLog.note("%s > %s poll for %d events after %d: %d bytes, %v", p.code, peer, signed, from, len(evidence), err)
	return evidence, err
}
