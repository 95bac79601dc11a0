package integration_test

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/officer"
	"serasi/node/platform/certs"
	"serasi/node/platform/vault"
	"serasi/node/server"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest"
	"serasi/replication"
	"serasi/testdata/long"
)

// These tests run on the wall clock: they use TLS clients on real sockets.

// foundedAlone returns the settings of a node that has not run yet.
func foundedAlone(t *testing.T) datadir.Config {
	t.Helper()
	home := t.TempDir()
	cfg := datadir.Config{
		Dir: filepath.Join(home, "data"), Key: "file:" + filepath.Join(home, "root"),
		Listen: nodetest.FreePort(t), People: "127.0.0.1:0", Profile: replication.LAN,
		Version: "test", Tuning: datadir.Tuning{MinFree: 1, LetAnybodyKey: true},
	}
	officer, err := officer.NewKey()
	if err = errors.Join(err, vault.NewFile(filepath.Join(home, "root"))); err != nil {
		t.Fatal(err)
	}
	if _, err := member.Init(t.Context(), cfg,
		member.Founding{Code: "SRK", Zone: "WIB", Officers: [][]byte{officer.Public()}, K: 1}); err != nil {
		t.Fatal(err)
	}
	return cfg
}

// keepOwnCertificate leaves a node with a self-signed certificate, as earlier releases made it, for these days from now.
func keepOwnCertificate(t *testing.T, cfg datadir.Config, from, until int) (fingerprint string) {
	t.Helper()
	key, stored, err := certs.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	own := &x509.Certificate{
		Subject: pkix.Name{CommonName: "localhost"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().AddDate(0, 0, from), NotAfter: time.Now().AddDate(0, 0, until),
		KeyUsage: x509.KeyUsageDigitalSignature, BasicConstraintsValid: true, IsCA: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, own, own, &key.PublicKey, key)
	err = errors.Join(err,
		os.WriteFile(filepath.Join(cfg.Dir, "people.crt"), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600),
		os.WriteFile(filepath.Join(cfg.Dir, "people.key"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: stored}), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%x", sha256.Sum256(der))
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
		n, err := server.Open(cfg)
		if err != nil {
			t.Fatal(err)
		}
		told := ""
		for _, r := range n.Checkup(t.Context()).Reminders {
			if r.Code == "certificate.unfit" {
				told = fmt.Sprint(r)
			}
		}
		served, err := os.ReadFile(filepath.Join(cfg.Dir, "people.url"))
		if err != nil || !strings.Contains(told, tt.why) || tt.why == "" && told != "" || !strings.Contains(string(served), kept) {
			t.Errorf("%s: it is replaced, or the reminder is %q", name, told)
		}
		if err := n.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// The node warns whoever installed a certificate before browsers refuse it.
func TestACertificateThatEndsIsTold(t *testing.T) {
	t.Parallel()
	cfg := foundedAlone(t)
	keepOwnCertificate(t, cfg, -780, 20)
	cfg.Certificate, cfg.CertKey = filepath.Join(cfg.Dir, "people.crt"), filepath.Join(cfg.Dir, "people.key")
	n, err := server.Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	if c := n.Checkup(t.Context()); !c.Has("certificate.ends") {
		t.Errorf("it tells %v", c.Codes())
	}
	if err := n.Close(); err != nil {
		t.Error(err)
	}
}

func withHTTPS(cfg *datadir.Config) { cfg.InsecureHTTP = false }

// trusts reports whether a program that trusts only the certificates in a PEM text takes the port at an address for a name.
func trusts(roots, address, name string) bool {
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM([]byte(roots))
	c, err := tls.Dial("tcp", strings.TrimPrefix(address, "https://"), &tls.Config{RootCAs: pool, ServerName: name})
	return err == nil && c.Close() == nil
}

func reminds(b *nodetest.Balai, code string) bool {
	return slices.ContainsFunc(b.Checkup().Reminders, func(a health.Finding) bool { return a.Code == code })
}

func TestWhatIsTrustedStaysUntilTheOperatorChangesOver(t *testing.T) {
	long.Test(t)
	t.Parallel()
	c := nodetest.Start(t, withHTTPS, "SRK", "MGL")
	b, ctx := c.Of("MGL"), t.Context()
	must := func(s client.StaffCertificate, err error) client.StaffCertificate {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	forPrograms := func() string { text, _ := os.ReadFile(filepath.Join(b.Dir, "people.crt")); return string(text) }
	first := must(b.As("").GetCertificate(ctx)).Authority.Pem
	if !trusts(first, b.URL(), "localhost") || forPrograms() != first || reminds(b, "certificate.waiting") {
		t.Fatal("a new node is not trusted by its authority")
	}
	if _, err := b.As("admin").SwitchAuthority(ctx); err == nil {
		t.Error("it changes over to nothing")
	}

	saved := b.Backup()
	b.Stop()
	b.Restore(saved)
	const name = "serasi.balai.test"
	b.Adjust(func(cfg *datadir.Config) { cfg.PeopleURL = "https://" + name })
	b.Start()
	if !trusts(first, b.URL(), "127.0.0.1") || trusts(first, b.URL(), name) || !reminds(b, "certificate.names") {
		t.Fatal("after a restore and with a new name the authority is another, or nobody is told of the name")
	}
	if _, err := b.As("worker").PrepareAuthority(ctx); err == nil {
		t.Error("a caseworker makes an authority")
	}
	next := must(b.As("admin").PrepareAuthority(ctx)).Next.Pem
	b.Stop()
	b.Start()
	if !trusts(first, b.URL(), "localhost") || string(b.Page("/sertifikat/balai.crt")) != next || !reminds(b, "certificate.waiting") {
		t.Fatal("the prepared authority is in force already, or is not offered")
	}
	must(b.As("admin").SwitchAuthority(ctx))
	if !trusts(next, b.URL(), name) || trusts(first, b.URL(), "localhost") || forPrograms() != next {
		t.Fatal("the change-over did not happen")
	}

	b.Stop()
	keepOwnCertificate(t, datadir.Config{Dir: b.Dir}, -790, 10) // it has neither the name nor long to live
	old := forPrograms()
	b.Start()
	if !trusts(old, b.URL(), "127.0.0.1") || !reminds(b, "certificate.waiting") || !b.Checkup().Has("certificate.ends") {
		t.Fatalf("the certificate of an earlier release is gone, or nobody is told: %v", b.Checkup().Codes())
	}
	offered := must(b.As("").GetCertificate(ctx)).Next.Pem
	must(b.As("admin").SwitchAuthority(ctx))
	b.Stop()
	b.Start()
	if !trusts(offered, b.URL(), name) || reminds(b, "certificate.waiting") || reminds(b, "certificate.names") {
		t.Error("the old certificate is back")
	}
	if found := b.LeaksInFolder("PRIVATE KEY"); len(found) > 0 {
		t.Errorf("a key lies in the clear: %v", found)
	}
	c.Check()
}

func TestASelfSignedPublicPortIsWarnedOf(t *testing.T) {
	t.Parallel()
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.InsecureHTTP, cfg.Tuning.Patience = false, time.Millisecond }, "SRK")
	b := c.Of("SRK")
	if b.Checkup().Has("public.untrusted") {
		t.Error("a closed port is warned of")
	}
	if port, err := b.As("head").SwitchPublicPort(t.Context(), client.PortSwitchBody{On: true}); err != nil || !port.Untrusted {
		t.Errorf("the head is not warned: %+v, %v", port, err)
	}
	c.WaitFor("the admin to be told", func() bool { return b.Checkup().Has("public.untrusted") })
}
