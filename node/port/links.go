package port

import (
	"cmp"
	"crypto/x509"
	"net"
	"net/url"
	"slices"
	"time"

	"serasi/node/folder"
	"serasi/node/health"
	"serasi/node/member"
	"serasi/node/trust"
)

// staffHost is the host in the links that the node prints for staff. Links, the authority and the readiness
// list all take it from here, so that they cannot differ.
func staffHost(cfg folder.Config) string {
	if host := cmp.Or(cfg.PeopleHost(), listenHost(cfg)); host != "" {
		return host
	}
	return member.MachineAddress()
}

// listenHost is the one host on which the staff's port listens, or "" if it listens on all.
func listenHost(cfg folder.Config) string {
	host, _, _ := net.SplitHostPort(cfg.People) // it was checked with the settings
	if net.ParseIP(host).IsUnspecified() {
		return ""
	}
	return host
}

// linkHosts are the hosts of all links to the staff's port: those that are printed, and the one in alerts.
func linkHosts(cfg folder.Config) []string {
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
func machineAddresses(cfg folder.Config) (hosts []string, err error) {
	found, err := folder.SystemOf(cfg).Addresses()
	for _, a := range found {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() {
			hosts = append(hosts, n.IP.String())
		}
	}
	return hosts, err
}

// uncovered returns the host of a link to the staff's port that is not among hosts, or "".
func uncovered(cfg folder.Config, hosts []string) string {
	for _, host := range linkHosts(cfg) {
		if cfg.PeopleProxy == "" && !slices.Contains(hosts, trust.Canonical(host)) {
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
func placeOf(cfg folder.Config, host string) health.LinkPlace {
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
	localHost := folder.IsLoopback(net.JoinHostPort(host, "0"))
	hasStaff := !cfg.NoCases && !cfg.IsRehearsal()
	switch {
	case hasStaff && (localHost || folder.IsLoopback(cfg.People)):
		return health.LinkLoopback
	case state.Source == trust.PlainHTTP:
		return health.LinkPlain
	case validFor(c.shown.Load().Leaf, host, now):
		return health.LinkFits
	case state.Source == trust.FromFiles:
		return health.LinkMismatched
	case state.Next != nil && slices.Contains(state.Next.Hosts, trust.Canonical(host)):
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
