package httpserver

import (
	"bytes"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"serasi/node/tests/nodetest/wait"
)

// A slow request may last much longer than the limit for silence. The server gives up only on
// a client that sends nothing more, or a byte now and then.
func TestARequestLastsAsLongAsItMoves(t *testing.T) {
	still := wait.Stretch(100 * time.Millisecond)
	for name, row := range map[string]struct {
		piece, pieces int
		whole         bool
	}{
		"a slow line":          {1 << 10, 20, true},
		"it stops half way":    {1 << 10, 5, false},
		"a byte now and then":  {1, 20, false},
		"all at once, control": {20 << 10, 1, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			done := make(chan error, 1)
			s := httptest.NewServer(withDeadlines(still, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				_, err := io.Copy(io.Discard, r.Body)
				done <- err
			})))
			defer s.Close()
			body, line := io.Pipe()
			r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.URL, body)
			if err != nil {
				t.Fatal(err)
			}
			r.ContentLength = 20 << 10
			if row.piece == 1 {
				r.ContentLength = 20
			}
			answered := make(chan struct{})
			go func() {
				defer close(answered)
				if a, err := s.Client().Do(r); err == nil {
					_ = a.Body.Close()
				}
			}()
			tick := time.NewTicker(still / 4)
			defer tick.Stop()
			for range row.pieces {
				if _, err := line.Write(bytes.Repeat([]byte("x"), row.piece)); err != nil {
					break // given up
				}
				<-tick.C
			}
			if err := <-done; (err == nil) != row.whole {
				t.Errorf("the body ends with %v", err)
			}
			_ = line.Close()
			<-answered
		})
	}
}

// Connections on which nobody asked anything end with the server at once; one
// that is in use is left to finish.
func TestUnusedConnectionsEndAtOnce(t *testing.T) {
	var u unusedConns
	pipe := func() (near, far net.Conn) {
		near, far = net.Pipe()
		t.Cleanup(func() { _, _ = near.Close(), far.Close() })
		u.follow(near, http.StateNew)
		return near, far
	}
	ended := func(far net.Conn) bool {
		_, err := far.Read(make([]byte, 1))
		return errors.Is(err, io.EOF)
	}
	_, fresh := pipe()
	used, inUse := pipe()
	u.follow(used, http.StateActive)
	u.close()
	if !ended(fresh) {
		t.Error("a connection that was never used is open")
	}
	if _, late := pipe(); !ended(late) {
		t.Error("a connection that comes after the end is open")
	}
	go func() { _, _ = used.Write([]byte("x")) }() // ends with the pipe
	if ended(inUse) {
		t.Error("a connection in use was closed")
	}
}
