package httpserver

import (
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"serasi/node/tests/nodetest/zone"
)

func TestOnlyARecordForOurAccountAloneBindsTheName(t *testing.T) {
	t.Parallel()
	b := binding{"layanan.gowa.test", "https://ca.test/acct/7", []string{"ca.test"}}
	const here, above, ours = "layanan.gowa.test. CAA 0 ", "gowa.test. CAA 0 ", `issue "ca.test; accounturi=https://ca.test/acct/7"`
	z := zone.Start(t)
	for name, tt := range map[string]struct {
		records []string
		want    bool
	}{
		"as the node names it":       {[]string{b.record()}, true},
		"above the name":             {[]string{above + ours}, true},
		"with more that allows none": {[]string{here + `issue ";"`, here + `iodef "mailto:a@gowa.test"`, here + `ISSUE "CA.test;validationmethods=tls-alpn-01; accounturi=https://ca.test/acct/7"`}, true},
		"more than a packet holds":   {append(slices.Repeat([]string{here + `iodef "mailto:somebody@gowa.test"`}, 30), here+ours), true},
		"none":                       {nil, false},
		"any account":                {[]string{here + `issue "ca.test"`}, false},
		"another account":            {[]string{here + `issue "ca.test; accounturi=https://ca.test/acct/77"`}, false},
		"another authority too":      {[]string{here + ours, here + `issue "other.test"`}, false},
		"another authority first":    {[]string{here + `issue "other.test"`, here + ours}, false},
		"one that may ignore it":     {[]string{here + `issue "other.test; accounturi=https://ca.test/acct/7"`}, false},
		"hidden by a nearer one":     {[]string{above + ours, here + `iodef "mailto:a@gowa.test"`}, false},
		"in the zone of the carrier": {[]string{"layanan.gowa.test. CNAME srk.test.", "srk.test. CAA 0 " + ours}, false},
	} {
		z.Set(tt.records...)
		if got, err := b.holds(t.Context(), z.Addr); got != tt.want || err != nil {
			t.Errorf("%s: %v, %v", name, got, err)
		}
	}
	z.Broken.Store(true)
	if _, err := b.holds(t.Context(), z.Addr); err == nil {
		t.Error("a resolver that fails is taken for an answer")
	}
}

// recorded is a visitor who sends some bytes and hangs up.
type recorded struct {
	net.Conn
	sent, got *bytes.Buffer
}

func (r recorded) Read(b []byte) (int, error)      { return r.sent.Read(b) }
func (r recorded) Write(b []byte) (int, error)     { return r.got.Write(b) }
func (r recorded) SetReadDeadline(time.Time) error { return nil }

// Whatever a visitor sends goes on unchanged, and the relay says nothing to them.
func FuzzReadServerName(f *testing.F) {
	hello := recorded{sent: new(bytes.Buffer), got: new(bytes.Buffer)}
	tls.Client(hello, &tls.Config{ServerName: "Layanan.gowa.test"}).Handshake()
	f.Add(hello.got.Bytes())
	f.Add([]byte("GET / HTTP/1.1\r\n\r\n"))
	f.Fuzz(func(t *testing.T, sent []byte) {
		visitor := recorded{sent: bytes.NewBuffer(bytes.Clone(sent)), got: new(bytes.Buffer)}
		name, again := readServerName(visitor)
		if all, _ := io.ReadAll(again); !bytes.Equal(all, sent) || visitor.got.Len() > 0 {
			t.Errorf("%d bytes became %d, and %d went back", len(sent), len(all), visitor.got.Len())
		}
		if bytes.Equal(sent, hello.got.Bytes()) && name != "layanan.gowa.test" {
			t.Errorf("the name is %q", name)
		}
	})
}

// No record binds the name unless it has our account, and none of another issuer is passed over.
func FuzzCAA(f *testing.F) {
	b := binding{"a.test", "https://ca.test/1", []string{"ca.test"}}
	ours := &dns.CAA{Tag: "issue", Value: "ca.test; accounturi=" + b.account}
	for _, value := range []string{ours.Value, "ca.test", ";", "other.test; accounturi=" + b.account, ours.Value + "; accounturi=x"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		r := &dns.CAA{Tag: "issue", Value: value}
		alone, beside := b.isAllThatIssues([]*dns.CAA{r}), b.isAllThatIssues([]*dns.CAA{ours, r})
		nobody := strings.TrimSpace(strings.Split(value, ";")[0]) == ""
		if alone && !strings.Contains(value, b.account) || beside != (alone || nobody) {
			t.Errorf("%q binds alone: %v, beside ours: %v", value, alone, beside)
		}
	})
}
