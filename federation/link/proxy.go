package link

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
)

// A Proxy returns the web proxy through which an address can be dialled, or nil. The
// address is tried by itself as well.
type Proxy func(addr string) *url.URL

func (p Proxy) forAddr(addr string) *url.URL {
	if p == nil {
		return nil
	}
	return p(addr)
}

// Dial connects to addr, through the proxy for name if there is one. Both are host:port.
func (p Proxy) Dial(ctx context.Context, name, addr string) (net.Conn, error) {
	return p.DialOn(ctx, nil, name, addr)
}

// DialOn is Dial on a given network.
func (p Proxy) DialOn(ctx context.Context, network Network, name, addr string) (net.Conn, error) {
	if at := p.forAddr(name); at != nil {
		return tunnel(ctx, network, at, addr)
	}
	return OrSystem(network).DialContext(ctx, "tcp", addr)
}

// ParseProxy reads http://[user:password@]host[:port], or the same with https. The error
// does not repeat the text, which may hold a password.
func ParseProxy(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return nil, errors.New("must be http://[user:password@]host:port")
	}
	return u, nil
}

// A ProxyRefusal is the answer of a proxy that does not connect.
type ProxyRefusal struct {
	Proxy  string // host:port
	Status int
}

func (r *ProxyRefusal) Error() string {
	return fmt.Sprintf("the proxy %s answered %d %s", r.Proxy, r.Status, http.StatusText(r.Status))
}

const maxProxyAnswer = 16 << 10 // bytes

// tunnel has a proxy connect to addr.
func tunnel(ctx context.Context, network Network, proxy *url.URL, addr string) (net.Conn, error) {
	at := net.JoinHostPort(proxy.Hostname(), cmp.Or(proxy.Port(), proxy.Scheme))
	c, err := OrSystem(network).DialContext(ctx, "tcp", at)
	if err == nil && proxy.Scheme == "https" {
		secure := tls.Client(c, &tls.Config{ServerName: proxy.Hostname()})
		err = within(ctx, c, secure.Handshake)
		c = secure
	}
	if err != nil {
		// Not wrapped: a proxy that refuses says nothing of the member's machine.
		return nil, errors.New("reach the proxy: " + err.Error())
	}
	ask := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: addr}, Host: addr, Header: http.Header{"User-Agent": {"serasi"}}}
	if u := proxy.User; u != nil {
		password, _ := u.Password()
		ask.Header.Set("Proxy-Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(u.Username()+":"+password)))
	}
	err = within(ctx, c, func() error {
		if err := ask.Write(c); err != nil {
			return err
		}
		// Nothing is read ahead: the other end is silent until it has our hello.
		answer, err := http.ReadResponse(bufio.NewReader(io.LimitReader(c, maxProxyAnswer)), ask) //nolint:bodyclose // the body is the tunnel
		if err == nil && answer.StatusCode/100 != 2 {
			err = &ProxyRefusal{at, answer.StatusCode}
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return c, nil
}

// within talks on c no longer than ctx lasts. After an error c is closed.
func within(ctx context.Context, c io.Closer, talk func() error) error {
	stop := context.AfterFunc(ctx, func() { _ = c.Close() })
	err := talk()
	if !stop() {
		err = ctx.Err()
	}
	if err != nil {
		_ = c.Close()
	}
	return err
}
