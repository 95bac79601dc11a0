package node

import (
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
	"sync/atomic"
	"time"

	"serasi/node/api"
	"serasi/node/once"
)

// people is the people's port: the pages and the REST door over HTTPS.
type people struct {
	ln     net.Listener
	http   *http.Server
	url    string
	file   string // where commands on this machine find the door
	clock  func() time.Time
	log    *slog.Logger
	unused unused
	cert   atomic.Pointer[tls.Certificate] // in force; nil without HTTPS
	own    atomic.Pointer[Config]          // with which the certificate in force was made; nil if it is not ours
	// once remembers what was done, for whoever sends it again.
	once *once.Book
}

// openPeople binds the people's port. The listener takes connections from now
// on; they are answered by run.
func (n *Node) openPeople() (*people, error) {
	m := machine{n, n.cfg.Version}
	door := door{n}
	book := once.New(n.db, n.clock, nil)
	rest, err := api.New(api.Config{
		Cases: n.cases, Forms: n.cases.Forms(), Care: n.cases.Care(), Handoffs: n.desk, Directory: n.places, Partners: n.partners, Access: door, People: n.privacy, Logins: n.accounts.Sessions(), Privacy: n.privacy, Letters: n.letters, Reports: n.reports, Imports: n.exchange, Ledger: history{n}, Members: roll{n}, Own: own{n}, Node: m, Trail: lines{n}, Waits: n.cases.Waits(),
		Replays: book, Metrics: n.meter.Handler(m.reading), Version: n.cfg.Version, Log: n.log, Clock: n.clock,
	})
	if err != nil {
		return nil, fmt.Errorf("the people's port: %w", err)
	}
	pages, err := n.site(book)
	if err != nil {
		return nil, fmt.Errorf("the people's port: %w", err)
	}
	ln, err := net.Listen("tcp", n.cfg.People)
	if err != nil {
		return nil, fmt.Errorf("open the people's port: %w", err)
	}
	p := &people{ln: ln, once: book, url: "http://" + nearby(ln.Addr()), file: filepath.Join(n.cfg.Dir, "people.url"), clock: n.clock, log: n.log}
	p.http = &http.Server{
		Handler: moving(standstill, split(n.meter.Door("api", rest.Handler()), n.meter.Door("pages", pages.Handler()))), ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 32 << 10,
		ErrorLog: slog.NewLogLogger(n.log.Handler(), slog.LevelInfo),
	}
	p.http.ConnState = p.unused.follow
	p.http.RegisterOnShutdown(pages.Stop)
	if !n.cfg.InsecureHTTP {
		p.url = "https://" + nearby(ln.Addr())
		p.ln = tls.NewListener(ln, p.secure())
		err = p.certify(n.cfg, n.clock())
	} else {
		err = p.use(nil)
	}
	if err != nil {
		return nil, errors.Join(err, p.ln.Close())
	}
	return p, nil
}

// secure takes of TLS 1.2 only what encrypts and authenticates in one step, as all of
// TLS 1.3 does.
func (p *people) secure() *tls.Config {
	return &tls.Config{
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return p.cert.Load(), nil },
		MinVersion:     tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"},
		CipherSuites: []uint16{
			tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
			tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, tls.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
			tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, tls.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
		},
	}
}

// certify takes the certificate that cfg names into use, or the node's own.
func (p *people) certify(cfg Config, now time.Time) error {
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
func (p *people) renew(now time.Time) error {
	cfg, cert := p.own.Load(), p.cert.Load()
	if cfg == nil || cert == nil || lasts(cert.Leaf, now) {
		return nil
	}
	return p.certify(*cfg, now)
}

// nearby is where this machine finds a listener: one for every address is at
// none of them.
func nearby(addr net.Addr) string {
	if tcp, ok := addr.(*net.TCPAddr); ok && tcp.IP.IsUnspecified() {
		return net.JoinHostPort("127.0.0.1", strconv.Itoa(tcp.Port))
	}
	return addr.String()
}

// use takes a certificate into use, or none. Commands on this machine find the
// door and the fingerprint of its certificate in a file: the certificate is made
// out to the name that people type, so that its names would tell them nothing.
func (p *people) use(cert *tls.Certificate) error {
	text := p.url + "\n"
	if cert != nil {
		text += fmt.Sprintf("%x\n", sha256.Sum256(cert.Certificate[0]))
	}
	if err := os.WriteFile(p.file+".tmp", []byte(text), 0o600); err != nil {
		return err
	}
	if err := os.Rename(p.file+".tmp", p.file); err != nil {
		return err
	}
	p.cert.Store(cert)
	return nil
}

// run answers until ctx ends, and gives requests under way ten seconds.
func (p *people) run(ctx context.Context, fail func(error)) {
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

func (p *people) close() error {
	err := p.http.Close()
	if lnErr := p.ln.Close(); lnErr != nil && !errors.Is(lnErr, net.ErrClosed) {
		err = errors.Join(err, lnErr)
	}
	return errors.Join(err, os.Remove(p.file))
}

// URL is the address of the people's port.
func (n *Node) URL() string { return n.people.url }

// Addr is the address of the port between balai, or "" if the node is not a
// member yet.
func (n *Node) Addr() string {
	if b := n.current(); b != nil {
		return b.port.Addr().String()
	}
	return ""
}

// Code is the code of the balai.
func (n *Node) Code() string { return string(n.id.Code) }
