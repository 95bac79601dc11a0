package link

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	nextWay = time.Second // until the next way to a member is tried beside the last

	// Asking carriers for a member that is off costs a handshake with each, so they are
	// asked less and less often, until that member is heard of again.
	firstRest   = 250 * time.Millisecond
	longestRest = 2 * time.Minute

	// briefOutage is how long a direct path that has worked may refuse connections before relays are asked.
	// A connection keeps its relay until it breaks, and takes the bandwidth of two links all that time.
	briefOutage = 10 * time.Second
)

// A Way is what is said of how a member is reached. It changes where bytes go, and never
// who must answer.
type Way struct {
	Closed   bool     // nobody can dial it
	Carriers []string // members to which it holds a line
	Alive    bool     // others reach it
}

// A Guide tells the port what members say of themselves. Its methods must not block.
type Guide interface {
	WayTo(id string) Way
	// Carriers returns the members that offer to carry, the best first.
	Carriers() []string
	// Missed is told of a member that could not be reached.
	Missed(id string)
}

type noGuide struct{}

func (noGuide) WayTo(string) Way   { return Way{} }
func (noGuide) Carriers() []string { return nil }
func (noGuide) Missed(string)      {}

// SetGuide replaces the guide.
func (p *Port) SetGuide(g Guide) { p.guide.Store(&g) }

func (p *Port) guided() Guide { return *p.guide.Load() }

// A way leads to a member as a bare TCP connection, on which the handshake is still to come.
type way struct {
	name   string
	addr   string // empty if it leads through a carrier
	via    string // the carrier, or empty
	proxy  bool
	atOnce bool // it is tried beside the first way
	ifHung bool // it is tried while earlier ways hang, but not after they have failed
	// open calls answered when somebody is at the other end, although the way may not be
	// open yet.
	open func(ctx context.Context, answered func()) (net.Conn, error)
}

// directWays are the ways to addresses that need no carrier.
func (p *Port) directWays(addrs ...string) []way {
	return addressWays(p.network, p.proxy, p.routes.proxied.Load(), addrs)
}

// addressWays tries each address by itself, and through the proxy if there is one for it.
func addressWays(network Network, proxy Proxy, proxyAtOnce bool, addrs []string) (all []way) {
	for _, addr := range addrs {
		all = append(all, way{name: addr, addr: addr, open: func(ctx context.Context, _ func()) (net.Conn, error) {
			return ForMembers(network).DialContext(ctx, "tcp", addr)
		}})
		if at := proxy.forAddr(addr); at != nil {
			open := func(ctx context.Context, _ func()) (net.Conn, error) {
				return tunnel(ctx, ForMembers(network), at, addr)
			}
			all = append(all, way{name: "proxy " + addr, addr: addr, proxy: true, atOnce: proxyAtOnce, open: open})
		}
	}
	return all
}

// carriedWays are the ways to a member through carriers: its line to this node, its own
// carriers, and then those that this node is known to reach. The last serve a line that
// lets only some ports out.
func (p *Port) carriedWays(id string, told Way) (all []way) {
	if p.carrier.lineOf(id) != nil {
		all = append(all, way{name: "its line", via: p.Self(), atOnce: told.Closed, open: func(ctx context.Context, _ func()) (net.Conn, error) {
			return p.ring(ctx, id)
		}})
	}
	r := p.routes.get(id)
	if time.Now().Before(r.restUntil) {
		return all
	}
	near := p.Carriers()
	if len(near) == 0 && told.Alive {
		near = p.nearCarriers(id)
	}
	var codes []string
	for _, code := range slices.Concat(told.Carriers, near) {
		if code != id && code != p.Self() && !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	expectDirect := !told.Closed && r.wasDirectLately()
	for i := range codes {
		code := codes[(i+r.failures)%len(codes)] // one that hangs must not always use up the caller's patience
		all = append(all, way{
			name: "through " + code, via: code, atOnce: told.Closed && len(all) == 0 && !strings.HasPrefix(r.last, "through "),
			ifHung: expectDirect,
			open: func(ctx context.Context, answered func()) (net.Conn, error) {
				return p.callThrough(ctx, code, plea{want: wantCall, to: id, onward: true}, answered)
			},
		})
	}
	return all
}

// nearCarriers are two members that carry, and that this node last reached without a carrier.
func (p *Port) nearCarriers(but string) (near []string) {
	for _, code := range p.guided().Carriers() {
		if code != but && len(near) < linesWanted && p.routes.get(code).direct {
			near = append(near, code)
		}
	}
	return near
}

// preferring moves the ways that are tried at once behind the first, and counts the one
// called last among them. The first is always tried: a direct way is used as soon as
// there is one.
func preferring(ways []way, last string) []way {
	var first, rest []way
	for i, w := range ways {
		if w.atOnce = i == 0 || w.atOnce || w.name == last; w.atOnce {
			first = append(first, w)
		} else {
			rest = append(rest, w)
		}
	}
	return append(first, rest...)
}

// errSlow means that a connection was taken, and its handshake outlasted the caller's patience.
// That is a full line or a busy machine, and no sign that the way is closed.
var errSlow = errors.New("the other end is slow")

// hasHung reports whether a handshake ran out of time at either end. The end that was dialled just hangs up.
func hasHung(err error, took time.Duration) bool {
	hungUp := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET)
	return errors.Is(err, context.DeadlineExceeded) || hungUp && took > handshakeTimeout-nextWay
}

// race tries ways to one member, the next as soon as the last has failed or is slow: at the
// old address of a node that moved, nobody may ever answer. No further carrier is troubled
// while somebody has answered, for on a poor line a handshake takes seconds.
func race(
	ctx context.Context, ways []way, prove func(ctx context.Context, raw net.Conn, via string) (*Conn, error),
) (won *Conn, by way, err error) {
	if len(ways) == 0 {
		return nil, by, errors.New("no address is known")
	}
	type try struct {
		way way
		c   *Conn
		err error
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	tries, running := make(chan try), 0
	var talking atomic.Int32 // ways on which somebody has answered
	start := func() {
		w := ways[0]
		ways = ways[1:]
		running++
		go func() {
			ctx, cancel := context.WithTimeout(ctx, dialTimeout)
			defer cancel()
			answered := sync.OnceFunc(func() { talking.Add(1) })
			t := try{way: w}
			raw, err := w.open(ctx, answered)
			answered()
			if t.err = err; err == nil {
				connected := time.Now()
				if t.c, t.err = prove(ctx, raw, w.via); hasHung(t.err, time.Since(connected)) {
					t.err = errors.Join(errSlow, t.err)
				}
			}
			t.err = w.withAttempt(t.err, err == nil)
			talking.Add(-1)
			tries <- t
		}()
	}
	for start(); len(ways) > 0 && ways[0].atOnce; {
		start()
	}
	more := func() bool { return won == nil && len(ways) > 0 && ctx.Err() == nil }
	wait := time.NewTicker(nextWay)
	defer wait.Stop()
	var errs []error
	for running > 0 {
		select {
		case <-wait.C:
			if more() && (ways[0].via == "" || talking.Load() == 0) {
				start()
			}
		case t := <-tries:
			running--
			switch {
			case t.err != nil:
				errs = append(errs, t.err)
				if more() && (ways[0].via == "" || running == 0 && !ways[0].ifHung) {
					start()
				}
			case won == nil:
				won, by = t.c, t.way
				cancel() // the others come back at once
			default:
				_ = t.c.Close()
			}
		}
	}
	if won != nil {
		won.dialled = by.addr
		return won, by, nil
	}
	return nil, by, errors.Join(errs...)
}

// routes is what the port remembers of its dials.
type routes struct {
	proxied atomic.Bool // the last dial without a carrier went through the proxy

	mu  sync.Mutex // guards all
	all map[string]route
}

type route struct {
	last      string    // name of the way that worked
	direct    bool      // it needed no carrier
	failures  int       // in a row, of dials that asked carriers
	attempts  []Attempt // of the last dial, if it failed
	restUntil time.Time
	lost      time.Time // the first of the dials that failed in a row
	tried     time.Time // the last of them
	relayFrom time.Time // when the loss of a direct path stops counting as a brief outage
}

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
	one := r.all[id]
	change(&one)
	r.all[id] = one
}

// noteOutcome remembers how a dial ended.
func (p *Port) noteOutcome(ctx context.Context, id string, won way, askedCarriers bool, err error) {
	if err == nil {
		p.routes.update(id, func(r *route) { *r = route{last: won.name, direct: won.via == ""} })
		if won.via == "" {
			p.routes.proxied.Store(won.proxy)
		}
		return
	}
	if errors.Is(ctx.Err(), context.Canceled) || p.ctx.Err() != nil {
		return
	}
	p.routes.update(id, func(r *route) {
		r.attempts = AttemptsIn(err)
		if r.direct {
			r.relayFrom = time.Now().Add(briefOutage)
		}
		if r.last, r.direct, r.tried = "", false, time.Now(); r.lost.IsZero() {
			r.lost = r.tried
		}
		if askedCarriers && !r.wasDirectLately() {
			r.restUntil = r.tried.Add(min(firstRest<<min(r.failures, 16), longestRest))
			r.failures++
		}
	})
	if !errors.Is(err, errSlow) {
		p.guided().Missed(id)
	}
}

// Expect makes the next dial of a member ask its carriers, however often that has failed:
// there is news of it.
func (p *Port) Expect(id string) {
	if id != "" {
		p.routes.update(id, func(r *route) { r.restUntil = time.Time{} })
	}
}

// Unreached says for how long every dial of a member has failed. It is zero if the last
// one worked, or lies longer back than lately.
func (p *Port) Unreached(id string, lately time.Duration) time.Duration {
	r := p.routes.get(id)
	if r.lost.IsZero() || time.Since(r.tried) > lately {
		return 0
	}
	return r.tried.Sub(r.lost)
}
