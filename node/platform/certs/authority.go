package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	authorityYears = 20
	serverFor      = 30 * 24 * time.Hour
	clockSlack     = 2 * 24 * time.Hour // a server's certificate begins so much earlier, for clocks that differ
)

// authorityFrom is when every authority begins, so that a wrong clock cannot spoil what is installed for years.
var authorityFrom = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// A Pair is a certificate with its key, as it is stored.
type Pair struct {
	Chain [][]byte `json:"chain"` // DER, its own first
	Key   []byte   `json:"key"`   // PKCS #8
}

// NewKey draws a key of the one kind that every telephone takes, and returns it also as it is stored.
func NewKey() (key *ecdsa.PrivateKey, stored []byte, err error) {
	if key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err == nil {
		stored, err = x509.MarshalPKCS8PrivateKey(key)
	}
	return key, stored, err
}

// TLS returns p for use, with its Leaf.
func (p Pair) TLS() (*tls.Certificate, error) {
	if len(p.Chain) == 0 {
		return nil, errors.New("there is no certificate")
	}
	leaf, err1 := x509.ParseCertificate(p.Chain[0])
	key, err2 := x509.ParsePKCS8PrivateKey(p.Key)
	if err := errors.Join(err1, err2); err != nil {
		return nil, err
	}
	return &tls.Certificate{Certificate: p.Chain, PrivateKey: key, Leaf: leaf}, nil
}

// Fresh reports whether a certificate has begun, and has more than a third of its life left.
func Fresh(c *x509.Certificate, now time.Time) bool {
	life := c.NotAfter.Unix() - c.NotBefore.Unix()
	return !now.Before(c.NotBefore) && now.Unix() < c.NotAfter.Unix()-life/3
}

// An Authority signs the certificates of one node's staff port. Whoever installs it trusts it for the
// names of that node and no others, so its key cannot be used to pose as a bank or a ministry.
type Authority struct{ own *tls.Certificate }

var nameForm = regexp.MustCompile(`^[a-z0-9_-]+(\.[a-z0-9_-]+)*$`)

// NewAuthority makes the authority of a balai for host names and addresses. It leaves out what is neither.
// Of two names of which one lies below the other it takes only the first: see OpenDomain.
func NewAuthority(balai string, hosts []string, now time.Time) (Pair, error) {
	key, stored, err := NewKey()
	if err != nil {
		return Pair{}, err
	}
	if now.Before(authorityFrom) {
		now = authorityFrom
	}
	template := &x509.Certificate{
		// Telephones list an authority by its name, and must tell a new one from the last.
		Subject:                     pkix.Name{Organization: []string{"SERASI"}, CommonName: "SERASI " + balai + " " + now.Format(time.DateOnly) + " " + rand.Text()[:4]},
		NotBefore:                   authorityFrom,
		NotAfter:                    now.AddDate(authorityYears, 0, 0),
		KeyUsage:                    x509.KeyUsageCertSign,
		ExtKeyUsage:                 []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid:       true,
		IsCA:                        true,
		MaxPathLenZero:              true,
		PermittedDNSDomainsCritical: true,
	}
	constrain(template, hosts)
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	return Pair{[][]byte{der}, stored}, err
}

// constrain limits an authority to hosts. A kind of name of which none is listed would be free, so
// this machine's own name and addresses are always there.
func constrain(c *x509.Certificate, hosts []string) {
	hosts = append(slices.Clone(hosts), "localhost", "127.0.0.1", "::1")
	for i, host := range hosts {
		hosts[i] = Canonical(host)
		switch addr, err := netip.ParseAddr(hosts[i]); {
		case slices.Contains(hosts[:i], hosts[i]):
		case err == nil:
			c.PermittedIPRanges = append(c.PermittedIPRanges, &net.IPNet{IP: addr.AsSlice(), Mask: net.CIDRMask(addr.BitLen(), addr.BitLen())})
		case nameForm.MatchString(hosts[i]) && OpenDomain(append(slices.Clone(c.PermittedDNSDomains), hosts[i])) == "":
			c.PermittedDNSDomains = append(c.PermittedDNSDomains, hosts[i])
		}
	}
	// A permitted name brings all names below it, and a machine may be called "id" or "app".
	for _, name := range c.PermittedDNSDomains {
		if !slices.ContainsFunc(c.PermittedDNSDomains, func(other string) bool { return strings.HasSuffix(other, "."+name) }) {
			c.ExcludedDNSDomains = append(c.ExcludedDNSDomains, "."+name)
		}
	}
}

// OpenDomain returns a name among hosts that has another below it, or "". Name constraints cannot permit both without
// permitting every other host below that name. Below localhost there is only the device itself.
func OpenDomain(hosts []string) string {
	for _, name := range hosts {
		isBelow := func(other string) bool { return strings.HasSuffix(other, "."+name) && net.ParseIP(other) == nil }
		if name != "localhost" && slices.ContainsFunc(hosts, isBelow) {
			return name
		}
	}
	return ""
}

// Canonical returns a name or an address as an authority lists it.
func Canonical(host string) string {
	if addr, err := netip.ParseAddr(host); err == nil {
		return addr.Unmap().WithZone("").String()
	}
	return strings.ToLower(strings.TrimSuffix(host, "."))
}

// OpenAuthority reads what NewAuthority made.
func OpenAuthority(p Pair) (*Authority, error) {
	own, err := p.TLS()
	if err != nil {
		return nil, fmt.Errorf("the authority of the balai: %w", err)
	}
	return &Authority{own}, nil
}

// Hosts are the names and addresses for which a can sign.
func (a *Authority) Hosts() []string {
	hosts := slices.Clone(a.own.Leaf.PermittedDNSDomains)
	for _, r := range a.own.Leaf.PermittedIPRanges {
		hosts = append(hosts, r.IP.String())
	}
	return hosts
}

// Issue makes a short certificate for all the hosts of a, with a new key.
func (a *Authority) Issue(now time.Time) (Pair, error) {
	key, stored, err := NewKey()
	if err != nil {
		return Pair{}, err
	}
	root := a.own.Leaf
	template := &x509.Certificate{
		Subject:               pkix.Name{Organization: root.Subject.Organization},
		DNSNames:              root.PermittedDNSDomains,
		NotBefore:             now.Add(-clockSlack),
		NotAfter:              now.Add(serverFor - clockSlack),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
	}
	for _, r := range root.PermittedIPRanges {
		template.IPAddresses = append(template.IPAddresses, r.IP)
	}
	der, err := x509.CreateCertificate(rand.Reader, template, root, &key.PublicKey, a.own.PrivateKey)
	return Pair{[][]byte{der, root.Raw}, stored}, err
}

// Describe returns what may be shown of a: all but its key.
func (a *Authority) Describe() BalaiAuthority {
	c := a.own.Leaf
	return BalaiAuthority{
		Name:        c.Subject.CommonName,
		Fingerprint: fmt.Sprintf("% X", sha256.Sum256(c.Raw)),
		Hosts:       a.Hosts(),
		Ends:        c.NotAfter,
		PEM:         string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})),
	}
}
