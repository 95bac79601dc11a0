package federation

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"sync"
	"time"

	"serasi/federation/link"
)

// WayTopic is the topic under which members state how they are reached.
const WayTopic = "way"

const (
	wayVersion   = 1
	maxWayRelays = 4
	quietProbes  = 4 // without a packet that came directly, until a node doubts that it can be dialled
)

// The flags of a way. The numbers are on the wire.
const (
	wayClosed byte = 1 << iota
	wayCarries
	wayNoCases
	wayTakesPassed // it knows go-betweens
	_              // releases up to 1.1 set this bit and the last two, so they cannot get a new meaning
	wayPartTime
)

// The flags of the byte that follows the relays. Releases before 1.0 neither write nor read it.
const (
	wayFollowsReturns byte = 1 << iota
	wayRenewsLease
	wayKeepsErasureHolds
)

// A Reachability is what a member states of how it is reached, and of what it does for others.
type Reachability struct {
	Closed  bool     // nobody can dial it
	Carries bool     // it can be dialled, and carries for others
	NoCases bool     // it only carries and votes
	Relays  []string // members to which it holds a line

	PartTime bool // it is switched off regularly

	// FollowsReturns is stated by every release from 1.0 on. Release 1.1 sends no case to a member without it.
	FollowsReturns bool

	// RenewsLease says that it freezes its transferred cases 14 days after its own last command in the ledger.
	// Releases up to 1.1 count from the last event that they have received, which may be much later.
	RenewsLease bool

	// KeepsErasureHolds says that it keeps the hold on erasure that comes with a case. Releases up to 1.1 drop it.
	KeepsErasureHolds bool
}

func (r Reachability) encode() []byte {
	b := []byte{wayVersion, wayTakesPassed, byte(len(r.Relays))}
	for bit, set := range []bool{r.Closed, r.Carries, r.NoCases} {
		if set {
			b[1] |= 1 << bit
		}
	}
	if r.PartTime {
		b[1] |= wayPartTime
	}
	for _, code := range r.Relays {
		b = append(append(b, byte(len(code))), code...)
	}
	var abilities byte
	if r.FollowsReturns {
		abilities |= wayFollowsReturns
	}
	if r.RenewsLease {
		abilities |= wayRenewsLease
	}
	if r.KeepsErasureHolds {
		abilities |= wayKeepsErasureHolds
	}
	if abilities != 0 {
		b = append(b, abilities)
	}
	return b
}

// ParseWay reads the body of a statement under WayTopic. It passes over what later releases
// add: further flags, and whatever follows.
func ParseWay(b []byte) (Reachability, error) {
	r := link.Decoder{Rest: b}
	version, flags, n := r.Byte(), r.Byte(), r.Byte()
	w := Reachability{Closed: flags&wayClosed != 0, Carries: flags&wayCarries != 0, NoCases: flags&wayNoCases != 0}
	w.PartTime = flags&wayPartTime != 0
	for range min(n, maxWayRelays) {
		w.Relays = append(w.Relays, r.Short())
	}
	if n <= maxWayRelays && len(r.Rest) > 0 {
		abilities := r.Byte()
		w.FollowsReturns = abilities&wayFollowsReturns != 0
		w.RenewsLease = abilities&wayRenewsLease != 0
		w.KeepsErasureHolds = abilities&wayKeepsErasureHolds != 0
	}
	if r.Fault || version != wayVersion || slices.ContainsFunc(w.Relays, func(code string) bool { return link.CheckID(code) != nil }) {
		return Reachability{}, errors.New("the statement of a way is malformed")
	}
	return w, nil
}

// PublishReachability tells all members how this node is reached, unless they have that already.
func (g *Gossip) PublishReachability(w Reachability) error {
	b, body := g.boards.boards[WayTopic], w.encode()
	if last, _ := b.of(g.self); bytes.Equal(last.Body, body) {
		return nil
	}
	g.boards.urgent.Store(true)
	return b.publish(body)
}

// ReachabilityOf returns the newest known statement of a member, and whether there is one.
func (g *Gossip) ReachabilityOf(id string) (w Reachability, said bool) {
	e, have := g.boards.boards[WayTopic].of(id)
	if !have {
		return w, false
	}
	w, err := ParseWay(e.Body)
	return w, err == nil
}

// Closed reports whether a member states that nobody can dial it.
func (g *Gossip) Closed(id string) bool {
	w, _ := g.ReachabilityOf(id)
	return w.Closed
}

// NoCases reports whether a member states that it only carries and votes.
func (g *Gossip) NoCases(id string) bool {
	w, _ := g.ReachabilityOf(id)
	return w.NoCases
}

// Relays returns the members that offer to carry: those that are alive and stay on first, and for each
// node in an order of its own, so that not all ask the same two. The next relay is on another island than the first.
func (g *Gossip) Relays() (codes []string) {
	rank := func(p Peer) uint64 {
		if p.State == Away {
			return 1<<33 + g.rank(p.ID)
		}
		if w, _ := g.ReachabilityOf(p.ID); w.PartTime {
			return 1<<32 + g.rank(p.ID)
		}
		return g.rank(p.ID)
	}
	all := slices.DeleteFunc(g.Peers(), func(p Peer) bool { return !p.Carries })
	slices.SortFunc(all, func(a, b Peer) int { return cmp.Compare(rank(a), rank(b)) })
	for _, p := range all {
		codes = append(codes, p.ID)
	}
	if len(codes) == 0 {
		return nil
	}
	first := cmp.Or(append(g.conf.Endpoint.Relays(), codes[0])...)
	if far := slices.IndexFunc(all, func(p Peer) bool { return isFarRelay(g, p, first) }); far > 0 {
		return slices.Concat([]string{codes[far]}, codes[:far], codes[far+1:])
	}
	return codes
}

// isFarRelay reports whether p is a relay that stays on, on another island than the member id.
func isFarRelay(g *Gossip, p Peer, id string) bool {
	way, _ := g.ReachabilityOf(p.ID)
	isReliable := p.Carries && p.State != Away && !way.PartTime
	if !isReliable || g.conf.Island == nil {
		return false
	}
	here, there := g.conf.Island(id), g.conf.Island(p.ID)
	return here != "" && there != "" && here != there
}

// SpreadRelays gives up one of two relays on the same island if another island has one. Its connections are dialled anew.
func SpreadRelays(g *Gossip) {
	held := g.conf.Endpoint.Relays()
	if len(held) < 2 || g.conf.Island == nil || g.conf.Island(held[0]) != g.conf.Island(held[1]) {
		return
	}
	declined := g.conf.Endpoint.Declined()
	if slices.ContainsFunc(g.Peers(), func(p Peer) bool { return isFarRelay(g, p, held[0]) && !slices.Contains(declined, p.ID) }) {
		g.conf.Endpoint.DropRelay(held[1])
	}
}

// Doubted reports whether there was a reason since the last call to doubt that this node can
// be dialled: a member could not, or nothing has come in directly for a while.
func (g *Gossip) Doubted() bool {
	select {
	case <-g.way.doubts:
		return true
	default:
		at := g.view.directly.Load()
		return at == nil || time.Since(*at) > quietProbes*g.timing.Probe
	}
}

// ownWay holds the doubts about this node's way, and those that it has of others.
type ownWay struct {
	doubts chan struct{} // holds at most one token
	told   sync.Map      // code -> when it was last told of a doubt
}

func (w *ownWay) doubt() {
	select {
	case w.doubts <- struct{}{}:
	default: // a token is waiting; one is enough
	}
}

// guide tells the port how members are reached.
type guide struct{ *Gossip }

// ReachabilityTo implements link.ReachabilitySource.
func (g guide) ReachabilityTo(id string) link.Reachability {
	w, _ := g.ReachabilityOf(id)
	return link.Reachability{Closed: w.Closed, Relays: w.Relays, Alive: g.view.isAlive(id)}
}

// NoteUnreachable implements link.ReachabilitySource. A router that stops forwarding may keep the connections that
// it has, and then nothing but this word over an old one shows it to the node behind.
func (g guide) NoteUnreachable(id string) {
	if way := g.ReachabilityTo(id); way.Closed || !way.Alive || g.ctx.Err() != nil {
		return
	}
	if at, told := g.way.told.Load(id); !told || time.Since(at.(time.Time)) > 2*g.timing.RejoinMin {
		g.way.told.Store(id, time.Now())
		g.sendMessage(id, []byte{newsDoubt})
	}
}
