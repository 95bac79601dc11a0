package port

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/folder"
)

// Public serves families and partners. While it is off, nothing listens.
type Public struct {
	Pages http.Handler // must be set before the port opens

	folder *folder.Folder
	staff  *Staff
	cert   atomic.Pointer[tls.Certificate] // nil: that of the staff's port
	url    atomic.Pointer[string]          // nil while closed

	mu   sync.Mutex // guards stop
	stop func()     // nil while closed
}

// NewPublic returns a closed port. Without a certificate of its own it shows that of staff.
func NewPublic(f *folder.Folder, staff *Staff) *Public { return &Public{folder: f, staff: staff} }

// Use takes a result of PublicCertificate into use.
func (p *Public) Use(cert *tls.Certificate) { p.cert.Store(cert) }

// Configured reports whether the settings name an address for the port.
func (p *Public) Configured() bool { return p.folder.Config.Public.Listen != "" }

// URL is where the public finds the port, or "" while it is closed.
func (p *Public) URL() string { return *cmp.Or(p.url.Load(), new(string)) }

// Listen opens or closes the port.
func (p *Public) Listen(on bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case on && p.stop == nil:
		return p.open()
	case !on && p.stop != nil:
		p.url.Store(nil)
		p.stop()
		p.stop = nil
	}
	return nil
}

func (p *Public) open() error {
	cfg, log := p.folder.Config, p.folder.Log
	if p.cert.Load() == nil {
		cert, err := PublicCertificate(cfg.Public)
		if err != nil {
			return fmt.Errorf("certificate of the public port: %w", err)
		}
		p.cert.Store(cert)
	}
	ln, err := net.Listen("tcp", cfg.Public.Listen)
	if err != nil {
		return fmt.Errorf("open the public port: %w", err)
	}
	scheme := "http://"
	if !cfg.InsecureHTTP {
		scheme, ln = "https://", tls.NewListener(ln, p.tlsConfig())
	}
	proxies, _ := cfg.Public.TrustedProxies() // Config.Check has read them
	unused, crowd := &unusedConns{}, newCrowd(maxPublicConns)
	server := &http.Server{
		Handler:           withClientAddress(proxies, p.Pages),
		ReadHeaderTimeout: 15 * time.Second,
		ReadTimeout:       standstill,
		WriteTimeout:      2 * standstill,
		IdleTimeout:       30 * time.Second,
		MaxHeaderBytes:    8 << 10,
		ErrorLog:          slog.NewLogLogger(slog.DiscardHandler, 0), // its lines name visitors, and strangers cause them
		ConnState: func(c net.Conn, state http.ConnState) {
			unused.follow(c, state)
			crowd.follow(c, state)
		},
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		if err := server.Serve(ln); !errors.Is(err, http.ErrServerClosed) {
			log.Error("the public port has stopped", "err", err)
		}
	})
	p.stop = func() {
		grace, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		unused.close()
		if server.Shutdown(grace) != nil {
			_ = server.Close()
		}
		serving.Wait()
	}
	p.url.Store(new(cmp.Or(strings.TrimSuffix(cfg.Public.URL, "/"), scheme+networkAddress(ln.Addr()))))
	return nil
}

// tlsConfig leaves out HTTP/2, so that the bound on connections also bounds the requests.
func (p *Public) tlsConfig() *tls.Config {
	conf := p.staff.tlsConfig()
	conf.NextProtos = []string{"http/1.1"}
	conf.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		return cmp.Or(p.cert.Load(), p.staff.cert.Load()), nil
	}
	return conf
}

// PublicCertificate returns nil if the settings name none.
func PublicCertificate(p folder.Public) (*tls.Certificate, error) {
	if p.Certificate == "" {
		return nil, nil
	}
	cert, err := tls.LoadX509KeyPair(p.Certificate, p.CertKey)
	return &cert, err
}

// Run tries each minute to open a port that should be open. A fault here must not keep staff
// from their cases, so it is only logged.
func (p *Public) Run(ctx context.Context, applySwitch func() error) {
	every := time.NewTicker(time.Minute)
	defer every.Stop()
	for ctx.Err() == nil {
		if err := applySwitch(); err != nil {
			p.folder.Log.Error("the public port is switched on but closed", "err", err)
		}
		select {
		case <-ctx.Done():
		case <-every.C:
		}
	}
}
