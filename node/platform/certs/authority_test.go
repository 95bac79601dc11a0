package certs_test

import (
	"crypto/rand"
	"crypto/x509"
	"net"
	"testing"
	"time"

	"serasi/node/platform/certs"
)

// Whoever steals the key can pose as this node, and as nothing else.
func TestAnAuthoritySignsOnlyForItsHosts(t *testing.T) {
	now := time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC)
	pair, err := certs.NewAuthority("SRK", []string{"Serasi.Balai.test", "id", "192.168.1.10", "2001:db8::7", "no name", "localhost",
		"balai.test", "x.serasi.balai.test"}, now)
	if err != nil {
		t.Fatal(err)
	}
	stolen, _ := pair.TLS()
	roots := x509.NewCertPool()
	roots.AddCert(stolen.Leaf)
	authority, _ := certs.OpenAuthority(pair)
	issued, err := authority.Issue(now)
	if err != nil {
		t.Fatal(err)
	}
	server, _ := issued.TLS()
	for host, ours := range map[string]bool{
		"serasi.balai.test": true, "id": true, "localhost": true, "192.168.1.10": true, "2001:db8::7": true, "127.0.0.1": true,
		"mail.balai.test": false, "y.serasi.balai.test": false,
		"bank.test": false, "bank.co.id": false, "balai.test": false, "x.serasi.balai.test": false, "192.168.1.11": false, "2001:db8::8": false,
	} {
		forged := &x509.Certificate{DNSNames: []string{host}, NotBefore: now, NotAfter: now.AddDate(1, 0, 0)}
		if ip := net.ParseIP(host); ip != nil {
			forged.DNSNames, forged.IPAddresses = nil, []net.IP{ip}
		}
		der, err := x509.CreateCertificate(rand.Reader, forged, stolen.Leaf, server.Leaf.PublicKey, stolen.PrivateKey)
		if err != nil {
			t.Fatal(err)
		}
		forged, _ = x509.ParseCertificate(der)
		for _, c := range []*x509.Certificate{forged, server.Leaf} {
			if _, err := c.Verify(x509.VerifyOptions{Roots: roots, DNSName: host, CurrentTime: now}); (err == nil) != ours {
				t.Errorf("%s: %v", host, err)
			}
		}
	}
}

func TestAWrongClockSpoilsNoAuthority(t *testing.T) {
	today := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	for _, year := range []int{1970, 2099} {
		pair, err := certs.NewAuthority("SRK", nil, time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC))
		if err != nil {
			t.Fatal(err)
		}
		if own, _ := pair.TLS(); today.Before(own.Leaf.NotBefore) || today.After(own.Leaf.NotAfter) {
			t.Errorf("made in %d, it is from %v to %v", year, own.Leaf.NotBefore, own.Leaf.NotAfter)
		}
	}
}
