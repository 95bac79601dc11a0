package wholetest_test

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

	"serasi/node"
	"serasi/node/vault"
	"serasi/replication"
)

// foundedAlone returns the settings of a node that has not run yet.
func foundedAlone(t *testing.T) node.Config {
	t.Helper()
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err = errors.Join(err, free.Close()); err != nil {
		t.Fatal(err)
	}
	home := t.TempDir()
	cfg := node.Config{
		Dir: filepath.Join(home, "data"), Key: "file:" + filepath.Join(home, "root"), Listen: free.Addr().String(), People: "127.0.0.1:0", Profile: replication.LAN,
		Version: "test", Tuning: node.Tuning{MinFree: 1, LetAnybodyKey: true},
	}
	officer, err := node.NewOfficerKey()
	if err = errors.Join(err, vault.NewFile(filepath.Join(home, "root"))); err != nil {
		t.Fatal(err)
	}
	if _, err := node.Init(t.Context(), cfg, node.Founding{Code: "SRK", Zone: "WIB", Officers: [][]byte{officer.Public()}, K: 1}); err != nil {
		t.Fatal(err)
	}
	return cfg
}

// keepOwnCertificate leaves a node with a certificate of its own that is for these days from now.
func keepOwnCertificate(t *testing.T, cfg node.Config, from, until int) (fingerprint string) {
	t.Helper()
	n, err := node.Open(cfg) // makes one
	if err == nil {
		err = n.Close()
	}
	own, also := tls.LoadX509KeyPair(filepath.Join(cfg.Dir, "people.crt"), filepath.Join(cfg.Dir, "people.key"))
	err = errors.Join(err, also)
	if err != nil {
		t.Fatal(err)
	}
	own.Leaf.NotBefore, own.Leaf.NotAfter = time.Now().AddDate(0, 0, from), time.Now().AddDate(0, 0, until)
	der, err := x509.CreateCertificate(rand.Reader, own.Leaf, own.Leaf, own.Leaf.PublicKey, own.PrivateKey)
	if err = errors.Join(err, os.WriteFile(filepath.Join(cfg.Dir, "people.crt"), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600)); err != nil {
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
		n, err := node.Open(cfg)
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
	n, err := node.Open(cfg)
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
