package node_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node"
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/nodetest"
)

// The head gets one call about an urgent offer, and none about an ordinary one.
func TestAnUrgentOfferCausesOneCall(t *testing.T) {
	t.Parallel()
	var down atomic.Bool
	calls := make(chan map[string]string, 100)
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var call map[string]string
		if down.Load() || json.NewDecoder(r.Body).Decode(&call) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		calls <- call
	}))
	t.Cleanup(gateway.Close)
	c := nodetest.Start(t, func(cfg *node.Config) {
		cfg.Alerts = node.Alerts{Gateway: gateway.URL, SignIn: "https://balai.test"}
		cfg.Tuning.AlertEvery, cfg.Tuning.Patience = 50*time.Millisecond, time.Millisecond
	}, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	expect := func(to, text string) {
		t.Helper()
		c.WaitFor("a call", func() bool { return len(calls) > 0 })
		if got := <-calls; len(got) != 4 || got["to"] != to || got["text"] != text+". Masuk di https://balai.test" {
			t.Fatalf("want %q to %s, got %v", text, to, got)
		}
	}
	giveNumber := func(login, number string) {
		t.Helper()
		mgl.Must(login, http.MethodPut, "/me/alerts", access.AlertAddress{Phone: number}, nil)
		expect(number, "Pesan uji: SERASI akan mengabari Anda di sini")
	}
	offer := func(name string, u casework.Urgency) {
		urgency := map[string]any{"urgency": u}
		mgl.WaitStage(srk.Offer(srk.Open(name, urgency).ID, "MGL", urgency).ID, "offered")
	}
	offer("Ani Contoh", casework.NotUrgent)
	giveNumber("head", "+6280000000001")

	down.Store(true)
	offer("Kanari Contoh", casework.Within24h)
	c.WaitFor("the admin to be told", func() bool { return mgl.Checkup().Has("alert.unsent") })
	if report := mgl.Checkup().Report(casework.English, time.UTC); strings.Contains(report, "+628") {
		t.Errorf("the report names the number: %s", report)
	}
	down.Store(false)
	expect("+6280000000001", "Ada hal mendesak yang menunggu Anda di SERASI")
	c.WaitFor("the warning to go", func() bool { return !mgl.Checkup().Has("alert.unsent") })

	mgl.Stop()
	mgl.Start()
	// Two test messages take two rounds, so a second call to the head would come before the last.
	giveNumber("admin", "+6280000000002")
	giveNumber("admin", "+6280000000003")
}
