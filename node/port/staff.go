// Package port holds the two ports at which people reach a node: that of the staff and that of the
// public, with their certificates, deadlines and proxies. What is served there, it does not know.
package port

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"serasi/node/access"
	"serasi/node/folder"
	"serasi/node/member"
	"serasi/node/once"
)

// Staff serves the pages of staff and REST over HTTPS. Its zero value is a closed port.
type Staff struct {
	ln     net.Listener
	http   *http.Server
	url    string
	typed  string // the setting people-url
	file   string // where commands on this machine find the door
	clock  func() time.Time
	log    *slog.Logger
	unused unusedConns
	cert   atomic.Pointer[tls.Certificate] // in force; nil without HTTPS
	own    atomic.Pointer[folder.Config]   // with which the certificate in force was made; nil if it is not ours
	// once remembers what was done, for whoever sends it again.
	once *once.Book
}

// Open binds the port, which takes connections from now on; Run answers them.
func (p *Staff) Open(f *folder.Folder, book *once.Book, doors http.Handler, onShutdown func()) error {
	ln, err := net.Listen("tcp", f.Config.People)
	if err != nil {
		return fmt.Errorf("open the people's port: %w", err)
	}
	p.once, p.file, p.clock, p.log = book, filepath.Join(f.Config.Dir, "people.url"), f.Clock, f.Log
	p.typed = strings.TrimSuffix(f.Config.PeopleURL, "/")
	if f.Config.InsecureHTTP {
		p.ln, p.url = ln, "http://"+localAddress(ln.Addr())
		err = p.use(nil)
	} else {
		p.ln, p.url = tls.NewListener(ln, p.tlsConfig()), "https://"+localAddress(ln.Addr())
		err = p.Certify(f.Config, f.Clock())
	}
	if err != nil {
		return errors.Join(err, p.ln.Close())
	}
	p.http = &http.Server{
		Handler:           withDeadlines(standstill, behindStaffProxy(f.Config, doors)),
		ReadHeaderTimeout: 10 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    32 << 10,
		ErrorLog:          slog.NewLogLogger(f.Log.Handler(), slog.LevelInfo),
		ConnState:         p.unused.follow,
	}
	p.http.RegisterOnShutdown(onShutdown)
	return nil
}

// tlsConfig allows only the suites of TLS 1.2 with authenticated encryption, which
// all suites of TLS 1.3 have.
func (p *Staff) tlsConfig() *tls.Config {
	return &tls.Config{
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return p.cert.Load(), nil },
		MinVersion:     tls.VersionTLS12,
		NextProtos:     []string{"h2", "http/1.1"},
		CipherSuites: []uint16{
			tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
			tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, tls.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
			tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, tls.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
		},
	}
}

// Certify takes the certificate that cfg names into use, or the node's own.
func (p *Staff) Certify(cfg folder.Config, now time.Time) error {
	cert, err := certificate(cfg, now)
	if err != nil {
		return err
	}
	if err := p.use(&cert); err != nil {
		return err
	}
	if cfg.Certificate == "" {
		p.own.Store(&cfg)
	} else {
		p.own.Store(nil)
	}
	return nil
}

// renew replaces a certificate of the node's own in time.
func (p *Staff) renew(now time.Time) error {
	cfg, cert := p.own.Load(), p.cert.Load()
	if cfg == nil || cert == nil || lasts(cert.Leaf, now) {
		return nil
	}
	return p.Certify(*cfg, now)
}

// localAddress is where this machine dials a listener, also one on every address.
func localAddress(addr net.Addr) string {
	if tcp, ok := addr.(*net.TCPAddr); ok && tcp.IP.IsUnspecified() {
		return net.JoinHostPort("127.0.0.1", strconv.Itoa(tcp.Port))
	}
	return addr.String()
}

// networkAddress is where other computers dial a listener, also one on every address.
func networkAddress(addr net.Addr) string {
	if tcp, ok := addr.(*net.TCPAddr); ok && tcp.IP.IsUnspecified() {
		return net.JoinHostPort(member.MachineAddress(), strconv.Itoa(tcp.Port))
	}
	return addr.String()
}

// Addressed adds the address at which a link opens.
func (p *Staff) Addressed(l access.AccountLink, err error) (access.AccountLink, error) {
	if err != nil {
		return l, err
	}
	scheme, _, _ := strings.Cut(p.url, "://")
	l.Address = cmp.Or(p.typed, scheme+"://"+networkAddress(p.ln.Addr())) + access.LinkPage + "#" + l.Code
	return l, nil
}

// use takes a certificate into use, or none. Commands on this machine find the
// door and the fingerprint of its certificate in a file: the certificate is made
// out to the name that people type, so that its names would tell them nothing.
func (p *Staff) use(cert *tls.Certificate) error {
	text := p.url + "\n"
	if cert != nil {
		text += fmt.Sprintf("%x\n", sha256.Sum256(cert.Certificate[0]))
	}
	if err := folder.ReplaceFile(p.file, text); err != nil {
		return err
	}
	p.cert.Store(cert)
	return nil
}

// Run answers until ctx ends, and gives requests under way ten seconds.
func (p *Staff) Run(ctx context.Context, fail func(error)) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := p.http.Serve(p.ln); !errors.Is(err, http.ErrServerClosed) {
			fail(fmt.Errorf("the people's port: %w", err))
		}
	}()
	every := time.NewTicker(time.Hour)
	defer every.Stop()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-every.C:
			if _, err := p.once.Sweep(ctx); err != nil && ctx.Err() == nil {
				fail(fmt.Errorf("sweep kept answers: %w", err))
			}
			if err := p.renew(p.clock()); err != nil { // the old one goes on for weeks
				p.log.Error("the certificate of the people's port was not renewed", "err", err)
			}
		}
	}
	grace, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	p.unused.close()
	if p.http.Shutdown(grace) != nil {
		_ = p.http.Close()
	}
	<-done
}

// URL is where this machine finds the port.
func (p *Staff) URL() string { return p.url }

// Close closes the port. Run must have returned, if it was called.
func (p *Staff) Close() error {
	if p.http == nil { // never opened
		return nil
	}
	err := p.http.Close()
	if lnErr := p.ln.Close(); lnErr != nil && !errors.Is(lnErr, net.ErrClosed) {
		err = errors.Join(err, lnErr)
	}
	return errors.Join(err, os.Remove(p.file))
}

// behindStaffProxy lets wrong passwords count against the computer that sent them. Behind a proxy all
// staff would else share one address, and one person who guesses would slow everybody down.
func behindStaffProxy(cfg folder.Config, doors http.Handler) http.Handler {
	proxies, _ := cfg.PeopleProxies() // checked with the settings
	forwarded := withClientAddress(proxies, doors)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if len(proxies) > 0 && r.Header.Get("X-Forwarded-For") != "" {
			forwarded.ServeHTTP(w, r)
		} else {
			doors.ServeHTTP(w, r)
		}
	})
}
