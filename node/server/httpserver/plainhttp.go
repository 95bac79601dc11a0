package httpserver

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
)

// maxPlainRequest bounds what is read of a request without TLS.
const maxPlainRequest = 32 << 10

var errRedirected = errors.New("a request without TLS was led to HTTPS")

// A redirectingListener stands below TLS. Browsers assume http:// when somebody types an address with a port,
// so it leads a plain GET or HEAD without credentials to HTTPS. No handler sees such a request.
type redirectingListener struct {
	net.Listener
	certificate func() *tls.Certificate
	home        func() string // the port's own address, with its scheme
}

func (l *redirectingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &sniffedConn{Conn: c, listener: l}, nil
}

// target keeps the typed host only if the certificate is for it, so that no request can name another site.
func (l *redirectingListener) target(r *http.Request) string {
	to := url.URL{Scheme: "https", Host: r.Host, Path: "/" + strings.TrimPrefix(r.URL.Path, "/"), RawQuery: r.URL.RawQuery}
	cert := l.certificate()
	if cert != nil && cert.Leaf != nil && cert.Leaf.VerifyHostname(to.Hostname()) == nil {
		return to.String()
	}
	to.Host = ""
	if home, err := url.Parse(l.home()); err == nil {
		to.Host = home.Host
	}
	if to.Host == "" {
		return ""
	}
	return to.String()
}

// A sniffedConn looks at its first bytes when TLS reads them, so the server's time-out and its cap on connections apply.
type sniffedConn struct {
	net.Conn
	listener *redirectingListener
	sniffed  bool
}

func (c *sniffedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.sniffed || n == 0 {
		return n, err
	}
	c.sniffed = true
	if b[0] != http.MethodGet[0] && b[0] != http.MethodHead[0] { // a TLS record begins with neither
		return n, err
	}
	return 0, c.redirect(io.MultiReader(bytes.NewReader(b[:n]), io.LimitReader(c.Conn, maxPlainRequest)))
}

// redirect always returns an error, which ends the handshake and closes the connection.
func (c *sniffedConn) redirect(from io.Reader) error {
	r, err := http.ReadRequest(bufio.NewReader(from))
	if err != nil {
		return errors.New("neither TLS nor HTTP") // err would quote the request into the log
	}
	answer := http.Response{StatusCode: http.StatusBadRequest, ProtoMajor: 1, ProtoMinor: 1, Close: true, Header: http.Header{}}
	isRead := r.Method == http.MethodGet || r.Method == http.MethodHead
	// A program would follow a redirect and succeed, so nobody would notice that each call first sends its token unencrypted.
	_, hasToken := r.Header["Authorization"]
	if target := c.listener.target(r); isRead && !hasToken && target != "" {
		answer.StatusCode = http.StatusTemporaryRedirect
		answer.Header.Set("Location", target)
	}
	if err := answer.Write(c.Conn); err != nil {
		return err
	}
	return errRedirected
}
