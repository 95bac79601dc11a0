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
	relaysWanted = 2

	// A relayed member sends a pulse on its control connection and the relay echoes it, often enough for routers that
	// forget a connection after half a minute.
	pulseEvery     = 10 * time.Second
	controlTimeout = 35 * time.Second // Either end closes a control connection that is silent this long.

	// A member that did not accept a control connection is asked again less and less often: soon while this node has no
	// relay, and seldom for a second one.
	longestWithout = 5 * time.Second
	longestWithOne = 2 * time.Minute
)

// These are the messages of a control connection. The numbers are on the wire.
const (
	controlPulse    byte = 'p'
	controlDialBack byte = 'r' // from the carrier, with a ticket of eight bytes
)

// controlConns are the control connections that this node keeps to its relays. They carry only pulses and requests to dial
// back. Each call gets a TCP connection of its own, so that a large file never delays a heartbeat.
type controlConns struct {
	wake chan struct{} // holds at most one token

	mu     sync.Mutex // guards what follows
	wanted bool
	held   map[string]*Conn
	said   map[string]error // said has the outcome of the last request for a control connection, by member.
}

func (l *controlConns) poke() {
	select {
	case l.wake <- struct{}{}:
	default: // a token is waiting; one is enough
	}
}

// SeekCarriers makes the port keep control connections to two relays, and take another relay when one fails. With false it
// closes them. The connections through a relay end with its control connection, and are dialled anew.
func (p *Port) SeekCarriers(yes bool) {
	l := &p.controls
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

// Carriers returns the relays to which this node has a control connection, in the order of their codes.
func (p *Port) Carriers() []string {
	p.controls.mu.Lock()
	defer p.controls.mu.Unlock()
	return slices.Sorted(maps.Keys(p.controls.held))
}

// DropCarrier closes the control connection to one relay. The port then looks for another relay.
func (p *Port) DropCarrier(code string) {
	p.controls.mu.Lock()
	defer p.controls.mu.Unlock()
	if c := p.controls.held[code]; c != nil {
		c.cut()
	}
}

// Declined returns the members that were reached, but refused to be this node's relay.
func (p *Port) Declined() (codes []string) {
	p.controls.mu.Lock()
	defer p.controls.mu.Unlock()
	for code, err := range p.controls.said {
		if no := Refusal(0); errors.As(err, &no) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// keepControlConns asks members to be this node's relay whenever it has too few, until the port closes.
func (p *Port) keepControlConns() {
	failures, asked := map[string]int{}, map[string]time.Time{}
	for {
		var again <-chan time.Time
		if missing := p.relaysMissing(); missing > 0 {
			longest := longestWithOne
			if missing == relaysWanted {
				longest = longestWithout
			}
			due := slices.DeleteFunc(p.possibleCarriers(), func(code string) bool {
				return time.Since(asked[code]) < min(minBackoff<<min(failures[code], 16), longest)
			})
			// Who failed goes last, or members that hang would keep all others from being asked.
			slices.SortStableFunc(due, func(a, b string) int { return failures[a] - failures[b] })
			due = due[:min(len(due), 2*relaysWanted)]
			for i, ok := range p.openControlConns(due) {
				asked[due[i]] = time.Now()
				if failures[due[i]]++; ok {
					failures[due[i]] = 0
				}
			}
			again = time.After(2 * minBackoff)
		}
		select {
		case <-p.ctx.Done():
			return
		case <-p.controls.wake:
		case <-again:
		}
	}
}

func (p *Port) relaysMissing() int {
	p.controls.mu.Lock()
	defer p.controls.mu.Unlock()
	if !p.controls.wanted {
		return 0
	}
	return relaysWanted - len(p.controls.held)
}

// possibleCarriers are those who offer to carry, and then all of whom nothing speaks against
// it: a newcomer has not heard anybody's offer yet. Of those the voters come first, who can be dialled, and
// the order is by the dice, or all newcomers would hang on the same two.
func (p *Port) possibleCarriers() []string {
	guide, held := p.currentGuide(), p.Carriers()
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

// openControlConns asks members for a control connection, as many at once as relays are missing, and one more whenever one
// is slow. It reports for each member that it asked whether that member accepted.
func (p *Port) openControlConns(codes []string) []bool {
	gave, done := make([]bool, len(codes)), make(chan struct{}, len(codes))
	next, running, slow := 0, 0, 0
	for {
		for ; next < len(codes) && running < p.relaysMissing()+slow && p.relaysMissing() > 0; next++ {
			i := next
			running++
			go func() { gave[i] = p.openControlConn(codes[i]); done <- struct{}{} }()
		}
		if running == 0 {
			return gave[:next]
		}
		select {
		case <-done:
			running--
		case <-time.After(nextPathDelay):
			slow++
		}
	}
}

// openControlConn asks one member for a control connection, and keeps it if a relay is still missing.
func (p *Port) openControlConn(code string) bool {
	ctx, cancel := context.WithTimeout(p.ctx, dialTimeout)
	defer cancel()
	c, err := p.dialDirect(ctx, code, Carry)
	if err == nil {
		err = ask(ctx, c, relayRequest{want: wantControl})
	}
	l := &p.controls
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.held == nil {
		l.held, l.said = map[string]*Conn{}, map[string]error{}
	}
	if l.said[code] = err; err != nil {
		p.log.Debug("a member gives no line", "member", code, "err", err)
		return false
	}
	if !l.wanted || len(l.held) >= relaysWanted {
		_ = c.bare().Close() // it was never used
		return true
	}
	if len(l.held) == 0 {
		p.routes.endBackoff() // the dials failed for lack of a relay
	}
	l.held[code] = c
	p.log.Info("this node is carried", "by", code, "stand-in", c.standInFor != "")
	p.wg.Go(func() { p.holdControlConn(code, c) })
	return true
}

// holdControlConn answers one relay's requests to dial back, until the control connection ends.
func (p *Port) holdControlConn(code string, c *Conn) {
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
			if writeControl(c, controlPulse) != nil {
				return
			}
		}
	})
	answering := make(chan struct{}, callsAMember)
	ticket, err := awaitDialBackRequest(c)
	for ; err == nil; ticket, err = awaitDialBackRequest(c) {
		select {
		case answering <- struct{}{}:
			requested := ticket
			p.wg.Go(func() { p.dialBack(ctx, code, requested); <-answering })
		default: // the caller's patience ends
		}
	}
	p.registry.forget(c)
	p.controls.mu.Lock()
	delete(p.controls.held, code)
	p.controls.mu.Unlock()
	p.controls.poke()
	if p.ctx.Err() == nil {
		p.log.Info("the line to a carrier has ended", "carrier", code, "err", err)
		p.cutThrough(code)
	}
}

// cutThrough ends the connections that go through a relay whose control connection has ended. If it
// lost its power, nothing else would end them for minutes.
func (p *Port) cutThrough(carrier string) {
	for _, c := range p.registry.connsOf(p) {
		if c.via == carrier {
			c.cut()
			p.registry.forget(c)
		}
	}
}

func writeControl(c *Conn, b ...byte) error {
	_ = c.SetWriteDeadline(time.Now().Add(controlTimeout))
	_, err := c.Write(b)
	return err
}

// awaitDialBackRequest reads past the echoes of pulses, and returns the ticket of the relay's next request to dial back.
func awaitDialBackRequest(c *Conn) (ticket uint64, err error) {
	for b := make([]byte, 8); ; {
		_ = c.SetReadDeadline(time.Now().Add(controlTimeout))
		if _, err := io.ReadFull(c, b[:1]); err != nil {
			return 0, err
		}
		switch b[0] {
		case controlPulse:
		case controlDialBack:
			_, err := io.ReadFull(c, b)
			return binary.BigEndian.Uint64(b), err
		default:
			return 0, errors.New("the carrier says something unknown")
		}
	}
}

// dialBack dials the relay that asked for it, and handles that connection as an incoming one.
func (p *Port) dialBack(ctx context.Context, carrier string, ticket uint64) {
	ctx, cancel := context.WithTimeout(ctx, dialBackTimeout)
	defer cancel()
	c, err := p.dialDirect(ctx, carrier, Carry)
	if err == nil {
		err = within(ctx, c, func() error { return writeRelayRequest(c, relayRequest{want: wantAnswer, ticket: ticket}) })
	}
	if err != nil {
		p.log.Debug("a ring was not answered", "carrier", carrier, "err", err)
		return
	}
	p.handleIncoming(c.bare(), carrier)
}
