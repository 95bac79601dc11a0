package datadir

import (
	"net/netip"
	"net/url"
	"strings"

	"serasi/node/domain"
)

// PeopleProxies reads c.PeopleProxy as Public.TrustedProxies does.
func (c Config) PeopleProxies() (networks []netip.Prefix, ok bool) {
	return Public{Proxies: c.PeopleProxy}.TrustedProxies()
}

// PeopleHost returns the name or address in c.PeopleURL, or "" if that is not https://host[:port].
func (c Config) PeopleHost() string {
	u, err := url.Parse(c.PeopleURL)
	if err != nil || strings.TrimSuffix(c.PeopleURL, "/") != "https://"+u.Host || strings.ContainsFunc(u.Host, func(r rune) bool { return r > 'z' }) {
		return "" // a certificate can name ASCII only
	}
	return u.Hostname()
}

func (c Config) staffProxyFaults() (f domain.Checker) {
	if c.PeopleURL != "" && c.PeopleHost() == "" {
		f.Addf("people-url", "must be https://host or https://host:port")
	}
	if _, ok := c.PeopleProxies(); !ok {
		f.Addf("people-proxy", "must list the addresses or networks of proxies, such as 10.0.0.5, 10.1.0.0/24")
	}
	return f
}
