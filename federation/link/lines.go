package link

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

const (
	linesWanted = 2

	// The carried end of a line asks and the carrier echoes, often enough for routers that
	// forget a connection after half a minute.
	pulseEvery  = 10 * time.Second
	lineSilence = 35 * time.Second // then either end gives the line up

	// A member that gave no line is asked again less and less often: soon while there is no
	// other line, and seldom for a second one.
	longestWithout = 5 * time.Second
	longestWithOne = 2 * time.Minute
)

// What goes over a line. The numbers are on the wire.
const (
	linePulse byte = 'p'
	lineRing  byte = 'r' // from the carrier, with a ticket of eight bytes
)

// lines are the connections that this node keeps to its carriers. Nothing but rings comes
// over them: each call gets a TCP connection of its own, so that a large file never stands
// before a heartbeat.
type lines struct {
	wake chan struct{} // holds at most one token

	mu     sync.Mutex // guards what follows
	wanted bool
	held   map[string]*Conn
	said   map[string]error // why members gave no line when they were last asked
}

func (l *lines) poke() {
	select {
	case l.wake <- struct{}{}:
	default: // a token is waiting; one is enough
	}
}

// SeekCarriers makes the port keep lines to two carriers, and take another when one fails;
// or ends that. What went through a line ends with it, and is dialled anew.
func (p *Port) SeekCarriers(yes bool) {
	l := &p.lines
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.wanted = yes; !yes {
		for _, c := range l.held {
			c.cut()
		}
		clear(l.said)
	}
	l.poke()
}

// Carriers are the members to which this node holds a line, in the order of their codes.
func (p *Port) Carriers() []string {
	p.lines.mu.Lock()
	defer p.lines.mu.Unlock()
	return slices.Sorted(maps.Keys(p.lines.held))
}

// DropCarrier ends the line to one carrier. The port then asks for another.
func (p *Port) DropCarrier(code string) {
	p.lines.mu.Lock()
	defer p.lines.mu.Unlock()
	if c := p.lines.held[code]; c != nil {
		c.cut()
	}
}

// Declined are the members that answered and gave this node no line.
func (p *Port) Declined() (codes []string) {
	p.lines.mu.Lock()
	defer p.lines.mu.Unlock()
	for code, err := range p.lines.said {
		if no := Refusal(0); errors.As(err, &no) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// keepLines asks members for a line while this node has too few, until the port closes.
func (p *Port) keepLines() {
	failures, asked := map[string]int{}, map[string]time.Time{}
	for {
		var again <-chan time.Time
		if missing := p.linesMissing(); missing > 0 {
			longest := longestWithOne
			if missing == linesWanted {
				longest = longestWithout
			}
			due := slices.DeleteFunc(p.possibleCarriers(), func(code string) bool {
				return time.Since(asked[code]) < min(firstRest<<min(failures[code], 16), longest)
			})
			// Who failed goes last, or members that hang would keep all others from being asked.
			slices.SortStableFunc(due, func(a, b string) int { return failures[a] - failures[b] })
			due = due[:min(len(due), 2*linesWanted)]
			for i, ok := range p.openLines(due) {
				asked[due[i]] = time.Now()
				if failures[due[i]]++; ok {
					failures[due[i]] = 0
				}
			}
			again = time.After(2 * firstRest)
		}
		select {
		case <-p.ctx.Done():
			return
		case <-p.lines.wake:
		case <-again:
		}
	}
}

func (p *Port) linesMissing() int {
	p.lines.mu.Lock()
	defer p.lines.mu.Unlock()
	if !p.lines.wanted {
		return 0
	}
	return linesWanted - len(p.lines.held)
}

// possibleCarriers are those who offer to carry, and then all of whom nothing speaks against
// it: a newcomer has not heard anybody's offer yet. Of those the voters come first, who can be dialled, and
// the order is by the dice, or all newcomers would hang on the same two.
func (p *Port) possibleCarriers() []string {
	guide, held := p.guided(), p.Carriers()
	all := guide.Carriers()
	members := p.registry.Peers()
	rand.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	voters := slices.DeleteFunc(slices.Clone(members), func(m Peer) bool { return !m.Voter })
	for _, m := range append(voters, members...) {
		if !slices.Contains(all, m.ID) && !guide.WayTo(m.ID).Closed {
			all = append(all, m.ID)
		}
	}
	return slices.DeleteFunc(all, func(code string) bool { return code == p.Self() || slices.Contains(held, code) })
}

// openLines asks members for a line, as many at once as lines are missing and another
// whenever one is slow. It reports for each of those it came to whether it gave one.
func (p *Port) openLines(codes []string) []bool {
	gave, done := make([]bool, len(codes)), make(chan struct{}, len(codes))
	next, running, slow := 0, 0, 0
	for {
		for ; next < len(codes) && running < p.linesMissing()+slow && p.linesMissing() > 0; next++ {
			i := next
			running++
			go func() { gave[i] = p.openLine(codes[i]); done <- struct{}{} }()
		}
		if running == 0 {
			return gave[:next]
		}
		select {
		case <-done:
			running--
		case <-time.After(nextWay):
			slow++
		}
	}
}

// openLine asks one member for a line, and keeps it if one is still missing.
func (p *Port) openLine(code string) bool {
	ctx, cancel := context.WithTimeout(p.ctx, dialTimeout)
	defer cancel()
	c, err := p.dialDirect(ctx, code, Carry)
	if err == nil {
		err = ask(ctx, c, plea{want: wantLine})
	}
	l := &p.lines
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.held == nil {
		l.held, l.said = map[string]*Conn{}, map[string]error{}
	}
	if l.said[code] = err; err != nil {
		p.log.Debug("a member gives no line", "member", code, "err", err)
		return false
	}
	if !l.wanted || len(l.held) >= linesWanted {
		_ = c.bare().Close() // it was never used
		return true
	}
	if len(l.held) == 0 {
		p.routes.endBackoff() // the dials failed for lack of a relay
	}
	l.held[code] = c
	p.log.Info("this node is carried", "by", code, "stand-in", c.standInFor != "")
	p.wg.Go(func() { p.holdLine(code, c) })
	return true
}

// holdLine answers the rings of one carrier until the line ends.
func (p *Port) holdLine(code string, c *Conn) {
	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()
	p.wg.Go(func() {
		defer c.cut()
		for pulse := time.Tick(pulseEvery); ; {
			select {
			case <-ctx.Done():
				return
			case <-pulse:
			}
			if writeLine(c, linePulse) != nil {
				return
			}
		}
	})
	answering := make(chan struct{}, callsAMember)
	ticket, err := awaitRing(c)
	for ; err == nil; ticket, err = awaitRing(c) {
		select {
		case answering <- struct{}{}:
			rung := ticket
			p.wg.Go(func() { p.answerRing(ctx, code, rung); <-answering })
		default: // the caller's patience ends
		}
	}
	p.registry.forget(c)
	p.lines.mu.Lock()
	delete(p.lines.held, code)
	p.lines.mu.Unlock()
	p.lines.poke()
	if p.ctx.Err() == nil {
		p.log.Info("the line to a carrier has ended", "carrier", code, "err", err)
		p.cutThrough(code)
	}
}

// cutThrough ends the connections that go through a carrier whose line has ended. If it
// lost its power, nothing else would end them for minutes.
func (p *Port) cutThrough(carrier string) {
	for _, c := range p.registry.connsOf(p) {
		if c.via == carrier {
			c.cut()
			p.registry.forget(c)
		}
	}
}

func writeLine(c *Conn, b ...byte) error {
	_ = c.SetWriteDeadline(time.Now().Add(lineSilence))
	_, err := c.Write(b)
	return err
}

// awaitRing reads past the echoes of pulses, and returns the ticket of the next ring.
func awaitRing(c *Conn) (ticket uint64, err error) {
	for b := make([]byte, 8); ; {
		_ = c.SetReadDeadline(time.Now().Add(lineSilence))
		if _, err := io.ReadFull(c, b[:1]); err != nil {
			return 0, err
		}
		switch b[0] {
		case linePulse:
		case lineRing:
			_, err := io.ReadFull(c, b)
			return binary.BigEndian.Uint64(b), err
		default:
			return 0, errors.New("the carrier says something unknown")
		}
	}
}

// answerRing dials the carrier that rang, and takes that connection as one that came in.
func (p *Port) answerRing(ctx context.Context, carrier string, ticket uint64) {
	ctx, cancel := context.WithTimeout(ctx, ringTimeout)
	defer cancel()
	c, err := p.dialDirect(ctx, carrier, Carry)
	if err == nil {
		err = within(ctx, c, func() error { return writePlea(c, plea{want: wantAnswer, ticket: ticket}) })
	}
	if err != nil {
		p.log.Debug("a ring was not answered", "carrier", carrier, "err", err)
		return
	}
	p.take(c.bare(), carrier)
}
