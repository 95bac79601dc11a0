// Package httpserver runs a node's two HTTP servers, for staff and for the public, with their TLS certificates,
// timeouts and trusted proxies. What is served there, it does not know.
package httpserver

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
	"sync"
	"time"

	"serasi/node/platform/access"
	"serasi/node/platform/idempotency"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// Staff serves the pages of staff and REST over HTTPS.
type Staff struct {
	Certificates *Certificates

	ln     net.Listener
	http   *http.Server
	url    string
	typed  string // the setting people-url
	file   string // where commands on this machine find the API
	log    *slog.Logger
	unused unusedConns
	// once remembers what was done, for whoever sends it again.
	once *idempotency.Book
}

// NewStaff returns a closed port.
func NewStaff(f *datadir.Folder) *Staff { return &Staff{Certificates: &Certificates{folder: f}} }

// Open binds the port, which takes connections from now on; Run answers them.
func (p *Staff) Open(f *datadir.Folder, book *idempotency.Book, handler http.Handler, onShutdown func()) error {
	ln, err := f.Config.Network().Listen("tcp", f.Config.People)
	if err != nil {
		return fmt.Errorf("open the people's port: %w", err)
	}
	p.once, p.file, p.log = book, filepath.Join(f.Config.Dir, "people.url"), f.Log
	p.typed = strings.TrimSuffix(f.Config.PeopleURL, "/")
	if f.Config.InsecureHTTP {
		p.ln, p.url = ln, "http://"+localAddress(ln.Addr())
		err = p.announce(nil)
	} else {
		plain := &redirectingListener{Listener: ln, certificate: p.Certificates.shown.Load, home: p.home}
		p.ln, p.url = tls.NewListener(plain, p.tlsConfig()), "https://"+localAddress(ln.Addr())
		err = p.Certificates.open(p.announce)
	}
	if err != nil {
		return errors.Join(err, p.ln.Close())
	}
	p.http = newServer(staffLimits, behindStaffProxy(f.Config, handler), &p.unused, slog.NewLogLogger(f.Log.Handler(), slog.LevelInfo))
	p.http.RegisterOnShutdown(onShutdown)
	return nil
}

// tlsConfig allows only the suites of TLS 1.2 with authenticated encryption, which
// all suites of TLS 1.3 have.
func (p *Staff) tlsConfig() *tls.Config {
	return &tls.Config{
		GetCertificate: p.Certificates.forHandshake,
		MinVersion:     tls.VersionTLS12,
		NextProtos:     []string{"h2", "http/1.1"},
		CipherSuites: []uint16{
			tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
			tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, tls.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
			tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, tls.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
		},
	}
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
	l.Address = p.home() + access.LinkPage + "#" + l.Code
	return l, nil
}

// home is the address that staff type.
func (p *Staff) home() string {
	scheme, _, _ := strings.Cut(p.url, "://")
	_, port, _ := net.SplitHostPort(p.ln.Addr().String())
	return cmp.Or(p.typed, scheme+"://"+net.JoinHostPort(staffHost(p.Certificates.folder.Config), port))
}

// announce tells commands on this machine of the API and the fingerprint of its
// certificate, if it has one. They find both in a file: the certificate is made
// out to the name that people type, so that its names would tell them nothing.
func (p *Staff) announce(cert *tls.Certificate) error {
	text := p.url + "\n"
	if cert != nil {
		text += fmt.Sprintf("%x\n", sha256.Sum256(cert.Certificate[0]))
	}
	return datadir.ReplaceFile(p.file, text)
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
	var checks sync.WaitGroup
	defer checks.Wait()
	checks.Go(func() { p.Certificates.watchProxies(ctx) })
	hourly := time.NewTicker(time.Hour)
	defer hourly.Stop()
	var told nag
	for look := time.Tick(cmp.Or(p.Certificates.folder.Config.Tuning.RetryAtMost, lookEvery)); ctx.Err() == nil; {
		select {
		case <-ctx.Done():
		case <-look:
			if err := p.Certificates.refresh(ctx); told.isNew(err) && ctx.Err() == nil {
				p.log.Warn("the certificate of the people's port was not renewed", "err", err)
			}
		case <-hourly.C:
			if _, err := p.once.Sweep(ctx); err != nil && ctx.Err() == nil {
				fail(fmt.Errorf("sweep kept answers: %w", err))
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
func behindStaffProxy(cfg datadir.Config, handler http.Handler) http.Handler {
	proxies, _ := cfg.PeopleProxies() // checked with the settings
	forwarded := withClientAddress(proxies, handler)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if len(proxies) > 0 && r.Header.Get("X-Forwarded-For") != "" {
			forwarded.ServeHTTP(w, r)
		} else {
			handler.ServeHTTP(w, r)
		}
	})
}
