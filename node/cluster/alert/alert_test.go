package alert_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/alert"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

// A balai has one person, and one way to reach them.
type balai struct {
	servers
	t          *testing.T
	cfg        alert.Config
	sender     *alert.Sender
	person     access.AlertRecipient
	marks      []string
	emergency  bool
	failing    []domain.UserID
	delivered  map[domain.UserID]time.Time
	colleagues []access.AlertRecipient
	roots      *x509.CertPool
	now        time.Time
	disk       error
	secretFile string
	log        strings.Builder
}

func newBalai(t *testing.T, way string) *balai {
	b := &balai{t: t, now: time.Now(), secretFile: filepath.Join(t.TempDir(), "secret")}
	b.person.Actor.User, b.person.Address = "u1", access.AlertAddress{Mail: "sari@balai.test", Phone: "+6280000000001"}
	b.writeSecret(secret + "\n")
	gateway := httptest.NewTLSServer(&b.servers)
	t.Cleanup(gateway.Close)
	relay := b.startRelay(t, &tls.Config{Certificates: gateway.TLS.Certificates}, way == "smtps")
	b.cfg = alert.Config{
		Settings: map[string]alert.Settings{
			"local":   {Relay: "smtp://" + relay, From: "s@balai.test"},
			"smtp":    {Relay: "smtp://serasi@" + relay, From: "s@balai.test", PasswordFile: b.secretFile},
			"smtps":   {Relay: "smtps://serasi@" + relay, From: "s@balai.test", PasswordFile: b.secretFile},
			"gateway": {Gateway: gateway.URL, TokenFile: b.secretFile},
		}[way],
		Store: &domaintest.Store{Fail: func() error { return b.disk }},
		Recipients: func() ([]access.AlertRecipient, error) {
			return append([]access.AlertRecipient{b.person}, b.colleagues...), nil
		},
		UrgentMarks:      func(context.Context, domain.Actor) ([]string, error) { return slices.Clone(b.marks), nil },
		HasEmergency:     func(context.Context, domain.Actor) (bool, error) { return b.emergency, nil },
		RecordFailures:   func(_ access.AlertWays, users []domain.UserID) { b.failing = users },
		Clock:            func() time.Time { return b.now },
		Log:              slog.New(slog.NewTextHandler(&b.log, nil)),
		Roots:            func() (*x509.CertPool, error) { return b.roots, nil },
		RecordDeliveries: func(_ access.AlertWays, last map[domain.UserID]time.Time) { b.delivered = last },
	}
	b.cfg.SignIn = "https://serasi.balai.test"
	b.roots = x509.NewCertPool()
	b.roots.AddCert(gateway.Certificate())
	b.restart()
	return b
}

func (b *balai) writeSecret(text string) {
	if err := os.WriteFile(b.secretFile, []byte(text), 0o600); err != nil {
		b.t.Fatal(err)
	}
}

func (b *balai) restart() {
	all, err := alert.Senders(b.cfg)
	if err != nil || len(all) != 1 {
		b.t.Fatal(all, err)
	}
	b.sender = all[0]
}

// expect lets these things wait for many rounds, and wants one message with the words, or none for "".
func (b *balai) expect(words string, marks ...string) {
	b.t.Helper()
	b.marks = marks
	for range 10 {
		if err := b.sender.Round(b.t.Context()); !errors.Is(err, b.disk) {
			b.t.Fatal(err)
		}
	}
	if got := b.drain(); len(got) != min(1, len(words)) || !strings.Contains(strings.Join(got, ""), words) {
		b.t.Fatalf("want %q, got %q; %s", words, got, b.sender.Failure())
	}
}

const urgent = "Ada hal mendesak yang menunggu Anda di SERASI. Masuk di https://serasi.balai.test"

func TestEachThingIsToldOnce(t *testing.T) {
	for _, way := range []string{"local", "smtp", "smtps", "gateway"} {
		t.Run(way, func(t *testing.T) {
			b := newBalai(t, way)
			b.expect("Pesan uji")
			b.expect(urgent, "b", "a")
			b.restart()
			b.expect("", "a", "b")
			b.expect("", "a")

			b.down.Store(true)
			b.expect("", "a", "c")
			b.restart()
			b.expect("", "a", "c")
			b.down.Store(false)
			b.expect(urgent, "a", "c")
			if cause := b.sender.Failure(); cause != "" {
				t.Errorf("after the line is back: %s", cause)
			}

			b.disk = errors.New("full")
			b.expect(urgent, "d")
			b.disk = nil
			b.expect("", "d")
			b.restart()
			b.expect("", "d")

			b.person.Language = domain.English
			b.person.Address = access.AlertAddress{Mail: "baru@balai.test", Phone: "+6280000000002"}
			b.expect("Something urgent waits", "d")
			b.person.Address = access.AlertAddress{}
			b.expect("", "e")
		})
	}
}

func TestAnEmergencyIsToldAgainWhileItWaits(t *testing.T) {
	b := newBalai(t, "gateway")
	b.emergency = true
	b.expect(urgent, "a")
	for _, minutes := range []time.Duration{15, 30, 60, 120, 240, 240} {
		b.now = b.now.Add((minutes - 1) * time.Minute)
		b.expect("", "a")
		b.restart()
		b.now = b.now.Add(time.Minute)
		b.expect("masih menunggu", "a")
	}
	b.now = b.now.Add(5 * time.Hour)
	b.down.Store(true)
	if b.expect("", "a"); !slices.Equal(b.failing, []domain.UserID{"u1"}) {
		t.Errorf("the calls to %v fail", b.failing)
	}
	b.down.Store(false)
	if b.expect("masih menunggu", "a"); len(b.failing) > 0 {
		t.Errorf("the calls to %v still fail", b.failing)
	}
	b.emergency, b.now = false, b.now.Add(5*time.Hour)
	b.expect("", "a")
}

func TestWhatWasDoneMeanwhileIsNotTold(t *testing.T) {
	b := newBalai(t, "local")
	b.expect("To: <sari@balai.test>")
	b.down.Store(true)
	b.expect("", "a")
	b.down.Store(false)
	if b.expect(""); b.sender.Failure() == "" {
		t.Error("the admin does not learn that a message never left")
	}
	b.now = b.now.Add(73 * time.Hour)
	if b.expect(""); b.sender.Failure() != "" {
		t.Error("the failure stays for ever")
	}
}

func TestFailuresNameTheCauseAndNobody(t *testing.T) {
	distrust := func(b *balai) { b.roots = x509.NewCertPool() }
	for _, c := range []struct {
		way, cause string
		spoil      func(*balai)
	}{
		{"smtp", "550", func(b *balai) { b.refuses.Store(true) }},
		{"smtp", "535", func(b *balai) { b.writeSecret("rahasia-lama") }},
		{"smtp", "no encryption", func(b *balai) { b.noTLS.Store(true) }},
		{"smtp", "certificate", distrust},
		{"smtp", "neither", func(b *balai) { b.mechanisms.Store("XOAUTH2") }},
		{"smtps", "secret", func(b *balai) { b.writeSecret("") }},
		{"gateway", "secret", func(b *balai) { b.writeSecret("a\nb") }},
		{"gateway", "307", func(b *balai) { b.refuses.Store(true) }},
		{"gateway", "401", func(b *balai) { b.writeSecret("rahasia-lama") }},
		{"gateway", "cannot be reached", func(b *balai) { b.down.Store(true) }},
	} {
		b := newBalai(t, c.way)
		c.spoil(b)
		b.expect("", "a")
		cause := b.sender.Failure()
		if !strings.Contains(cause, c.cause) || domain.Indonesian.Words(cause) == cause {
			t.Errorf("%s: want %q in both languages, got %q", c.way, c.cause, cause)
		}
		for _, private := range []string{"sari", "+628", "rahasia", "PLAIN A", "127.0.0.1"} {
			if strings.Contains(cause+b.log.String(), private) {
				t.Errorf("%s, %s: %q is told", c.way, c.cause, private)
			}
		}
	}
}

// FieldErrors only reads text: nothing here is dialled.
func TestWrongSettings(t *testing.T) {
	const relay, from, site = "smtp://relay.test:25", "s@balai.test", "https://balai.test"
	for s, field := range map[alert.Settings]string{
		{From: from}: "mail-relay",
		{Relay: "relay.test:25", From: from, SignIn: site}:                  "mail-relay",
		{Relay: "smtp://relay.test:99999", From: from, SignIn: site}:        "mail-relay",
		{Relay: "smtp://u:rahasia@relay.test:25", From: from, SignIn: site}: "mail-relay",
		{Relay: "smtp://u@relay.test:25", From: from, SignIn: site}:         "mail-password-file",
		{Relay: relay, From: from + "\n", SignIn: site}:                     "mail-from",
		{Relay: relay, From: from}:                                          "sign-in-url",
		{Ready: "wablas"}:                                                   "call-format",
		{Ready: "fonnte", Gateway: site, SignIn: site}:                      "call-token-file",
		{Format: alert.Format{Fields: "to={to}"}}:                           "call-fields",
		{Format: alert.Format{Fields: "to={nomor}&text={text}"}}:            "call-fields",
		{Format: alert.Format{Body: "xml"}}:                                 "call-body",
		{Format: alert.Format{Header: "X-Key: rahasia"}}:                    "call-header",
		{TokenFile: "token"}:                                                "call-gateway",
		{Gateway: "http://gateway.test", SignIn: site}:                      "call-gateway",
		{Gateway: "https://gateway.test/?key=rahasia", SignIn: site}:        "call-gateway",
	} {
		if got := s.FieldErrors(); len(got) != 1 || got[0].Field != field || strings.Contains(got[0].Words, "rahasia") {
			t.Errorf("%+v: %v", s, got)
		}
	}
	if all, err := alert.Senders(alert.Config{}); len(all) > 0 || err != nil {
		t.Errorf("without settings: %v, %v", all, err)
	}
}

func TestARelayThatOffersOnlyLOGIN(t *testing.T) {
	b := newBalai(t, "smtp")
	b.mechanisms.Store("XOAUTH2 LOGIN")
	b.expect(urgent, "a")
}

func TestARefusedSecretIsTriedOnceAnHour(t *testing.T) {
	for _, way := range []string{"smtp", "gateway"} {
		b := newBalai(t, way)
		for _, user := range []domain.UserID{"u2", "u3", "u4"} {
			b.colleagues = append(b.colleagues, access.AlertRecipient{Actor: domain.Actor{User: user}, Address: b.person.Address})
		}
		b.writeSecret("rahasia-lama")
		for _, step := range []struct {
			minutes time.Duration
			tries   int32
		}{{0, 1}, {59, 1}, {1, 2}, {30, 2}} {
			b.now = b.now.Add(step.minutes * time.Minute)
			if b.expect("", "a"); b.signIns.Load() != step.tries || len(b.failing) != 4 || !b.sender.LastDelivery().IsZero() {
				t.Fatalf("%s: %d sign-ins, want %d; failing: %v", way, b.signIns.Load(), step.tries, b.failing)
			}
		}
		b.writeSecret(secret)
		if err := b.sender.Round(t.Context()); err != nil || len(b.drain()) != 4 || b.sender.Failure() != "" {
			t.Errorf("%s: the new secret is not used at once: %v, %s", way, err, b.sender.Failure())
		}
	}
}

func TestTheLastDeliveryOutlivesARestartAndAFailure(t *testing.T) {
	b := newBalai(t, "gateway")
	b.expect(urgent, "a")
	sent := b.now
	b.now = b.now.Add(time.Hour)
	b.down.Store(true)
	b.restart()
	if b.expect("", "a", "b"); !b.sender.LastDelivery().Equal(sent) || !b.delivered["u1"].Equal(sent) {
		t.Errorf("sent at %v, and it says %v and %v", sent, b.sender.LastDelivery(), b.delivered)
	}
}

func TestGatewaysOfOthers(t *testing.T) {
	own := alert.Format{Fields: "api_key={token}&phone={to}&body={text}", Header: "X-Key: {token}", Success: "data.code=0"}
	for name, c := range map[string]struct {
		ready        string
		format       alert.Format
		header, body string
		yes          string
		no           []string
	}{
		"fonnte": {
			ready: "fonnte", header: "Authorization: " + secret, body: "&target=6280000000001",
			yes: `{"detail":"success! message in queue","status":true}`,
			no:  []string{`{"reason":"token invalid","status":false}`, `<html>status=false`, ``, `{"detail":{"status":true}}`},
		},
		"by settings": {
			format: own, header: "X-Key: " + secret, body: `{"api_key":"` + secret + `","body":"` + urgent + `","phone":"+6280000000001"}`,
			yes: `{"data":{"code":0}}`, no: []string{`{"data":{"code":7}}`, `{"data":0}`},
		},
		"a text":  {format: alert.Format{Success: "Sent OK"}, header: "Content-Type: application/json", yes: "1: Sent OK", no: []string{"No credit", `{"success":false,"note":"not Sent OK"}`}},
		"no sign": {header: "Authorization: Bearer " + secret, yes: "", no: []string{`{"status":false}`, `{"ok":false}`, `{"status":"error"}`}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBalai(t, "gateway")
			var answer atomic.Value
			gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				if name, value, _ := strings.Cut(c.header, ": "); r.Header.Get(name) != value || !strings.Contains(string(body), c.body) {
					t.Errorf("the gateway got %v %s", r.Header, body)
				}
				if answer.Load() == c.yes {
					b.keep(body)
				}
				fmt.Fprint(w, answer.Load())
			}))
			defer gateway.Close()
			b.cfg.Gateway, b.cfg.Ready, b.cfg.Format = gateway.URL, c.ready, c.format
			for _, no := range c.no {
				answer.Store(no)
				b.restart()
				b.expect("", "a")
				if cause := b.sender.Failure(); !strings.Contains(cause, "did not take") || domain.Indonesian.Words(cause) == cause {
					t.Errorf("%q: the failure is %q", no, cause)
				}
			}
			answer.Store(c.yes)
			b.expect("mendesak", "a")
		})
	}
}

func TestAStopWaitsForTheAnswerOfAGateway(t *testing.T) {
	b := newBalai(t, "gateway")
	running, stop := context.WithCancel(t.Context())
	var calls atomic.Int32
	gateway := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		calls.Add(1)
		stop()
	}))
	defer gateway.Close()
	b.cfg.Gateway = gateway.URL
	b.restart()
	if err := b.sender.Round(running); err != nil {
		t.Fatal(err)
	}
	b.restart()
	if b.expect(""); calls.Load() != 1 {
		t.Errorf("the message came %d times", calls.Load())
	}
}

func TestASecretFromNotepadIsSentWithoutItsMark(t *testing.T) {
	path := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(path, []byte("\ufeffrahasia\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	secret, err := alert.ReadSecret(path)
	if err != nil {
		t.Fatal(err)
	}
	if secret != "rahasia" {
		t.Errorf("the secret is %q", secret)
	}
}
