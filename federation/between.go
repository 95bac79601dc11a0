package federation

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"hash/fnv"
	"slices"
	"sync"
	"time"

	"serasi/federation/link"
)

// In a large federation no node keeps a connection to every other. The members fall into circles by their codes.
// A node gives what it has for a circle to one relay there, its go-between, which passes it on.
const (
	// Large is the most members of which each gossips with each. Below it the second hop would cost more
	// than the connections do.
	Large = 50

	circles = 16 // on the wire: a go-between serves only its own and the one before

	// beatWindow is how far from our clock a beat may be dated that another passed on, unless it is the newest.
	beatWindow = 5 * time.Minute
)

func circleOf(id string) byte { return sha256.Sum256([]byte(id))[0] % circles }

// serves reports whether a relay passes gossip on to a member: also for a circle that has no relay.
func serves(relay, member string) bool {
	return (circleOf(relay)+circles-circleOf(member))%circles <= 1
}

// goBetweens are those of this node.
type goBetweens struct {
	mu     sync.Mutex        // guards what follows
	of     map[string]string // by member; none for one that is told directly. Never changed, only replaced.
	chosen time.Time
	failed map[string]time.Time // when a member last could not be dialled
}

// GoBetween returns the member through which this node tells another what it has to say, or "" if it does
// so itself. What everybody needs of that other member is best fetched there, too.
func (g *Gossip) GoBetween(id string) string { return g.goBetweens(g.timing.Probe)[id] }

func (g *Gossip) goBetweens(asOld time.Duration) map[string]string {
	b := &g.between
	b.mu.Lock()
	defer b.mu.Unlock()
	if time.Since(b.chosen) >= asOld {
		b.of, b.chosen = g.chooseGoBetweens(), time.Now()
	}
	return b.of
}

// missed makes the next packets avoid a member that could not be dialled.
func (b *goBetweens) missed(id string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.failed == nil {
		b.failed = map[string]time.Time{}
	}
	b.failed[id], b.chosen = time.Now(), time.Time{}
}

// chooseGoBetweens is called with their lock held. A voter has none, for its beats set the federation's clock and
// must not come at second hand; nor has a node whose clock is so wrong that its beats would be taken for old ones.
func (g *Gossip) chooseGoBetweens() map[string]string {
	if g.view.members.Load() <= Large {
		return nil
	}
	own, _ := g.conf.Endpoint.Registry().Find(g.self)
	if ahead, _ := g.ClockOffset(); own.Voter || ahead.Abs() > beatWindow/2 {
		return nil
	}
	var best [circles]string
	var takers []string
	for _, m := range g.conf.Endpoint.Registry().Peers() {
		carries, takes := g.passesGossip(m.ID)
		if takes && m.ID != g.self {
			takers = append(takers, m.ID)
		}
		ready := m.ID == g.self || g.view.isAlive(m.ID) && time.Since(g.between.failed[m.ID]) > g.timing.RejoinMax
		if at := &best[circleOf(m.ID)]; carries && ready && !m.Voter && (*at == "" || g.rank(m.ID) < g.rank(*at)) {
			*at = m.ID
		}
	}
	of := map[string]string{}
	for _, id := range takers {
		via := best[circleOf(id)]
		if via == "" {
			via = best[(circleOf(id)+1)%circles]
		}
		if via != "" && via != g.self && !slices.Contains(best[:], id) {
			of[id] = via
		}
	}
	return of
}

// rank orders members differently at each node, so that not all choose the same; itself it puts first.
func (g *Gossip) rank(id string) uint64 {
	if id == g.self {
		return 0
	}
	h := fnv.New32a()
	_, _ = h.Write([]byte(id + " " + g.self))
	return 1 + uint64(h.Sum32())
}

// passesGossip reports whether a member passes gossip on, and whether it takes such gossip. Earlier releases do neither.
func (g *Gossip) passesGossip(id string) (passes, takes bool) {
	e, _ := g.boards.boards[WayTopic].of(id)
	takes = len(e.Body) > 1 && e.Body[0] == wayVersion && e.Body[1]&wayTakesPassed != 0
	return takes && e.Body[1]&wayCarries != 0, takes
}

// handOver gives a frame for some members to their go-betweens, and returns those that have none.
func (g *Gossip) handOver(via map[string]string, to []string, f frame) (direct []string) {
	by := map[string][]string{}
	for _, id := range to {
		by[via[id]] = append(by[via[id]], id)
	}
	for between, ids := range by {
		if between == "" {
			continue
		}
		for few := range slices.Chunk(ids, maxOnward) {
			g.wire.post(between, frame{frameOnward, onward{few, f}.encode()})
		}
	}
	return by[""]
}

// beatAfar sends a beat to the living members that get none over a connection of this node.
func (g *Gossip) beatAfar() {
	if via := g.goBetweens(0); len(via) > 0 {
		var far []string
		for id := range via {
			if g.view.isAlive(id) {
				far = append(far, id)
			}
		}
		g.handOver(via, far, frame{frameBeat, g.freshMeta()})
	}
}

// send is the way of one frame to one member.
func (g *Gossip) send(id string, f frame) {
	if via := g.GoBetween(id); via != "" {
		id, f = via, frame{frameOnward, onward{[]string{id}, f}.encode()}
	}
	g.wire.post(id, f)
}

// maxOnward is for how many members one frame is passed on.
const maxOnward = 64

// onward asks a go-between to pass a frame on.
type onward struct {
	to []string
	frame
}

func (o onward) encode() []byte {
	b := []byte{byte(len(o.to))}
	for _, id := range o.to {
		b = append(append(b, byte(len(id))), id...)
	}
	return append(append(b, o.kind), o.body...)
}

func parseOnward(b []byte) (o onward, err error) {
	r := link.Decoder{Rest: b}
	n := int(r.Byte())
	for range min(n, maxOnward) {
		o.to = append(o.to, r.Short())
	}
	if o.kind, o.body = r.Byte(), r.Rest; r.Fault || n > maxOnward || len(o.body) > 2*maxPacket {
		return onward{}, errors.New("gossip to be passed on is malformed")
	}
	return o, nil
}

// passOn does the work of a go-between. What this node has not offered to do is dropped, as UDP would.
func (g *Gossip) passOn(b []byte) error {
	o, err := parseOnward(b)
	if passes, _ := g.passesGossip(g.self); err != nil || !passes {
		return err
	}
	passed := frame{framePassed, append([]byte{o.kind}, o.body...)}
	slices.Sort(o.to)
	for _, id := range slices.Compact(o.to) {
		_, member := g.conf.Endpoint.Registry().Find(id)
		if _, takes := g.passesGossip(id); member && takes && id != g.self && serves(g.self, id) {
			g.wire.post(id, passed)
		}
	}
	return nil
}

// takePassed takes what a go-between brings. A bad beat is not its fault, and does not end its connection.
func (g *Gossip) takePassed(from *link.Conn, b []byte) {
	switch {
	case len(b) == 0:
	case b[0] == framePacket:
		g.wire.deliver(from, b[1:])
	case b[0] == frameNews:
		g.handleMessage(b[1:])
	case b[0] == frameBeat:
		if id, unheard := g.view.passedBeat(b[1:]); unheard { // it is new or back, and has not heard us either
			g.send(id, frame{frameBeat, g.freshMeta()})
		}
	}
}

// passedBeat takes a beat at second hand, and reports whether its member had been silent. Anybody may have
// kept an old one, so it counts only if it is the newest or of just now, and never for a voter.
func (v *view) passedBeat(raw []byte) (id string, unheard bool) {
	m, _, _, err := parseMeta(raw)
	if p, member := v.registry.Find(m.id); err != nil || !member || p.Voter || nodeName(m.id, m.incarnation) == v.name {
		return "", false
	}
	v.mu.Lock()
	s := v.sightingOf(m.id)
	newest := m.incarnation > s.meta.incarnation || m.wall.After(s.meta.wall)
	justNow := m.wall.Sub(v.now()).Abs() < beatWindow && (s.beaten.IsZero() || !bytes.Equal(raw, s.raw))
	counts, unheard := m.incarnation >= s.meta.incarnation && (newest || justNow), v.silent(s.beaten)
	v.mu.Unlock()
	if !counts || v.beat(m.id, raw) != nil {
		return "", false
	}
	v.heard(m.id)
	return m.id, unheard
}
