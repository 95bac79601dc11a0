package integration_test

import (
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/platform/certs"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
)

// These tests run on the wall clock: the proxy and the servers have real sockets.

// serveOutside serves HTTPS at a loopback address that the node takes for another machine. It returns that address and
// the file of its authority.
func serveOutside(t *testing.T, handler http.Handler) (addr, authorityFile string) {
	t.Helper()
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	const host = "127.0.0.2"
	root, err := certs.NewAuthority("LUAR", []string{host}, time.Now())
	check(err)
	authority, err := certs.OpenAuthority(root)
	check(err)
	pair, err := authority.Issue(time.Now())
	check(err)
	cert, err := pair.TLS()
	check(err)
	ln, err := net.Listen("tcp", host+":0")
	check(err)
	server := &httptest.Server{Listener: ln, Config: &http.Server{Handler: handler, ReadHeaderTimeout: time.Minute}}
	server.TLS = &tls.Config{Certificates: []tls.Certificate{*cert}}
	server.StartTLS()
	t.Cleanup(server.Close)
	authorityFile = filepath.Join(t.TempDir(), "authority.crt")
	check(os.WriteFile(authorityFile, []byte(authority.Describe().PEM), 0o600))
	return ln.Addr().String(), authorityFile
}

func TestCallsAndACMEGoThroughTheDialProxy(t *testing.T) {
	t.Parallel()
	type arrival struct {
		path    string
		proxied bool
	}
	var tunnels, arrived sync.Map
	outside, authority := serveOutside(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, proxied := tunnels.LoadAndDelete(r.RemoteAddr)
		arrived.Store(arrival{r.URL.Path, proxied}, nil)
	}))
	var refuses atomic.Bool
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if refuses.Load() || r.Host != outside {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		far, err := net.Dial("tcp", outside)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer far.Close()
		tunnels.Store(far.LocalAddr().String(), nil)
		if near, _, err := http.NewResponseController(w).Hijack(); err == nil {
			defer near.Close()
			_, _ = io.WriteString(near, "HTTP/1.0 200 Connection established\r\n\r\n")
			go func() { _, _ = io.Copy(far, near); _ = far.Close() }()
			_, _ = io.Copy(near, far)
		}
	}))
	t.Cleanup(proxy.Close)
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.InsecureHTTP, cfg.DialProxy, cfg.TrustedAuthority = false, proxy.URL, authority
		cfg.Alerts = alert.Settings{Gateway: "https://" + outside + "/call", SignIn: "https://balai.test"}
		cfg.Public.ACME, cfg.Public.ACMETerms, cfg.Public.URL = "https://"+outside+"/acme", true, "https://"+publicName
	}, "SRK")
	b := c.Of("SRK")
	await := func(want arrival) {
		t.Helper()
		c.WaitFor("a request for "+want.path, func() bool { _, came := arrived.Load(want); return came })
	}
	b.PublicURL()
	await(arrival{"/acme", true})
	b.Must("head", http.MethodPut, "/me/alerts", client.AlertAddress{Phone: "+6280000000001"}, nil)
	await(arrival{"/call", true})

	refuses.Store(true) // as for a gateway in the office, which worked before calls used the proxy
	b.Must("head", http.MethodPut, "/me/alerts", client.AlertAddress{Phone: "+6280000000002"}, nil)
	await(arrival{"/call", false})
}
