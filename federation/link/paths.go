package link

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// nextPathDelay is how long a dial waits on one way to a member (an address, a proxy or a relay) before it also tries the next.
	nextPathDelay = time.Second

	// Trying to reach a member that is switched off through relays costs a handshake with each relay. So after every failure
	// the node waits twice as long before it asks them again, from minBackoff up to maxBackoff, until it hears of that member.
	minBackoff = 250 * time.Millisecond
	maxBackoff = 2 * time.Minute

	// briefOutage is how long a direct path that has worked may refuse connections before relays are asked instead. Waiting
	// pays, because a relayed connection stays on its relay until it breaks, and uses the relay's bandwidth all that time.
	briefOutage = 10 * time.Second
)

// A Reachability is what gossip says about how a member can be reached. It only affects which addresses and relays
// are tried. Whoever answers must still prove that it is that member.
type Reachability struct {
	Closed bool     // Closed says that nobody can dial the member directly.
	Relays []string // Relays are the balai that forward connections to this member, which stays connected to them.
	Alive  bool     // Alive says that other members can reach the member now.
}

// A ReachabilitySource tells an Endpoint what gossip knows about how to reach other balai. Its methods must not block.
type ReachabilitySource interface {
	// ReachabilityTo returns how the member id can be reached, or the zero value if nothing is known.
	ReachabilityTo(id string) Reachability
	// Relays returns the members that offer to forward connections to members that cannot be dialled, the best first.
	Relays() []string
	// NoteUnreachable is called when the endpoint has failed to connect to the member id.
	NoteUnreachable(id string)
}

// noGuide is the ReachabilitySource that an Endpoint uses until gossip has started. It knows nothing about any member.
type noGuide struct{}

func (noGuide) ReachabilityTo(string) Reachability { return Reachability{} }
func (noGuide) Relays() []string                   { return nil }
func (noGuide) NoteUnreachable(string)             {}

// SetReachabilitySource makes the endpoint ask g how members can be reached, from the next dial on.
func (e *Endpoint) SetReachabilitySource(g ReachabilitySource) { e.guide.Store(&g) }

func (e *Endpoint) currentGuide() ReachabilitySource { return *e.guide.Load() }

// A path is one possibility to get a TCP connection to a member: directly, through a web proxy, or through a relay. The TLS
// handshake with the member follows on that connection.
type path struct {
	addr  string // addr is the member's address, or "" if the path leads through a relay.
	via   string // via is the code of the relay, or "" if the path needs none.
	proxy bool

	atOnce     bool // atOnce says that a dial tries this path from its start, instead of waiting for other paths first.
	onlyIfHung bool // onlyIfHung says that the path is tried while earlier paths hang, but not after they have all failed.

	// open returns the connection. A relayed path calls answered as soon as the relay has answered, which can be long before
	// the member does.
	open func(ctx context.Context, answered func()) (net.Conn, error)
}

// A pathID identifies the address, proxy or relay through which a member is dialled, so that the next dial can
// prefer the one that worked. The zero value identifies none.
type pathID struct {
	addr, via string
	proxy     bool
}

func (w path) id() pathID { return pathID{addr: w.addr, via: w.via, proxy: w.proxy} }

func (w path) isRelayed() bool { return w.via != "" }

// directPaths returns the ways to dial a member at these addresses without a relay: directly, and through a web proxy if there is one.
func (e *Endpoint) directPaths(addrs ...string) []path {
	return addressPaths(e.network, e.proxy, e.routes.proxied.Load(), addrs)
}

// addressPaths returns a direct path to each address, each followed by one through the web proxy if that address has a proxy.
func addressPaths(network Network, proxy Proxy, proxyAtOnce bool, addrs []string) (paths []path) {
	for _, addr := range addrs {
		dial := func(ctx context.Context, _ func()) (net.Conn, error) {
			return ForMembers(network).DialContext(ctx, "tcp", addr)
		}
		paths = append(paths, path{addr: addr, open: dial})

		proxyURL := proxy.forAddr(addr)
		if proxyURL == nil {
			continue
		}
		dialThroughProxy := func(ctx context.Context, _ func()) (net.Conn, error) {
			return tunnel(ctx, ForMembers(network), proxyURL, addr)
		}
		paths = append(paths, path{addr: addr, proxy: true, atOnce: proxyAtOnce, open: dialThroughProxy})
	}
	return paths
}

// relayedPaths returns the ways to reach the member id through a balai that relays the connection, in the order to try them.
func (e *Endpoint) relayedPaths(id string, stated Reachability) (paths []path) {
	// If the member keeps a connection to this node as its relay, this node can ask it to dial back, and needs no third node.
	if e.relayServer.controlConnOf(id) != nil {
		askToDialBack := func(ctx context.Context, _ func()) (net.Conn, error) { return e.requestDialBack(ctx, id) }
		paths = append(paths, path{via: e.Self(), atOnce: stated.Closed, open: askToDialBack})
	}
	r := e.routes.get(id)
	if time.Now().Before(r.backoffUntil) {
		return paths
	}
	relays := e.relaysTo(id, stated)
	expectDirect := !stated.Closed && r.wasDirectLately()
	lastUsedOtherRelay := r.last.via != "" && r.last.via != e.Self()
	for i := range relays {
		// Each failed dial moves another relay to the front, so that one that hangs does not use up the caller's time every time.
		relay := relays[(i+r.failures)%len(relays)]
		// A member that cannot be dialled directly needs one relay to be tried without delay. If a relay worked last time,
		// it is that one (see orderPaths), and otherwise the first.
		atOnce := stated.Closed && len(paths) == 0 && !lastUsedOtherRelay
		callThroughRelay := func(ctx context.Context, answered func()) (net.Conn, error) {
			return e.callThrough(ctx, relay, relayRequest{want: wantCall, to: id, onward: true}, answered)
		}
		paths = append(paths, path{via: relay, atOnce: atOnce, onlyIfHung: expectDirect, open: callThroughRelay})
	}
	return paths
}

// relaysTo returns the other members that could relay a connection to the member id: first that member's own relays, and then
// those that this node is known to reach. The latter help if this node's firewall allows only some outgoing ports.
func (e *Endpoint) relaysTo(id string, stated Reachability) (relays []string) {
	reachable := e.Relays()
	if len(reachable) == 0 && stated.Alive {
		reachable = e.directlyReachedRelays(id)
	}
	for _, code := range slices.Concat(stated.Relays, reachable) {
		isThirdParty := code != id && code != e.Self()
		if isThirdParty && !slices.Contains(relays, code) {
			relays = append(relays, code)
		}
	}
	return relays
}

// directlyReachedRelays returns up to relaysWanted members that offer to relay, and that this node last reached without a relay.
func (e *Endpoint) directlyReachedRelays(except string) (relays []string) {
	for _, code := range e.currentGuide().Relays() {
		if len(relays) == relaysWanted {
			break
		}
		if code != except && e.routes.get(code).direct {
			relays = append(relays, code)
		}
	}
	return relays
}

// orderPaths sorts the ways to dial a member, so that those to try without delay come first. They include the one that
// worked last time, and the first of the list, so that a member is reached directly again as soon as that is possible.
func orderPaths(paths []path, lastWorked pathID) []path {
	var immediate, delayed []path
	for i, w := range paths {
		if i == 0 || w.id() == lastWorked {
			w.atOnce = true
		}
		if w.atOnce {
			immediate = append(immediate, w)
		} else {
			delayed = append(delayed, w)
		}
	}
	return append(immediate, delayed...)
}

// errSlow means that the TCP connection was made, but the TLS handshake ran out of time. That points to a congested network or
// a busy machine, so it is not taken as a sign that the member cannot be dialled.
var errSlow = errors.New("the other end is slow")

// handshakeTimedOut reports whether a handshake that failed after the time took ran out of time at either end.
func handshakeTimedOut(err error, took time.Duration) bool {
	if errors.Is(err, context.DeadlineExceeded) {
		return true
	}
	// When the dialled end runs out of time, it only closes the connection. That is recognised by how late it happens.
	closedByPeer := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET)
	return closedByPeer && took > handshakeTimeout-nextPathDelay
}

// A handshakeFunc runs the TLS handshake on a new connection, and so checks that the wanted member is at the other end.
type handshakeFunc func(ctx context.Context, raw net.Conn, via string) (*Conn, error)

// racePaths returns the first connection to a member on which the handshake succeeds, and the path that it took. It tries the
// next path as soon as one has failed or is slow, because at the old address of a node that has moved, nobody may ever answer.
func racePaths(ctx context.Context, paths []path, handshake handshakeFunc) (*Conn, path, error) {
	if len(paths) == 0 {
		return nil, path{}, errors.New("no address is known")
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	race := &pathRace{untried: paths, handshake: handshake, results: make(chan pathResult)}
	race.startNext(ctx)
	for len(race.untried) > 0 && race.untried[0].atOnce {
		race.startNext(ctx)
	}

	ticker := time.NewTicker(nextPathDelay)
	defer ticker.Stop()
	var errs []error
	for race.running > 0 {
		select {
		case <-ticker.C:
			if race.mayStartAfterDelay(ctx) {
				race.startNext(ctx)
			}
		case result := <-race.results:
			race.running--
			if result.err == nil {
				cancel()
				race.closeLosers()
				result.conn.dialled = result.path.addr
				return result.conn, result.path, nil
			}
			errs = append(errs, result.err)
			if race.mayStartAfterFailure(ctx) {
				race.startNext(ctx)
			}
		}
	}
	return nil, path{}, errors.Join(errs...)
}

// A pathRace is the state of one call of racePaths, which tries each path in a goroutine of its own.
type pathRace struct {
	untried   []path
	handshake handshakeFunc
	results   chan pathResult
	running   int          // running counts the paths that were started and whose result has not been received.
	answering atomic.Int32 // answering counts the running paths on which the member or a relay has answered.
}

type pathResult struct {
	path path
	conn *Conn
	err  error
}

func (r *pathRace) startNext(ctx context.Context) {
	next := r.untried[0]
	r.untried = r.untried[1:]
	r.running++
	go func() {
		ctx, cancel := context.WithTimeout(ctx, dialTimeout)
		defer cancel()
		conn, err := r.connect(ctx, next)
		r.results <- pathResult{path: next, conn: conn, err: err}
	}()
}

// connect opens a connection to a member on one path (direct, through a proxy or through a relay), and runs the TLS handshake on it.
func (r *pathRace) connect(ctx context.Context, w path) (*Conn, error) {
	// Each attempt adds 1 to r.answering exactly once, at the latest when open returns, so that the deferred
	// subtraction is always right.
	answered := sync.OnceFunc(func() { r.answering.Add(1) })
	defer r.answering.Add(-1)
	raw, err := w.open(ctx, answered)
	answered()
	if err != nil {
		return nil, w.withAttempt(err, false)
	}
	connected := time.Now()
	conn, err := r.handshake(ctx, raw, w.via)
	if err != nil {
		if handshakeTimedOut(err, time.Since(connected)) {
			err = errors.Join(errSlow, err)
		}
		return nil, w.withAttempt(err, true)
	}
	return conn, nil
}

// mayStartAfterDelay reports whether the next path should be tried because the running ones are slow. A relay is not asked
// while somebody is answering on another path, because on a slow network even a good handshake takes seconds.
func (r *pathRace) mayStartAfterDelay(ctx context.Context) bool {
	if len(r.untried) == 0 || ctx.Err() != nil {
		return false
	}
	return !r.untried[0].isRelayed() || r.answering.Load() == 0
}

// mayStartAfterFailure reports whether the next path should be tried because one has just failed. A relay is asked only when
// no other path is still running.
func (r *pathRace) mayStartAfterFailure(ctx context.Context) bool {
	if len(r.untried) == 0 || ctx.Err() != nil {
		return false
	}
	next := r.untried[0]
	if !next.isRelayed() {
		return true
	}
	return r.running == 0 && !next.onlyIfHung
}

// closeLosers waits for the paths that are still running after one has won, and closes those that have connected too. Their
// context must be cancelled, so that they end at once.
func (r *pathRace) closeLosers() {
	for ; r.running > 0; r.running-- {
		if result := <-r.results; result.err == nil {
			_ = result.conn.Close()
		}
	}
}

// routes remembers how the last dials of each member ended, so that the next dial can start with the address or relay that worked.
type routes struct {
	proxied atomic.Bool // proxied says that the last successful dial without a relay went through the web proxy.

	mu  sync.Mutex       // mu guards all.
	all map[string]route // all has the route of each member that was dialled, by balai code.
}

// A route is what the endpoint remembers of its dials of one member. A successful dial resets all fields but last and direct.
type route struct {
	last   pathID // last is the address or relay that the last dial used if that dial succeeded, and otherwise zero.
	direct bool   // direct says that the last dial succeeded without a relay.

	attempts     []Attempt // attempts says how the last dial failed at each address.
	firstFailure time.Time // firstFailure is when the current series of failed dials began.
	lastFailure  time.Time // lastFailure is when the latest dial of that series failed.
	relayFrom    time.Time // relayFrom is when to start asking relays after direct dials began to fail, as the outage may be brief.
	failures     int       // failures counts the dials in a row that failed although relays were asked.
	backoffUntil time.Time // backoffUntil is the time before which no other member is asked to relay to this one.
}

// wasDirectLately reports whether a direct path to the member works, or stopped working less than briefOutage ago.
func (r route) wasDirectLately() bool { return r.direct || time.Now().Before(r.relayFrom) }

func (r *routes) get(id string) route {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.all[id]
}

func (r *routes) update(id string, change func(*route)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.all == nil {
		r.all = map[string]route{}
	}
	changed := r.all[id]
	change(&changed)
	r.all[id] = changed
}

// noteDialSuccess remembers the path on which a member was reached, and forgets the earlier failures.
func (e *Endpoint) noteDialSuccess(id string, used path) {
	e.routes.update(id, func(r *route) { *r = route{last: used.id(), direct: !used.isRelayed()} })
	if !used.isRelayed() {
		e.routes.proxied.Store(used.proxy)
	}
}

// noteDialFailure remembers that a member was not reached on any path, and tells the ReachabilitySource.
func (e *Endpoint) noteDialFailure(ctx context.Context, id string, askedRelays bool, err error) {
	// A dial that its caller cancelled, or that ended because this endpoint was closed, says nothing about the member.
	if errors.Is(ctx.Err(), context.Canceled) || e.ctx.Err() != nil {
		return
	}
	e.routes.update(id, func(r *route) {
		now := time.Now()
		if r.direct {
			r.relayFrom = now.Add(briefOutage)
		}
		r.last, r.direct = pathID{}, false
		r.attempts = AttemptsIn(err)
		r.lastFailure = now
		if r.firstFailure.IsZero() {
			r.firstFailure = now
		}
		if askedRelays && !r.wasDirectLately() {
			r.backoffUntil = now.Add(min(minBackoff<<min(r.failures, 16), maxBackoff))
			r.failures++
		}
	})
	if !errors.Is(err, errSlow) {
		e.currentGuide().NoteUnreachable(id)
	}
}

// ResetBackoff ends the backoff for the member id, so that the next dial asks its relays however often that has failed. Call it when
// there is a sign that the member is running again.
func (e *Endpoint) ResetBackoff(id string) {
	if id != "" {
		e.routes.update(id, func(r *route) { r.backoffUntil = time.Time{} })
	}
}

// UnreachableFor returns for how long every dial of the member id has failed. It returns zero if the last dial succeeded, or if
// that dial is longer ago than lately.
func (e *Endpoint) UnreachableFor(id string, lately time.Duration) time.Duration {
	r := e.routes.get(id)
	if r.firstFailure.IsZero() || time.Since(r.lastFailure) > lately {
		return 0
	}
	return r.lastFailure.Sub(r.firstFailure)
}
