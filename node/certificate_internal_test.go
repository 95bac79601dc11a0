package node

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/vault"
	"serasi/replication"
)

func TestOwnCertificate(t *testing.T) {
	t.Parallel()
	cfg := Config{Dir: t.TempDir(), People: "0.0.0.0:8400"}
	now := time.Date(2026, 12, 23, 0, 0, 0, 0, time.UTC)
	first, err := certificate(cfg, now)
	if err != nil {
		t.Fatal(err)
	}
	if d := first.Leaf.NotAfter.Sub(first.Leaf.NotBefore); d > 825*24*time.Hour || d < 700*24*time.Hour {
		t.Errorf("it is for %v", d)
	}
	found, err := net.InterfaceAddrs()
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range found {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() && first.Leaf.VerifyHostname(n.IP.String()) != nil {
			t.Errorf("it is not for %s", n.IP)
		}
	}
	for _, days := range []int{1, 700, 790} {
		again, err := certificate(cfg, now.AddDate(0, 0, days))
		if renewed := days == 790; err != nil || again.Leaf.Equal(first.Leaf) == renewed {
			t.Errorf("after %d days it is renewed: %v, want %v; %v", days, !renewed, renewed, err)
		}
	}
	for _, cfg.PeopleURL = range []string{"https://serasi.balai.test:8400", "https://[2001:db8::7]"} {
		if cert, err := certificate(cfg, now); err != nil || cert.Leaf.VerifyHostname(cfg.PeopleHost()) != nil {
			t.Errorf("it is not for %s: %v", cfg.PeopleURL, err)
		}
	}
}

// foundedAlone returns the settings of a node that has not run yet.
func foundedAlone(t *testing.T) Config {
	t.Helper()
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err = errors.Join(err, free.Close()); err != nil {
		t.Fatal(err)
	}
	home := t.TempDir()
	cfg := Config{
		Dir: filepath.Join(home, "data"), Key: "file:" + filepath.Join(home, "root"), Listen: free.Addr().String(), People: "127.0.0.1:0", Profile: replication.LAN,
		Version: "test", Tuning: Tuning{MinFree: 1, LetAnybodyKey: true},
	}
	officer, err := NewOfficerKey()
	if err = errors.Join(err, vault.NewFile(filepath.Join(home, "root"))); err != nil {
		t.Fatal(err)
	}
	if _, err := Init(t.Context(), cfg, Founding{Code: "SRK", Zone: "WIB", Officers: [][]byte{officer.Public()}, K: 1}); err != nil {
		t.Fatal(err)
	}
	return cfg
}

// keepOwnCertificate leaves a node with a certificate of its own that is for these days from now.
func keepOwnCertificate(t *testing.T, cfg Config, from, until int) *x509.Certificate {
	t.Helper()
	own, err := certificate(cfg, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	own.Leaf.NotBefore, own.Leaf.NotAfter = time.Now().AddDate(0, 0, from), time.Now().AddDate(0, 0, until)
	der, err := x509.CreateCertificate(rand.Reader, own.Leaf, own.Leaf, own.Leaf.PublicKey, own.PrivateKey)
	if err = errors.Join(err, os.WriteFile(filepath.Join(cfg.Dir, "people.crt"), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600)); err != nil {
		t.Fatal(err)
	}
	return &x509.Certificate{Raw: der}
}

func TestAnUnfitCertificateStaysAndIsTold(t *testing.T) {
	t.Parallel()
	cfg := foundedAlone(t)
	for name, tt := range map[string]struct {
		from, until int
		why         string
	}{
		"fit":                       {-1, 799, ""},
		"of release 0.1.0":          {-1, 3650, "825 days"},
		"of a clock that ran ahead": {300, 1100, "not valid yet"},
	} {
		kept := keepOwnCertificate(t, cfg, tt.from, tt.until)
		n, err := Open(cfg)
		if err != nil {
			t.Fatal(err)
		}
		told := ""
		for _, r := range n.Checkup(t.Context()).Reminders {
			if r.Code == "certificate.unfit" {
				told = fmt.Sprint(r)
			}
		}
		if !strings.Contains(told, tt.why) || tt.why == "" && told != "" || !n.people.cert.Load().Leaf.Equal(kept) {
			t.Errorf("%s: it is replaced, or the reminder is %q", name, told)
		}
		if err := n.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAnOpenPortRenewsItsCertificate(t *testing.T) {
	t.Parallel()
	n, err := Open(foundedAlone(t))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = n.Close() }()
	for _, days := range []int{0, 700, 790} {
		then, before := time.Now().AddDate(0, 0, days), n.people.cert.Load()
		if err := n.people.renew(then); err != nil {
			t.Fatal(err)
		}
		served := n.people.cert.Load()
		forCommands, err := os.ReadFile(n.people.file)
		if err != nil || (served != before) != (days == 790) || !lasts(served.Leaf, then) || !strings.Contains(string(forCommands), fmt.Sprintf("%x", sha256.Sum256(served.Leaf.Raw))) {
			t.Errorf("after %d days it is good until %v, and commands are told %q; %v", days, served.Leaf.NotAfter, forCommands, err)
		}
	}
}

// The node warns whoever installed a certificate before browsers refuse it.
func TestACertificateThatEndsIsTold(t *testing.T) {
	t.Parallel()
	cfg, home := foundedAlone(t), t.TempDir()
	cfg.Certificate, cfg.CertKey = filepath.Join(home, "crt"), filepath.Join(home, "key")
	if err := makeCertificate(cfg.Certificate, cfg.CertKey, cfg, time.Now().AddDate(0, 0, -780)); err != nil {
		t.Fatal(err)
	}
	public := cfg
	public.Certificate, public.CertKey = "", ""
	public.Public = Public{Listen: "127.0.0.1:0", Certificate: cfg.Certificate, CertKey: cfg.CertKey}
	for port, cfg := range map[string]Config{"staff": cfg, "public": public} {
		n, err := Open(cfg)
		if err == nil {
			err = n.public.Listen(port == "public")
		}
		if err != nil {
			t.Fatal(err)
		}
		if c := n.Checkup(t.Context()); !c.Has("certificate.ends") {
			t.Errorf("of the %s port it tells %v", port, c.Codes())
		}
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestOnlyAuthenticatedSuites(t *testing.T) {
	t.Parallel()
	p := &peoplePort{file: filepath.Join(t.TempDir(), "people.url")}
	if err := p.certify(Config{Dir: t.TempDir(), People: "127.0.0.1:0"}, time.Now()); err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct {
		suite uint16
		taken bool
	}{
		"CBC": {tls.TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA, false},
		"GCM": {tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, true},
	} {
		here, there := net.Pipe()
		server := tls.Server(there, p.tlsConfig())
		done := make(chan error, 1)
		go func() { done <- server.HandshakeContext(t.Context()) }()
		err := tls.Client(here, &tls.Config{InsecureSkipVerify: true, MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{tt.suite}}).HandshakeContext(t.Context())
		_ = here.Close()
		if (err == nil) != tt.taken {
			t.Errorf("%s: %v", name, err)
		}
		<-done
		_ = there.Close()
	}
}
