package transport

import (
	"bytes"
	"errors"
	"net"
	"slices"
	"sync"
)

// In a quiet group raft makes the same two calls again and again, and gets the same answer, each with the
// name of every field. So both ends of a connection remember the last few short messages of each, and
// one that comes again is a single byte. Raft and the guard see all of it, as often as ever.
//
// The numbers are on the wire.
const (
	shortMessage = 256  // bytes of a message that is remembered
	remembered   = 4    // messages in each direction
	firstAgain   = 0xf0 // stands for the oldest of them; no call and no answer of raft begins so high

	// An answer begins with the text of its error. Who was called says that it knows all this by
	// sending nil for the first empty one, which is the same to an older program.
	emptyText = 0xa0
	nilText   = 0xc0
)

var errNeverSaid = errors.New("replication: the peer repeats what it has not said")

// dedupConn is a raft connection after its preamble. The two ends take turns, for only one
// call is in flight: a message is all that one sends until the other speaks.
type dedupConn struct {
	net.Conn
	called bool // this end answers

	mu      sync.Mutex // guards what follows, and is not held while the connection is waited for
	said    messages
	heard   messages
	unread  []byte // of a message that came as one byte
	knows   bool   // the other end has shown that it reads the short form
	offered bool   // this end has shown it
}

// messages are what one end has sent.
type messages struct {
	past [][]byte // the oldest first
	now  []byte   // of this turn; it stops growing when it is too long to be remembered
}

func (m *messages) add(b []byte) {
	m.now = append(m.now, b[:min(len(b), shortMessage+1-len(m.now))]...)
}

func (m *messages) find(b []byte) int {
	return slices.IndexFunc(m.past, func(old []byte) bool { return bytes.Equal(old, b) })
}

func (m *messages) endTurn() {
	if len(m.now) > 0 && len(m.now) <= shortMessage && m.find(m.now) < 0 {
		m.past = append(m.past[max(0, len(m.past)+1-remembered):], bytes.Clone(m.now))
	}
	m.now = m.now[:0]
}

func (t *dedupConn) Write(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	wire := t.shorten(b)
	n, err := t.Conn.Write(wire)
	if n == len(wire) {
		n = len(b)
	}
	return n, err
}

// shorten returns what goes over the connection for b.
func (t *dedupConn) shorten(b []byte) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.heard.endTurn()
	begins := len(t.said.now) == 0
	t.said.add(b)
	switch i := t.said.find(b); {
	case begins && t.knows && i >= 0:
		return []byte{firstAgain + byte(i)}
	case begins && t.called && !t.offered && b[0] == emptyText:
		t.offered = true
		return append([]byte{nilText}, b[1:]...)
	}
	return b
}

func (t *dedupConn) Read(b []byte) (int, error) {
	if n := t.readAgain(b); n > 0 {
		return n, nil
	}
	n, err := t.Conn.Read(b)
	if n == 0 {
		return 0, err
	}
	again, wrong := t.expand(b[:n])
	if wrong != nil {
		return 0, wrong
	}
	if again {
		return t.readAgain(b), nil // an error of the connection comes with the next read too
	}
	return n, err
}

func (t *dedupConn) readAgain(b []byte) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := copy(b, t.unread)
	t.unread = t.unread[n:]
	return n
}

// expand takes what came over the connection, and reports whether it stands for a message that is now unread.
func (t *dedupConn) expand(b []byte) (again bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.said.endTurn()
	switch begins := len(t.heard.now) == 0; {
	case begins && b[0] >= firstAgain:
		i := int(b[0] - firstAgain)
		if len(b) > 1 || i >= len(t.heard.past) {
			return false, errNeverSaid
		}
		b, again = t.heard.past[i], true
		t.knows, t.unread = true, b
	case begins && !t.called && b[0] == nilText:
		t.knows, b[0] = true, emptyText
	}
	t.heard.add(b)
	return again, nil
}
