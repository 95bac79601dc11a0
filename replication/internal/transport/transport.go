package transport

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Transport carries raft between nodes and binds every inbound call to the
// identity that sent it. Raft's own transport has no notion of who is calling,
// so there is one to dial out and one for each peer that calls in.
type Transport struct {
	*raft.NetworkTransport // dials out
	conf                   Config
	guard                  *guard
	checks                 outboundChecks
	Peers                  Contacts
	unreachable            unreachablePeers
	announcer              announcer
	loads                  loads
	hold                   snapshotHold
	arriving               *partialSnapshot
	maxHeartbeatPause      time.Duration // the longest pause of raft between two heartbeats to a peer that is away

	preVotesFrom atomic.Pointer[time.Time] // see HoldPreVotes

	calls chan raft.RPC
	gate  chan struct{} // is full while a call is between its check and raft's answer

	installed lastSnapshot // guarded by gate

	ctx  context.Context // ends with Close
	stop context.CancelFunc
	wg   sync.WaitGroup
	once sync.Once

	mu      sync.Mutex // guards inbound and open
	inbound map[string]*inbound
	open    map[net.Conn]struct{}
}

// An outboundChecks is the guard's part in this node's own calls. Tests replace it to run without Raft.
type outboundChecks interface {
	mayLead() bool
	leads() bool
	hello() preamble
	commitToAnnounce(term, last uint64) uint64
	isRaftVoter(id, peer string) bool
	checkedCall(id raft.ServerID, term uint64, answer raft.WithRPCHeader, call func() error) error
	notePromise(id raft.ServerID, peer string, term, last uint64)
}

// New returns a transport for raft.NewRaft. Call Attach and Start after that.
func New(c Config, node Node) *Transport {
	g := &guard{Node: node}
	t := &Transport{
		conf:              c,
		guard:             g,
		checks:            g,
		arriving:          &partialSnapshot{path: c.SnapshotPath, fsm: node.FSM},
		calls:             make(chan raft.RPC),
		gate:              make(chan struct{}, 1),
		maxHeartbeatPause: c.Heartbeat / 2,
		inbound:           map[string]*inbound{},
		open:              map[net.Conn]struct{}{},
	}
	t.ctx, t.stop = context.WithCancel(context.Background())
	t.NetworkTransport = t.network(&outbound{newPeerListener(string(node.Self)), t})
	return t
}

// Attach gives the checks Raft's state. It must precede the start of the tracker, before which no call goes out.
func (t *Transport) Attach(r *raft.Raft) { t.guard.raft = r }

// ExpectSuccessor lets a peer ask for votes in a term although there is a leader, which has named it.
func (t *Transport) ExpectSuccessor(code ledger.NodeID, term uint64) {
	t.guard.successor.Store(&successor{string(code), term})
}

// Campaign makes Raft start an election without waiting for a time-out.
func (t *Transport) Campaign(ctx context.Context) {
	stand := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	select {
	case t.calls <- raft.RPC{Command: stand, RespChan: make(chan raft.RPCResponse, 1)}:
	case <-ctx.Done():
	case <-t.ctx.Done():
	}
}

// pooledConns is how many idle connections to a peer are kept. Only a call finds out that one of them has been closed.
const pooledConns = 3

func (t *Transport) network(s raft.StreamLayer) *raft.NetworkTransport {
	return raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: s, MaxPool: pooledConns, Timeout: t.conf.Timeout, Logger: t.conf.Logger,
		MaxRPCsInFlight: 1, // one append that fails in a pipeline can stop it until the leader restarts
	})
}

// Consumer implements raft.Transport: only calls that passed the guard.
func (t *Transport) Consumer() <-chan raft.RPC { return t.calls }

// SetHeartbeatHandler drops the handler. Raft's fast path for heartbeats may
// change the term while the leader's loop is about to store an entry, which then
// carries the term of another leader. Through Consumer they wait their turn.
func (t *Transport) SetHeartbeatHandler(func(raft.RPC)) {}

// Close implements raft.WithClose. It waits for all that the transport started.
func (t *Transport) Close() (err error) {
	t.once.Do(func() {
		t.stop()
		t.announcer.close()
		err = t.conf.Listener.Close()
		t.mu.Lock()
		for c := range t.open {
			_ = c.Close() // the other end sees it too
		}
		t.open = nil
		t.mu.Unlock()
		t.wg.Wait()
		for _, in := range t.inbound {
			err = errors.Join(err, in.net.Close())
		}
		t.CloseStreams()
		err = errors.Join(err, t.NetworkTransport.Close())
	})
	return err
}

// track and drop know all connections, so that Close ends them.
func (t *Transport) track(c net.Conn) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		return false
	}
	t.open[c] = struct{}{}
	return true
}

func (t *Transport) drop(c net.Conn) {
	t.mu.Lock()
	delete(t.open, c)
	t.mu.Unlock()
	_ = c.Close() // nothing more is sent on it
}

// trackedConn is a connection that forgets itself when closed.
type trackedConn struct {
	net.Conn
	t *Transport
}

func (k *trackedConn) Close() error { k.t.drop(k.Conn); return nil }

// peerListener is a listener for connections that were accepted elsewhere.
type peerListener struct {
	peer string
	in   chan net.Conn
	done chan struct{}
	once sync.Once
}

func newPeerListener(peer string) *peerListener {
	return &peerListener{peer: peer, in: make(chan net.Conn), done: make(chan struct{})}
}

func (h *peerListener) hand(c net.Conn) {
	select {
	case h.in <- c:
	case <-h.done:
		_ = c.Close() // too late
	}
}

func (h *peerListener) Accept() (net.Conn, error) {
	select {
	case c := <-h.in:
		return c, nil
	case <-h.done:
		return nil, net.ErrClosed
	}
}

func (h *peerListener) Close() error   { h.once.Do(func() { close(h.done) }); return nil }
func (h *peerListener) Addr() net.Addr { return codeAddr(h.peer) }

type codeAddr string

func (codeAddr) Network() string  { return "serasi" }
func (a codeAddr) String() string { return string(a) }

// outbound is the stream layer of a network transport; without t it only takes
// what comes in.
type outbound struct {
	*peerListener
	t *Transport
}

func (o *outbound) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	if o.t == nil {
		return nil, io.ErrClosedPipe
	}
	return o.t.dial(string(to), timeout)
}

var (
	_ raft.Transport   = (*Transport)(nil)
	_ raft.WithPreVote = (*Transport)(nil)
	_ raft.WithClose   = (*Transport)(nil)
)
