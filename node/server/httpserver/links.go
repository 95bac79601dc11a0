package httpserver

import (
	"cmp"
	"crypto/x509"
	"net"
	"net/url"
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/platform/certs"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// staffHost is the host in the links that the node prints for staff. Links, the authority and the readiness
// list all take it from here, so that they cannot differ.
func staffHost(cfg datadir.Config) string {
	if host := cmp.Or(cfg.PeopleHost(), listenHost(cfg)); host != "" {
		return host
	}
	return member.MachineAddress()
}

// listenHost is the one host on which the staff's port listens, or "" if it listens on all.
func listenHost(cfg datadir.Config) string {
	host, _, _ := net.SplitHostPort(cfg.People) // it was checked with the settings
	if net.ParseIP(host).IsUnspecified() {
		return ""
	}
	return host
}

// linkHosts are the hosts of all links to the staff's port: those that are printed, and the one in alerts.
func linkHosts(cfg datadir.Config) []string {
	hosts := []string{staffHost(cfg)}
	if inAlerts := hostOf(cfg.Alerts.SignIn); inAlerts != "" {
		hosts = append(hosts, inAlerts)
	}
	return hosts
}

func hostOf(link string) string {
	u, err := url.Parse(link)
	if err != nil {
		return ""
	}
	return u.Hostname()
}

// machineAddresses lists the interfaces, which a service manager or a container may forbid.
func machineAddresses(cfg datadir.Config) (hosts []string, err error) {
	found, err := datadir.SystemOf(cfg).Addresses()
	for _, a := range found {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() {
			hosts = append(hosts, n.IP.String())
		}
	}
	return hosts, err
}

// uncovered returns the host of a link to the staff's port that is not among hosts, or "".
func uncovered(cfg datadir.Config, hosts []string) string {
	for _, host := range linkHosts(cfg) {
		if cfg.PeopleProxy == "" && !slices.Contains(hosts, certs.Canonical(host)) {
			return host
		}
	}
	return ""
}

func validFor(leaf *x509.Certificate, host string, now time.Time) bool {
	return leaf.VerifyHostname(host) == nil && !now.Before(leaf.NotBefore) && now.Before(leaf.NotAfter)
}

// links compares each link to the staff's port with the certificate in force. There are none before the port is open.
func (c *Certificates) links(now time.Time) (links []health.Link) {
	cfg := c.folder.Config
	if proxied := proxiedStaffLinks(cfg); proxied != nil {
		for _, link := range proxied {
			links = append(links, health.Link{Host: hostOf(link), Fit: c.proxies.fit(link)})
		}
		return links
	}
	if c.shown.Load() == nil && !cfg.InsecureHTTP {
		return nil
	}
	for _, host := range linkHosts(cfg) {
		links = append(links, health.Link{Host: host, Fit: c.fit(host, now), Place: placeOf(cfg, host)})
	}
	return links
}

// placeOf returns 0 for a name, and if the machine's addresses are not known.
func placeOf(cfg datadir.Config, host string) health.LinkPlace {
	ip := net.ParseIP(host)
	if !ip.IsGlobalUnicast() {
		return 0
	}
	own, err := machineAddresses(cfg)
	switch {
	case err != nil || len(own) == 0:
		return 0
	case slices.Contains(own, ip.String()):
		return health.LinkHere
	}
	return health.LinkElsewhere
}

func (c *Certificates) fit(host string, now time.Time) health.LinkFit {
	cfg, state := c.folder.Config, c.State()
	localHost := datadir.IsLoopback(net.JoinHostPort(host, "0"))
	hasStaff := !cfg.NoCases && !cfg.IsRehearsal()
	switch {
	case hasStaff && (localHost || datadir.IsLoopback(cfg.People)):
		return health.LinkLoopback
	case state.Source == certs.PlainHTTP:
		return health.LinkPlain
	case validFor(c.shown.Load().Leaf, host, now):
		return health.LinkFits
	case state.Source == certs.FromFiles:
		return health.LinkMismatched
	case state.Next != nil && slices.Contains(state.Next.Hosts, certs.Canonical(host)):
		return health.LinkNextFits
	}
	return health.LinkUncovered
}

// links compares the link to the public port, while that is open, with its certificate.
func (p *Public) links(now time.Time) []health.Link {
	link := health.Link{Host: hostOf(p.URL()), Public: true, Fit: health.LinkMismatched}
	switch cert := p.shown(); {
	case link.Host == "":
		return nil
	case proxiedPublicLink(p.folder.Config) != "":
		link.Fit = p.staff.Certificates.proxies.fit(proxiedPublicLink(p.folder.Config))
	case cert == nil:
		link.Fit = health.LinkPlain
	case validFor(cert.Leaf, link.Host, now) && !p.untrusted():
		link.Fit = health.LinkFits
	}
	return []health.Link{link}
}
