package link

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// A passage brings strangers from a relay's public address to a member that nobody can dial. The
// member keeps a few connections of the protocol Visit waiting at the relay, and each takes one
// visitor. Strangers thus cause no dial-back, use no place of a call or of the day's allowance, and make
// the member dial only as fast as the pace lets them.
const (
	waitingAtMost = 8                // connections of one member that wait for a visitor
	passagePulse  = 25 * time.Second // less than controlTimeout
	visitAnswer   = 4 * time.Second  // until the next waiting connection is tried
	visitCost     = 12 << 10         // bytes of the handshake that replaces a used connection

	visitorComes byte = 'v' // from the relay, with an address of sixteen bytes; on the wire, beside controlPulse
)

// passages are both ends of that.
type passages struct {
	home pace // of what this node sends to visitors that came through a relay

	mu   sync.Mutex // guards open
	open map[string]*passage
}

// A passage is the relay's end, for one member.
type passage struct {
	ready   chan *Conn // unbuffered: only a connection that still waits can be taken
	waiting atomic.Int32
	pace    pace
	ctx     context.Context
	end     context.CancelFunc
}

// SetPassages says for which members the port passes visitors on, and ends the visits of all others.
func (e *Endpoint) SetPassages(codes []string) {
	all := &e.passages
	all.mu.Lock()
	defer all.mu.Unlock()
	before := all.open
	all.open = map[string]*passage{}
	for code, one := range before {
		if slices.Contains(codes, code) {
			all.open[code] = one
		} else {
			one.end()
		}
	}
	for _, code := range codes {
		if all.open[code] == nil {
			one := &passage{ready: make(chan *Conn)}
			one.ctx, one.end = context.WithCancel(e.ctx)
			all.open[code] = one
		}
	}
}

func (e *Endpoint) passageOf(code string) *passage {
	e.passages.mu.Lock()
	defer e.passages.mu.Unlock()
	return e.passages.open[code]
}

// serveWaiting keeps a connection of Visit until a visitor takes it.
func (e *Endpoint) serveWaiting(c *Conn) {
	one, verdict := e.passageOf(c.peer), byte(ErrNotCarrying)
	if one != nil {
		defer one.waiting.Add(-1)
		if verdict = granted; one.waiting.Add(1) > waitingAtMost {
			verdict = byte(ErrOverLimit)
		}
	}
	err := writeControl(c, verdict)
	for pulse := time.Tick(passagePulse); err == nil && verdict == granted; {
		select {
		case one.ready <- c:
			return
		case <-one.ctx.Done():
			err = one.ctx.Err()
		case <-pulse:
			err = sayAndHear(one.ctx, c, controlPulse)
		}
	}
	_ = c.Close()
}

// sayAndHear writes to a waiting connection, and waits for the one byte by which the member shows that it is there.
func sayAndHear(ctx context.Context, c *Conn, b ...byte) error {
	ctx, cancel := context.WithTimeout(ctx, visitAnswer)
	defer cancel()
	return within(ctx, c, func() error {
		if _, err := c.Write(b); err != nil {
			return err
		}
		_, err := io.ReadFull(c, make([]byte, 1))
		return err
	})
}

// PassVisitor returns a connection to the public pages of a member, for a visitor from a network. It
// waits for the member until ctx ends. The error is ErrNotCarrying without a passage for that member,
// and ErrOverLimit if the network has too many visits already.
func (e *Endpoint) PassVisitor(ctx context.Context, code string, network netip.Addr) (net.Conn, error) {
	one := e.passageOf(code)
	if one == nil {
		return nil, ErrNotCarrying
	}
	v, err := one.pace.admit(one.ctx, network, visitsANetwork)
	if err != nil {
		return nil, err
	}
	stop := context.AfterFunc(ctx, v.end)
	defer stop()
	address := network.As16()
	for v.wait(visitCost) == nil {
		select {
		case c := <-one.ready:
			if sayAndHear(v.ctx, c, append([]byte{visitorComes}, address[:]...)...) == nil {
				return v.over(c), nil
			}
		case <-v.ctx.Done():
		}
	}
	return nil, ErrNoPath
}

// AwaitVisitor waits at a relay until it brings a visitor, and returns that connection; its remote
// address is the visitor's network, and it ends with ctx. It calls waits once the relay has agreed.
// The error is ErrNotCarrying if the relay's operator has not.
func (e *Endpoint) AwaitVisitor(ctx context.Context, relay string, waits func()) (net.Conn, error) {
	c, err := e.dialDirect(ctx, relay, Visit)
	if err != nil {
		return nil, fmt.Errorf("reach the carrier %s: %w", relay, err)
	}
	stop := context.AfterFunc(ctx, c.cut)
	network, err := awaitVisitor(c, waits)
	stop()
	var v *visit
	if err == nil {
		v, err = e.passages.home.admit(ctx, network, 4*visitsANetwork) // the relay has the limit, and sees visits end sooner
	}
	if err != nil {
		c.cut()
		e.registry.forget(c)
		return nil, fmt.Errorf("carrier %s: %w", relay, err)
	}
	return v.over(c), nil
}

func awaitVisitor(c *Conn, waits func()) (network netip.Addr, err error) {
	var b [16]byte
	read := func(n int) error {
		_ = c.SetReadDeadline(time.Now().Add(controlTimeout))
		_, err := io.ReadFull(c, b[:n])
		return err
	}
	if err := read(1); err != nil {
		return network, err
	}
	if b[0] != granted {
		return network, Refusal(b[0])
	}
	waits()
	for !network.IsValid() {
		switch err = read(1); {
		case err != nil, b[0] == controlPulse:
		case b[0] == visitorComes:
			err = read(len(b))
			network = netip.AddrFrom16(b).Unmap()
		default:
			err = errors.New("the carrier says something unknown")
		}
		if err == nil {
			err = writeControl(c, controlPulse)
		}
		if err != nil {
			return network, err
		}
	}
	return network, nil
}
