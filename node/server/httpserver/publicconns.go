package httpserver

import (
	"crypto/tls"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
)

// maxPublicConns bounds the memory and the file descriptors that strangers can take.
const maxPublicConns = 768

// A crowd bounds the connections of a port. It never refuses a newcomer: the network with the most
// connections loses its oldest. So whoever holds many open locks out nobody else.
type crowd struct {
	limit int

	mu      sync.Mutex // guards both
	conns   []crowdConn
	sources map[netip.Addr]int
}

type crowdConn struct {
	conn   net.Conn
	source netip.Addr
}

func newCrowd(limit int) *crowd { return &crowd{limit: limit, sources: map[netip.Addr]int{}} }

// follow is the server's ConnState hook.
func (c *crowd) follow(conn net.Conn, state http.ConnState) {
	if secure, ok := conn.(*tls.Conn); ok {
		conn = secure.NetConn() // closing TLS may wait for the other side
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if state == http.StateClosed {
		if i := slices.IndexFunc(c.conns, func(x crowdConn) bool { return x.conn == conn }); i >= 0 {
			c.remove(i)
		}
	}
	if state != http.StateNew {
		return
	}
	source := networkOf(parseAddress(conn.RemoteAddr().String()))
	c.conns = append(c.conns, crowdConn{conn, source})
	c.sources[source]++
	if len(c.conns) > c.limit {
		victim := slices.MaxFunc(c.conns, func(a, b crowdConn) int { return c.sources[a.source] - c.sources[b.source] })
		_ = victim.conn.Close()
		c.remove(slices.Index(c.conns, victim))
	}
}

func (c *crowd) remove(i int) {
	source := c.conns[i].source
	if c.sources[source]--; c.sources[source] == 0 {
		delete(c.sources, source)
	}
	c.conns = slices.Delete(c.conns, i, i+1)
}

// withClientAddress replaces the remote address of a request by the network of the visitor. It reads
// X-Forwarded-For from the right, and only as far as trusted proxies wrote it: anybody can write the rest.
func withClientAddress(proxies []netip.Prefix, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		client := parseAddress(r.RemoteAddr)
		for _, hop := range slices.Backward(strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")) {
			before := parseAddress(strings.TrimSpace(hop))
			if !before.IsValid() || !slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(client) }) {
				break
			}
			client = before
		}
		r.RemoteAddr = netip.AddrPortFrom(networkOf(client), 0).String()
		next.ServeHTTP(w, r)
	})
}

// parseAddress reads an address with or without a port. Anything else gives the zero Addr.
func parseAddress(text string) netip.Addr {
	addr, _ := netip.ParseAddr(text)
	if withPort, err := netip.ParseAddrPort(text); err == nil {
		addr = withPort.Addr()
	}
	return addr.Unmap().WithZone("")
}

// networkOf counts a /48 of IPv6 as one visitor, because one customer can get a whole one.
func networkOf(addr netip.Addr) netip.Addr {
	if addr.Is6() {
		return netip.PrefixFrom(addr, 48).Masked().Addr()
	}
	return addr
}
