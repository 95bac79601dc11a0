package cli

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestACommandFollowsARenewedCertificate(t *testing.T) {
	fingerprint := func(cert string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(cert))) }
	file := filepath.Join(t.TempDir(), "people.url")
	trust := pinnedBy(file, fingerprint("old"))
	if err := os.WriteFile(file, []byte("https://127.0.0.1:8400\n"+fingerprint("new")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for cert, trusted := range map[string]bool{"old": true, "new": true, "another": false} {
		err := trust.VerifyConnection(tls.ConnectionState{PeerCertificates: []*x509.Certificate{{Raw: []byte(cert)}}})
		if (err == nil) != trusted {
			t.Errorf("%s: %v", cert, err)
		}
	}
}
