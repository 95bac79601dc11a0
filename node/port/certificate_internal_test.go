package port

import (
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/folder"
	"serasi/node/health"
)

func TestOwnCertificate(t *testing.T) {
	t.Parallel()
	cfg := folder.Config{Dir: t.TempDir(), People: "0.0.0.0:8400"}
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

func TestAPortRenewsItsCertificate(t *testing.T) {
	t.Parallel()
	p := &Staff{file: filepath.Join(t.TempDir(), "people.url")}
	if err := p.Certify(folder.Config{Dir: t.TempDir(), People: "127.0.0.1:0"}, time.Now()); err != nil {
		t.Fatal(err)
	}
	for _, days := range []int{0, 700, 790} {
		then, before := time.Now().AddDate(0, 0, days), p.cert.Load()
		if err := p.renew(then); err != nil {
			t.Fatal(err)
		}
		served := p.cert.Load()
		forCommands, err := os.ReadFile(p.file)
		if err != nil || (served != before) != (days == 790) || !lasts(served.Leaf, then) || !strings.Contains(string(forCommands), fmt.Sprintf("%x", sha256.Sum256(served.Leaf.Raw))) {
			t.Errorf("after %d days it is good until %v, and commands are told %q; %v", days, served.Leaf.NotAfter, forCommands, err)
		}
	}
}

// The node warns whoever installed a certificate before browsers refuse it.
func TestThePublicCertificateThatEndsIsTold(t *testing.T) {
	t.Parallel()
	home, staff := t.TempDir(), &Staff{}
	settings := folder.Public{Listen: "127.0.0.1:0", Certificate: filepath.Join(home, "crt"), CertKey: filepath.Join(home, "key")}
	if err := makeCertificate(settings.Certificate, settings.CertKey, folder.Config{}, time.Now().AddDate(0, 0, -780)); err != nil {
		t.Fatal(err)
	}
	public := NewPublic(&folder.Folder{Config: folder.Config{Public: settings}}, staff)
	for _, open := range []bool{true, false} {
		if err := public.Listen(open); err != nil {
			t.Fatal(err)
		}
		facts := health.Facts{Now: time.Now(), Machine: &health.Machine{}}
		AddFacts(facts.Machine, staff, public, facts.Now)
		if c := new(health.History).Examine(facts); c.Has("certificate.ends") != open {
			t.Errorf("the port is open: %v, and it tells %v", open, c.Codes())
		}
	}
}

func TestOnlyAuthenticatedSuites(t *testing.T) {
	t.Parallel()
	p := &Staff{file: filepath.Join(t.TempDir(), "people.url")}
	if err := p.Certify(folder.Config{Dir: t.TempDir(), People: "127.0.0.1:0"}, time.Now()); err != nil {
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
