package telemetry_test

import (
	"crypto/x509"
	"log/slog"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"serasi/node/platform/telemetry"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestCheck(t *testing.T) {
	for endpoint, good := range map[string]bool{
		"": true, "https://collector.balai.test:4317": true, "http://127.0.0.1:4317": true, "http://[::1]:4317": true, "http://localhost:4317": true,
		"http://collector.balai.test:4317": false, "https://collector.balai.test": false, "https://:4317": false, "collector:4317": false,
		"https://a:4317/v1/traces": false, "https://me@a:4317": false, "unix:///x:1": false, "\x00": false,
	} {
		if err := telemetry.Check(endpoint); (err == nil) != good {
			t.Errorf("%q: %v", endpoint, err)
		}
	}
}

// Without an endpoint there is no tracer, and no step of anybody's work fails.
func TestNobodyIsTold(t *testing.T) {
	none, err := telemetry.New(telemetry.Config{Log: slog.New(slog.DiscardHandler)})
	if none != nil || err != nil {
		t.Fatalf("a tracer without an endpoint: %v", err)
	}
	none.Step("00112233445566778899aabbccddeeff", telemetry.First)(nil)
	none.Close()
}

// A collector that takes nothing holds nobody up, and nothing of it is left.
func TestACollectorThatHangs(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = ln.Close() }()
	told, err := telemetry.New(telemetry.Config{Endpoint: "http://" + ln.Addr().String(), Balai: "SRK", Version: "1", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	for range 5000 { // more than may wait
		told.Step("00112233445566778899aabbccddeeff", "propose offer")(nil)
	}
	told.Step("no handoff", "offer")(nil)
	told.Close()
}

func TestTracesThatDoNotArriveAreToldOnce(t *testing.T) {
	collector := httptest.NewUnstartedServer(nil)
	collector.EnableHTTP2, collector.Config.ErrorLog = true, slog.NewLogLogger(slog.DiscardHandler, 0)
	collector.StartTLS()
	defer collector.Close()
	for cause, trusted := range map[string]bool{"does not trust": false, "does not answer as expected": true} {
		roots := x509.NewCertPool()
		if trusted {
			roots.AddCert(collector.Certificate())
		}
		var log strings.Builder
		told, err := telemetry.New(telemetry.Config{
			Endpoint: collector.URL, Roots: func() (*x509.CertPool, error) { return roots, nil },
			Log: slog.New(slog.NewTextHandler(&log, nil)),
		})
		if err != nil {
			t.Fatal(err)
		}
		told.Step("00112233445566778899aabbccddeeff", telemetry.First)(nil)
		told.Close()
		if !strings.Contains(told.Failure(), cause) || strings.Count(log.String(), "WARN") != 1 {
			t.Errorf("want %q, got %q; %s", cause, told.Failure(), &log)
		}
	}
}
