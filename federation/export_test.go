package federation

import (
	"time"

	"github.com/hashicorp/memberlist"

	"serasi/federation/link"
)

// What tests need from inside: the view of a node alone, and the wire formats.

// Names are the nodes that memberlist holds for alive.
func (g *Gossip) Names() (names []string) {
	for _, n := range g.list.Members() {
		names = append(names, n.Name)
	}
	return names
}

// Merge takes encoded directory entries as if from sent them.
func (g *Gossip) Merge(from string, entries [][]byte) { g.dir.mergeAll(from, entries) }

// Send puts a packet into the outbox of a member.
func (g *Gossip) Send(to string, b []byte) error {
	_, err := g.wire.WriteToAddress(b, memberlist.Address{Name: to})
	return err
}

// Boxes is how many outboxes there are.
func (g *Gossip) Boxes() int {
	g.wire.mu.Lock()
	defer g.wire.mu.Unlock()
	return len(g.wire.boxes)
}

// Hear shows the node an alive message.
func (g *Gossip) Hear(name string, meta []byte, placeholder bool) error {
	n := &memberlist.Node{Name: name, Addr: nowhere, Port: nowherePort, Meta: meta}
	if !placeholder {
		n.Port = 7946
	}
	return g.view.NotifyAlive(n)
}

// SignedMeta is a meta as its node would sign it.
func SignedMeta(id string, incarnation uint32, addr string, at Position, wall time.Time, sign func([]byte) []byte) ([]byte, error) {
	return meta{id, incarnation, addr, at, wall}.sign(sign)
}

// RecodeMeta decodes a meta and encodes it again.
func RecodeMeta(b []byte) ([]byte, error) {
	m, _, sig, err := parseMeta(b)
	if err != nil {
		return nil, err
	}
	return m.sign(func([]byte) []byte { return sig })
}

// EncodeStatement and RecodeStatement are the directory's wire format.
func EncodeStatement(e Statement) []byte { return e.encode() }

// RecodeStatement decodes an entry and encodes it again.
func RecodeStatement(b []byte) ([]byte, error) {
	e, err := parseStatement(b)
	return e.encode(), err
}

// SignStatement signs e as its owner would.
func SignStatement(e Statement, sign func([]byte) []byte) Statement {
	e.Sig = sign(e.signed(directoryTopic))
	return e
}

// RecodeDigest decodes a digest and encodes it again.
func RecodeDigest(b []byte) ([]byte, error) {
	d, err := parseDigest(b)
	return d.encode(), err
}

// EncodeDigest is a digest on the wire.
func EncodeDigest(from string, have map[string]uint64) []byte { return digest{from, have}.encode() }

// Beat sends a beat over a connection of gossip, as a peer would.
func Beat(c *link.Conn, meta []byte) error {
	if _, err := c.Write([]byte{kindPackets}); err != nil {
		return err
	}
	return writeFrame(c, frameBeat, meta)
}

// Pace is how often a node of a federation of that size says what it says to
// all, and wants to say so often.
func Pace(members int, every time.Duration) time.Duration {
	v := &view{}
	v.members.Store(int32(members))
	return v.pace(every)
}

// Pass gives this node alone a statement, signed as its owner would.
func (g *Gossip) Pass(topic string, e Statement, sign func([]byte) []byte) {
	e.Sig = sign(e.signed(topic))
	g.boards.hear(withTopic(topic, e.encode()))
}

// Rumours is how many messages this node has yet to pass on.
func (g *Gossip) Rumours() int { return g.view.news.NumQueued() }

// CompareWith compares all statements with a member.
func (g *Gossip) CompareWith(id string) { g.compareWith(id) }

// CompareEvery is how often a node of a federation of that size compares although nothing asks for it.
func CompareEvery(p Profile, members int) time.Duration {
	t, _ := p.Timing()
	return (&Gossip{timing: t}).compareEvery(members - 1)
}

// KindStream begins a connection of memberlist's own.
const KindStream = kindStream

// RetryDue says whether a node that hears so many dials a missing member, after it has waited so long.
func RetryDue(living int, tried, spoke bool, pause, waited time.Duration) bool {
	v, r := &view{}, retry{tried: tried, since: time.Now(), pause: pause}
	v.living.Store(int32(living))
	var heard time.Time
	if spoke {
		heard = r.since.Add(1)
	}
	return r.due(r.since.Add(waited), heard, v.crews())
}

// CircleOf is the circle of a member.
var CircleOf = circleOf

// HasBox reports whether this node has lately had something to send to a member itself.
func (g *Gossip) HasBox(id string) bool {
	g.wire.mu.Lock()
	defer g.wire.mu.Unlock()
	return g.wire.boxes[id] != nil
}

// PassOn asks this node to pass a packet on.
func (g *Gossip) PassOn(to string, packet []byte) error {
	return g.passOn(onward{[]string{to}, frame{framePacket, packet}}.encode())
}

// PassedBeat gives this node a beat as a go-between would.
func (g *Gossip) PassedBeat(raw []byte) { g.takePassed(nil, append([]byte{frameBeat}, raw...)) }

// RecodeOnward decodes a frame for a go-between and encodes it again.
func RecodeOnward(b []byte) ([]byte, error) {
	o, err := parseOnward(b)
	return o.encode(), err
}
