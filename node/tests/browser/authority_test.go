package browser_test

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/security"
	"github.com/chromedp/chromedp"

	"serasi/node/platform/certs"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// chromiumPath is the program of the browser, for a test that needs one of its own.
var chromiumPath string

// browserThatTrusts starts a browser in whose home these authorities are installed. For it every name
// under .test is this machine, and no other name exists.
func browserThatTrusts(t *testing.T, authorities ...string) context.Context {
	return startBrowser(t, chromiumPath, "127.0.0.1", authorities...)
}

// startBrowser is browserThatTrusts for any program, which may also open the addresses that fit a pattern.
func startBrowser(t *testing.T, program, addresses string, authorities ...string) context.Context {
	home := t.TempDir()
	db := filepath.Join(home, ".pki", "nssdb")
	os.MkdirAll(db, 0o700)
	certutil := func(input string, args ...string) {
		cmd := exec.Command("certutil", append(args, "-d", "sql:"+db)...)
		cmd.Stdin = strings.NewReader(input)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("certutil: %v: %s", err, out)
		}
	}
	certutil("", "-N", "--empty-password")
	for i, text := range authorities {
		certutil(text, "-A", "-a", "-t", "C,,", "-n", fmt.Sprint("balai ", i))
	}
	alloc, stop := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(program), chromedp.NoSandbox, chromedp.Env("HOME="+home), chromedp.WSURLReadTimeout(time.Minute),
		chromedp.Flag("accept-lang", "id,en"), chromedp.Flag("disable-features", unusedFeatures), chromedp.Flag("disable-gpu", true),
		chromedp.Flag("no-proxy-server", true), chromedp.Flag("host-resolver-rules", "MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE "+addresses))...)
	t.Cleanup(stop)
	running, _ := chromedp.NewContext(alloc) // ends with the allocator
	if err := chromedp.Do(running); err != nil {
		t.Fatal(err)
	}
	return running
}

// refusal is why the browser does not open an address, or "".
func (p *tab) refusal(address string) string {
	return ask(p, page.Navigate, page.NavigateParams{URL: address}).ErrorText
}

// forge serves a name with a certificate that the stolen key of an authority has signed.
func forge(t *testing.T, stolen certs.Pair, name string) (address string) {
	authority, _ := stolen.TLS()
	key, _, _ := certs.NewKey()
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		DNSNames: []string{name}, NotBefore: time.Now().AddDate(0, 0, -1), NotAfter: time.Now().AddDate(0, 0, 9), ExtKeyUsage: authority.Leaf.ExtKeyUsage,
	}, authority.Leaf, &key.PublicKey, authority.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(nil)
	server.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}
	server.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return strings.Replace(server.URL, "127.0.0.1", name, 1)
}

func TestATelephoneInstallsTheAuthorityAndWritesAVisitWithoutNetwork(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	if _, err := exec.LookPath("certutil"); err != nil {
		t.Skip("not tried, for want of certutil (Debian: apt-get install libnss3-tools): the authority of a balai in a browser")
	}
	if clockShift != "" {
		t.Skip("not tried, for want of the true date, by which Chromium checks certificates: the authority of a balai in a browser")
	}
	var origin string
	b := nodetest.Start(t, func(cfg *datadir.Config) {
		origin = "https://" + strings.Replace(cfg.People, "127.0.0.1", "serasi.balai.test", 1)
		cfg.InsecureHTTP, cfg.PeopleURL = false, origin
	}, "SRK").Of("SRK")
	siti := b.Open("Siti Aminah", nil)
	b.Must("head", "PUT", "/offline", map[string]bool{"allowed": true}, nil)
	if why := open(t, b).refusal(b.URL()); why != "net::ERR_CERT_AUTHORITY_INVALID" {
		t.Fatalf("without the authority: %q", why)
	}

	downloaded := b.Page("/sertifikat/balai.crt")
	stolen, _ := certs.NewAuthority("MGL", []string{"magelang.test"}, time.Now())
	other, _ := certs.OpenAuthority(stolen)
	p := openIn(t, browserThatTrusts(t, string(downloaded), other.Describe().PEM), origin)
	for name, opens := range map[string]bool{"magelang.test": true, "bank.test": false, "bank.magelang.test": false} {
		if why := p.refusal(forge(t, stolen, name)); strings.Contains(why, "ERR_CERT") == opens {
			t.Errorf("%s, signed with a stolen key: %q", name, why)
		}
	}
	p.visit("/masuk")
	p.click("Peramban memberi peringatan? Pasang sertifikat balai")
	block, _ := pem.Decode(downloaded)
	p.see(fmt.Sprintf("% X", sha256.Sum256(block.Bytes)), "Di Android", "Di iPhone", "serasi.balai.test")
	p.axe("light")
	p.narrow("light")
	shootBoth(p, "certificate")

	await := func(words string) { p.waitFor(words, "document.body.innerText.includes("+quote(words)+")") }
	p.signIn("worker")
	p.visit("/lapangan")
	await("Siap tanpa jaringan")
	b.Stop()
	p.visit("/lapangan")
	p.fill("who", siti.Number)
	p.fill("text", "Atapnya bocor")
	p.press("Simpan kunjungan")
	await("belum terkirim: 1")
	b.Start()
	p.visit("/kasus/" + string(siti.ID))
	await("Terkirim dan masuk berkas: 1")
	if notes := b.Notes(siti.ID); len(notes) != 1 || notes[0].Text != "Atapnya bocor" {
		t.Errorf("the file holds %+v", notes)
	}
}

func TestTheHeadReadsTheRiskOfARelayAndAcceptsIt(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.InsecureHTTP, cfg.Public.Relay, cfg.Public.URL = false, "MGL", "https://layanan.balai.test"
	}, "SRK").Of("SRK")
	b.PublicURL()
	p := open(t, b)
	ask(p, security.SetIgnoreCertificateErrors, security.SetIgnoreCertificateErrorsParams{Ignore: true})
	p.signIn("head")
	p.visit("/permintaan/pengaturan")
	p.see("belum aman", "masih memberi peringatan")
	p.click("Buka dengan risiko ini")
	p.see("harus berbunyi")
	p.axe("light")
	shootBoth(p, "passage")
	p.fill("words", "saya menerima risikonya")
	p.click("Buka dengan risiko ini")
	p.see("telah menerima risiko", "tidak meneruskan akses")
	p.click("Tarik kembali")
	p.see("belum aman")
}
