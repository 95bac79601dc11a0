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
	controlDialBack byte = 'r' // from the relay, with a ticket of eight bytes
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

// SeekRelays makes the port keep control connections to two relays, and take another relay when one fails. With false it
// closes them. The connections through a relay end with its control connection, and are dialled anew.
func (e *Endpoint) SeekRelays(yes bool) {
	l := &e.controls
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

// Relays returns the relays to which this node has a control connection, in the order of their codes.
func (e *Endpoint) Relays() []string {
	e.controls.mu.Lock()
	defer e.controls.mu.Unlock()
	return slices.Sorted(maps.Keys(e.controls.held))
}

// DropRelay closes the control connection to one relay. The port then looks for another relay.
func (e *Endpoint) DropRelay(code string) {
	e.controls.mu.Lock()
	defer e.controls.mu.Unlock()
	if c := e.controls.held[code]; c != nil {
		c.cut()
	}
}

// Declined returns the members that were reached, but refused to be this node's relay.
func (e *Endpoint) Declined() (codes []string) {
	e.controls.mu.Lock()
	defer e.controls.mu.Unlock()
	for code, err := range e.controls.said {
		if no := Refusal(0); errors.As(err, &no) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// keepControlConns asks members to be this node's relay whenever it has too few, until the port closes.
func (e *Endpoint) keepControlConns() {
	failures, asked := map[string]int{}, map[string]time.Time{}
	for {
		var again <-chan time.Time
		if missing := e.relaysMissing(); missing > 0 {
			longest := longestWithOne
			if missing == relaysWanted {
				longest = longestWithout
			}
			due := slices.DeleteFunc(e.possibleRelays(), func(code string) bool {
				return time.Since(asked[code]) < min(minBackoff<<min(failures[code], 16), longest)
			})
			// Who failed goes last, or members that hang would keep all others from being asked.
			slices.SortStableFunc(due, func(a, b string) int { return failures[a] - failures[b] })
			due = due[:min(len(due), 2*relaysWanted)]
			for i, ok := range e.openControlConns(due) {
				asked[due[i]] = time.Now()
				if failures[due[i]]++; ok {
					failures[due[i]] = 0
				}
			}
			again = time.After(2 * minBackoff)
		}
		select {
		case <-e.ctx.Done():
			return
		case <-e.controls.wake:
		case <-again:
		}
	}
}

func (e *Endpoint) relaysMissing() int {
	e.controls.mu.Lock()
	defer e.controls.mu.Unlock()
	if !e.controls.wanted {
		return 0
	}
	return relaysWanted - len(e.controls.held)
}

// possibleRelays are those who offer to carry, and then all of whom nothing speaks against
// it: a newcomer has not heard anybody's offer yet. Of those the voters come first, who can be dialled, and
// the order is by the dice, or all newcomers would hang on the same two.
func (e *Endpoint) possibleRelays() []string {
	guide, held := e.currentGuide(), e.Relays()
	all := guide.Relays()
	members := e.registry.Peers()
	rand.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	voters := slices.DeleteFunc(slices.Clone(members), func(m Peer) bool { return !m.Voter })
	for _, m := range append(voters, members...) {
		if !slices.Contains(all, m.ID) && !guide.ReachabilityTo(m.ID).Closed {
			all = append(all, m.ID)
		}
	}
	return slices.DeleteFunc(all, func(code string) bool { return code == e.Self() || slices.Contains(held, code) })
}

// openControlConns asks members for a control connection, as many at once as relays are missing, and one more whenever one
// is slow. It reports for each member that it asked whether that member accepted.
func (e *Endpoint) openControlConns(codes []string) []bool {
	gave, done := make([]bool, len(codes)), make(chan struct{}, len(codes))
	next, running, slow := 0, 0, 0
	for {
		for ; next < len(codes) && running < e.relaysMissing()+slow && e.relaysMissing() > 0; next++ {
			i := next
			running++
			go func() { gave[i] = e.openControlConn(codes[i]); done <- struct{}{} }()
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
func (e *Endpoint) openControlConn(code string) bool {
	ctx, cancel := context.WithTimeout(e.ctx, dialTimeout)
	defer cancel()
	c, err := e.dialDirect(ctx, code, Carry)
	if err == nil {
		err = ask(ctx, c, relayRequest{want: wantControl})
	}
	l := &e.controls
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.held == nil {
		l.held, l.said = map[string]*Conn{}, map[string]error{}
	}
	if l.said[code] = err; err != nil {
		e.log.Debug("a member gives no line", "member", code, "err", err)
		return false
	}
	if !l.wanted || len(l.held) >= relaysWanted {
		_ = c.bare().Close() // it was never used
		return true
	}
	if len(l.held) == 0 {
		e.routes.endBackoff() // the dials failed for lack of a relay
	}
	l.held[code] = c
	e.log.Info("this node is carried", "by", code, "stand-in", c.standInFor != "")
	e.wg.Go(func() { e.holdControlConn(code, c) })
	return true
}

// holdControlConn answers one relay's requests to dial back, until the control connection ends.
func (e *Endpoint) holdControlConn(code string, c *Conn) {
	ctx, cancel := context.WithCancel(e.ctx)
	defer cancel()
	e.wg.Go(func() {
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
			e.wg.Go(func() { e.dialBack(ctx, code, requested); <-answering })
		default: // the caller's patience ends
		}
	}
	e.registry.forget(c)
	e.controls.mu.Lock()
	delete(e.controls.held, code)
	e.controls.mu.Unlock()
	e.controls.poke()
	if e.ctx.Err() == nil {
		e.log.Info("the line to a carrier has ended", "carrier", code, "err", err)
		e.cutThrough(code)
	}
}

// cutThrough ends the connections that go through a relay whose control connection has ended. If it
// lost its power, nothing else would end them for minutes.
func (e *Endpoint) cutThrough(relay string) {
	for _, c := range e.registry.connsOf(e) {
		if c.via == relay {
			c.cut()
			e.registry.forget(c)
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
func (e *Endpoint) dialBack(ctx context.Context, relay string, ticket uint64) {
	ctx, cancel := context.WithTimeout(ctx, dialBackTimeout)
	defer cancel()
	c, err := e.dialDirect(ctx, relay, Carry)
	if err == nil {
		err = within(ctx, c, func() error { return writeRelayRequest(c, relayRequest{want: wantAnswer, ticket: ticket}) })
	}
	if err != nil {
		e.log.Debug("a ring was not answered", "carrier", relay, "err", err)
		return
	}
	e.handleIncoming(c.bare(), relay)
}
