package httpserver

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/url"
	"sync"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

// proxyChecks holds what the node last found at each link that leads through a reverse proxy. Browsers see the
// proxy's certificate there, so only a connection tells whether it fits.
type proxyChecks struct {
	found sync.Map // link → health.LinkFit
}

func (p *proxyChecks) fit(link string) health.LinkFit {
	found, _ := p.found.Load(link)
	fit, _ := found.(health.LinkFit)
	return cmp.Or(fit, health.LinkProxied)
}

func proxiedStaffLinks(cfg datadir.Config) []string {
	switch {
	case cfg.PeopleProxy == "" || cfg.PeopleURL == "":
		return nil
	case cfg.Alerts.SignIn == "":
		return []string{cfg.PeopleURL}
	}
	return []string{cfg.PeopleURL, cfg.Alerts.SignIn}
}

func proxiedPublicLink(cfg datadir.Config) string {
	if cfg.Public.Proxies == "" {
		return ""
	}
	return cfg.Public.URL
}

// watchProxies checks every hour until ctx ends, and more often while somebody may be fixing a proxy.
// A rehearsal has invented names, and connects to none.
func (c *Certificates) watchProxies(ctx context.Context) {
	for ctx.Err() == nil && !c.folder.Config.IsRehearsal() {
		pause := 30 * time.Second
		if c.checkProxies(ctx) {
			pause = time.Hour
		}
		loop.Pause(ctx, pause, nil)
	}
}

func (c *Certificates) checkProxies(ctx context.Context) (allFit bool) {
	allFit = true
	for _, link := range append(proxiedStaffLinks(c.folder.Config), proxiedPublicLink(c.folder.Config)) {
		if link == "" {
			continue
		}
		fit := health.LinkFits
		err := handshake(ctx, c.folder.Config, link)
		if _, refused := errors.AsType[*tls.CertificateVerificationError](err); refused {
			fit = health.LinkProxyRefused
		} else if err != nil {
			fit = health.LinkUnreachable
		}
		if ctx.Err() != nil {
			return false
		}
		if err != nil && fit != c.proxies.fit(link) {
			c.folder.Log.Warn("the certificate of a proxy could not be verified", "host", hostOf(link), "err", err)
		}
		c.proxies.found.Store(link, fit)
		allFit = allFit && err == nil
	}
	return allFit
}

// handshake verifies the certificate at a link as a browser does, and sends no request.
func handshake(ctx context.Context, cfg datadir.Config, link string) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	u, err := url.Parse(link)
	if err != nil {
		return err
	}
	roots, err := cfg.Roots()
	if err != nil {
		return err
	}
	conn, err := cfg.DialWeb(ctx, "tcp", net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "443")))
	if err != nil {
		return err
	}
	secure := tls.Client(conn, &tls.Config{ServerName: u.Hostname(), RootCAs: roots, MinVersion: tls.VersionTLS12})
	defer func() { _ = secure.Close() }()
	return secure.HandshakeContext(ctx)
}
