package datadir

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"serasi/federation/link"
)

// Network returns the network on which the node dials and listens.
func (c Config) Network() link.Network { return link.OrSystem(c.Tuning.Network) }

// DialNamed connects to addr, through the proxy for name if there is one. Both are host:port.
func (c Config) DialNamed(ctx context.Context, name, addr string) (net.Conn, error) {
	return c.Proxy().DialOn(ctx, c.Network(), name, addr)
}

// Proxy returns the proxy of the settings, or else that of the environment (HTTPS_PROXY,
// NO_PROXY). Check has passed.
func (c Config) Proxy() link.Proxy {
	named, _ := link.ParseProxy(c.DialProxy)
	return func(addr string) *url.URL {
		if named != nil {
			return named
		}
		at, err := http.ProxyFromEnvironment(&http.Request{URL: &url.URL{Scheme: "https", Host: addr}})
		if err != nil || at == nil || at.Scheme != "http" && at.Scheme != "https" {
			return nil
		}
		return at
	}
}

// DialWeb connects to a web service that the settings name, such as ACME or the call gateway. It tries the proxy first,
// if there is one, and then the direct way: proxies often refuse a server in the office's own network.
func (c Config) DialWeb(ctx context.Context, network, addr string) (net.Conn, error) {
	var refused error
	if proxy := c.Proxy(); proxy(addr) != nil && !isLocalhost(addr) {
		conn, err := c.DialNamed(ctx, addr, addr)
		if err == nil {
			return conn, nil
		}
		refused = err
	}
	conn, err := c.Network().DialContext(ctx, network, addr)
	if err != nil {
		return nil, errors.Join(refused, err)
	}
	return conn, nil
}

// isLocalhost reports whether host:port is one of those to which the settings allow plain HTTP. No proxy may see that.
func isLocalhost(addr string) bool {
	host, _, _ := net.SplitHostPort(addr)
	return host == "localhost" || host == "127.0.0.1" || net.IPv6loopback.Equal(net.ParseIP(host))
}

// AllowedWebhooks reads c.WebhookAllow. It reports false unless each entry is one address with its port.
func (c Config) AllowedWebhooks() (list []netip.AddrPort, ok bool) {
	for entry := range strings.FieldsSeq(strings.ReplaceAll(c.WebhookAllow, ",", " ")) {
		at, err := netip.ParseAddrPort(entry)
		if err != nil || at.Port() == 0 || at.Addr().Unmap().IsUnspecified() {
			return nil, false
		}
		list = append(list, netip.AddrPortFrom(at.Addr().Unmap(), at.Port()))
	}
	return list, true
}
