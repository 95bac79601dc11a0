package federation

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// State says how well this node can reach another member.
type State string

// A member is in one of these states.
const (
	Connected State = "connected" // The member is alive, and this node has heard from it recently.
	Slow      State = "slow"      // The member's answers take long, or only other members report that it is alive.
	Away      State = "away"      // Gossip on this node does not count the member as alive.
)

// A Peer is what gossip knows about another active member.
type Peer struct {
	ID          string
	Incarnation uint32
	Addr        string // Addr is where the member says that it can be dialled. It is only a hint.
	State       State
	LastHeard   time.Time     // LastHeard is when the member last sent something to this node, or zero if it never has.
	Quiet       time.Duration // Quiet is the time since LastHeard. Setting the wall clock does not affect it.
	RoundTrip   time.Duration
	Position    Position      // Position is how far the member has applied the Raft ledger, by its own signed report.
	Signed      time.Time     // Signed is when the member signed its last report about itself, by its own clock, or zero.
	Clock       time.Duration // Clock is how far the member's wall clock is proven to be ahead of this node's.
	ClockKnown  bool
	// Missed says for how long each Raft voter, by balai code, has not heard from this member although it normally does all the time.
	Missed map[string]time.Duration

	// The remaining fields are the member's own statement of how it is reached. They are zero if it has made none.
	Closed  bool     // Closed says that nobody can dial the member, for example because it is behind NAT.
	Relays  []string // Relays are the balai that forward connections to this member, which stays connected to them.
	Carries bool     // Carries says that the member can be dialled, and forwards connections to members that cannot.
	NoCases bool     // NoCases says that the member keeps no cases, and only forwards connections and votes in Raft.
}

// Gossip is this node's part in the federation's gossip. It uses memberlist to learn which members are alive, and spreads
// each node's signed metadata: its address, its position in the ledger and its clock. All methods may be called from any goroutine.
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
	at      atomic.Pointer[Position] // at is how far this node had applied the ledger when that was last read.

	// updating holds a token while memberlist's UpdateNode runs, because two concurrent calls of it race with each other.
	updating chan struct{}

	ctx  context.Context // ctx is cancelled by Close, which ends the background goroutines.
	stop context.CancelFunc
	wg   sync.WaitGroup
}

// Open starts gossip on the network endpoint in c. It returns at once, and finds the other members in the background.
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
	g := &Gossip{self: c.Endpoint.Self(), conf: c, timing: c.timing(), log: c.Log, updating: make(chan struct{}, 1)}
	g.ctx, g.stop = context.WithCancel(context.Background())
	g.view = newView(c, nodeName(g.self, c.Incarnation))
	if err := g.refreshPosition(); err != nil {
		g.stop()
		return nil, fmt.Errorf("gossip: %w", err)
	}
	g.way.doubts = make(chan struct{}, 1)
	g.boards = newStatements(c, g.view)
	g.dir = g.boards.boards[directoryTopic]
	g.wire = newTransport(g)
	g.wire.wg.Go(g.wire.accept)

	// memberlist opens no socket of its own. All its traffic goes through the node's TLS endpoint, which authenticates both ends.
	conf := c.memberlistConfig()
	conf.Transport = g.wire
	conf.Delegate = delegate{g.view, g.dir, g.handleMessage}
	conf.Alive = g.view
	conf.Events = g.view
	conf.Ping = g.view
	conf.LogOutput = logWriter{c.Log}
	list, err := memberlist.Create(conf)
	if err != nil {
		g.stop()
		return nil, errors.Join(fmt.Errorf("gossip: %w", err), g.wire.Shutdown())
	}
	g.list = list
	// From now on, the node also dials members at the addresses, and through the relays, that they announce by gossip.
	c.Endpoint.SetHint(g.view.addrOf)
	c.Endpoint.SetReachabilitySource(guide{g})
	g.startWorkers()
	return g, nil
}

func (g *Gossip) startWorkers() {
	g.wg.Go(g.spreadMeta)
	g.wg.Go(g.spreadStatements)
	g.wg.Go(g.compareStatements)
	g.wg.Go(g.rejoin)
	g.wg.Go(g.runClockChecks)
	g.wg.Go(g.tellMissing)
	g.wg.Go(func() { g.dir.fetch(g.ctx, g.wire) })
}

// Close stops gossip. It tells the other members, so that they need not wait for a time-out. The network endpoint stays open.
func (g *Gossip) Close() error {
	g.stop()
	g.wg.Wait()
	g.sayGoodbye()
	g.conf.Endpoint.SetHint(func(string) string { return "" })
	return g.list.Shutdown()
}

// Peers returns all active members except this node, in the order of their codes.
func (g *Gossip) Peers() []Peer {
	var peers []Peer
	for _, m := range g.conf.Endpoint.Registry().Peers() {
		if m.ID == g.self {
			continue
		}
		p := g.view.peer(m.ID)
		if stated, ok := g.ReachabilityOf(m.ID); ok {
			p.Closed, p.Relays = stated.Closed, stated.Relays
			p.Carries, p.NoCases = stated.Carries, stated.NoCases
		}
		peers = append(peers, p)
	}
	return peers
}

// Changed returns a channel that receives a value after a member's reachability or its entry in the directory of balai
// has changed. Several changes may give only one value, so the receiver calls Peers or Directory for the current state.
func (g *Gossip) Changed() <-chan struct{} { return g.view.wake }

// Publish signs body as this node's entry in the directory of balai, and sends it to the other members, where it replaces the
// previous entry. body may have at most MaxStatement bytes.
func (g *Gossip) Publish(body []byte) error { return g.dir.publish(body) }

// Directory returns the newest description that each active balai has published of itself, in the order of their
// codes. Gossip keeps them only in memory. To have them after a restart, store them and pass them in Config.Known.
func (g *Gossip) Directory() []Statement { return g.dir.all() }

// handleMessage handles one of this package's own gossip messages, whose first byte is its kind. A message of an unknown kind
// is ignored, because it may come from a later release.
func (g *Gossip) handleMessage(b []byte) {
	if len(b) == 0 {
		return
	}
	switch b[0] {
	case newsMissing:
		_ = g.view.hearMissing(b)
	case newsStatement:
		g.boards.hear(b[1:])
	case newsNotice:
		g.boards.hearNotice(b[1:])
	case newsDoubt:
		g.way.doubt()
	}
}

// sendMessage sends a message to the handleMessage of one member. It is sent as a gossip packet, so it may be lost.
func (g *Gossip) sendMessage(id string, b []byte) {
	_ = g.list.SendToAddress(memberlist.Address{Addr: g.wire.placeholder(), Name: nodeName(id, 0)}, b)
}

// refreshPosition reads how far this node has applied the ledger, and puts that into the signed metadata that it gossips.
func (g *Gossip) refreshPosition() error {
	at := g.conf.Position()
	g.at.Store(&at)
	return g.signMeta()
}

// signMeta signs this node's gossip metadata with the current time. It reuses the last known progress of the
// ledger and does not read it again, so that a node whose disk hangs still sends heartbeats.
func (g *Gossip) signMeta() error {
	m := meta{
		id: g.self, incarnation: g.conf.Incarnation, addr: g.conf.Endpoint.Advertised(),
		at: *g.at.Load(), wall: time.Unix(g.conf.Now().Unix(), 0),
	}
	// The heartbeats to all members are usually sent within one second, so they can share one signature.
	if last, _, _, err := parseMeta(g.view.ownMeta()); err == nil && last == m {
		return nil
	}
	b, err := m.sign(g.conf.Sign)
	if err != nil {
		return err
	}
	g.view.setOwn(b)
	return nil
}

// freshMeta returns this node's metadata for a heartbeat, signed with the current time. The receiver compares that time with
// its own clock, so an older signature would make this node's clock look slow.
func (g *Gossip) freshMeta() []byte {
	if err := g.signMeta(); err != nil {
		g.log.Error("gossip meta is not signed", "err", err)
	}
	return g.view.ownMeta()
}

// spreadMeta keeps this node's signed metadata current until gossip is closed. Directly connected members get the metadata
// with each heartbeat. For the others, spreadMeta has memberlist broadcast it now and then.
func (g *Gossip) spreadMeta() {
	ticker := time.NewTicker(g.timing.Beat / 2)
	defer ticker.Stop()
	// The first broadcast is due at a random time, so that nodes that started together do not all broadcast together.
	lastBroadcast := time.Now().Add(-rand.N(g.timing.Spread))
	broadcastFlags := g.at.Load().Flags
	for round := 1; ; round++ {
		select {
		case <-g.ctx.Done():
			return
		case <-ticker.C:
			ticker.Reset(g.view.pace(g.timing.Beat) / 2)
		}
		if err := g.refreshPosition(); err != nil {
			g.log.Error("gossip meta is not signed", "err", err)
			continue
		}
		// The ticker runs at twice the heartbeat rate, so members without a direct connection get a heartbeat every second round.
		if round%2 == 0 {
			g.beatAfar()
		}
		// A change of the node's status flags, such as "restored from a backup", is broadcast at once, because a node that
		// starts takes them from memberlist's copy of the metadata.
		flags := g.at.Load().Flags
		if flags != broadcastFlags || g.isBroadcastDue(time.Since(lastBroadcast)) {
			lastBroadcast, broadcastFlags = time.Now(), flags
			g.updateMeta()
		}
	}
}

// rareSpread is the factor by which a node broadcasts its metadata less often while its heartbeats reach all members directly.
const rareSpread = 8

func (g *Gossip) isBroadcastDue(sinceLast time.Duration) bool {
	interval := g.view.pace(g.timing.Spread)
	if sinceLast >= rareSpread*interval {
		return true
	}
	return sinceLast >= interval && !g.beatsReachAll()
}

// beatsReachAll reports whether this node has its own gossip connection to every member that is alive.
func (g *Gossip) beatsReachAll() bool {
	for _, m := range g.conf.Endpoint.Registry().Peers() {
		isLivePeer := m.ID != g.self && g.view.isAlive(m.ID)
		if isLivePeer && !g.wire.isConnected(m.ID) {
			return false
		}
	}
	return true
}

// updateMeta has memberlist broadcast this node's current metadata to all members.
func (g *Gossip) updateMeta() {
	g.updating <- struct{}{}
	defer func() { <-g.updating }()
	// UpdateNode fails only if the broadcast has not gone out within the time-out. It stays queued, so the error is ignored.
	_ = g.list.UpdateNode(g.timing.Gossip)
}

// logWriter writes memberlist's log to this node's debug log. That is safe, because memberlist knows no personal data.
type logWriter struct{ log *slog.Logger }

func (w logWriter) Write(b []byte) (int, error) {
	w.log.Debug("memberlist", "says", string(b))
	return len(b), nil
}
