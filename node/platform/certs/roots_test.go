package certs_test

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/crypto/x509roots/fallback/bundle"

	"serasi/node/platform/certs"
)

// Go reads the roots of the machine once, so no other test of this package may ask for them.
func TestAMachineWithoutRootsStillTrusts(t *testing.T) {
	empty := t.TempDir()
	t.Setenv("SSL_CERT_FILE", filepath.Join(empty, "none"))
	t.Setenv("SSL_CERT_DIR", empty)
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	office, file := server.Certificate(), filepath.Join(t.TempDir(), "office.crt")
	os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: office.Raw}), 0o600)
	var public *x509.Certificate
	for root := range bundle.Roots() {
		if bytes.Contains(root.Certificate, []byte("ISRG Root X1")) {
			public, _ = x509.ParseCertificate(root.Certificate)
		}
	}
	for _, named := range []string{"", file} {
		roots, err := certs.Roots(named)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := public.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: public.NotBefore}); err != nil {
			t.Errorf("with %q, the root of Let's Encrypt: %v", named, err)
		}
		if _, err := office.Verify(x509.VerifyOptions{Roots: roots}); (err == nil) != (named != "") {
			t.Errorf("with %q, the office's authority: %v", named, err)
		}
	}
	os.WriteFile(file, office.Raw, 0o600)
	for _, wrong := range []string{file, file + ".gone"} {
		if _, err := certs.Roots(wrong); err == nil {
			t.Errorf("%s is taken", wrong)
		}
	}
}
