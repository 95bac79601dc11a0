package link

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"time"
)

// What all visitors of one member may move together, in each direction. The rest of the line is the ledger's.
const (
	visitRate  = 32 << 10  // bytes a second
	visitBurst = 512 << 10 // bytes after a quiet while
	visitChunk = 4 << 10   // bytes that one network sends before the next has its turn

	visitsANetwork = 32 // at once
)

// A pace shares a rate among networks by turns, however many connections each of them holds.
type pace struct {
	mu    sync.Mutex // guards both
	clear time.Time  // when all that was sent is paid for
	lanes map[netip.Addr]*lane
}

type lane struct {
	turn   chan struct{} // holds a token while one of its visits waits for the rate
	visits int
}

// A visit is the connection of one stranger, between a relay and a member.
type visit struct {
	net.Conn
	network netip.Addr
	pace    *pace
	lane    *lane
	ctx     context.Context
	end     context.CancelFunc
}

// admit begins a visit, which ends with ctx at the latest.
func (p *pace) admit(ctx context.Context, network netip.Addr, most int) (*visit, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.lanes == nil {
		p.lanes = map[netip.Addr]*lane{}
	}
	l := p.lanes[network]
	if l == nil {
		l = &lane{turn: make(chan struct{}, 1)}
		p.lanes[network] = l
	}
	if l.visits >= most {
		return nil, ErrOverLimit
	}
	l.visits++
	v := &visit{network: network, pace: p, lane: l}
	v.ctx, v.end = context.WithCancel(ctx)
	context.AfterFunc(v.ctx, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if l.visits--; l.visits == 0 {
			delete(p.lanes, network)
		}
	})
	return v, nil
}

// charge counts n bytes, and returns how long they must wait.
func (p *pace) charge(n int) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if now := time.Now(); p.clear.Before(now) {
		p.clear = now
	}
	p.clear = p.clear.Add(time.Duration(n) * time.Second / visitRate)
	return time.Until(p.clear) - visitBurst/visitRate*time.Second
}

// wait returns when n more bytes may go. What is given up meanwhile is not counted: else one who
// dials and hangs up could run up a debt for all.
func (v *visit) wait(n int) error {
	select {
	case v.lane.turn <- struct{}{}:
	case <-v.ctx.Done():
		return net.ErrClosed
	}
	defer func() { <-v.lane.turn }()
	rest := v.pace.charge(n)
	if rest <= 0 && v.ctx.Err() == nil {
		return nil
	}
	select {
	case <-time.After(rest):
		return v.ctx.Err()
	case <-v.ctx.Done():
		v.pace.charge(-n)
		return net.ErrClosed
	}
}

// over makes c the connection of v.
func (v *visit) over(c *Conn) net.Conn {
	_ = c.SetDeadline(time.Time{})
	v.Conn = c
	context.AfterFunc(v.ctx, func() {
		c.cut()
		c.endpoint.registry.forget(c)
	})
	return v
}

func (v *visit) Write(b []byte) (written int, err error) {
	for written < len(b) && err == nil {
		n := min(len(b)-written, visitChunk)
		if err = v.wait(n); err == nil {
			n, err = v.Conn.Write(b[written : written+n])
			written += n
		}
	}
	return written, err
}

func (v *visit) Close() error {
	v.end()
	return nil
}

func (v *visit) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.AddrPortFrom(v.network, 0))
}
