package httpserver

import (
	"errors"
	"io"
	"net"
	"net/http"
	"sync"
	"time"
)

// standstill is how long a request or its answer may stand still. Two minutes are
// what a poor line needs to empty the buffers on the way.
const standstill = 2 * time.Minute

// leastRate is the lowest average rate of a request, in bytes a second. Without it,
// whoever sends a byte now and then could hold a connection for ever.
const leastRate = 256

// withDeadlines lets a request last as long as something moves, whatever its size: a
// document that a telephone sends over 32 kbit/s, or a backup of many gigabytes.
// The APIs set no deadlines of their own.
func withDeadlines(still time.Duration, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := http.NewResponseController(w)
		if r.ContentLength != 0 {
			b := &deadlineBody{ReadCloser: r.Body, c: c, still: still, began: time.Now()}
			b.extend(nil)
			r.Body = b
			defer func() { r.Body = b.ReadCloser }() // net/http looks at its own type to skip a body that was refused unread
		}
		next.ServeHTTP(&deadlineWriter{ResponseWriter: w, c: c, still: still}, r)
		_ = c.SetWriteDeadline(time.Now().Add(still)) // for what is still buffered, such as an answer without a body
	})
}

// deadlineBody moves the read deadline while a request arrives.
type deadlineBody struct {
	io.ReadCloser
	c     *http.ResponseController
	still time.Duration
	began time.Time
	came  int64
}

func (b *deadlineBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.came += int64(n)
	if n > 0 || errors.Is(err, io.EOF) {
		b.extend(err)
	}
	return n, err
}

// extend sets the next deadline. A complete request has none, because the server keeps
// reading to notice a client that hangs up. Some writers of tests have no deadlines.
func (b *deadlineBody) extend(err error) {
	until := time.Now().Add(b.still)
	if slow := b.began.Add(b.still + time.Duration(b.came)*time.Second/leastRate); slow.Before(until) {
		until = slow
	}
	if errors.Is(err, io.EOF) {
		until = time.Time{}
	}
	_ = b.c.SetReadDeadline(until)
}

// deadlineWriter moves the write deadline while an answer leaves.
type deadlineWriter struct {
	http.ResponseWriter
	c     *http.ResponseController
	still time.Duration
}

// writePiece is how much of an answer must leave within one deadline. That is about leastRate.
const writePiece = 32 << 10

func (a *deadlineWriter) Write(p []byte) (written int, _ error) {
	for {
		_ = a.c.SetWriteDeadline(time.Now().Add(a.still))
		n, err := a.ResponseWriter.Write(p[written:min(len(p), written+writePiece)])
		written += n
		if err != nil || written == len(p) {
			return written, err
		}
	}
}

// Unwrap lets http.ResponseController through.
func (a *deadlineWriter) Unwrap() http.ResponseWriter { return a.ResponseWriter }

// unusedConns are the connections to the people's port on which nobody has asked
// anything yet. Browsers open them in advance, and a server that stops waits
// five seconds for each to be used.
type unusedConns struct {
	mu    sync.Mutex // guards all below
	conns map[net.Conn]struct{}
	ended bool
}

// follow is the server's ConnState hook.
func (u *unusedConns) follow(c net.Conn, now http.ConnState) {
	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
	case now != http.StateNew:
		delete(u.conns, c)
	case u.ended:
		_ = c.Close() // it was never used
	default:
		if u.conns == nil {
			u.conns = map[net.Conn]struct{}{}
		}
		u.conns[c] = struct{}{}
	}
}

// close ends those connections, and the ones to come.
func (u *unusedConns) close() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.ended = true
	for c := range u.conns {
		_ = c.Close()
	}
	clear(u.conns)
}
