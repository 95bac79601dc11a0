package link

import (
	"net"
	"sync"
)

// acceptBacklog is how many connections of a protocol may wait for an Accept.
const acceptBacklog = 64

// protocolListener is a listener whose connections come from elsewhere.
type protocolListener struct {
	addr  net.Addr
	conns chan *Conn
	done  chan struct{}

	mu     sync.Mutex // guards closed, so that nothing is handed on after Close
	closed bool
}

func newProtocolListener(addr net.Addr) *protocolListener {
	return &protocolListener{addr: addr, conns: make(chan *Conn, acceptBacklog), done: make(chan struct{})}
}

// hand gives c to the next Accept. It closes c if too many wait already, or if
// nobody will accept again.
func (h *protocolListener) hand(c *Conn) {
	h.mu.Lock()
	taken := false
	if !h.closed {
		select {
		case h.conns <- c:
			taken = true
		default:
		}
	}
	h.mu.Unlock()
	if !taken {
		_ = c.Close()
	}
}

// Accept implements net.Listener.
func (h *protocolListener) Accept() (net.Conn, error) {
	select {
	case c := <-h.conns:
		return c, nil
	case <-h.done:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener. Connections that still wait are closed.
func (h *protocolListener) Close() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil
	}
	h.closed = true
	close(h.done)
	for {
		select {
		case c := <-h.conns:
			c.cut()
			c.endpoint.registry.forget(c)
		default:
			return nil
		}
	}
}

// Addr implements net.Listener.
func (h *protocolListener) Addr() net.Addr { return h.addr }
