package link

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"syscall"
	"time"
)

// A Conn is a connection whose other end is known. It is cut when the other end
// stops being a member, and when the port closes.
type Conn struct {
	*tls.Conn
	wire     *metered
	endpoint *Endpoint // nil if the connection belongs to no port
	inbound  bool
	via      string      // the relay next to this end, or empty
	dialled  string      // the address, if this end has dialled directly
	taken    atomic.Bool // the other end has answered, and so takes our key

	standInFor string // the member whose stand-in answered the handshake, or empty

	// Set by Registry.admit, never changed afterwards.
	proto string
	peer  string
	key   Key
}

// Peer is the balai code of the other end, proven by its key. It is empty for
// the Join protocol.
func (c *Conn) Peer() string { return c.peer }

// Via is the code of the relay through which the connection goes, or empty if it is
// direct. RemoteAddr is then that relay's.
func (c *Conn) Via() string { return c.via }

// Protocol is the protocol that the connection speaks.
func (c *Conn) Protocol() string { return c.proto }

// PeerCertificate is the certificate that the other end showed, in DER. For the
// Join protocol it proves a key and nothing else.
func (c *Conn) PeerCertificate() []byte {
	return bytes.Clone(c.ConnectionState().PeerCertificates[0].Raw)
}

// Exporter returns 32 bytes that only the two ends of this connection know. A
// signature over them is useless on another connection.
func (c *Conn) Exporter(label string) ([]byte, error) {
	cs := c.ConnectionState()
	return cs.ExportKeyingMaterial(label, nil, 32)
}

// Read implements net.Conn. A member that does not take our key lets us finish
// the handshake and then says so, where its first answer would be.
func (c *Conn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.endpoint != nil && errors.Is(err, syscall.ECONNRESET) { // A new address at this end can cause that too.
		c.endpoint.sockets.doubt(c.nextMember())
	}
	if c.endpoint == nil || c.inbound || c.standInFor != "" || c.taken.Load() {
		return n, err
	}
	var told *net.OpError
	switch {
	case n > 0:
		c.taken.Store(true)
		c.endpoint.refusing.Delete(c.peer)
	case errors.As(err, &told) && told.Op == "remote error": // what crypto/tls calls an alert
		c.endpoint.refusing.Store(c.peer, c.dialled)
	}
	return n, err
}

// IsOpen reports whether a connection of a port was neither closed nor cut.
func (c *Conn) IsOpen() bool {
	if c.endpoint == nil {
		return false
	}
	r := c.endpoint.registry
	r.mu.Lock()
	defer r.mu.Unlock()
	_, open := r.conns[c]
	return open
}

// Close closes the connection and forgets it.
func (c *Conn) Close() error {
	if c.endpoint != nil {
		c.endpoint.registry.forget(c)
	}
	return c.Conn.Close()
}

// cut ends the connection without a TLS close alert, which may wait five seconds for a
// peer that does not read.
func (c *Conn) cut() { _ = c.wire.Close() }

// bare leaves the TLS of c behind and returns the TCP connection below it. Neither end
// may have anything under way: what TLS has read ahead would be lost.
func (c *Conn) bare() net.Conn {
	if c.endpoint != nil {
		c.endpoint.registry.forget(c)
	}
	_ = c.wire.SetDeadline(time.Time{})
	return c.wire.Conn
}

// metered counts what goes over the wire, handshake and TLS overhead included.
type metered struct {
	net.Conn
	on   atomic.Pointer[traffic]   // what is counted now
	bulk atomic.Pointer[io.Writer] // nil until Conn.SetBulk
}

// traffic is what one protocol moved, in bytes.
type traffic struct{ in, out atomic.Uint64 }

func meter(c net.Conn, t *traffic) *metered {
	m := &metered{Conn: c}
	m.on.Store(t)
	return m
}

func (m *metered) Read(b []byte) (int, error) {
	n, err := m.Conn.Read(b)
	m.on.Load().in.Add(uint64(max(n, 0)))
	return n, err
}

func (m *metered) Write(b []byte) (int, error) {
	var to io.Writer = m.Conn
	if bulk := m.bulk.Load(); bulk != nil {
		to = *bulk
	}
	n, err := to.Write(b)
	m.on.Load().out.Add(uint64(max(n, 0)))
	return n, err
}

var _ net.Conn = (*Conn)(nil)
