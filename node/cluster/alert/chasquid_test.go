package alert_test

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http/httptest"
	"net/mail"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

// startChasquid runs Debian's mail server on loopback. It has only local users, so it dials nobody.
// It returns its addresses for STARTTLS and for TLS, and the file into which it delivers.
func startChasquid(t *testing.T) (starttls, tlsAtOnce, mailbox string) {
	if _, err := exec.LookPath("chasquid"); err != nil {
		t.Skip("not tried, for want of chasquid: a mail server that others wrote")
	}
	dir := t.TempDir()
	write := func(name string, text []byte) {
		os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700)
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	lender := httptest.NewTLSServer(nil) // of the certificate that newBalai trusts
	lender.Close()
	key, _ := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	write("certs/balai.test/fullchain.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: lender.Certificate().Raw}))
	write("certs/balai.test/privkey.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}))
	write("domains/balai.test/users", nil)
	starttls, tlsAtOnce, mailbox = freeAddress(t), freeAddress(t), filepath.Join(dir, "mailbox")
	write("chasquid.conf", fmt.Appendf(nil, `hostname: "balai.test" smtp_address: %q submission_address: %q submission_over_tls_address: %q
		mail_delivery_agent_bin: "tee" mail_delivery_agent_args: %q data_dir: %q mail_log_path: "<stderr>"`,
		freeAddress(t), starttls, tlsAtOnce, mailbox, filepath.Join(dir, "data")))
	for _, user := range []string{"serasi", "sari"} {
		if out, err := exec.Command("chasquid-util", "-C="+dir, "user-add", user+"@balai.test", "--password="+secret).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	var log strings.Builder
	server := exec.Command("chasquid", "-config_dir", dir)
	server.Stderr = &log
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		server.Process.Kill()
		if server.Wait(); t.Failed() {
			t.Log(&log)
		}
	})
	for _, addr := range []string{starttls, tlsAtOnce} {
		wait.For(t, "the mail server", func() bool {
			c, err := net.Dial("tcp", addr)
			return err == nil && c.Close() == nil
		})
	}
	return starttls, tlsAtOnce, mailbox
}

func freeAddress(t *testing.T) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	return ln.Addr().String()
}

func TestAMailServerOfDebian(t *testing.T) {
	starttls, tlsAtOnce, mailbox := startChasquid(t)
	for _, relay := range []string{"smtp://serasi@balai.test@" + starttls, "smtps://serasi%40balai.test@" + tlsAtOnce} {
		os.Remove(mailbox)
		b := newBalai(t, "smtp")
		b.cfg.Relay = relay
		b.restart()
		b.writeSecret("rahasia-lama")
		if b.expect("", "a"); !strings.Contains(b.sender.Failure(), "refused the password") {
			t.Errorf("%s: with a wrong password: %q", relay, b.sender.Failure())
		}
		b.writeSecret(secret)
		if b.expect("", "a"); b.sender.Failure() != "" {
			t.Fatalf("%s: %s", relay, b.sender.Failure())
		}
		var text []byte
		wait.For(t, "the mail", func() bool { text, _ = os.ReadFile(mailbox); return strings.Contains(string(text), urgent) })
		if m, err := mail.ReadMessage(strings.NewReader(string(text))); err != nil || m.Header.Get("To") != "<sari@balai.test>" {
			t.Errorf("%v: %s", err, text)
		}
	}
}
