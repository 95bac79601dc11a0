package httpserver

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/acme"

	"serasi/federation/link"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/certs"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

// Public serves families and partners, and passes on those of other balai. While it does neither, nothing listens.
type Public struct {
	Pages http.Handler // must be set before the port opens

	filesFail atomic.Bool // the files of the settings were unusable at the last look

	folder *datadir.Folder
	staff  *Staff
	link   func() *link.Endpoint // nil before the admission
	acme   *acmeKeeper
	cert   atomic.Pointer[tls.Certificate]   // from files
	url    atomic.Pointer[string]            // nil while closed
	lobby  atomic.Pointer[lobby]             // nil while closed
	passed atomic.Pointer[map[string]string] // the balai of each name that is passed on

	accepted atomic.Bool   // the head has accepted the risk of the relay
	heard    atomic.Value  // the state of the passage by the relay's last answer
	wake     chan struct{} // of keepPassage; holds at most one token

	mu       loop.Mutex // guards what follows
	settings datadir.Public
	files    *pemFiles
	front    *front
	stop     func() // of the pages; nil while closed
}

// NewPublic returns a closed port. Without a certificate of its own it shows that of staff.
func NewPublic(f *datadir.Folder, staff *Staff, between func() *link.Endpoint) *Public {
	p := &Public{folder: f, staff: staff, link: between, acme: &acmeKeeper{folder: f}, wake: make(chan struct{}, 1), settings: f.Config.Public}
	p.acme.load()
	p.setPassed(f.Config)
	return p
}

// Use takes the certificate files that cfg names into use, and the names to pass on. With an error nothing changes.
func (p *Public) Use(cfg datadir.Config) error {
	files, err := readFiles(cfg.Public.Certificate, cfg.Public.CertKey)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.settings, p.files = cfg.Public, files
	p.setPassed(cfg)
	p.tend()
	return nil
}

func (p *Public) setPassed(cfg datadir.Config) {
	names, _ := cfg.Public.PassedNames() // Config.Check has read them
	if cfg.NoCarry || !p.Configured() {
		names = nil
	}
	p.passed.Store(&names)
}

// tend makes all else follow the files and the names to pass on. Callers hold mu.
func (p *Public) tend() {
	if p.files == nil {
		p.cert.Store(nil)
	} else {
		p.cert.Store(p.files.cert)
	}
	if between := p.link(); between != nil {
		between.SetPassages(slices.Collect(maps.Values(*p.passed.Load())))
	}
	_ = p.fitFront(p.stop != nil) // Listen reports it, each minute
}

// Configured reports whether the settings name an address for the port.
func (p *Public) Configured() bool { return p.folder.Config.Public.Listen != "" }

// URL is where the public finds the port, or "" while it is closed.
func (p *Public) URL() string { return *cmp.Or(p.url.Load(), new(string)) }

// Listen opens or closes the pages.
func (p *Public) Listen(on bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer p.poke()
	switch {
	case on && p.stop == nil:
		return p.open()
	case !on && p.stop != nil:
		p.url.Store(nil)
		p.lobby.Store(nil)
		p.stop()
		p.stop = nil
	}
	return p.fitFront(on)
}

// Close closes the pages, and passes nothing on any more.
func (p *Public) Close() error {
	p.passed.Store(new(map[string]string))
	return p.Listen(false)
}

// fitFront opens or closes the socket, as the pages and the names to pass on need it.
func (p *Public) fitFront(pages bool) (err error) {
	switch needed := pages || len(*p.passed.Load()) > 0; {
	case needed && p.front == nil:
		if p.front, err = openFront(p); err != nil {
			return fmt.Errorf("open the public port: %w", err)
		}
	case !needed && p.front != nil:
		p.front.close()
		p.front = nil
	}
	return nil
}

func (p *Public) open() (err error) {
	cfg, log := p.folder.Config, p.folder.Log
	if p.files == nil {
		if p.files, err = readFiles(p.settings.Certificate, p.settings.CertKey); err != nil {
			return fmt.Errorf("certificate of the public port: %w", err)
		}
		if p.files != nil {
			p.cert.Store(p.files.cert)
		}
	}
	visitors := newLobby()
	p.lobby.Store(visitors) // before the first can come
	if err := p.fitFront(true); err != nil {
		p.lobby.Store(nil)
		return errors.Join(err, visitors.Close())
	}
	visitors.addr = p.front.ln.Addr()
	ln := net.Listener(visitors)
	scheme := "http://"
	if !cfg.InsecureHTTP {
		plain := &redirectingListener{Listener: ln, certificate: p.shown, home: p.URL}
		scheme, ln = "https://", tls.NewListener(plain, p.tlsConfig())
	}
	proxies, _ := cfg.Public.TrustedProxies() // Config.Check has read them
	unused := &unusedConns{}
	noLog := slog.NewLogLogger(slog.DiscardHandler, 0) // its lines name visitors, and strangers cause them
	server := newServer(publicLimits, withClientAddress(proxies, p.Pages), unused, noLog)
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
	conf.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return p.shown(), nil }
	conf.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		proof := p.acme.challenge.Load()
		if proof == nil || !slices.Equal(hello.SupportedProtos, []string{acme.ALPNProto}) {
			return nil, nil
		}
		return &tls.Config{Certificates: []tls.Certificate{*proof}, NextProtos: hello.SupportedProtos, MinVersion: tls.VersionTLS12}, nil
	}
	return conf
}

// own is the certificate of this port, or nil if it shows that of staff.
func (p *Public) own() *tls.Certificate { return cmp.Or(p.cert.Load(), p.acme.cert.Load()) }

func (p *Public) shown() *tls.Certificate { return cmp.Or(p.own(), p.staff.Certificates.shown.Load()) }

// untrusted reports whether visitors are shown a certificate that their browsers cannot know. Behind a
// proxy they see that of the proxy.
func (p *Public) untrusted() bool {
	cert := p.shown()
	if cert == nil || p.URL() == "" || p.folder.Config.Public.Proxies != "" {
		return false
	}
	return bytes.Equal(cert.Leaf.RawIssuer, cert.Leaf.RawSubject) || p.own() == nil && p.staff.Certificates.State().Source != certs.FromFiles
}

// Describe adds to out how strangers come to the port, and what their browsers make of it.
func (p *Public) Describe(out *publicrequest.PublicPort) {
	out.Untrusted, out.Passage = p.untrusted(), p.passage()
}

// AddFacts says what the operator must know about the certificates in force, and the way to the public port.
func AddFacts(out *health.Machine, staff *Staff, public *Public, now time.Time) {
	staff.Certificates.addFacts(out, now)
	if staff.Certificates.filesFail.Load() {
		out.UnusableCertificates = append(out.UnusableCertificates, "certificate")
	}
	if public.filesFail.Load() {
		out.UnusableCertificates = append(out.UnusableCertificates, "public-certificate")
	}
	out.Links = append(staff.Certificates.links(now), public.links(now)...)
	if cert := public.own(); cert != nil && public.URL() != "" {
		out.PublicCertificateLeft, out.PublicCertificateLife = domain.Left(now, cert.Leaf.NotAfter), lifeOf(cert.Leaf)
	}
	out.PublicUntrusted, out.ACMEFailure = public.untrusted(), *cmp.Or(public.acme.failure.Load(), new(string))
	if through := public.passage(); through != nil && public.URL() != "" && through.State != publicrequest.PassageOpen {
		out.Passage = &health.ClosedPassage{
			Relay: through.Relay, Unsafe: through.State == publicrequest.PassageUnsafe, Refused: through.State == publicrequest.PassageRefused,
			Record: through.Record,
		}
	}
}

// CheckPublicFiles returns why the certificate files of the settings cannot be used, if they name any.
func CheckPublicFiles(p datadir.Public) error {
	_, err := readFiles(p.Certificate, p.CertKey)
	return err
}

// Run keeps certificate and passage in order, and tries each minute to open a port that should be
// open. A fault here must not keep staff from their cases, so it is only logged.
func (p *Public) Run(ctx context.Context, applySwitch func() error) {
	cfg, log := p.folder.Config, p.folder.Log
	look := cmp.Or(cfg.Tuning.RetryAtMost, lookEvery)
	var all sync.WaitGroup
	defer all.Wait()
	if cfg.Public.ACME != "" {
		all.Go(func() { p.acme.run(ctx, look, p.reachable) })
	}
	if cfg.Public.Relay != "" {
		all.Go(func() { p.keepPassage(ctx, look) })
	}
	all.Go(func() {
		var told nag
		for range loop.Every(ctx, look, nil) {
			if err := p.refresh(); told.isNew(err) {
				log.Warn("the certificate of the public port was not read again", "err", err)
			}
		}
	})
	for range loop.Every(ctx, time.Minute, nil) {
		if err := applySwitch(); err != nil {
			log.Error("the public port is switched on but closed", "err", err)
		}
	}
}

func (p *Public) refresh() (err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.files != nil {
		err = p.files.reread()
		p.filesFail.Store(err != nil)
	}
	p.tend()
	return err
}
