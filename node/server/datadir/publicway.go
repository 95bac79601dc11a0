package datadir

import (
	"net"
	"net/url"
	"regexp"
	"strings"

	"serasi/federation/link"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

var dnsName = regexp.MustCompile(`^([a-z0-9-]+\.)+[a-z][a-z0-9-]*$`)

// Name returns the host of p.URL, or "" if that is no name in the DNS.
func (p Public) Name() string {
	u, err := url.Parse(strings.ToLower(p.URL))
	if err != nil || !dnsName.MatchString(u.Hostname()) {
		return ""
	}
	return u.Hostname()
}

// PassedNames reads p.Passes: the balai to which each server name is passed on. It reports false if an
// entry is wrong, or a name stands twice or is this node's own.
func (p Public) PassedNames() (balai map[string]string, ok bool) {
	balai = map[string]string{}
	for entry := range strings.FieldsSeq(strings.ReplaceAll(p.Passes, ",", " ")) {
		code, name, _ := strings.Cut(entry, "=")
		if name = strings.ToLower(name); link.CheckID(code) != nil || !dnsName.MatchString(name) || balai[name] != "" || name == p.Name() {
			return nil, false
		}
		balai[name] = code
	}
	return balai, true
}

// publicWayFaults are those of ACME and of passing visitors on.
func (c Config) publicWayFaults() (f domain.Checker) {
	p := c.Public
	for _, set := range []struct {
		name, value string
		needsName   bool
	}{{"public-acme", p.ACME, true}, {"public-carrier", p.Relay, true}, {"carry-public", p.Passes, false}} {
		switch {
		case set.value == "":
		case p.Listen == "" || c.InsecureHTTP:
			f.Addf(set.name, "needs the setting public, and does not go with insecure-http")
		case set.needsName && p.Name() == "":
			f.Addf(set.name, "needs a name of the DNS in public-url")
		}
	}
	if p.Relay != "" && link.CheckID(p.Relay) != nil {
		f.Addf("public-carrier", "must be the code of one balai")
	}
	if p.Relay != "" && p.Proxies != "" { // a carried visitor could pass for one of them
		f.Addf("public-carrier", "does not go with trusted proxies")
	}
	if _, ok := p.PassedNames(); !ok {
		f.Addf("carry-public", "must list each name of another balai once, such as GWA=layanan.gowa.example")
	}
	return append(f, p.acmeFaults()...)
}

func (p Public) acmeFaults() (f domain.Checker) {
	switch u, err := url.Parse(p.ACME); {
	case p.ACME == "":
	case err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil:
		f.Addf("public-acme", "must be the https:// address of the directory of an authority")
	case p.Certificate != "":
		f.Addf("public-acme", "does not go with public-certificate")
	case !p.ACMETerms:
		f.Addf("public-acme-terms", "must be true: read the terms of service of that authority, and accept them here")
	}
	if p.ACMEMail != "" && !access.IsMailAddress(p.ACMEMail) {
		f.Addf("public-acme-mail", "must be one mail address, such as nama@example.org")
	}
	if _, _, err := net.SplitHostPort(p.Resolver); p.Resolver != "" && err != nil {
		f.Addf("public-resolver", "%q is not host:port", p.Resolver)
	}
	return f
}
