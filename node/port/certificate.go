package port

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/folder"
	"serasi/node/health"
)

const (
	certificateMost  = 825 * 24 * time.Hour // Apple's telephones and computers refuse a longer one
	certificateFor   = 800 * 24 * time.Hour
	certificateSpare = 30 * 24 * time.Hour // the node renews its own this long before the end
)

// certificate is the one that was configured, or one that the node makes itself: people
// in the balai's network then compare its fingerprint instead of a name.
func certificate(cfg folder.Config, now time.Time) (tls.Certificate, error) {
	if cfg.Certificate != "" {
		cert, err := tls.LoadX509KeyPair(cfg.Certificate, cfg.CertKey)
		if err != nil {
			return cert, fmt.Errorf("certificate of the people's port: %w", err)
		}
		return cert, nil
	}
	certFile, keyFile := filepath.Join(cfg.Dir, "people.crt"), filepath.Join(cfg.Dir, "people.key")
	cert, err := tls.LoadX509KeyPair(certFile, keyFile)
	typed := cfg.PeopleHost()
	if err != nil || !lasts(cert.Leaf, now) || typed != "" && cert.Leaf.VerifyHostname(typed) != nil { // also a damaged one: it must keep nobody from the cases
		if err = makeCertificate(certFile, keyFile, cfg, now); err == nil {
			cert, err = tls.LoadX509KeyPair(certFile, keyFile)
		}
	}
	if err != nil {
		return cert, fmt.Errorf("the node's own certificate for the people's port: %w", err)
	}
	return cert, nil
}

// lasts reports whether a certificate need not be renewed yet. One that is too long, or not valid yet, is
// left to the operator, who is reminded: programs may trust just this one, and the clock may be wrong.
func lasts(c *x509.Certificate, now time.Time) bool {
	return c != nil && now.Add(certificateSpare).Before(c.NotAfter)
}

// AddFacts says what the operator must know about the certificates in force.
func AddFacts(out *health.Machine, staff *Staff, public *Public, now time.Time) {
	switch cert := staff.cert.Load(); {
	case cert == nil || cert.Leaf == nil:
	case staff.own.Load() == nil:
		out.CertificateLeft = casework.Left(now, cert.Leaf.NotAfter)
	default:
		out.CertificateTooLong = cert.Leaf.NotAfter.After(cert.Leaf.NotBefore.Add(certificateMost))
		out.CertificateEarly = now.Before(cert.Leaf.NotBefore)
	}
	if cert := public.cert.Load(); cert != nil && cert.Leaf != nil && public.URL() != "" {
		out.PublicCertificateLeft = casework.Left(now, cert.Leaf.NotAfter)
	}
}

func makeCertificate(certFile, keyFile string, cfg folder.Config, now time.Time) error {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	serial, err := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 120))
	if err != nil {
		return err
	}
	names, addresses := ownNames(cfg.People)
	if typed := cfg.PeopleHost(); net.ParseIP(typed) != nil {
		addresses = append(addresses, net.ParseIP(typed))
	} else if typed != "" {
		names = append(names, typed)
	}
	template := &x509.Certificate{
		SerialNumber:          serial,
		Subject:               pkix.Name{CommonName: names[0]},
		DNSNames:              names,
		IPAddresses:           addresses,
		NotBefore:             now.Add(-24 * time.Hour),
		NotAfter:              now.Add(certificateFor - 24*time.Hour),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
		IsCA:                  true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		return err
	}
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}
	if err := os.WriteFile(keyFile, pem.EncodeToMemory(&pem.Block{
		Type:  "PRIVATE KEY",
		Bytes: secret,
	}), 0o600); err != nil {
		return err
	}
	return os.WriteFile(certFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o644)
}

// ownNames are all by which a browser may reach a node that listens on addr: the name
// of this machine, its addresses, and what addr says.
func ownNames(addr string) (names []string, addresses []net.IP) {
	if host, err := os.Hostname(); err == nil && host != "" {
		names = append(names, host)
	}
	names = append(names, "localhost")
	addresses = []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}
	host, _, _ := net.SplitHostPort(addr) // it was checked with the settings
	listens := net.ParseIP(host)
	switch {
	case listens == nil && host != "" && !slices.Contains(names, host):
		names = append(names, host)
	case listens != nil && !listens.IsUnspecified():
		addresses = append(addresses, listens)
	}
	found, err := net.InterfaceAddrs()
	if err != nil {
		return names, addresses // these will do for this machine
	}
	for _, a := range found {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() && !slices.ContainsFunc(addresses, n.IP.Equal) {
			addresses = append(addresses, n.IP)
		}
	}
	return names, addresses
}
