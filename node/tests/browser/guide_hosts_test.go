package browser_test

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
)

// A pilot is the smallest federation that the guide allows, on machines that share only a network.
type pilot struct {
	t                   *testing.T
	dist                string // what make dist has built
	guide               string
	internet            *hosts.Internet
	mail                mailServer
	officers            []*laptop
	officersFingerprint string   // as another balai has read it out
	steps               []string // commands and forms since the last reset
	asked               int      // questions answered in those commands
}

// A pilotBalai has a server and a computer with a browser, behind its own router.
type pilotBalai struct {
	*pilot
	code        string
	office      *hosts.Office
	rack        hosts.Namespace // where the server stands; its replacement gets the same address
	address     string
	server      *hosts.Debian
	admin, head *staffMember
	safe        []string // the lines of the recovery sheet
	authority   string   // as staff have installed it
}

// A laptop belongs to a federation officer. It has no network: files come and go by hand.
type laptop struct {
	owner, home string
	network     hosts.Namespace
}

func newPilot(t *testing.T) *pilot {
	dist := os.Getenv("DIST")
	if dist == "" {
		t.Skip("make gate-guide builds the Debian package, and runs this test")
	}
	hosts.NeedDebian(t)
	hosts.Need(t, "certutil", "chasquid")
	needBrowser(t)
	w := &pilot{t: t, dist: dist, internet: hosts.NewInternet(t)}
	for _, page := range []string{"setup.md", "accounts.md", "federation.md", "upgrading.md", "recovery.md"} {
		w.guide += "\n" + w.read("../../../deploy/guide/manual/"+page)
	}
	w.startMailServer()
	return w
}

func (w *pilot) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *pilot) read(path string) string {
	w.t.Helper()
	text, err := os.ReadFile(path)
	w.must(err)
	return string(text)
}

func (w *pilot) write(path, text string) {
	w.t.Helper()
	w.must(os.MkdirAll(filepath.Dir(path), 0o755))
	w.must(os.WriteFile(path, []byte(text), 0o755))
}

// carry copies the files that fit a pattern into a folder, as by mail or a USB stick.
func (w *pilot) carry(pattern, folder string) {
	w.t.Helper()
	files, _ := filepath.Glob(pattern)
	if len(files) == 0 {
		w.t.Fatalf("there is no %s", pattern)
	}
	for _, file := range files {
		w.write(filepath.Join(folder, filepath.Base(file)), w.read(file))
	}
}

// block returns the commands of the first block under a heading of the guide. Only its words in capitals are
// replaced, by pairs. A block with another number of lines fails the test, so that none goes untyped.
func (w *pilot) block(heading string, lines int, placeholders ...string) []string {
	w.t.Helper()
	found := regexp.MustCompile("(?s)\n#+ " + regexp.QuoteMeta(heading) + "\n.*?```\n(.*?)\n```").FindStringSubmatch(w.guide)
	if found == nil || strings.Count(found[1], "\n")+1 != lines {
		w.t.Fatalf("the guide has no block of %d lines under %q", lines, heading)
	}
	return strings.Split(strings.NewReplacer(placeholders...).Replace(found[1]), "\n")
}

// until waits for what takes as long as the shipped time-outs say.
func (w *pilot) until(what string, ready func() bool) {
	w.t.Helper()
	w.t.Log("waiting for", what)
	for patience := wait.Patience(12 * time.Minute); !ready(); {
		if !patience.Rest(0, 2*time.Second) {
			w.t.Fatalf("gave up waiting for %s", what)
		}
	}
}

func (w *pilot) newBalai(code string) *pilotBalai {
	b := &pilotBalai{pilot: w, code: code, office: w.internet.Office(hosts.LetAllOut)}
	b.rack, b.address = b.office.Host()
	b.admin = &staffMember{login: "admin", name: "Admin " + code}
	b.head = &staffMember{login: "kepala", name: "Kepala " + code}
	return b
}

// newServer boots an empty Debian, and installs the package as the guide says.
func (b *pilotBalai) newServer() {
	server := hosts.Boot(b.t, b.rack, b.dist)
	b.server = server
	b.t.Cleanup(func() {
		if b.t.Failed() && b.server == server {
			said, _ := server.Try("serasi --lang en doctor")
			b.t.Logf("%s:\n%s\n%s", b.code, server.Journal(), said)
		}
	})
	// The mail server stands for one with a public name and certificate.
	b.write(server.Path("/etc/hosts"), "127.0.0.1 localhost\n"+b.mail.address+" "+mailDomain+"\n")
	b.write(server.Path("/etc/ssl/certs/mail.pem"), b.mail.certificate)
	server.Run("cp /in/*_amd64.deb /in/SHA256SUMS .; rm -f /var/lib/apt/lists/*Packages") // apt would read it for seconds
	version := strings.Split(server.Run("ls *.deb"), "_")[1]
	for _, line := range b.block("Installing", 2, "VERSION", version) {
		b.run(line)
	}
}

func (b *pilotBalai) home() string { return b.server.Path("/root") }

const (
	mailDomain   = "example.com" // the certificate of package httptest is for this name
	mailPassword = "sandi surat uji"
)

// mailServer is a real one, chasquid, that wants STARTTLS and a password.
type mailServer struct{ address, certificate, mailbox string }

func (w *pilot) startMailServer() {
	dir := w.t.TempDir()
	host, address := w.internet.Server()
	lender := httptest.NewTLSServer(nil)
	lender.Close()
	key, err := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	w.must(err)
	asPEM := func(kind string, der []byte) string {
		return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
	}
	w.mail = mailServer{address, asPEM("CERTIFICATE", lender.Certificate().Raw), filepath.Join(dir, "mailbox")}
	w.write(w.mail.mailbox, "")
	w.write(filepath.Join(dir, "certs", mailDomain, "fullchain.pem"), w.mail.certificate)
	w.write(filepath.Join(dir, "certs", mailDomain, "privkey.pem"), asPEM("PRIVATE KEY", key))
	w.write(filepath.Join(dir, "domains", mailDomain, "users"), "")
	w.write(filepath.Join(dir, "chasquid.conf"), fmt.Sprintf(`hostname: %q
		smtp_address: ":25" submission_address: ":587" submission_over_tls_address: ":465" data_dir: %q mail_log_path: "<stderr>"
		mail_delivery_agent_bin: "tee" mail_delivery_agent_args: "-a" mail_delivery_agent_args: %q`,
		mailDomain, filepath.Join(dir, "data"), w.mail.mailbox))
	w.must(exec.Command("chasquid-util", "-C="+dir, "user-add", "it@"+mailDomain, "--password="+mailPassword).Run())
	server := exec.CommandContext(w.t.Context(), "chasquid", "-config_dir", dir)
	w.must(host.Inside(server.Start))
	w.t.Cleanup(func() { server.Wait() })
}

// mailAddress is that of the present IT admin. The server ignores what follows the plus.
func (b *pilotBalai) mailAddress() string {
	return "it+" + strings.ToLower(b.code) + b.admin.login + "@" + mailDomain
}

func (b *pilotBalai) mailsReceived() int {
	to := regexp.MustCompile(`(?m)^To: <?` + regexp.QuoteMeta(b.mailAddress()))
	return len(to.FindAllString(b.read(b.mail.mailbox), -1))
}
