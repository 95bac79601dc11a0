package webhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

// MaxURL is the most characters of an address.
const MaxURL = 500

const (
	answerIn       = 20 * time.Second
	connectIn      = 6 * time.Second // to one of the addresses of a name
	maxHeaderBytes = 16 << 10
)

// A Line is the way out. The guard stands between its Lookup and its Dial.
type Line struct {
	// Allowed are the addresses of the balai's own network that its operator has opened.
	Allowed []netip.AddrPort
	Roots   *x509.CertPool
	Lookup  func(ctx context.Context, host string) ([]netip.Addr, error)
	// Source returns the address from which this machine would reach another, or none.
	Source func(to netip.AddrPort) netip.Addr
	// Dial connects to exactly that address. host only chooses the proxy.
	Dial func(ctx context.Context, host string, to netip.AddrPort) (net.Conn, error)
}

// SystemLine uses this machine's resolver and routes. dial may go through a proxy, which is then given the address that
// was checked and no name. An address that the operator has allowed is near, and is dialled with direct.
func SystemLine(
	allowed []netip.AddrPort, roots *x509.CertPool,
	direct func(ctx context.Context, network, addr string) (net.Conn, error),
	dial func(ctx context.Context, name, addr string) (net.Conn, error),
) Line {
	return Line{
		Allowed: allowed,
		Roots:   roots,
		Lookup: func(ctx context.Context, host string) ([]netip.Addr, error) {
			return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		},
		Source: sourceFor,
		Dial: func(ctx context.Context, host string, to netip.AddrPort) (net.Conn, error) {
			if slices.Contains(allowed, to) {
				return direct(ctx, "tcp", to.String())
			}
			return dial(ctx, net.JoinHostPort(host, strconv.Itoa(int(to.Port()))), to.String())
		},
	}
}

// sourceFor asks the routing table, and sends nothing. The node's service may not list the machine's interfaces.
func sourceFor(to netip.AddrPort) netip.Addr {
	c, err := net.DialUDP("udp", nil, net.UDPAddrFromAddrPort(to))
	if err != nil {
		return netip.Addr{}
	}
	defer func() { _ = c.Close() }()
	from, _ := netip.ParseAddrPort(c.LocalAddr().String())
	return from.Addr().Unmap()
}

// globalV6 is all of IPv6 that is given out. The prefixes that translate to IPv4 lie outside, or in reserved.
var globalV6 = netip.MustParsePrefix("2000::/3")

// reserved are the networks, beside the private ones, in which no partner has a server.
var reserved = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),
	netip.MustParsePrefix("100.64.0.0/10"), // of carriers, and of private overlays
	netip.MustParsePrefix("192.0.0.0/24"),
	netip.MustParsePrefix("192.88.99.0/24"),
	netip.MustParsePrefix("198.18.0.0/15"),
	netip.MustParsePrefix("240.0.0.0/4"),
	netip.MustParsePrefix("2001::/23"), // Teredo among them
	netip.MustParsePrefix("2002::/16"), // 6to4
}

// IsPublic reports whether an address lies in the internet, and in nobody's own network.
func IsPublic(a netip.Addr) bool {
	a = a.Unmap()
	return a.IsGlobalUnicast() && !a.IsPrivate() && (a.Is4() || globalV6.Contains(a)) &&
		!slices.ContainsFunc(reserved, func(p netip.Prefix) bool { return p.Contains(a) })
}

// admits is the guard. An office may have public addresses of its own, so the neighbours of this machine count as its network.
func (l Line) admits(to netip.AddrPort, encrypted bool) bool {
	if slices.Contains(l.Allowed, to) {
		return true
	}
	if !encrypted || !IsPublic(to.Addr()) {
		return false
	}
	bits := 56
	if to.Addr().Is4() {
		bits = 24
	}
	near, _ := l.Source(to).Prefix(bits) // without a source, it contains nothing
	return !near.Contains(to.Addr())
}

func portOf(u *url.URL) (uint16, error) {
	if u.Port() == "" {
		return map[string]uint16{"http": 80, "https": 443}[u.Scheme], nil
	}
	n, err := strconv.ParseUint(u.Port(), 10, 16)
	return uint16(n), err
}

// Check says what is wrong with an address as it is written. It asks no resolver: a name is checked at each call.
func (l Line) Check(address string) error {
	var f domain.Checker
	if f.Need("url", address, MaxURL); len(f) > 0 {
		return domain.JoinFieldErrors(f...)
	}
	u, err := url.Parse(address)
	var port uint16
	if err == nil {
		port, err = portOf(u)
	}
	if err != nil || port == 0 || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil || strings.ContainsAny(address, "# ") {
		f.Addf("url", "must be an address such as https://simrs.example.go.id/serasi, without a password")
		return domain.JoinFieldErrors(f...)
	}
	ip, err := netip.ParseAddr(u.Hostname())
	switch {
	case err == nil && slices.Contains(l.Allowed, netip.AddrPortFrom(ip.Unmap(), port)):
	case err == nil && !IsPublic(ip):
		f.Addf("url", "lies in the balai's own network; the IT admin can allow it with the setting webhook-allow")
	case u.Scheme != "https":
		f.Addf("url", "must begin with https://")
	}
	return domain.JoinFieldErrors(f...)
}

// Why a try got no answer. The words are stored.
const (
	OwnNetwork  = "own-network" // the guard refused
	NoName      = "name"
	NoLine      = "connection"
	Certificate = "certificate"
	TooSlow     = "timeout"
)

var (
	errOwnNetwork = errors.New("the address lies in the balai's own network")
	errNoName     = errors.New("the name has no address")
)

// connect resolves the name once, and dials only what it has checked.
func (l Line) connect(ctx context.Context, u *url.URL) (net.Conn, error) {
	port, err := portOf(u)
	if err != nil {
		return nil, err
	}
	ip, err := netip.ParseAddr(u.Hostname())
	addrs := []netip.Addr{ip}
	if err != nil {
		if addrs, err = l.Lookup(ctx, u.Hostname()); err != nil || len(addrs) == 0 {
			return nil, errNoName
		}
	}
	err = errOwnNetwork
	for _, a := range addrs {
		to := netip.AddrPortFrom(a.Unmap(), port)
		if !l.admits(to, u.Scheme == "https") {
			continue
		}
		soon, cancel := context.WithTimeout(ctx, connectIn)
		var c net.Conn
		c, err = l.Dial(soon, u.Hostname(), to)
		if cancel(); err == nil {
			return c, nil
		}
	}
	return nil, err
}

// An Outcome is how a call ended. Nothing else of an answer is read.
type Outcome struct {
	Status     int
	RetryAfter string
	Fault      string // if there is no status
}

// Post calls an address once. A redirect is an answer like any other, and is not followed.
func (l Line) Post(ctx context.Context, address string, header http.Header, body []byte) Outcome {
	ctx, cancel := context.WithTimeout(ctx, answerIn)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return Outcome{Fault: NoName}
	}
	r.Header = header
	way := &http.Transport{
		DialContext:            func(context.Context, string, string) (net.Conn, error) { return l.connect(ctx, r.URL) },
		TLSClientConfig:        &tls.Config{RootCAs: l.Roots},
		TLSHandshakeTimeout:    answerIn,
		DisableKeepAlives:      true,
		DisableCompression:     true,
		MaxResponseHeaderBytes: maxHeaderBytes,
	}
	defer way.CloseIdleConnections()
	answer, err := way.RoundTrip(r)
	if err != nil {
		return Outcome{Fault: faultOf(err)}
	}
	_ = answer.Body.Close()
	return Outcome{Status: answer.StatusCode, RetryAfter: answer.Header.Get("Retry-After")}
}

// faultOf keeps no text of an error: it may repeat the address, or what the other end sent.
func faultOf(err error) string {
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case errors.Is(err, errOwnNetwork):
		return OwnNetwork
	case errors.Is(err, errNoName):
		return NoName
	case untrusted:
		return Certificate
	case errors.Is(err, context.DeadlineExceeded):
		return TooSlow
	}
	return NoLine
}
