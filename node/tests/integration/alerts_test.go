package integration_test

import (
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/alert"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The head gets one call about an urgent offer, and none about an ordinary one.
func TestAnUrgentOfferCausesOneCall(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnUrgentOfferCausesOneCall)
}

func testAnUrgentOfferCausesOneCall(t *testing.T) {
	var down atomic.Bool
	calls := make(chan map[string]string, 100)
	gateway := virtual.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var call map[string]string
		if down.Load() || json.NewDecoder(r.Body).Decode(&call) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		calls <- call
	}))
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Alerts = alert.Settings{Gateway: gateway, SignIn: "https://balai.test"}
		cfg.Tuning.Patience = time.Millisecond
	}, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	expect := func(to, text string) {
		t.Helper()
		c.WaitFor("a call", func() bool { return len(calls) > 0 })
		if got := <-calls; len(got) != 4 || got["to"] != to || got["text"] != text+". Masuk di https://balai.test" {
			t.Fatalf("want %q to %s, got %v", text, to, got)
		}
	}
	offer := func(name string, u domain.Urgency) {
		urgency := map[string]any{"urgency": u}
		mgl.WaitStage(srk.Offer(srk.Open(name, urgency).ID, "MGL", nil).ID, "offered")
	}
	offer("Ani Contoh", domain.NotUrgent)
	number := access.AlertAddress{Phone: "+6280000000001"}
	if mgl.Do("admin", http.MethodPut, "/me/alerts", number, nil) == nil {
		t.Fatal("a token without step-up redirects the alerts")
	}
	mgl.Must("head", http.MethodPut, "/me/alerts", number, nil)
	expect(number.Phone, trialCall)
	c.WaitFor("the delivery to be shown", func() bool {
		own, err := mgl.As("head").GetAlerts(t.Context())
		all := mgl.Checkup().Alerts
		return err == nil && !own.LastCall.IsZero() && own.LastMail.IsZero() && len(all) == 1 && all[0].Delivered.Equal(own.LastCall)
	})

	down.Store(true)
	offer("Kanari Contoh", domain.Within24h)
	c.WaitFor("the admin to be told", func() bool { return mgl.Checkup().Has("alert.unsent") })
	if report := mgl.Checkup().Report(domain.English, time.UTC); strings.Contains(report, "+628") {
		t.Errorf("the report names the number: %s", report)
	}
	down.Store(false)
	expect("+6280000000001", "Ada hal mendesak yang menunggu Anda di SERASI")
	c.WaitFor("the warning to go", func() bool { return !mgl.Checkup().Has("alert.unsent") })

	mgl.Stop()
	mgl.Start()
	// Two test messages take two rounds, so a second call to the head would come before the last.
	saveNumberOnPage(t, mgl, "+6280000000002", "6280000000002")
	expect("+6280000000002", trialCall)
	saveNumberOnPage(t, mgl, "112", "harus nomor Indonesia")
	saveNumberOnPage(t, mgl, "0800 0000 0003", "6280000000003")
	expect("+6280000000003", trialCall)
}

const trialCall = "Pesan uji: SERASI akan mengirim notifikasi ke sini"

func saveNumberOnPage(t *testing.T, b *nodetest.Balai, number, says string) {
	t.Helper()
	jar, _ := cookiejar.New(nil) // without options it cannot fail
	post := func(path string, form url.Values) string {
		answer, err := (&http.Client{Transport: virtual.Transport(t), Jar: jar}).PostForm(b.URL()+path, form)
		if err != nil {
			t.Fatal(err)
		}
		page, err := io.ReadAll(answer.Body)
		if err = errors.Join(err, answer.Body.Close()); err != nil {
			t.Fatal(err)
		}
		return string(page)
	}
	post("/masuk", url.Values{"login": {"admin"}, "password": {nodetest.Password}})
	post("/pantau/kabar", url.Values{"all": {"false"}}) // these nodes take a restart for an illness
	if page := post("/akun/kabar", url.Values{"phone": {number}}); !strings.Contains(page, says) {
		t.Fatalf("the page does not say %q: %s", says, page)
	}
}

// On the wall clock: the exporter of traces opens its own sockets.
func TestTracesThatDoNotArriveAreTold(t *testing.T) {
	long.Test(t)
	t.Parallel()
	collector := httptest.NewUnstartedServer(nil)
	collector.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	collector.StartTLS() // with a certificate that nobody trusts
	t.Cleanup(collector.Close)
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Traces, cfg.Tuning.Patience = collector.URL, time.Millisecond }, "SRK", "MGL")
	srk := c.Of("SRK")
	c.Of("MGL").WaitStage(srk.Offer(srk.Open("Ani Contoh", nil).ID, "MGL", nil).ID, "offered")
	c.WaitFor("the admin to be told", func() bool { return srk.Checkup().Has("traces.unsent") })
	c.Check()
}
