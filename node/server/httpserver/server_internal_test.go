package httpserver

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// onBothPorts runs f in virtual time against the server of each port.
func onBothPorts(t *testing.T, handler http.HandlerFunc, f func(t *testing.T, limits serverLimits, dial func() net.Conn)) {
	for name, limits := range map[string]serverLimits{"staff": staffLimits, "public": publicLimits} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				listener := newLobby()
				server := newServer(limits, handler, &unusedConns{}, nil)
				go func() { _ = server.Serve(listener) }()
				f(t, limits, func() net.Conn {
					near, far := net.Pipe()
					listener.visitors <- far
					return near
				})
				_ = server.Close()
				<-time.After(time.Minute) // net/http lingers after a request that broke off
			})
		})
	}
}

func TestAnUploadLivesWhileItsBytesMove(t *testing.T) {
	const scan = (10 << 20) * 4 / 3 // in base64
	receive := func(w http.ResponseWriter, r *http.Request) {
		if _, err := io.Copy(io.Discard, r.Body); err != nil {
			w.WriteHeader(http.StatusBadRequest)
		}
	}
	for name, c := range map[string]struct {
		size, sent, perSecond, status int
		within                        time.Duration
	}{
		"10 MiB at 256 kbit/s":                       {scan, scan, 32_000, 200, 8 * time.Minute},
		"the largest body at a relay's rate":         {15 << 20, 15 << 20, 32 << 10, 200, 9 * time.Minute},
		"a relay's rate shared with seven networks":  {15 << 20, 15 << 20, 4 << 10, 200, 65 * time.Minute},
		"below the minimum rate":                     {scan, scan, 100, 400, 4 * time.Minute},
		"the sender stops and leaves the connection": {scan, 1 << 20, 32_000, 400, 3 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			onBothPorts(t, receive, func(t *testing.T, _ serverLimits, dial func() net.Conn) {
				conn, began := dial(), time.Now()
				go func() {
					_, err := fmt.Fprintf(conn, "POST / HTTP/1.1\r\nHost: balai\r\nContent-Length: %d\r\n\r\n", c.size)
					piece := make([]byte, c.perSecond)
					for left := c.sent; left > 0 && err == nil; left -= len(piece) {
						<-time.After(time.Second)
						_, err = conn.Write(piece[:min(left, len(piece))])
					}
				}()
				answer, err := http.ReadResponse(bufio.NewReader(conn), nil)
				if err != nil {
					t.Fatal(err)
				}
				_ = answer.Body.Close()
				if answer.StatusCode != c.status || time.Since(began) > c.within {
					t.Errorf("%s after %s, want %d within %s", answer.Status, time.Since(began), c.status, c.within)
				}
			})
		})
	}
}

func TestAnAnswerLivesWhileItIsRead(t *testing.T) {
	const size, piece = 2 << 20, 4 << 10
	send := func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(make([]byte, size)) }
	onBothPorts(t, send, func(t *testing.T, _ serverLimits, dial func() net.Conn) {
		for pause, whole := range map[time.Duration]bool{time.Second: true, time.Minute: false} {
			conn, got := dial(), 0
			_, err := io.WriteString(conn, "GET / HTTP/1.0\r\n\r\n")
			for ; err == nil; got += piece {
				<-time.After(pause)
				_, err = io.CopyN(io.Discard, conn, piece)
			}
			if (got > size) != whole {
				t.Errorf("with a pause of %s, %d bytes arrive", pause, got)
			}
		}
	})
}

func TestEachPortCapsItsConnections(t *testing.T) {
	onBothPorts(t, http.NotFound, func(t *testing.T, limits serverLimits, dial func() net.Conn) {
		var all []net.Conn
		for range limits.connections + 1 {
			all = append(all, dial())
		}
		for i, closed := range []bool{true, false} {
			_ = all[i].SetReadDeadline(time.Now().Add(time.Second))
			if _, err := all[i].Read(make([]byte, 1)); errors.Is(err, io.EOF) != closed {
				t.Errorf("connection %d: %v", i, err)
			}
		}
	})
}
