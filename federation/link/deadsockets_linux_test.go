package link_test

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/wait"
)

// These tests use the kernel's TCP on loopback, because the network in memory has no acknowledgements. They mostly sleep.

// A lossyNetwork can drop all packets that arrive on the connections that it has dialled.
type lossyNetwork struct {
	link.Network
	unreachable atomic.Pointer[string] // an address whose dials fail

	mu      sync.Mutex // guards dialled
	dialled []*net.TCPConn
}

func (n *lossyNetwork) DialContext(ctx context.Context, network, addr string) (net.Conn, error) {
	if gone := n.unreachable.Load(); gone != nil && *gone == addr {
		return nil, syscall.EHOSTUNREACH
	}
	c, err := n.Network.DialContext(ctx, network, addr)
	if err != nil {
		return nil, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.dialled = append(n.dialled, c.(*net.TCPConn))
	return c, nil
}

// silence drops the packets of the connections that are open to a node now, until the result is called.
func (n *lossyNetwork) silence(t *testing.T, to *node) (end func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	elsewhere := func(c *net.TCPConn) bool { return c.RemoteAddr().String() != to.endpoint.Advertised() }
	silenced := slices.DeleteFunc(slices.Clone(n.dialled), elsewhere)
	keepBytes := func(count uint32) {
		filter := unix.SockFprog{Len: 1, Filter: &unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: count}}
		for _, c := range silenced {
			raw, _ := c.SyscallConn()
			raw.Control(func(fd uintptr) { // does nothing if c is closed
				if err := unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &filter); err != nil {
					t.Errorf("filter a socket: %v", err)
				}
			})
		}
	}
	keepBytes(0)
	return func() { keepBytes(1 << 30) }
}

// startOnTCP opens a port for each code. The first dials through the network that is returned, and the others echo.
// They cannot dial the first, because that would prove to it that its silenced connections are dead.
func startOnTCP(t *testing.T, codes ...string) (*lossyNetwork, []*node) {
	t.Parallel()
	network := &lossyNetwork{Network: link.ForMembers(nil)}
	var all []*node
	for i, code := range codes {
		n := &node{id: code, self: identity(t, code), reg: link.NewRegistry()}
		config := link.Config{Listen: "127.0.0.1:0", Identity: n.self, Registry: n.reg}
		if i == 0 {
			config.Network, config.RefuseDirect = network, true
		}
		endpoint, err := link.Listen(config)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = endpoint.Close() })
		n.endpoint = endpoint
		endpoint.SetOffer(generous)
		echo(t, n, link.GRPC)
		echo(t, n, link.Gossip)
		all = append(all, n)
	}
	for _, n := range all {
		set(t, n, peers(all))
	}
	return network, all
}

// mustBeClosedByThePort tells that from the kernel's own time-out, which is another error.
func mustBeClosedByThePort(t *testing.T, c net.Conn) {
	t.Helper()
	if err := tryRoundTrip(c); !errors.Is(err, net.ErrClosed) {
		t.Fatalf("the call on a dead connection ended with %v", err)
	}
}

func TestDeadConnectionsAreClosedOnceANewOneWorks(t *testing.T) {
	network, all := startOnTCP(t, "ANT", "GAU")
	moved := all[0]
	busy, idle := dial(t, moved, "GAU", link.GRPC), dial(t, moved, "GAU", link.GRPC)
	roundTrip(t, idle)
	roundTrip(t, busy)
	network.silence(t, all[1])

	mustBeClosedByThePort(t, busy)
	wait.For(t, "the node to notice that it has moved", func() bool { return len(moved.endpoint.Moved()) > 0 })
	mustBeClosedByThePort(t, idle)
	wait.For(t, "a relay", func() bool { return slices.Equal(moved.endpoint.Relays(), []string{"GAU"}) })
	roundTrip(t, dial(t, moved, "GAU", link.GRPC))
}

func TestConnectionsOutliveAnOutage(t *testing.T) {
	network, all := startOnTCP(t, "ANT", "GAU")
	c := dial(t, all[0], "GAU", link.GRPC)
	roundTrip(t, c)
	network.unreachable.Store(new(all[1].endpoint.Advertised()))
	end := network.silence(t, all[1])
	time.AfterFunc(4*time.Second, func() {
		end()
		network.unreachable.Store(nil)
	})
	roundTrip(t, c)
	roundTrip(t, c)
}

func TestAStalledConnectionStaysWhileAnOlderOneAnswers(t *testing.T) {
	network, all := startOnTCP(t, "ANT", "GAU")
	stalled, working := dial(t, all[0], "GAU", link.GRPC), dial(t, all[0], "GAU", link.GRPC)
	roundTrip(t, working)
	<-time.After(50 * time.Millisecond) // the kernel counts in ticks of up to 10 ms
	roundTrip(t, stalled)
	network.dialled = network.dialled[:1]
	time.AfterFunc(4*time.Second, network.silence(t, all[1]))
	roundTrip(t, stalled)
	roundTrip(t, working)
}

func TestASilentRelayIsGivenUpWhileOthersAreHeard(t *testing.T) {
	network, all := startOnTCP(t, "ANT", "SOE", "GAU", "PLU")
	caller, relay, called := all[0], all[1], all[2]
	caller.endpoint.SetReachabilitySource(says{"GAU": {Closed: true, Relays: []string{"SOE"}}})
	network.unreachable.Store(new(called.endpoint.Advertised()))
	relayed, other := dial(t, caller, "GAU", link.GRPC), dial(t, caller, "PLU", link.GRPC)
	roundTrip(t, relayed)
	network.unreachable.Store(new(relay.endpoint.Advertised()))
	network.silence(t, relay)
	go func() {
		for tick := time.Tick(time.Second); tryRoundTrip(other) == nil; {
			<-tick
		}
	}()

	mustBeClosedByThePort(t, relayed)
	if len(caller.endpoint.Moved()) > 0 {
		t.Error("the node takes the loss of a relay for a move of its own")
	}
}
