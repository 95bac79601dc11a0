package datadir

import (
	"net"
	"net/netip"
	"net/url"
	"strings"

	"serasi/node/domain"
)

// Public holds the settings of the port for families and partners. It listens only after the
// head has switched it on.
type Public struct {
	Listen      string // host:port; empty: no public port
	URL         string // what people type; empty: made from Listen
	Proxies     string // addresses or networks, with commas, whose X-Forwarded-For counts
	Certificate string // PEM files; empty: the certificate of the staff's port
	CertKey     string

	ACME      string // URL of the directory of an authority; empty: no ACME
	ACMETerms bool   // the operator accepts its terms of service
	ACMEMail  string

	Relay    string // the balai that passes visitors on to this port; empty: none
	Resolver string // host:port that is asked for CAA; empty: the resolvers of this machine
	Passes   string // entries CODE=name, with commas: whose visitors this node passes on
}

// TrustedProxies reads p.Proxies. It reports false if an entry is wrong or would trust everybody.
func (p Public) TrustedProxies() (networks []netip.Prefix, ok bool) {
	for entry := range strings.FieldsSeq(strings.ReplaceAll(p.Proxies, ",", " ")) {
		network, _ := netip.ParsePrefix(entry)
		if one, err := netip.ParseAddr(entry); err == nil {
			network = netip.PrefixFrom(one.Unmap(), one.Unmap().BitLen())
		}
		if network.Bits() <= 0 {
			return nil, false
		}
		networks = append(networks, network)
	}
	return networks, true
}

func (c Config) publicFaults() (f domain.Checker) {
	p := c.Public
	_, port, err := net.SplitHostPort(p.Listen)
	switch {
	case p.Listen == "":
	case err != nil:
		f.Addf("public", "%q is not host:port", p.Listen)
	case port != "0" && (p.Listen == c.People || p.Listen == c.Listen):
		f.Addf("public", "must differ from the addresses for staff and for other balai")
	case c.InsecureHTTP && !IsLoopback(p.Listen):
		f.Addf("public", "must be a loopback address while insecure-http is set")
	}
	if u, err := url.Parse(p.URL); p.URL != "" && (err != nil || strings.TrimSuffix(p.URL, "/") != "https://"+u.Host) {
		f.Addf("public-url", "must be https://host or https://host:port")
	}
	if _, ok := p.TrustedProxies(); !ok {
		f.Addf("public-proxy", "must list the addresses or networks of proxies, such as 10.0.0.5, 10.1.0.0/24")
	}
	if (p.Certificate == "") != (p.CertKey == "") {
		f.Addf("public-certificate", "goes together with the certificate's other half")
	}
	return append(f, c.publicWayFaults()...)
}
