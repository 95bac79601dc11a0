package certs_test

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"serasi/node/domain"
	"serasi/node/platform/certs"
)

func writeFile(t *testing.T, as encoding.Encoding, content []byte) string {
	t.Helper()
	content, err := as.NewEncoder().Bytes(content)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "balai.pem")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestACertificateAndKeyFromWindowsAreRead(t *testing.T) {
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	want := server.Certificate().Raw
	key, err := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	for _, as := range []encoding.Encoding{unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)} {
		pair, err := certs.LoadPair(
			writeFile(t, as, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: want})),
			writeFile(t, as, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})))
		if err != nil {
			t.Fatalf("%v: %v", as, err)
		}
		if !bytes.Equal(pair.Certificate[0], want) {
			t.Errorf("%v: another certificate was read", as)
		}
	}
}

func TestARefusedCertificateFileSaysHowToSaveIt(t *testing.T) {
	for content, want := range map[string]string{
		"\x30\x82\x03\x0a":                  "balai.pem berupa berkas biner",
		"Bag Attributes\n name: Andr\xe9\n": "balai.pem tidak terbaca sebagai PEM: baris 2 bukan teks UTF-8",
	} {
		_, err := certs.ReadPEM(writeFile(t, encoding.Nop, []byte(content)))
		if _, words := domain.Say(domain.Indonesian, err); !strings.Contains(words, want) {
			t.Errorf("%q: got %q, want %q", content, words, want)
		}
	}
}
