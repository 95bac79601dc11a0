package httpserver

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"serasi/node/server/datadir"
)

func TestOnlyATrustedProxyNamesTheVisitor(t *testing.T) {
	for _, tt := range []struct{ proxies, remote, forwarded, want string }{
		{"", "192.0.2.1:5", "198.51.100.7", "192.0.2.1:0"},
		{"192.0.2.9", "192.0.2.1:5", "198.51.100.7", "192.0.2.1:0"},
		{"192.0.2.1", "192.0.2.1:5", "203.0.113.1, 198.51.100.7", "198.51.100.7:0"},
		{"192.0.2.0/24", "[::ffff:192.0.2.1]:5", "198.51.100.7:80, 192.0.2.2", "198.51.100.7:0"},
		{"192.0.2.1", "192.0.2.1:5", "198.51.100.7, unknown", "192.0.2.1:0"},
		{"", "[2001:db8:1:2::3]:5", "", "[2001:db8:1::]:0"},
	} {
		proxies, _ := datadir.Public{Proxies: tt.proxies}.TrustedProxies()
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr = tt.remote
		r.Header.Set("X-Forwarded-For", tt.forwarded)
		withClientAddress(proxies, http.NotFoundHandler()).ServeHTTP(httptest.NewRecorder(), r)
		if r.RemoteAddr != tt.want {
			t.Errorf("%+v: got %s", tt, r.RemoteAddr)
		}
	}
}

type fakeConn struct {
	net.Conn
	from   string
	closed bool
}

func (c *fakeConn) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(c.from))
}
func (c *fakeConn) Close() error { c.closed = true; return nil }

func TestWhoeverHoldsManyConnectionsLosesTheirOwn(t *testing.T) {
	c, early, late := newCrowd(5), &fakeConn{from: "192.0.2.1:1"}, &fakeConn{from: "192.0.2.2:1"}
	all := []*fakeConn{early}
	for range 20 {
		all = append(all, &fakeConn{from: "192.0.2.66:1"})
	}
	all = append(all, late)
	for _, conn := range all {
		c.follow(conn, http.StateNew)
	}
	for i, conn := range all {
		if c.follow(conn, http.StateClosed); conn.closed != (i >= 1 && i <= 17) {
			t.Errorf("connection %d: closed is %v", i, conn.closed)
		}
	}
	if len(c.conns)+len(c.sources) > 0 {
		t.Error("closed connections are still counted")
	}
}
