package memnet

import (
	"bytes"
	"io"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"time"
)

// A conn is one end of a connection.
type conn struct {
	net     *Network
	peer    *conn
	local   netip.AddrPort
	dialled *path // from the end that dialled to the other
	out     *path // from this end to the other

	changed *sync.Cond  // wakes readers
	alarm   *time.Timer // signals changed
	inbox   []packet
	backlog []byte // written, and waiting for bandwidth
	closed  bool
	broken  error

	readDeadline, writeDeadline time.Time
}

type packet struct {
	data    []byte // nil: the other end has closed
	arrives time.Time
}

func passed(t time.Time) bool { return !t.IsZero() && !time.Now().Before(t) }

// refusal says why this end cannot be used now, or is nil.
func (c *conn) refusal(op string, deadline time.Time) error {
	switch {
	case c.closed:
		return opError(op, net.ErrClosed)
	case c.broken != nil:
		return opError(op, c.broken)
	case passed(deadline):
		return opError(op, os.ErrDeadlineExceeded)
	}
	return nil
}

func (c *conn) Read(b []byte) (int, error) {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	for {
		if err := c.refusal("read", c.readDeadline); err != nil {
			return 0, err
		}
		if passed(c.nextArrival()) {
			return c.take(b)
		}
		c.setAlarm()
		c.changed.Wait()
	}
}

// nextArrival is zero if nothing is on its way.
func (c *conn) nextArrival() time.Time {
	if len(c.inbox) == 0 || c.dialled.state == Silent {
		return time.Time{}
	}
	return c.inbox[0].arrives
}

// take reads all that has arrived, across the bounds of writes.
func (c *conn) take(b []byte) (n int, err error) {
	if c.inbox[0].data == nil {
		return 0, io.EOF
	}
	for n < len(b) && passed(c.nextArrival()) && c.inbox[0].data != nil {
		first := &c.inbox[0]
		copied := copy(b[n:], first.data)
		n += copied
		first.data = first.data[copied:]
		if len(first.data) == 0 {
			c.inbox = c.inbox[1:]
		}
	}
	return n, nil
}

// setAlarm has readers woken at the next arrival or at their deadline.
func (c *conn) setAlarm() {
	at := c.nextArrival()
	if at.IsZero() || !c.readDeadline.IsZero() && c.readDeadline.Before(at) {
		at = c.readDeadline
	}
	switch {
	case at.IsZero():
	case c.alarm == nil:
		c.alarm = c.net.after(time.Until(at), c.changed.Broadcast)
	default:
		c.alarm.Reset(time.Until(at))
	}
}

func (c *conn) Write(b []byte) (int, error) {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	if err := c.refusal("write", c.writeDeadline); err != nil || len(b) == 0 {
		return 0, err
	}
	c.net.written += uint64(len(b))
	switch {
	case c.isReset():
		return 0, opError("write", syscall.EPIPE)
	case len(c.backlog) > 0:
		c.backlog = append(c.backlog, b...)
	case c.out.rate == 0:
		c.send(bytes.Clone(b))
	default:
		c.backlog = bytes.Clone(b)
		c.out.senders = append(c.out.senders, c)
		if len(c.out.senders) == 1 {
			c.out.transmit()
		}
	}
	return len(b), nil
}

// isReset reports whether the other end closed more than a round trip ago.
func (c *conn) isReset() bool {
	if c.nextArrival().IsZero() {
		return false
	}
	last := c.inbox[len(c.inbox)-1]
	return last.data == nil && passed(last.arrives.Add(c.out.delayTo(c.peer.local)))
}

// send puts a packet on its way.
func (c *conn) send(data []byte) {
	if c.peer.broken != nil || c.peer.closed {
		return
	}
	c.out.carried += uint64(len(data))
	c.peer.inbox = append(c.peer.inbox, packet{data, time.Now().Add(c.out.delayTo(c.peer.local))})
	c.peer.setAlarm()
}

// fail loses what is on its way to this end.
func (c *conn) fail(why error) {
	c.broken, c.inbox = why, nil
	delete(c.dialled.ends, c)
	c.changed.Broadcast()
}

func (c *conn) Close() error {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	if c.closed {
		return opError("close", net.ErrClosed)
	}
	c.closed, c.inbox = true, nil
	delete(c.dialled.ends, c)
	if len(c.backlog) == 0 {
		c.send(nil)
	}
	c.changed.Broadcast()
	return nil
}

func (c *conn) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(c.local) }
func (c *conn) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.peer.local) }

func (c *conn) SetDeadline(t time.Time) error {
	_ = c.SetWriteDeadline(t) // never fails
	return c.SetReadDeadline(t)
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	c.readDeadline = t
	c.changed.Broadcast()
	return nil
}

func (c *conn) SetWriteDeadline(t time.Time) error {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	c.writeDeadline = t
	return nil
}
