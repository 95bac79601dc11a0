package webhook_test

import (
	"context"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"

	"serasi/node/api/webhook"
	"serasi/node/domain"
)

func TestWhichAddressesArePublic(t *testing.T) {
	for want, list := range map[bool]string{
		true: "203.0.113.7 198.51.100.1 ::ffff:203.0.113.7 2001:db8::7 172.32.0.1 100.128.0.1",
		false: "127.0.0.1 127.8.9.1 0.0.0.0 0.1.2.3 10.0.0.5 172.16.0.1 172.31.255.255 192.168.1.1 169.254.1.1 100.64.0.1 192.0.0.8 198.18.0.1 " +
			"224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 fe80::1 fc00::1 fd00::1 fec0::1 ff02::1 2001:db8::7%eth0 " +
			"::ffff:127.0.0.1 ::ffff:10.0.0.5 ::10.0.0.5 64:ff9b::10.0.0.5 2002:a00:5:: 2001::1",
	} {
		for text := range strings.FieldsSeq(list) {
			if webhook.IsPublic(netip.MustParseAddr(text)) != want {
				t.Errorf("%s is public: %t", text, !want)
			}
		}
	}
	if webhook.IsPublic(netip.Addr{}) {
		t.Error("no address is public")
	}
}

// A pretendNet is a resolver and a dialer. Whatever is dialled, it connects to its own server only.
type pretendNet struct {
	webhook.Line
	server *httptest.Server

	mu      sync.Mutex
	answers []string // of the resolver, one for each time that it is asked
	dialled []string
	paths   []string
}

func newPretendNet(t *testing.T, answers ...string) *pretendNet {
	n := &pretendNet{answers: answers}
	n.server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.mu.Lock()
		defer n.mu.Unlock()
		if n.paths = append(n.paths, r.URL.Path); r.URL.Path == "/moved" {
			http.Redirect(w, r, n.server.URL+"/there", http.StatusTemporaryRedirect)
		}
	}))
	n.server.Config.ErrorLog = log.New(io.Discard, "", 0)
	n.server.StartTLS()
	t.Cleanup(n.server.Close)
	n.Allowed, n.Roots = []netip.AddrPort{netip.MustParseAddrPort("10.0.0.5:8443")}, x509.NewCertPool()
	n.Roots.AddCert(n.server.Certificate())
	n.Source = func(to netip.AddrPort) netip.Addr {
		return netip.MustParseAddr(map[bool]string{true: "198.51.100.20", false: "2001:db8:0:1::20"}[to.Addr().Is4()])
	}
	n.Lookup = func(context.Context, string) (addrs []netip.Addr, _ error) {
		n.mu.Lock()
		defer n.mu.Unlock()
		for text := range strings.FieldsSeq(n.answers[0]) {
			addrs = append(addrs, netip.MustParseAddr(text))
		}
		n.answers = n.answers[1:]
		return addrs, nil
	}
	n.Dial = func(_ context.Context, _ string, to netip.AddrPort) (net.Conn, error) {
		n.mu.Lock()
		defer n.mu.Unlock()
		if n.dialled = append(n.dialled, to.String()); to.Addr().String() == "203.0.113.99" {
			return nil, errors.New("it is down")
		}
		return net.Dial("tcp", n.server.Listener.Addr().String())
	}
	return n
}

func TestOnlyWhatWasCheckedIsDialled(t *testing.T) {
	const name = "https://example.com" // which the test's certificate has
	for what, tt := range map[string]struct{ url, resolves, dialled, fault string }{
		"in the internet":             {name, "203.0.113.7", "203.0.113.7:443", ""},
		"the first is down":           {name, "203.0.113.99 203.0.113.7", "203.0.113.99:443 203.0.113.7:443", ""},
		"all are down":                {name, "203.0.113.99", "203.0.113.99:443", webhook.NoLine},
		"an own address among them":   {name, "10.0.0.9 203.0.113.7", "203.0.113.7:443", ""},
		"the own network":             {name, "10.0.0.9 ::1 ::ffff:127.0.0.1", "", webhook.OwnNetwork},
		"the same, written out":       {"https://10.0.0.9", "", "", webhook.OwnNetwork},
		"a neighbour of this machine": {name, "198.51.100.21 2001:db8:0:2::1", "", webhook.OwnNetwork},
		"what the operator allowed":   {name + ":8443", "::ffff:10.0.0.5", "10.0.0.5:8443", ""},
		"another port of it":          {name + ":8444", "10.0.0.5", "", webhook.OwnNetwork},
		"the address beside it":       {name + ":8443", "10.0.0.6", "", webhook.OwnNetwork},
		"unencrypted through the net": {"http://example.com", "203.0.113.7", "", webhook.OwnNetwork},
		"no address":                  {name, "", "", webhook.NoName},
		"the certificate of another":  {"https://simrs.example", "203.0.113.7", "203.0.113.7:443", webhook.Certificate},
	} {
		n := newPretendNet(t, tt.resolves, "10.0.0.9") // a second question would get another answer
		out := n.Post(ctx, tt.url, http.Header{}, nil)
		if got := strings.Join(n.dialled, " "); got != tt.dialled || out.Fault != tt.fault || (out.Status == 200) != (tt.fault == "") || len(n.answers) == 0 {
			t.Errorf("%s: %+v after dialling %q, want %q after %q", what, out, got, tt.fault, tt.dialled)
		}
	}
}

func TestNoRedirectIsFollowed(t *testing.T) {
	n := newPretendNet(t, "203.0.113.7")
	if out := n.Post(ctx, "https://example.com/moved", http.Header{}, nil); out.Status != 307 || !slices.Equal(n.paths, []string{"/moved"}) {
		t.Errorf("%+v after %q", out, n.paths)
	}
}

func TestTheProxyGetsTheCheckedAddressAndNoAllowedOne(t *testing.T) {
	near, far := newReceiver(t).addr(), newReceiver(t).addr()
	var asked []string
	l := webhook.SystemLine([]netip.AddrPort{near}, nil, new(net.Dialer).DialContext, func(_ context.Context, name, addr string) (net.Conn, error) {
		asked = append(asked, name, addr)
		return nil, io.EOF
	})
	must(l.Dial(ctx, "localhost", near)).Close()
	l.Dial(ctx, "localhost", far)
	if want := []string{strings.Replace(far.String(), far.Addr().String(), "localhost", 1), far.String()}; !slices.Equal(asked, want) {
		t.Errorf("%q, want %q", asked, want)
	}
	if got := l.Source(far); got != far.Addr() {
		t.Errorf("this machine reaches itself from %v", got)
	}
}

// unplugged has neither resolver nor dialer.
var unplugged = webhook.Line{Allowed: []netip.AddrPort{netip.MustParseAddrPort("10.0.0.5:8080")}}

func TestAnAddressIsCheckedAsItIsTyped(t *testing.T) {
	for address, want := range map[string]string{
		"https://simrs.example/serasi?k=1": "", "https://203.0.113.7:8443/": "", "http://10.0.0.5:8080/x": "",
		"": "missing", "simrs.example": "such as", "ftp://simrs.example": "such as", "https://": "such as", "https://a:b@simrs.example": "such as",
		"https://simrs.example:0": "such as", "https://simrs.example:70000": "such as", "https://simrs.example/#x": "such as",
		"http://simrs.example": "https://", "http://203.0.113.7": "https://",
		"https://10.0.0.5": "webhook-allow", "https://[::1]:8080": "webhook-allow", "https://[::ffff:10.0.0.6]": "webhook-allow",
	} {
		faults := domain.FieldErrors(unplugged.Check(address))
		if want == "" && faults != nil || want != "" && (len(faults) != 1 || !strings.Contains(faults[0].Words, want)) {
			t.Errorf("%q: %v, want %q", address, faults, want)
		}
	}
}

func FuzzAddress(f *testing.F) {
	for _, seed := range []string{"https://simrs.example/x", "http://10.0.0.5:8080", "https://[fe80::1%25eth0]", "https://203.0.113.7"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, address string) {
		l := unplugged
		if err := l.Check(address); err != nil && !errors.Is(err, domain.Invalid) {
			t.Error(err)
		}
		l.Lookup = func(context.Context, string) ([]netip.Addr, error) { return []netip.Addr{netip.IPv6Loopback()}, nil }
		l.Source = func(netip.AddrPort) netip.Addr { return netip.Addr{} }
		l.Dial = func(_ context.Context, _ string, to netip.AddrPort) (net.Conn, error) {
			if a := to.Addr(); to != l.Allowed[0] && (a.IsPrivate() || !a.IsGlobalUnicast()) {
				t.Errorf("%s would be dialled", to)
			}
			return nil, io.EOF
		}
		l.Post(ctx, address, http.Header{}, nil)
	})
}
