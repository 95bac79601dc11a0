package transport

import (
	"errors"
	"net"
	"os"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// Connections between balai differ a thousandfold, and each does from hour to hour. So
// no call has a fixed size for a fixed time: a call carries what the connection to that
// peer lately carried in a small part of a call's time, and ends only when nothing
// has moved for that time. Raft itself would send the same batch again for ever.
const (
	firstLoad = 16 << 10 // bytes of the first call to a peer
	leastLoad = 1 << 10
	mostLoad  = 1 << 20
)

// loads is how many bytes one call to each peer should carry.
type loads struct {
	mu sync.Mutex // guards of
	of map[string]int
}

func (l *loads) get(peer string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.of[peer]; n > 0 {
		return n
	}
	return firstLoad
}

// learn takes note of a call with n bytes, and how large a part of its time it
// took; more than one is a call that was given up. Between an eighth and a
// quarter a load is right: a cut then costs little, and so do the answers.
func (l *loads) learn(peer string, n int, part float64) {
	load := l.get(peer)
	switch {
	case part > 0.25 && n > load/2:
		load /= 2
	case part < 0.125 && n > load/2:
		load *= 2
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.of == nil {
		l.of = map[string]int{}
	}
	l.of[peer] = min(max(load, leastLoad), mostLoad)
}

// portion is how many entries a call of that load carries: one at least.
func portion(all []*raft.Log, load int) []*raft.Log {
	const framing = 64
	for i, e := range all {
		if load -= len(e.Data) + framing; load < 0 && i > 0 {
			return all[:i]
		}
	}
	return all
}

// outgoing is a connection on which we call a peer. Raft gives a call one
// deadline, whatever it carries. Here the deadline moves with each write that gets
// through, and an answer is waited for as long as what was written may still be on
// its way. Only one goroutine uses it at a time.
type outgoing struct {
	net.Conn
	peer  string
	limit time.Duration // in which something must move
	loads *loads

	latest time.Time // raft's own deadline, which is later only for a snapshot
	began  time.Time // of the call that is not answered yet
	sent   int       // its bytes
}

const record = 16 << 10 // bytes that TLS sends at once

func (o *outgoing) SetDeadline(t time.Time) error {
	o.latest = t
	return o.Conn.SetDeadline(t)
}

// until is when n bytes that were written are given up.
func (o *outgoing) until(n int) time.Time {
	return time.Now().Add(o.limit * time.Duration(1+min(n, 4*mostLoad)/o.loads.get(o.peer)))
}

func (o *outgoing) Write(b []byte) (n int, err error) {
	if o.sent == 0 {
		o.began = time.Now()
	}
	for n < len(b) && err == nil {
		piece := b[n:min(n+record, len(b))]
		if err = o.SetWriteDeadline(o.until(len(piece))); err == nil {
			var wrote int
			wrote, err = o.Conn.Write(piece)
			n += wrote
		}
	}
	o.sent += len(b)
	return n, o.noteTimeout(err)
}

func (o *outgoing) Read(b []byte) (int, error) {
	if o.sent > 0 {
		until := o.until(o.sent)
		if until.Before(o.latest) {
			until = o.latest
		}
		if err := o.SetReadDeadline(until); err != nil {
			return 0, err
		}
	}
	n, err := o.Conn.Read(b)
	if n > 0 && o.sent > 0 {
		o.loads.learn(o.peer, o.sent, float64(time.Since(o.began))/float64(o.limit))
		o.sent = 0
	}
	return n, o.noteTimeout(err)
}

// noteTimeout takes note of a call that was given up because nothing moved.
func (o *outgoing) noteTimeout(err error) error {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		o.loads.learn(o.peer, o.sent, 2)
	}
	return err
}
