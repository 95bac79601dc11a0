package federation

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"time"

	"serasi/federation/link"
)

const (
	reachVersion = 1
	reachLimit   = 4 << 10 // bytes of a question or an answer
	triesAtOnce  = 4       // addresses that are dialled for others
)

// The answers of a member that was asked to dial an address. The numbers are on the wire.
const (
	reachFound   byte = 1 // the asker is there
	reachNot     byte = 2 // it is not
	reachNothing byte = 3 // nothing can be said: this member or the line has too much to do
	// A person told this member to dial elsewhere, and the asker is there. Earlier releases
	// say reachNothing, and take this for it.
	reachElsewhere byte = 4
)

// ErrNoAnswer means that a member could not say whether an address leads to us. A
// released node does not know the question.
var ErrNoAnswer = errors.New("nothing can be said about the address")

// Reach asks a member to dial addr, and reports whether it found this node there, by
// its key. Seen is the host that our question came from, as that member saw it. The
// error is ErrNoAnswer if the member cannot tell, and another one if it cannot be
// asked.
func (g *Gossip) Reach(ctx context.Context, id, addr string) (found bool, seen string, err error) {
	if err := link.CheckAddr(addr); err != nil {
		return false, "", err
	}
	a, err := g.wire.reach(ctx, id, addr)
	return a.said == reachFound, a.seen, err
}

// Speak tells all members what this node says of itself now, in place of waiting for
// the next beat: it has moved.
func (g *Gossip) Speak() {
	beat := frame{frameBeat, g.freshMeta()}
	for _, m := range g.conf.Endpoint.Registry().Peers() {
		if m.ID != g.self {
			g.send(m.ID, beat)
		}
	}
	g.updateMeta()
}

// reached is the answer of a member that was asked to dial an address.
type reached struct {
	said    byte
	seen    string
	carried bool // the question went through a relay
}

func (t *transport) reach(ctx context.Context, id, addr string) (a reached, err error) {
	c, err := t.dial(ctx, id, kindReach, t.timing.Patience)
	if err != nil {
		return a, err
	}
	h := closeWithContext(ctx, c)
	defer func() { _ = h.Close() }()
	_ = c.SetDeadline(time.Now().Add(3 * t.timing.Patience)) // the other one dials meanwhile
	var b []byte
	if err = writeFrame(c, kindReach, append([]byte{reachVersion, byte(len(addr))}, addr...)); err == nil {
		_, b, err = readFrame(c, reachLimit)
	}
	if err != nil { // it does not know the question and hung up, maybe before it was all said
		return a, errors.Join(ErrNoAnswer, err)
	}
	r := link.Decoder{Rest: b}
	version := r.Byte()
	a = reached{said: r.Byte(), seen: r.Short(), carried: c.Via() != ""}
	if r.Fault || version != reachVersion {
		return reached{}, ErrNoAnswer
	}
	if a.said != reachFound && a.said != reachNot {
		return a, ErrNoAnswer
	}
	t.view.heard(id)
	return a, nil
}

// answerReach dials an address for the member at the other end of c, which says that it is
// there. Nothing is sent but a handshake, and only that member's key counts. Any member
// can have all others dial an address through a command in the ledger, so this opens
// nothing that was closed.
func (t *transport) answerReach(c *link.Conn) error {
	_ = c.SetDeadline(time.Now().Add(t.timing.Patience))
	_, b, err := readFrame(c, reachLimit)
	if err != nil {
		return err
	}
	r := link.Decoder{Rest: b}
	version, addr := r.Byte(), r.Short()
	if !r.Done() || version != reachVersion || link.CheckAddr(addr) != nil {
		return errors.New("question for an address is malformed")
	}
	said := reachNothing
	select {
	case t.tries <- struct{}{}:
		said = t.try(c.Peer(), addr)
		<-t.tries
	default:
	}
	seen, _, _ := net.SplitHostPort(c.RemoteAddr().String())
	if c.Via() != "" {
		seen = ""
	}
	_ = c.SetDeadline(time.Now().Add(t.timing.Patience))
	return writeFrame(c, kindReach, append([]byte{reachVersion, said, byte(len(seen))}, seen...))
}

func (t *transport) try(id, addr string) byte {
	ctx, cancel := context.WithTimeout(t.ctx, t.timing.Patience)
	defer cancel()
	switch err := t.endpoint.Try(ctx, id, addr, link.Gossip); {
	case err == nil:
		return reachFound
	case errors.Is(err, link.ErrElsewhere):
		return reachElsewhere
	case errors.Is(err, link.ErrUnsure) || t.ctx.Err() != nil:
		return reachNothing
	}
	return reachNot
}

// A Trial is what others found at an address.
type Trial struct {
	Found   []string // members that found this node there
	Lost    []string // members that did not
	Silent  int      // members that could not say
	Away    int      // members that could not be asked
	Seen    []string // hosts that we seem to come from
	Members int      // all others
	// Elsewhere counts those of the silent who reach this node at an address that a person
	// gave them.
	Elsewhere int
}

// Surveyed is how many members a trial asks at most.
const Surveyed = 8

// Try asks some members, voters first, whether addr leads to this node. It ends as
// soon as one has found it.
func (g *Gossip) Try(ctx context.Context, addr string) Trial { return g.try(ctx, addr, false) }

// Survey is Try that hears all who are asked.
func (g *Gossip) Survey(ctx context.Context, addr string) Trial { return g.try(ctx, addr, true) }

func (g *Gossip) try(ctx context.Context, addr string, toTheEnd bool) (t Trial) {
	var first, rest, last []string
	for _, m := range g.conf.Endpoint.Registry().Peers() {
		switch {
		case m.ID == g.self:
		case g.Closed(m.ID):
			last = append(last, m.ID)
		case m.Voter:
			first = append(first, m.ID)
		default:
			rest = append(rest, m.ID)
		}
	}
	all := slices.Concat(first, rest, last)
	t.Members = len(all)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var mu sync.Mutex // guards t
	var wg sync.WaitGroup
	for _, id := range all[:min(len(all), Surveyed)] {
		wg.Go(func() {
			a, err := g.wire.reach(ctx, id, addr)
			mu.Lock()
			defer mu.Unlock()
			if a.seen != "" {
				t.Seen = append(t.Seen, a.seen)
			}
			switch {
			case a.said == reachFound:
				if t.Found = append(t.Found, id); !toTheEnd {
					cancel()
				}
			case a.said == reachNot && !a.carried: // a carried member's own line may let little out
				t.Lost = append(t.Lost, id)
			case err == nil || errors.Is(err, ErrNoAnswer):
				if t.Silent++; a.said == reachElsewhere {
					t.Elsewhere++
				}
			default:
				t.Away++
			}
		})
	}
	wg.Wait()
	return t
}
