package integration_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func startForMonitoring(t *testing.T) *bench {
	return &bench{t: t, b: nodetest.Start(t, nil, "SRK").Of("SRK")}
}

func (w *bench) newToken(login string, scopes ...string) (client.Issued, error) {
	in := client.CreateTokenInput{Login: login, Password: nodetest.Password, Label: "prometheus", Scopes: scopes}
	return w.b.As("").CreateToken(w.t.Context(), in)
}

func (w *bench) scrape(token string) int {
	status, _ := w.send(&person{}, virtual.Client(w.t), token, http.MethodGet, "/metrics", "", "")
	return status
}

func TestAMonitoringTokenOnlyReadsMetrics(t *testing.T) {
	virtual.Test(t, testAMonitoringTokenOnlyReadsMetrics)
}

func testAMonitoringTokenOnlyReadsMetrics(t *testing.T) {
	w := startForMonitoring(t)
	token := okOf[client.Issued](t)(w.newToken("admin", "metrics"))
	if status := w.scrape(""); status != http.StatusUnauthorized {
		t.Errorf("without a token, the node's own machine gets %d for the metrics", status)
	}
	if status := w.scrape(token.Token); status != http.StatusOK {
		t.Errorf("the monitoring token gets %d for the metrics", status)
	}
	refused := 0
	for _, call := range w.callEndpoints() {
		if call.public || call.path == "/metrics" {
			continue
		}
		status, text := w.knock(&person{plain: token.Token}, call, strings.Repeat("a", 32))
		if status != http.StatusForbidden {
			t.Errorf("%s %s answers the monitoring token with %d: %s", call.method, call.path, status, text)
		}
		refused++
	}
	if refused < 500 {
		t.Errorf("only %d calls were tried", refused)
	}
	if _, err := w.newToken("admin", "metrics", "node"); err == nil {
		t.Error("a token has metrics beside another scope")
	}
	if _, err := w.newToken("worker", "metrics"); err == nil {
		t.Error("a social worker has made a monitoring token")
	}
}

func TestDoctorAsksToReplaceAnAdminTokenThatScrapes(t *testing.T) {
	virtual.Test(t, testDoctorAsksToReplaceAnAdminTokenThatScrapes)
}

func testDoctorAsksToReplaceAnAdminTokenThatScrapes(t *testing.T) {
	w := startForMonitoring(t)
	wide := okOf[client.Issued](t)(w.newToken("admin", "node"))
	narrow := okOf[client.Issued](t)(w.newToken("admin", "metrics"))
	isNamed := func() bool { return w.b.Checkup().Has("token.wide") }
	scrapeOften := func(token string) {
		for range 10 {
			if status := w.scrape(token); status != http.StatusOK {
				t.Fatalf("a scrape gets %d", status)
			}
		}
	}

	scrapeOften(narrow.Token)
	w.scrape(wide.Token)
	if isNamed() {
		t.Error("one read, as for a support bundle, counts as monitoring")
	}
	scrapeOften(wide.Token)
	wait.For(t, "the finding", isNamed)
	w.b.SetClock(time.Minute) // a token's use is stored once a minute
	w.scrape(wide.Token)

	w.b.Stop()
	w.b.Start()
	wait.For(t, "the finding after a restart, without a scrape", isNamed)
	w.b.Must("admin", http.MethodDelete, "/tokens/"+wide.ID, nil, nil)
	wait.For(t, "the end of the finding", func() bool { return !isNamed() })
}
