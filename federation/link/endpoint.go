package link

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// Anybody can start a TLS handshake, and each one costs processor time. So the endpoint limits how many run at
	// once, in all and from one IP address, so that a single address cannot lock out the other balai.
	handshakesAtOnce    = 64
	handshakesPerSource = 32
	handshakeTimeout    = 5 * time.Second

	// acceptPause is how long the endpoint waits after a failed Accept, so that a lasting error does not cause a busy loop.
	acceptPause = 10 * time.Millisecond
)

// Config holds the settings with which Listen opens an Endpoint.
type Config struct {
	Listen    string    // Listen is the host:port to listen on. Port 0 chooses a free port.
	Advertise string    // Advertise is the host:port that other members should dial. If it is empty, the listening address is used.
	Identity  Identity  // Identity is this node's balai code and TLS key.
	Registry  *Registry // Registry lists the members, with their TLS keys and addresses.

	// Overrides is the path of an optional file with lines of the form "CODE host:port". A member that is listed there is
	// dialled at that address instead of the one in the registry, and must still prove its key. The file is read at every
	// dial, so a change needs no restart. A missing file and lines that begin with # are ignored.
	Overrides string
	// ExtraAddresses is the path of a file with lines of the form "CODE host:port", which give further addresses of
	// members. They are tried after the known ones, so an outdated line does no harm.
	ExtraAddresses string

	Proxy   Proxy   // Proxy chooses the web proxy for an address. If it is nil, no proxy is used.
	Network Network // Network opens the sockets. If it is nil, the operating system's network is used.
	// RefuseDirect makes the endpoint close every direct incoming connection, as if it were behind NAT without port
	// forwarding. Other members can still reach it through a third member that relays the connection.
	RefuseDirect bool

	// Federation is the id of the federation of balai. A machine that replaces a lost relay forwards connections before the others know
	// its TLS key, and meanwhile uses a temporary key derived from this id (standin.go). If it is zero, no such relay is accepted.
	Federation [32]byte
	// StandIn is for a replacement machine whose TLS key the other members do not know yet. It then answers incoming
	// connections with a temporary key that they can derive from the federation's id. It still uses Identity when it dials.
	StandIn bool

	Log *slog.Logger // Log receives the endpoint's log messages. If it is nil, they are discarded.
}

// Check returns one error that lists every invalid field of c, or nil.
func (c Config) Check() error {
	var errs []error
	if _, _, err := net.SplitHostPort(c.Listen); err != nil {
		errs = append(errs, fmt.Errorf("listen address: %w", err))
	}
	if c.Advertise != "" {
		if err := CheckAddr(c.Advertise); err != nil {
			errs = append(errs, fmt.Errorf("advertised address: %w", err))
		}
	}
	if c.Identity.leaf == nil {
		errs = append(errs, errors.New("identity is empty"))
	}
	if c.Registry == nil {
		errs = append(errs, errors.New("registry is missing"))
	}
	return errors.Join(errs...)
}

// An Endpoint is this node's endpoint for all connections with other balai. It accepts connections, dials members directly or
// through relays, and can itself relay for others.
type Endpoint struct {
	ln          net.Listener
	advertise   atomic.Pointer[string]
	registry    *Registry
	overrides   string
	extra       string
	proxy       Proxy
	network     Network
	shut        bool
	log         *slog.Logger
	self        atomic.Pointer[Identity]
	hint        atomic.Pointer[func(id string) string]
	guide       atomic.Pointer[ReachabilitySource]
	prober      prober
	routes      routes
	controls    controlConns
	relayServer relayServer
	passages    passages
	sockets     *sockets
	counters    *counters

	protos map[string]*protocolListener // protos has a listener for each ALPN protocol. It needs no lock, as only Listen writes it.

	moved        chan struct{}             // moved signals that this node probably has a new network address.
	strangerSeen chan struct{}             // strangerSeen signals that somebody with an unknown TLS key has tried to connect.
	dialled      atomic.Pointer[time.Time] // dialled is when another balai last connected to this node directly, without a relay.
	relayed      atomic.Bool               // relayed says that another balai has connected to this node through a relay.
	refusing     sync.Map                  // refusing maps each member that rejected this node's key at the last dial to its address.
	notListening sync.Map                  // notListening holds the members whose machine refused the TCP connection at the last dial.

	federation [32]byte
	standIn    *Identity // standIn is the temporary TLS identity of a replacement machine whose own key is not known yet, or nil.

	ctx  context.Context // ctx is cancelled by Close, which ends the endpoint's goroutines.
	stop context.CancelFunc
	wg   sync.WaitGroup

	mu                 sync.Mutex         // mu guards handshakesBySource and handshakes.
	handshakesBySource map[netip.Addr]int // handshakesBySource counts the running incoming handshakes of each IP address.
	handshakes         int                // handshakes counts all running incoming handshakes.
}

// Listen opens the port and starts accepting connections. The caller must close it.
func Listen(c Config) (*Endpoint, error) {
	if err := c.Check(); err != nil {
		return nil, fmt.Errorf("port between balai: %w", err)
	}
	ln, err := ForMembers(c.Network).Listen("tcp", c.Listen)
	if err != nil {
		return nil, fmt.Errorf("port between balai: %w", err)
	}
	p := newEndpoint(c, ln)
	if c.StandIn {
		standIn, err := standInIdentity(c.Federation, c.Identity.id)
		if err != nil {
			return nil, errors.Join(err, ln.Close())
		}
		p.standIn = &standIn
	}
	p.ctx, p.stop = context.WithCancel(context.Background())
	p.wg.Go(p.accept)
	p.wg.Go(p.keepControlConns)
	p.wg.Go(p.dropStrangers)
	// Dead connections are found through the kernel's TCP statistics, which the simulated network of the tests lacks.
	if _, hasSockets := ln.(*net.TCPListener); hasSockets {
		p.wg.Go(p.watchSockets)
	}
	return p, nil
}

// newEndpoint returns an Endpoint that uses an open listener. It starts no goroutine.
func newEndpoint(c Config, ln net.Listener) *Endpoint {
	p := &Endpoint{
		ln:         ln,
		registry:   c.Registry,
		overrides:  c.Overrides,
		extra:      c.ExtraAddresses,
		proxy:      c.Proxy,
		network:    c.Network,
		shut:       c.RefuseDirect,
		log:        c.Log,
		federation: c.Federation,

		counters:           newCounters(),
		sockets:            newSockets(),
		protos:             map[string]*protocolListener{},
		moved:              make(chan struct{}, 1),
		strangerSeen:       make(chan struct{}, 1),
		handshakesBySource: map[netip.Addr]int{},
	}
	if p.log == nil {
		p.log = slog.New(slog.DiscardHandler)
	}
	advertise := cmp.Or(c.Advertise, ln.Addr().String())
	p.advertise.Store(&advertise)
	p.self.Store(&c.Identity)
	for _, proto := range []string{GRPC, Raft, Gossip, Join, Former} {
		p.protos[proto] = newProtocolListener(ln.Addr())
	}
	p.SetReachabilitySource(noGuide{})
	p.controls.wake = make(chan struct{}, 1)
	return p
}

// Listener returns a listener for the incoming connections of one ALPN protocol, or nil if the endpoint has none for that
// protocol. Each connection is a *Conn that has finished its TLS handshake. If too many wait for Accept, further ones are closed.
func (e *Endpoint) Listener(proto string) net.Listener {
	if h := e.protos[proto]; h != nil {
		return h
	}
	return nil
}

// Addr is the address that the port listens on.
func (e *Endpoint) Addr() net.Addr { return e.ln.Addr() }

// Advertised returns the host:port at which other members should dial this node.
func (e *Endpoint) Advertised() string { return *e.advertise.Load() }

// Advertise changes the address that Advertised returns. It does not tell the other members, so the caller must.
func (e *Endpoint) Advertise(addr string) error {
	if err := CheckAddr(addr); err != nil {
		return fmt.Errorf("advertised address: %w", err)
	}
	e.advertise.Store(&addr)
	return nil
}

// NotListening reports whether the machine of the member id refused the TCP connection at the last dial. That means that the
// network to the machine works, but no node is running on it.
func (e *Endpoint) NotListening(id string) bool {
	_, yes := e.notListening.Load(id)
	return yes
}

// RejectsOurKey reports whether the member id rejected this node's TLS key on the last connection, which means
// that it does not know this node as a member.
func (e *Endpoint) RejectsOurKey(id string) bool {
	_, yes := e.refusing.Load(id)
	return yes
}

// Registry returns the list of member balai against which the endpoint checks the TLS keys of its connections.
func (e *Endpoint) Registry() *Registry { return e.registry }

// Self is the balai code of this node.
func (e *Endpoint) Self() string { return e.self.Load().id }

// SetIdentity makes the endpoint use a new TLS key for later handshakes, and leaves open connections as they are.
// Call it once the new key of this node has become valid.
func (e *Endpoint) SetIdentity(i Identity) error {
	if i.leaf == nil || i.id != e.Self() {
		return fmt.Errorf("the new key is not for %s", e.Self())
	}
	e.self.Store(&i)
	return nil
}

// Strangers returns a channel that receives a value after somebody with an unknown key has tried to connect as a member. A
// node whose ledger is behind takes that as a hint that it may have missed the admission of a new member.
func (e *Endpoint) Strangers() <-chan struct{} { return e.strangerSeen }

// Close closes the port, its listeners, and all its incoming and outgoing connections. It returns when the port's goroutines
// have ended.
func (e *Endpoint) Close() error {
	e.stop()
	err := e.ln.Close()
	e.wg.Wait()
	for _, h := range e.protos {
		_ = h.Close()
	}
	for _, c := range e.registry.connsOf(e) {
		c.cut()
		e.registry.forget(c)
	}
	if errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}

// accept accepts TCP connections until the port is closed.
func (e *Endpoint) accept() {
	for {
		c, err := e.ln.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			// Other Accept errors are temporary, such as a lack of file descriptors, so the loop pauses and tries again.
			select {
			case <-e.ctx.Done():
			case <-time.After(acceptPause):
			}
			continue
		}
		if e.shut {
			_ = c.Close()
			continue
		}
		e.handleIncoming(c, "")
	}
}

// handleIncoming runs the TLS handshake of an incoming connection in the background, and then hands the connection
// to its protocol's listener. via is the code of the balai that relayed it, or "" if it is direct. Only goroutines
// that Close waits for may call handleIncoming, because it adds to the endpoint's WaitGroup.
func (e *Endpoint) handleIncoming(raw net.Conn, via string) {
	source := sourceOf(raw)
	if !e.acquireHandshakeSlot(source) {
		e.counters.refuse(RefusedShed)
		_ = raw.Close()
		return
	}
	e.wg.Go(func() {
		c := e.serverHandshake(raw, via)
		e.releaseHandshakeSlot(source)
		if c != nil {
			e.dispatch(c)
		}
	})
}

// dispatch hands an incoming connection to the listener of its ALPN protocol. The protocols for relaying
// connections between other balai have no listener, because the endpoint serves them itself.
func (e *Endpoint) dispatch(c *Conn) {
	if listener := e.protos[c.proto]; listener != nil {
		listener.hand(c)
		return
	}
	// A request to relay is refused if it came through a relay itself, because connections could otherwise be relayed in a loop.
	if c.via != "" {
		_ = c.Close()
		return
	}
	if c.proto == Visit {
		e.serveWaiting(c)
		return
	}
	e.serveRelayRequest(c)
}

// Dialled returns when a member last connected to this port without a relay, or zero if none ever has.
func (e *Endpoint) Dialled() time.Time {
	if at := e.dialled.Load(); at != nil {
		return *at
	}
	return time.Time{}
}

// Relayed reports whether a member has connected to this port through a relay.
func (e *Endpoint) Relayed() bool { return e.relayed.Load() }

// acquireHandshakeSlot counts a new incoming handshake. It reports false if too many are running, in all or from this address.
func (e *Endpoint) acquireHandshakeSlot(from netip.Addr) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.handshakes >= handshakesAtOnce || e.handshakesBySource[from] >= handshakesPerSource {
		return false
	}
	e.handshakes++
	e.handshakesBySource[from]++
	return true
}

func (e *Endpoint) releaseHandshakeSlot(from netip.Addr) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.handshakes--
	e.handshakesBySource[from]--
	if e.handshakesBySource[from] == 0 {
		delete(e.handshakesBySource, from)
	}
}

func sourceOf(c net.Conn) netip.Addr {
	a, _ := c.RemoteAddr().(*net.TCPAddr)
	if a == nil {
		return netip.Addr{}
	}
	return a.AddrPort().Addr().Unmap()
}

// serverHandshake runs the TLS handshake of an incoming connection. If that fails, it closes the connection and returns nil.
func (e *Endpoint) serverHandshake(raw net.Conn, via string) *Conn {
	wire := meter(raw, e.counters.bytes[Handshakes])
	c := &Conn{
		Conn: tls.Server(wire, serverConfig(e.registry, e.serverIdentity)),
		wire: wire, endpoint: e, inbound: true, via: via,
	}
	if err := e.finishHandshake(e.ctx, c, handshakeTimeout); err != nil {
		e.noteFailedHandshake(raw.RemoteAddr(), err)
		return nil
	}
	if c.peer == "" {
		return c // The caller is not a member, and uses a protocol that is open to anybody, such as the one for asking to join.
	}
	if via == "" {
		e.dialled.Store(new(time.Now()))
	} else {
		e.relayed.Store(true)
	}
	// A member that has just connected is running, so the next dial of it should not wait for the end of a backoff.
	e.ResetBackoff(c.peer)
	return c
}

// noteFailedHandshake counts and logs a failed incoming TLS handshake. If the caller's key was unknown, it also
// signals the channel that Strangers returns.
func (e *Endpoint) noteFailedHandshake(from net.Addr, err error) {
	reason := reasonOf(err)
	e.counters.refuse(reason)
	e.log.Debug("handshake refused", "from", from, "reason", reason, "err", err)
	if reason != RefusedStranger {
		return
	}
	select {
	case e.strangerSeen <- struct{}{}:
	default: // The reader of Strangers has not taken the last signal yet, and one signal is enough.
	}
}

// finishHandshake runs the TLS handshake of an incoming or outgoing connection, and registers the connection, so
// that it is closed if the balai at its other end is expelled. After an error the connection is closed.
func (e *Endpoint) finishHandshake(ctx context.Context, c *Conn, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if err := c.HandshakeContext(ctx); err != nil {
		c.cut()
		return err
	}
	if err := e.registry.admit(c); err != nil {
		c.cut()
		return err
	}
	// The connection's bytes have been counted as handshake traffic so far. From here on they count for its protocol.
	c.wire.on.Store(e.counters.bytes[c.proto])
	e.sockets.add(c)
	return nil
}
