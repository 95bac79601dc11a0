package link_test

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"serasi/federation/link"
)

// A proxy that were given the name could find another address for it than the caller has checked.
func TestTheNameChoosesTheProxyAndTheAddressIsDialled(t *testing.T) {
	asked := make(chan string, 2)
	proxy := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { asked <- r.Method + " " + r.Host }))
	defer proxy.Close()
	target := httptest.NewServer(http.NotFoundHandler())
	defer target.Close()
	addr := target.Listener.Addr().String()
	_, port, _ := net.SplitHostPort(addr)
	byName := link.Proxy(func(name string) *url.URL {
		if name == addr {
			return nil
		}
		return &url.URL{Scheme: "http", Host: proxy.Listener.Addr().String()}
	})
	for name, reached := range map[string]*httptest.Server{"localhost:" + port: proxy, addr: target} {
		c, err := byName.Dial(t.Context(), name, addr)
		if err != nil {
			t.Fatal(err)
		}
		if c.Close(); c.RemoteAddr().String() != reached.Listener.Addr().String() {
			t.Errorf("%s: reached %s", name, c.RemoteAddr())
		}
	}
	if got := <-asked; got != "CONNECT "+addr {
		t.Errorf("the proxy was asked %q", got)
	}
}
