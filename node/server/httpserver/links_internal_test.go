package httpserver

import (
	"crypto/x509"
	"encoding/pem"
	"net"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

func fits(p *Staff, now time.Time) (all []health.LinkFit) {
	for _, l := range p.Certificates.links(now) {
		all = append(all, l.Fit)
	}
	return all
}

// A unit without AF_NETLINK, as earlier releases shipped it, does not let the node list its interfaces.
func TestTheAuthorityCoversThePrintedLinkWithoutAListOfInterfaces(t *testing.T) {
	t.Parallel()
	f, p := openStaff(t, datadir.Config{}, new(time.Duration))
	f.Config.People = "0.0.0.0:8400"
	f.Config.Tuning.System.Addresses = func() ([]net.Addr, error) { return nil, syscall.EAFNOSUPPORT }
	if err := p.Certificates.prepare(f.Clock()); err != nil {
		t.Fatal(err)
	}
	p.Certificates.promote()
	link, err := p.Addressed(access.AccountLink{}, p.Certificates.show())
	if err != nil {
		t.Fatal(err)
	}
	installed := x509.NewCertPool()
	installed.AppendCertsFromPEM([]byte(p.Certificates.State().Authority.PEM))
	host := hostOf(link.Address)
	if _, err := p.Certificates.shown.Load().Leaf.Verify(x509.VerifyOptions{Roots: installed, DNSName: host}); err != nil || host == "" {
		t.Errorf("%s: %v", link.Address, err)
	}
}

func TestEveryLinkIsComparedWithTheCertificateInForce(t *testing.T) {
	t.Parallel()
	f, p := openStaff(t, datadir.Config{PeopleURL: "https://serasi.balai.test"}, new(time.Duration))
	expect := func(when string, err error, want ...health.LinkFit) {
		t.Helper()
		if got := fits(p, f.Clock()); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v; %v", when, got, want, err)
		}
	}
	expect("on the loopback", nil, health.LinkLoopback)
	f.Config.People = "0.0.0.0:8400"
	expect("on every address", nil, health.LinkFits)
	if got := fits(p, f.Clock().AddDate(0, 2, 0)); got[0] == health.LinkFits {
		t.Error("an expired certificate fits")
	}
	f.Config.Alerts.SignIn = "https://Masuk.balai.test/"
	expect("with another link in alerts", nil, health.LinkFits, health.LinkUncovered)
	expect("with a new authority", p.Certificates.prepare(f.Clock()), health.LinkFits, health.LinkNextFits)
	p.Certificates.promote()
	expect("after the change-over", p.Certificates.show(), health.LinkFits, health.LinkFits)

	files := datadir.Config{Certificate: filepath.Join(t.TempDir(), "crt"), CertKey: filepath.Join(t.TempDir(), "key")}
	writeFiles(t, files.Certificate, files.CertKey, 0)
	expect("with files for other names", p.Certificates.Use(files), health.LinkMismatched, health.LinkMismatched)
	f.Config.PeopleProxy = "10.0.0.5"
	expect("behind a proxy", nil, health.LinkProxied, health.LinkProxied)
}

func TestTheCertificateOfAProxyIsCheckedByConnecting(t *testing.T) {
	t.Parallel()
	proxy := httptest.NewTLSServer(nil)
	defer proxy.Close()
	f, p := openStaff(t, datadir.Config{PeopleURL: proxy.URL, PeopleProxy: "127.0.0.1"}, new(time.Duration))
	expect := func(when string, want health.LinkFit) {
		t.Helper()
		allFit := p.Certificates.checkProxies(t.Context())
		if got := fits(p, f.Clock()); got[0] != want || allFit != (want == health.LinkFits) {
			t.Errorf("%s: %v, want %v", when, got, want)
		}
	}
	expect("with an unknown authority", health.LinkProxyRefused)
	f.Config.TrustedAuthority = filepath.Join(t.TempDir(), "office.crt")
	office := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw})
	if err := os.WriteFile(f.Config.TrustedAuthority, office, 0o600); err != nil {
		t.Fatal(err)
	}
	expect("with the office's authority", health.LinkFits)
	proxy.Close()
	expect("while the proxy is down", health.LinkUnreachable)
}
