package integration_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
	"serasi/node/tests/nodetest/zone"
	"serasi/testdata/long"
)

// These tests run on the wall clock: pebble is another program.

const (
	publicName    = "layanan.gowa.test"
	publicAddress = publicName + ". A 127.0.0.1"
)

// pebble is Let's Encrypt's authority for tests, on loopback. It asks only the zone of the test.
type pebble struct {
	directory, ownFile string
	zone               *zone.Zone
	roots              *x509.CertPool // of what it issues
}

// startPebble starts one that looks for the proof of a name at the port of an address.
func startPebble(t *testing.T, provenAt string) *pebble {
	if _, err := exec.LookPath("pebble"); err != nil {
		t.Skip("not tried, for want of pebble: certificates by ACME")
	}
	dir, listen, manage := t.TempDir(), nodetest.FreePort(t), nodetest.FreePort(t)
	p := &pebble{directory: "https://" + listen + "/dir", ownFile: filepath.Join(dir, "crt"), zone: zone.Start(t, publicAddress), roots: x509.NewCertPool()}
	lender := httptest.NewTLSServer(nil) // of a certificate for this machine, and a client that trusts it
	defer lender.Close()
	key, _ := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	_, port, _ := net.SplitHostPort(provenAt)
	os.WriteFile(p.ownFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: lender.Certificate().Raw}), 0o600)
	os.WriteFile(filepath.Join(dir, "key"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}), 0o600)
	os.WriteFile(filepath.Join(dir, "config"), fmt.Appendf(nil, `{"pebble": {"listenAddress": %q, "managementListenAddress": %q,
		"certificate": "crt", "privateKey": "key", "httpPort": %[3]s, "tlsPort": %[3]s, "certificateValidityPeriod": 7776000}}`, listen, manage, port), 0o600)
	var log strings.Builder
	server := exec.Command("pebble", "-config", "config", "-dnsserver", p.zone.Addr)
	server.Dir, server.Stdout, server.Stderr = dir, &log, &log
	server.Env = []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		server.Process.Kill()
		if server.Wait(); t.Failed() {
			t.Log(log.String()[max(0, log.Len()-3000):])
		}
	})
	wait.For(t, "pebble", func() bool {
		resp, err := lender.Client().Get("https://" + manage + "/roots/0")
		if err != nil {
			return false
		}
		defer resp.Body.Close()
		root, _ := io.ReadAll(resp.Body)
		return p.roots.AppendCertsFromPEM(root)
	})
	return p
}

func (p *pebble) use(cfg *datadir.Config) {
	cfg.TrustedAuthority = p.ownFile
	cfg.Public.ACME, cfg.Public.ACMETerms, cfg.Public.Resolver, cfg.Public.URL = p.directory, true, p.zone.Addr, "https://"+publicName
}

// visitor is a telephone at an address of the loopback network, for which every name leads to at.
func visitor(from, at string, secure *tls.Config) *http.Client {
	dialer := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	return &http.Client{Timeout: time.Minute, Transport: &http.Transport{
		TLSClientConfig: secure, DisableKeepAlives: true,
		DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return dialer.DialContext(ctx, network, at)
		},
	}}
}

// shownBy returns the certificate of the first page of a name, or nil if that does not open.
func shownBy(telephone *http.Client, name string) *x509.Certificate {
	resp, err := telephone.Get("https://" + name + "/")
	if err != nil || resp.Body.Close() != nil || resp.StatusCode != http.StatusOK {
		return nil
	}
	return resp.TLS.PeerCertificates[0]
}

func TestThePublicPortGetsItsCertificateByACME(t *testing.T) {
	t.Parallel()
	at := nodetest.FreePort(t)
	authority := startPebble(t, at)
	authority.zone.Set(publicName + ". A 127.0.0.2") // where nobody listens
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.InsecureHTTP, cfg.Public.Listen, cfg.Tuning.Patience = false, at, time.Millisecond
		authority.use(cfg)
	}, "GWA")
	b, telephone := c.Of("GWA"), visitor("127.0.0.1", at, &tls.Config{RootCAs: authority.roots})
	b.PublicURL()
	c.WaitFor("the admin to be told", func() bool { return b.Checkup().Has("acme.failed") })
	authority.zone.Set(publicAddress)
	var first *x509.Certificate
	c.WaitFor("a certificate", func() bool { first = shownBy(telephone, publicName); return first != nil })
	c.WaitFor("the warnings to go", func() bool { now := b.Checkup(); return !now.Has("acme.failed") && !now.Has("public.untrusted") })

	b.Stop()
	b.Start()
	var kept *x509.Certificate
	c.WaitFor("the port", func() bool { kept = shownBy(telephone, publicName); return kept != nil })
	if !kept.Equal(first) {
		t.Error("a restart orders another certificate")
	}
	b.SetClock(61 * 24 * time.Hour)
	c.WaitFor("the renewal", func() bool { now := shownBy(telephone, publicName); return now != nil && !now.Equal(first) })
}

// passedThrough founds a relay whose public port is at an address, and a balai that nobody can dial.
func passedThrough(t *testing.T, at string, more func(*datadir.Config)) (c *nodetest.Cluster, relay, carried *nodetest.Balai) {
	c = nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.InsecureHTTP, cfg.Tuning.Patience = false, time.Millisecond
		if filepath.Base(cfg.Dir) == "SRK" {
			cfg.Public.Listen, cfg.Public.Passes = at, "GWA="+publicName
			return
		}
		cfg.RefuseDials, cfg.Public.Relay, cfg.Public.URL = true, "SRK", "https://"+publicName
		more(cfg)
	}, "SRK", "GWA")
	c.Of("GWA").PublicURL()
	return c, c.Of("SRK"), c.Of("GWA")
}

func awaitPassage(c *nodetest.Cluster, b *nodetest.Balai, state string) (p client.PublicPassage) {
	c.T.Helper()
	c.WaitFor("the passage to be "+state, func() bool {
		port, err := b.As("head").GetPublicPort(c.T.Context())
		if err == nil {
			p = *port.Passage
		}
		return p.State == state
	})
	return p
}

func TestVisitorsComeThroughARelayOnlyWhileCAABindsTheName(t *testing.T) {
	t.Parallel()
	at := nodetest.FreePort(t)
	authority := startPebble(t, at)
	c, _, gwa := passedThrough(t, at, authority.use)
	careless, telephone := visitor("127.0.0.1", at, &tls.Config{InsecureSkipVerify: true}), visitor("127.0.0.1", at, &tls.Config{RootCAs: authority.roots})
	var record string
	c.WaitFor("an account", func() bool { record = awaitPassage(c, gwa, "unsafe").Record; return record != "" })
	c.WaitFor("the admin to be told the record", func() bool { return strings.Contains(fmt.Sprint(gwa.Checkup().Findings), record) })

	authority.zone.Set(publicAddress, record)
	c.WaitFor("a certificate through the carrier", func() bool { return shownBy(telephone, publicName) != nil })
	if shownBy(careless, "srk.test") != nil {
		t.Error("the carrier's own pages are open without its head")
	}

	authority.zone.Broken.Store(true)
	saved := gwa.Backup()
	gwa.Stop()
	gwa.Restore(saved)
	gwa.Start()
	if p := awaitPassage(c, gwa, "open"); p.Record != record || shownBy(telephone, publicName) == nil {
		t.Errorf("after a restore, with the DNS down: %+v", p)
	}
	authority.zone.Set(publicAddress, record, publicName+`. CAA 0 issue "other.test"`)
	authority.zone.Broken.Store(false)
	awaitPassage(c, gwa, "unsafe")
	c.WaitFor("the admin to be told", func() bool { return gwa.Checkup().Has("public.unpassed") })
	c.Check()
}

func TestTheHeadAcceptsTheRiskOfARelayInWords(t *testing.T) {
	long.Test(t)
	t.Parallel()
	at := nodetest.FreePort(t)
	c, srk, gwa := passedThrough(t, at, func(*datadir.Config) {})
	accept := func(login, words string) error {
		_, err := gwa.As(login).AcceptPublicRisk(t.Context(), client.PublicRiskBody{Words: words})
		return err
	}
	if accept("head", "ya") == nil || accept("admin", "I accept the risk") == nil {
		t.Fatal("other words, or those of somebody else, open the passage")
	}
	awaitPassage(c, gwa, "unsafe")
	if err := accept("head", "Saya menerima risikonya."); err != nil {
		t.Fatal(err)
	}
	awaitPassage(c, gwa, "open")
	srk.PublicURL()
	careless := &tls.Config{InsecureSkipVerify: true}
	for name, balai := range map[string]string{publicName: "SERASI GWA", "srk.test": "SERASI SRK"} {
		if cert := shownBy(visitor("127.0.0.1", at, careless), name); cert == nil || !strings.HasPrefix(cert.Issuer.CommonName, balai) {
			t.Fatalf("%s does not lead to %s", name, balai)
		}
	}

	// The limit for one network is 30 unanswered requests, and a header does not lift it.
	asks := func(from string, n int) bool {
		req, _ := http.NewRequest("POST", "https://"+publicName+"/minta", strings.NewReader(url.Values{"need": {fmt.Sprint("Kursi roda ", n)}}.Encode()))
		req.Header = http.Header{"Content-Type": {"application/x-www-form-urlencoded"}, "X-Forwarded-For": {fmt.Sprint("192.0.2.", n)}}
		telephone := visitor(from, at, careless)
		resp, err := telephone.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		return resp.StatusCode < 400
	}
	for n := range 31 {
		if asks("127.0.0.2", n) != (n < 30) {
			t.Fatalf("request %d of one network", n+1)
		}
	}
	if !asks("127.0.0.3", 99) {
		t.Error("all who come through the carrier count as one")
	}

	gwa.Stop()
	gwa.Adjust(func(cfg *datadir.Config) { cfg.Public.URL = "https://lain.gowa.test" })
	gwa.Start()
	c.WaitFor("the port", func() bool { p, _ := gwa.As("head").GetPublicPort(t.Context()); return p.Address != "" })
	awaitPassage(c, gwa, "unsafe") // the head's words were for the other name
	if err := accept("head", "I accept the risk"); err != nil {
		t.Fatal(err)
	}
	awaitPassage(c, gwa, "open")
	if cert := shownBy(visitor("127.0.0.1", at, careless), "lain.gowa.test"); cert == nil || !strings.HasPrefix(cert.Issuer.CommonName, "SERASI SRK") {
		t.Error("a member got a name by claiming it")
	}
	srk.StopCarrying()
	awaitPassage(c, gwa, "refused")
	if err := accept("head", ""); err != nil {
		t.Fatal(err)
	}
	awaitPassage(c, gwa, "unsafe")
}

// Check only reads text: nothing here is dialled.
func TestWrongSettingsOfThePublicPort(t *testing.T) {
	t.Parallel()
	const at, name, ca = "127.0.0.1:0", "https://" + publicName, "https://ca.test/dir"
	for p, field := range map[datadir.Public]string{
		{Listen: at, URL: name, ACME: ca, ACMETerms: true, Relay: "SRK", Passes: "BTR=a.test, BKS=b.test"}: "",

		{Listen: at, URL: name, ACME: ca}:                                                  "public-acme-terms",
		{Listen: at, URL: name, ACME: "http://ca.test", ACMETerms: true}:                   "public-acme",
		{Listen: at, URL: "https://192.0.2.1", ACME: ca, ACMETerms: true}:                  "public-acme",
		{Listen: at, URL: name, ACME: ca, ACMETerms: true, Certificate: "a", CertKey: "b"}: "public-acme",
		{Listen: at, URL: name, Relay: "SRK", Proxies: "10.0.0.5"}:                         "public-carrier",
		{URL: name, Relay: "SRK"}:                                                          "public-carrier",
		{Listen: at, Passes: "BTR=a.test, BKS=A.test"}:                                     "carry-public",
		{Listen: at, URL: name, Passes: "BTR=" + publicName}:                               "carry-public",
		{Listen: at, Resolver: "dns.test"}:                                                 "public-resolver",
	} {
		cfg := datadir.Config{Dir: "x", Key: "file:x", Listen: at, People: at, Profile: "lan", Version: "test", Public: p}
		got := ""
		for _, fault := range domain.FieldErrors(cfg.Check()) {
			got += fault.Field
		}
		if got != field {
			t.Errorf("%+v: %q, want %q", p, got, field)
		}
	}
}
