package federation

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"

	"serasi/federation/link"
)

// directoryTopic is the directory's. Earlier releases know no other, and fetch it by the
// digests in memberlist's full exchanges.
const directoryTopic = "directory"

const (
	// Each member passes a rumour on eight times, so only what is hardly longer than a notice of it travels whole.
	maxRumour      = 200
	maxPacket      = 4 << 10 // bytes of a statement that its owner sends as a packet; a longer one goes in a comparison
	comparesAtOnce = 2
	// maxRumours is how many a node passes on at a time. One that is new or was away learns a thousand statements
	// that all others have.
	maxRumours = 64
)

// The frames of a comparison. The numbers are on the wire.
const (
	frameDigest    byte = 'g' // a topic, and who has stated which version under it
	frameStatement byte = 'e' // a topic and an entry
	frameOver      byte = '.' // the other side's turn
)

// statements are the boards of all topics that this node keeps. A new statement goes from its
// owner to every member, and each tells a few others that it has it. Whoever lacks it compares
// with one of those.
type statements struct {
	self     string
	view     *view
	boards   map[string]*board // never written after newStatements
	wake     chan struct{}     // holds at most one token: see unsent
	urgent   atomic.Bool       // compare soon: this node may be known to nobody
	compared atomic.Bool       // with anybody, since it has had the keys to check the answers

	mu      sync.Mutex        // guards unsent and noticed
	unsent  map[string]bool   // topics under which this node has said something new
	noticed map[string]notice // of statements that this node lacks, by topic and owner
}

func newStatements(c Config, v *view) *statements {
	s := &statements{self: c.Endpoint.Self(), view: v, boards: map[string]*board{}, wake: make(chan struct{}, 1), unsent: map[string]bool{}}
	s.noticed = map[string]notice{}
	known := map[string][]Statement{WayTopic: nil}
	maps.Copy(known, c.Statements)
	known[directoryTopic] = c.Known
	for topic, entries := range known {
		s.boards[topic] = newBoard(c, topic, entries, func(e Statement) {
			if s.news(topic, e); topic == WayTopic {
				c.Endpoint.ResetBackoff(e.Owner)
			}
		})
	}
	return s
}

// State signs body as this node's statement under a topic of Config.Statements, and spreads
// it in place of the one before. It has at most MaxStatement bytes, and every member can read it.
func (g *Gossip) State(topic string, body []byte) error {
	if b := g.boards.boards[topic]; b != nil {
		return b.publish(body)
	}
	return fmt.Errorf("this node keeps no statements about %q", topic)
}

// Statements returns the newest known statement of each active member under a topic, in the
// order of their codes. Config.Statements takes them back after a restart.
func (g *Gossip) Statements(topic string) []Statement {
	if b := g.boards.boards[topic]; b != nil {
		return b.all()
	}
	return nil
}

// StatementOf returns the newest known statement of one member, which the caller must not change.
func (g *Gossip) StatementOf(topic, id string) (e Statement, known bool) {
	if b := g.boards.boards[topic]; b != nil {
		return b.of(id)
	}
	return e, false
}

// IsAlive reports whether gossip considers another member alive.
func (g *Gossip) IsAlive(id string) bool { return g.view.isAlive(id) }

// Flush gives this node's statements to a few members, which pass them on, and reports whether any has them.
// Call it before Close, which drops the packets that still wait.
func (g *Gossip) Flush(ctx context.Context) (delivered bool) {
	ctx, cancel := context.WithTimeout(ctx, g.timing.ProbeTimeout)
	defer cancel()
	peers := slices.DeleteFunc(g.Peers(), func(p Peer) bool { return p.State == Away })
	rand.Shuffle(len(peers), func(i, j int) { peers[i], peers[j] = peers[j], peers[i] })
	peers = peers[:min(len(peers), 2*comparesAtOnce)]
	results := make(chan bool, len(peers))
	for _, p := range peers {
		g.wg.Go(func() { results <- g.compareWith(p.ID) })
	}
	for range peers {
		select {
		case done := <-results:
			delivered = delivered || done
		case <-ctx.Done():
		}
	}
	return delivered
}

func (s *statements) prune() {
	for _, b := range s.boards {
		b.prune()
	}
}

func withTopic(topic string, b []byte) []byte {
	return append(append([]byte{byte(len(topic))}, topic...), b...)
}

// boardOf takes the topic off a message. The board is nil if this node does not keep it.
func (s *statements) boardOf(b []byte) (*board, []byte) {
	r := link.Decoder{Rest: b}
	return s.boards[r.Short()], r.Rest
}

// news passes on a statement that this node did not have.
func (s *statements) news(topic string, e Statement) {
	raw := append([]byte{newsStatement}, withTopic(topic, e.encode())...)
	if len(raw) > maxRumour {
		raw = notice{topic: topic, owner: e.Owner, version: e.Version, holder: s.self}.encode()
	}
	if s.view.news.NumQueued() >= maxRumours { // Prune panics on a queue that never held anything
		s.view.news.Prune(maxRumours - 1)
	}
	s.view.news.QueueBroadcast(&rumour{topic + " " + e.Owner, raw})
	s.view.ring()
	if e.Owner != s.self {
		return
	}
	s.mu.Lock()
	s.unsent[topic] = true
	s.mu.Unlock()
	select {
	case s.wake <- struct{}{}:
	default: // a token is waiting; one is enough
	}
}

// hear takes a statement from whoever passes it on.
func (s *statements) hear(b []byte) {
	if board, rest := s.boardOf(b); board != nil {
		if e, err := parseStatement(rest); err == nil {
			_ = board.merge(e) // a newcomer cannot check it yet, and compares later
		}
	}
}

// A rumour is a message on its way through the federation.
type rumour struct {
	about string // the newest about each thing goes on
	raw   []byte
}

// Invalidates implements memberlist.Broadcast.
func (r *rumour) Invalidates(other memberlist.Broadcast) bool {
	old, ok := other.(*rumour)
	return ok && old.about == r.about
}

// Message implements memberlist.Broadcast.
func (r *rumour) Message() []byte { return r.raw }

// Finished implements memberlist.Broadcast.
func (r *rumour) Finished() {}

// hearers are the members that are alive, and a crew of the others: a node that cannot be reached holds
// nobody for alive. Whoever of the rest comes back compares.
func (g *Gossip) hearers() (codes []string) {
	var away []string
	peers := g.Peers()
	for _, i := range rand.Perm(len(peers)) {
		switch p := &peers[i]; {
		case p.State != Away:
			codes = append(codes, p.ID)
		case !g.leftToItself(p.ID):
			away = append(away, p.ID)
		}
	}
	return append(codes, away[:min(len(away), crew)]...)
}

// spreadStatements gives each new statement of this node to the members itself.
func (g *Gossip) spreadStatements() {
	early := map[string]bool{} // topics under which it spoke before it knew who is there
	for s := g.boards; ; {
		var again <-chan time.Time
		if len(early) > 0 {
			again = time.After(g.timing.Gossip)
		}
		select {
		case <-g.ctx.Done():
			return
		case <-s.wake:
		case <-again:
		}
		s.mu.Lock()
		topics := maps.Clone(s.unsent)
		clear(s.unsent)
		s.mu.Unlock()
		switch {
		case g.oriented():
			maps.Copy(topics, early)
			clear(early)
		case g.view.members.Load() > Large && g.view.living.Load() > 0: // it would dial them all
			maps.Copy(early, topics)
			continue
		default:
			maps.Copy(early, topics)
		}
		g.tellStatements(topics)
	}
}

// oriented reports whether this node has found others and, where it needs go-betweens, has learnt their ways.
// What it says before reaches few, and all the rest would have to compare for it.
func (g *Gossip) oriented() bool {
	return g.view.living.Load() > 0 && (g.view.members.Load() <= Large || g.boards.compared.Load())
}

func (g *Gossip) tellStatements(topics map[string]bool) {
	if len(topics) == 0 {
		return
	}
	g.beatAfar() // a new connection would begin with one
	via, hearers := g.goBetweens(g.timing.Probe), g.hearers()
	for topic := range topics {
		e, _ := g.boards.boards[topic].of(g.self)
		if raw := append([]byte{newsStatement}, withTopic(topic, e.encode())...); len(e.Body) <= maxPacket {
			for _, id := range g.handOver(via, hearers, frame{frameNews, raw}) {
				g.sendMessage(id, raw)
			}
		} else if topic != directoryTopic {
			g.compareWithAll()
		}
	}
}

// compareWithAll brings every member a statement that no packet takes.
func (g *Gossip) compareWithAll() {
	var comparing sync.WaitGroup
	room := make(chan struct{}, joinsAtOnce)
	for _, p := range g.Peers() {
		if p.State != Away {
			room <- struct{}{}
			comparing.Go(func() { g.compareWith(p.ID); <-room })
		}
	}
	comparing.Wait()
}

// compareEvery is how long a node goes without a comparison that nothing asked for. Each costs a handshake
// and a line for each member, so a large federation has fewer.
func (g *Gossip) compareEvery(peers int) time.Duration {
	return max(g.timing.PushPull, 30*g.timing.Probe) * time.Duration(min(max(1, peers/10), 4))
}

// compareStatements compares with members that have come back, of which nothing is known or that hold
// what this node lacks, a few at a time, and now and then with any.
func (g *Gossip) compareStatements() {
	alive, compared, last := map[string]bool{}, map[string]time.Time{}, time.Now()
	for wait := min(g.timing.Rejoin, g.timing.Probe/5); ; wait = jitter(g.timing.Probe) {
		select {
		case <-g.ctx.Done():
			return
		case <-time.After(wait):
		}
		peers := g.Peers()
		rand.Shuffle(len(peers), func(i, j int) { peers[i], peers[j] = peers[j], peers[i] })
		anyone, alone := time.Since(last) >= g.compareEvery(len(peers)), !slices.ContainsFunc(peers, func(p Peer) bool { return p.State != Away })
		way, holders := g.boards.urgent.Swap(false), g.boards.holders(g.timing.Probe*time.Duration(g.view.crews()))
		anyone = anyone || alone && (way || time.Since(last) >= 4*g.timing.Rejoin)
		var comparing sync.WaitGroup
		n := 0
		for _, p := range peers {
			_, known := g.ReachabilityOf(p.ID)
			is, again := p.State != Away, 6*g.timing.Probe
			if !is {
				again = max(g.timing.PushPull, 30*g.timing.Probe)
			}
			back := (is && !alive[p.ID] || !known) && time.Since(compared[p.ID]) >= again
			due := back && rand.N(g.view.crews()) == 0 || anyone && (is || alone) || holders[p.ID] || is && !g.oriented()
			if alive[p.ID] = is && (alive[p.ID] || back || due); due && n < comparesAtOnce {
				n++
				compared[p.ID], last, anyone = time.Now(), time.Now(), anyone && alone
				comparing.Go(func() { g.compareWith(p.ID) })
			}
		}
		comparing.Wait()
	}
}

// compareWith gives a member the statements that it lacks, and takes those that we lack.
func (g *Gossip) compareWith(id string) (done bool) {
	c, err := g.wire.dial(g.ctx, id, kindStatements, g.timing.Patience)
	if err != nil {
		return false
	}
	defer context.AfterFunc(g.ctx, func() { _ = c.Close() })()
	defer func() { _ = c.Close() }()
	keyed := g.view.hasKeys()
	if err = g.boards.compare(c, g.timing.Patience, true); err == nil && keyed {
		g.boards.compared.Store(true)
	}
	return err == nil
}

// compare takes turns: the dialler's digests; the other's, and what the dialler lacks; what
// the other lacks.
func (s *statements) compare(c *link.Conn, patience time.Duration, dialler bool) error {
	if dialler {
		if err := s.say(c, patience, true, nil); err != nil {
			return err
		}
	}
	theirs, err := s.listen(c, patience)
	if err == nil {
		err = s.say(c, patience, !dialler, theirs)
	}
	if err == nil && !dialler {
		_, err = s.listen(c, patience)
	}
	return err
}

// say sends one turn: our digests if they are wanted, and what is newer than in theirs.
func (s *statements) say(c *link.Conn, patience time.Duration, digests bool, theirs map[*board]digest) (err error) {
	send := func(kind byte, b []byte) {
		if err == nil {
			_ = c.SetDeadline(time.Now().Add(patience))
			err = writeFrame(c, kind, b)
		}
	}
	for topic, b := range s.boards {
		if digests {
			send(frameDigest, withTopic(topic, b.digest()))
		}
		if d, keeps := theirs[b]; keeps {
			for _, e := range b.all() {
				if e.Version > d.have[e.Owner] {
					send(frameStatement, withTopic(topic, e.encode()))
				}
			}
		}
	}
	send(frameOver, nil)
	return err
}

// listen reads one turn, keeps its statements and returns its digests.
func (s *statements) listen(c *link.Conn, patience time.Duration) (map[*board]digest, error) {
	theirs := map[*board]digest{}
	for range maxOwners {
		_ = c.SetDeadline(time.Now().Add(patience))
		kind, b, err := readFrame(c, maxFrame)
		if err != nil || kind == frameOver {
			return theirs, err
		}
		switch board, rest := s.boardOf(b); {
		case board == nil: // a later release keeps more
		case kind == frameStatement:
			s.hear(b)
		case kind == frameDigest:
			if theirs[board], err = parseDigest(rest); err != nil {
				return nil, err
			}
		}
	}
	return nil, errors.New("a comparison of statements does not end")
}
