package httpserver

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/cluster/health"
	"serasi/node/platform/certs"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
)

// openStaff opens the staff's port of an empty folder, whose clock is ahead by what ahead points to.
func openStaff(t *testing.T, cfg datadir.Config, ahead *time.Duration) (*datadir.Folder, *Staff) {
	t.Helper()
	root := filepath.Join(t.TempDir(), "root")
	cfg.Dir, cfg.Key, cfg.People = t.TempDir(), "file:"+root, "127.0.0.1:0"
	cfg.Tuning = datadir.Tuning{MinFree: 1, ClockOffset: func() time.Duration { return *ahead }}
	err := vault.NewFile(root)
	f, also := datadir.Create(cfg)
	if err = errors.Join(err, also); err != nil {
		t.Fatal(err)
	}
	p := NewStaff(f)
	if err := p.Open(f, nil, http.NotFoundHandler(), func() {}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.Close(); f.Close() })
	return f, p
}

// writeFiles writes a certificate for this machine that was made some days ago, and returns it with its authority.
func writeFiles(t *testing.T, certFile, keyFile string, daysAgo int) (*x509.Certificate, *x509.CertPool) {
	t.Helper()
	own, _ := certs.NewAuthority("X", nil, time.Now())
	authority, _ := certs.OpenAuthority(own)
	pair, _ := authority.Issue(time.Now().AddDate(0, 0, -daysAgo))
	cert, err := pair.TLS()
	err = errors.Join(err, os.WriteFile(certFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: pair.Chain[0]}), 0o600),
		os.WriteFile(keyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: pair.Key}), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(authority.Describe().PEM))
	return cert.Leaf, roots
}

func TestTheServerCertificateRenewsItselfUnderOneAuthority(t *testing.T) {
	t.Parallel()
	var ahead time.Duration
	f, p := openStaff(t, datadir.Config{PeopleURL: "https://serasi.balai.test:8400"}, &ahead)
	installed := x509.NewCertPool()
	installed.AppendCertsFromPEM([]byte(p.Certificates.State().Authority.PEM))
	for _, step := range []struct {
		days    time.Duration
		renewed bool
	}{{0, false}, {17, false}, {19, true}, {3650, true}, {20, true}} { // at last the clock is set back
		before := p.Certificates.shown.Load()
		ahead = step.days * 24 * time.Hour
		if err := p.Certificates.refresh(t.Context()); err != nil {
			t.Fatal(err)
		}
		shown := p.Certificates.shown.Load()
		forCommands, _ := os.ReadFile(p.file)
		if (shown != before) != step.renewed || lifeOf(shown.Leaf) > 31*24*time.Hour || !strings.Contains(string(forCommands), fmt.Sprintf("%x", sha256.Sum256(shown.Leaf.Raw))) {
			t.Errorf("after %d days it is good until %v, and commands are told %q", step.days, shown.Leaf.NotAfter, forCommands)
		}
		addresses, _ := machineAddresses(f.Config)
		for _, host := range append(addresses, "serasi.balai.test") {
			if _, err := shown.Leaf.Verify(x509.VerifyOptions{Roots: installed, DNSName: host, CurrentTime: f.Clock()}); err != nil {
				t.Errorf("after %d days, %s: %v", step.days, host, err)
			}
		}
	}
	again := &Certificates{folder: f}
	if err := again.open(p.announce); err != nil || !again.shown.Load().Leaf.Equal(p.Certificates.shown.Load().Leaf) {
		t.Errorf("a restart brings another certificate: %v", err)
	}
}

func TestACertificateOfAnEarlierReleaseIsShownUntilItEnds(t *testing.T) {
	t.Parallel()
	var ahead time.Duration
	f, p := openStaff(t, datadir.Config{}, &ahead)
	f.SaveSetting(t.Context(), authorityRow, authorities{})
	old, _ := writeFiles(t, filepath.Join(f.Config.Dir, peopleFile), filepath.Join(f.Config.Dir, oldKeyFile), 27)
	c := &Certificates{folder: f}
	if err := c.open(p.announce); err != nil || !c.shown.Load().Leaf.Equal(old) || c.State().Authority != nil {
		t.Fatalf("%+v, %v", c.State(), err)
	}
	offered := c.State().Next.Fingerprint
	ahead = 48 * time.Hour
	if err := c.refresh(t.Context()); err != nil || c.State().Source != certs.FromAuthority || c.State().Authority.Fingerprint != offered {
		t.Errorf("after its end: %+v, %v", c.State(), err)
	}
}

func TestFilesAreReadAgainWhenTheyChange(t *testing.T) {
	t.Parallel()
	certFile, keyFile := filepath.Join(t.TempDir(), "crt"), filepath.Join(t.TempDir(), "key")
	first, _ := writeFiles(t, certFile, keyFile, 25)
	f, staff := openStaff(t, datadir.Config{
		Certificate: certFile, CertKey: keyFile, Public: datadir.Public{Listen: "127.0.0.1:0", Certificate: certFile, CertKey: keyFile},
	}, new(time.Duration))
	public := NewPublic(f, staff, func() *link.Endpoint { return nil })
	public.Pages = http.NotFoundHandler()
	defer public.Close()
	if err := public.Listen(true); err != nil {
		t.Fatal(err)
	}
	expect := func(want *x509.Certificate, ends, fault bool) {
		t.Helper()
		if a, b := staff.Certificates.refresh(t.Context()), public.refresh(); (a != nil) != fault || (b != nil) != fault {
			t.Errorf("reading again: %v, %v", a, b)
		}
		facts := health.Facts{Now: time.Now(), Machine: &health.Machine{}}
		AddFacts(facts.Machine, staff, public, facts.Now)
		if !staff.Certificates.shown.Load().Leaf.Equal(want) || !public.shown().Leaf.Equal(want) {
			t.Error("another certificate is shown")
		}
		if unusable := facts.Machine.UnusableCertificates; (len(unusable) == 2) != fault {
			t.Errorf("the unusable certificates are %v", unusable)
		}
		facts.Machine.CertificateLeft = 0 // leaves that of the public port
		if c := new(health.History).Examine(facts); c.Has("certificate.ends") != ends || facts.Machine.PublicUntrusted {
			t.Errorf("it tells %v of %+v", c.Codes(), facts.Machine)
		}
	}
	expect(first, true, false)
	writeFiles(t, certFile, keyFile+".later", 0) // a renewal that is half done
	expect(first, true, true)
	second, roots := writeFiles(t, certFile, keyFile, 0)
	expect(second, false, false)
	browser := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}}
	if resp, err := browser.Get(public.URL()); err != nil || resp.ProtoMajor != 1 {
		t.Errorf("%s answered %v, %v", public.URL(), resp, err)
	}
	os.Remove(keyFile)
	if NewPublic(f, staff, public.link).Listen(true) == nil {
		t.Error("it opened without its certificate")
	}
}

func TestOnlyAuthenticatedSuites(t *testing.T) {
	t.Parallel()
	_, p := openStaff(t, datadir.Config{}, new(time.Duration))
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
