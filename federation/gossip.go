package federation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// State is how well a member can be reached from here.
type State string

// The states.
const (
	Connected State = "connected" // alive, and heard of lately
	Slow      State = "slow"      // others say it is alive, or its answers take long
	Away      State = "away"      // nobody here reaches it
)

// A Peer is what is known of one active member.
type Peer struct {
	ID          string
	Incarnation uint32
	Addr        string // where it says it can be dialled; a hint
	State       State
	LastHeard   time.Time     // when its key last sent something to us; zero if never
	Quiet       time.Duration // since then, whatever the wall clock did
	RoundTrip   time.Duration
	Position    Position      // as it signed it
	Signed      time.Time     // by its own clock; zero if nothing is known
	Clock       time.Duration // how far its wall clock is proven to be ahead of ours
	ClockKnown  bool
	// Missed says how long voters that normally hear it all the time have not heard it, by
	// their codes.
	Missed map[string]time.Duration

	// What it says of how it is reached; all zero if it has said nothing.
	Closed   bool     // nobody can dial it
	Carriers []string // members to which it holds a line
	Carries  bool     // it can be dialled, and carries for others
	NoCases  bool     // it only carries and votes
}

// Gossip is this node's part in the federation's gossip. Use it from any
// goroutine.
type Gossip struct {
	self    string
	conf    Config
	timing  Timing
	log     *slog.Logger
	list    *memberlist.Memberlist
	view    *view
	wire    *transport
	dir     *board
	boards  *statements
	way     ownWay
	between goBetweens
	at      atomic.Pointer[Position] // where this node last was

	updating chan struct{} // holds a token during one: two calls of memberlist's UpdateNode race with each other

	ctx  context.Context // ends with Close
	stop context.CancelFunc
	wg   sync.WaitGroup
}

// Open starts taking part. It returns at once; the members are found in the
// background. Close ends it; the port stays open.
func Open(c Config) (*Gossip, error) {
	if err := c.Check(); err != nil {
		return nil, fmt.Errorf("gossip: %w", err)
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	g := &Gossip{self: c.Port.Self(), conf: c, timing: c.timing(), log: c.Log, updating: make(chan struct{}, 1)}
	g.ctx, g.stop = context.WithCancel(context.Background())
	g.view = newView(c, nodeName(g.self, c.Incarnation))
	if err := g.renew(); err != nil {
		g.stop()
		return nil, fmt.Errorf("gossip: %w", err)
	}
	g.way.doubts = make(chan struct{}, 1)
	g.boards = newStatements(c, g.view)
	g.dir = g.boards.boards[directoryTopic]
	g.wire = newTransport(g)
	g.wire.wg.Go(g.wire.accept)

	conf := c.memberlistConfig()
	conf.Transport, conf.Delegate, conf.Alive, conf.Events = g.wire, delegate{g.view, g.dir, g.hear}, g.view, g.view
	conf.Ping = g.view
	conf.LogOutput = logWriter{c.Log}
	list, err := memberlist.Create(conf)
	if err != nil {
		g.stop()
		return nil, errors.Join(fmt.Errorf("gossip: %w", err), g.wire.Shutdown())
	}
	g.list = list
	c.Port.SetHint(g.view.addrOf)
	c.Port.SetGuide(guide{g})
	g.wg.Go(g.spread)
	g.wg.Go(g.spreadStatements)
	g.wg.Go(g.compareStatements)
	g.wg.Go(g.rejoin)
	g.wg.Go(g.runClockChecks)
	g.wg.Go(g.tellMissing)
	g.wg.Go(func() { g.dir.fetch(g.ctx, g.wire) })
	return g, nil
}

// Close says goodbye, so that the others know at once, and stops.
func (g *Gossip) Close() error {
	g.stop()
	g.wg.Wait()
	g.sayGoodbye()
	g.conf.Port.SetHint(func(string) string { return "" })
	return g.list.Shutdown()
}

// Peers returns all active members but this one, in the order of their codes.
func (g *Gossip) Peers() []Peer {
	var all []Peer
	for _, m := range g.conf.Port.Registry().Peers() {
		if m.ID != g.self {
			p := g.view.peer(m.ID)
			if w, said := g.WayOf(m.ID); said {
				p.Closed, p.Carriers, p.Carries, p.NoCases = w.Closed, w.Carriers, w.Carries, w.NoCases
			}
			all = append(all, p)
		}
	}
	return all
}

// Wake receives after the view or the directory changed. It holds one token and
// carries no data: whoever hears it asks Peers.
func (g *Gossip) Wake() <-chan struct{} { return g.view.wake }

// ClockOffset is how far the median of the voters' wall clocks is ahead of
// ours, and how many clocks it rests on. Our own counts if we vote. Trust it
// from three clocks on: a single liar then moves nothing.
func (g *Gossip) ClockOffset() (ahead time.Duration, clocks int) {
	var all []time.Duration
	for _, m := range g.conf.Port.Registry().Peers() {
		switch {
		case !m.Voter:
		case m.ID == g.self:
			all = append(all, 0)
		default:
			if p := g.view.peer(m.ID); p.ClockKnown {
				all = append(all, p.Clock)
			}
		}
	}
	if len(all) == 0 {
		return 0, 0
	}
	slices.SortFunc(all, cmp.Compare[time.Duration])
	mid := len(all) / 2
	if len(all)%2 == 1 {
		return all[mid], len(all)
	}
	return (all[mid-1] + all[mid]) / 2, len(all)
}

// Publish signs body as this node's entry of the directory and spreads it in
// place of the one before. It has at most MaxEntry bytes.
func (g *Gossip) Publish(body []byte) error { return g.dir.publish(body) }

// Directory returns the newest known entries of active members, in the order of
// their codes. Store them if they should outlive a restart; Config.Known takes
// them back.
func (g *Gossip) Directory() []Entry { return g.dir.all() }

// hear takes a message that came beside memberlist's own. One of an unknown kind is passed over.
func (g *Gossip) hear(b []byte) {
	switch {
	case len(b) == 0:
	case b[0] == newsMissing:
		_ = g.view.hearMissing(b)
	case b[0] == newsStatement:
		g.boards.hear(b[1:])
	case b[0] == newsNotice:
		g.boards.hearNotice(b[1:])
	case b[0] == newsDoubt:
		g.way.doubt()
	}
}

// tell sends such a message to one member, as a packet: it may be lost.
func (g *Gossip) tell(id string, b []byte) {
	_ = g.list.SendToAddress(memberlist.Address{Addr: g.wire.placeholder(), Name: nodeName(id, 0)}, b)
}

// renew signs a meta of this node with where it is now.
func (g *Gossip) renew() error {
	at := g.conf.Position()
	g.at.Store(&at)
	return g.sign()
}

// sign signs the meta of this node as of now. It waits for nobody, so that a node whose
// disk hangs does not fall silent.
func (g *Gossip) sign() error {
	m := meta{
		id: g.self, incarnation: g.conf.Incarnation, addr: g.conf.Port.Advertised(),
		at: *g.at.Load(), wall: time.Unix(g.conf.Now().Unix(), 0),
	}
	if last, _, _, err := parseMeta(g.view.ownMeta()); err == nil && last == m { // the beats to all members come in one second
		return nil
	}
	b, err := m.sign(g.conf.Sign)
	if err != nil {
		return err
	}
	g.view.setOwn(b)
	return nil
}

// freshMeta is the meta of this node as it is now. Each beat has its own: one that
// was signed minutes before would make a right clock look wrong.
func (g *Gossip) freshMeta() []byte {
	if err := g.sign(); err != nil {
		g.log.Error("gossip meta is not signed", "err", err)
	}
	return g.view.ownMeta()
}

// spread keeps this node's meta fresh, and lets memberlist spread it now and then, for
// members that are not reached directly.
func (g *Gossip) spread() {
	beat := time.NewTicker(g.timing.Beat / 2)
	defer beat.Stop()
	last := time.Now().Add(-rand.N(g.timing.Spread)) // nodes that started together do not all speak in one minute of each hour
	spreadFlags := g.at.Load().Flags
	for round := 1; ; round++ {
		select {
		case <-g.ctx.Done():
			return
		case <-beat.C:
			beat.Reset(g.view.pace(g.timing.Beat) / 2)
		}
		if err := g.renew(); err != nil {
			g.log.Error("gossip meta is not signed", "err", err)
			continue
		}
		if round%2 == 0 {
			g.beatAfar()
		}
		flags := g.at.Load().Flags // a node that starts believes memberlist's copy of them
		if flags != spreadFlags || g.spreadIsDue(time.Since(last)) {
			last, spreadFlags = time.Now(), flags
			g.updateMeta()
		}
	}
}

// rareSpread is how much longer a node waits to spread a meta that all get with its beats.
const rareSpread = 8

func (g *Gossip) spreadIsDue(waited time.Duration) bool {
	every := g.view.pace(g.timing.Spread)
	return waited >= rareSpread*every || waited >= every && !g.beatsReachAll()
}

// beatsReachAll reports whether this node has a connection of its own to every living member.
func (g *Gossip) beatsReachAll() bool {
	for _, m := range g.conf.Port.Registry().Peers() {
		if m.ID != g.self && g.view.isAlive(m.ID) && !g.wire.isConnected(m.ID) {
			return false
		}
	}
	return true
}

// updateMeta has memberlist spread the meta of this node.
func (g *Gossip) updateMeta() {
	g.updating <- struct{}{}
	defer func() { <-g.updating }()
	// The error says that nobody has taken it yet; gossip goes on trying.
	_ = g.list.UpdateNode(g.timing.Gossip)
}

// logWriter passes memberlist's log on. It speaks of nodes and addresses only.
type logWriter struct{ log *slog.Logger }

func (w logWriter) Write(b []byte) (int, error) {
	w.log.Debug("memberlist", "says", string(b))
	return len(b), nil
}
