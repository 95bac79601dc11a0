package integration_test

import (
	"bufio"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"serasi/node/api/partnerapi"
	"serasi/node/api/webhook"
	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/npm"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A hookReceiver checks signatures by the text of Standard Webhooks, and not by the library that made them.
type hookReceiver struct {
	URL    string
	mu     sync.Mutex
	secret string
	events []webhook.Event
}

func newHookReceiver(t *testing.T) *hookReceiver {
	r := &hookReceiver{}
	r.URL = virtual.Serve(t, http.HandlerFunc(func(_ http.ResponseWriter, req *http.Request) {
		body, err := io.ReadAll(req.Body)
		if err != nil { // the node was killed
			return
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(r.secret, "whsec_"))
		mac, id := hmac.New(sha256.New, key), req.Header.Get("webhook-id")
		fmt.Fprintf(mac, "%s.%s.%s", id, req.Header.Get("webhook-timestamp"), body)
		var e webhook.Event
		if req.Header.Get("webhook-signature") != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)) ||
			json.Unmarshal(body, &e) != nil || e.ID != id || strings.Contains(string(body), "Zq") {
			t.Errorf("a call with %v: %s", req.Header, body)
		}
		r.events = append(r.events, e)
	}))
	return r
}

func (r *hookReceiver) about(referral string) []webhook.Event {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.events), func(e webhook.Event) bool { return e.Subject != referral })
}

func referAs(t *testing.T, p nodetest.Program, number string) string {
	return asProgram[partnerapi.Referral](t, p, 201, "POST", "/referrals", `{"number":"`+number+`","name":"Zqwagiman`+number+`","need":"Zqperlu"}`).ID
}

func TestAWebhookOutlivesAPowerCut(t *testing.T) { virtual.Test(t, testAWebhookOutlivesAPowerCut) }

func testAWebhookOutlivesAPowerCut(t *testing.T) {
	r, beside, ctx := newHookReceiver(t), newHookReceiver(t), t.Context()
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.WebhookAllow = strings.TrimPrefix(r.URL, "http://") }, "SRK")
	b := c.Of("SRK")
	p := b.Connect("RSUD Contoh", partnerapp.Referrals, partnerapp.Changes)
	refused(t, errOf(b.As("head").SetWebhook(ctx, p.Partner, client.WebhookAddress{Url: beside.URL})), http.StatusUnprocessableEntity, "")
	secret := okOf[client.Webhook](t)(b.As("head").SetWebhook(ctx, p.Partner, client.WebhookAddress{Url: r.URL})).Secret
	r.mu.Lock()
	r.secret = secret
	r.mu.Unlock()

	silent, told := referAs(t, p, "1"), referAs(t, p, "2")
	allSent := func() bool { return okOf[client.Webhook](t)(b.As("head").GetWebhook(ctx, p.Partner)).Waiting == 0 }
	c.WaitFor("two calls", func() bool { return len(r.about(silent))+len(r.about(told)) == 2 && allSent() })
	cursor := asProgram[webhook.Events](t, p, 200, "GET", "/events", "").Next

	t.Log("it dies before the call, and then between the call and its note of it")
	traps := []*nodetest.Trap{c.CrashAt("webhook.due", []int{1}, nil, b), c.CrashAt("webhook.posted", []int{1}, func(b *nodetest.Balai) bool { return len(r.about(told)) > 1 }, b)}
	okOf[client.InboundReferral](t)(b.As("worker").DecideInbound(ctx, silent, client.ReferralDecision{Accept: true}))
	b.As("worker").DecideInbound(ctx, told, client.ReferralDecision{Accept: true, Agrees: "person"}) // its answer may die with the node
	for _, trap := range traps {
		c.WaitFor("a death at "+trap.Point, func() bool { return trap.Sprung() && !b.Alive() })
		c.Revive()
	}
	c.WaitFor("the event", allSent)
	p.URL = b.PublicURL()
	feed, calls := asProgram[webhook.Events](t, p, 200, "GET", "/events?after="+cursor, "").Items, r.about(told)[1:]
	if len(feed) != 1 || feed[0].Data.State != "accepted" || len(calls) < 2 || slices.ContainsFunc(calls, func(e webhook.Event) bool { return e != feed[0] }) {
		t.Errorf("the feed has %+v, and the calls were %+v", feed, calls)
	}

	t.Log("what changes in the case alone is noticed too")
	b.Close(okOf[caseload.Overview](t)(b.Case(domain.CaseID(okOf[client.InboundReferral](t)(b.As("worker").GetInbound(ctx, told)).Case))).Case)
	c.WaitFor("the news of the end", func() bool {
		return slices.ContainsFunc(r.about(told), func(e webhook.Event) bool { return e.Data.State == "left" })
	})
	if len(r.about(silent)) != 1 || len(b.LeaksInFolder(secret)) > 0 {
		t.Errorf("without consent it heard %+v; or the secret lies open", r.about(silent))
	}
	c.Check()
}

// The receiver is the one of the guide.
// On the wall clock: the receiver is another program.
func TestOthersLibrariesReceiveAWebhook(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	folder, ctx := npm.Install(t, "standardwebhooks@1.4.2", "cloudevents@10.0.0"), t.Context()
	write := func(name string, content []byte) {
		if err := os.WriteFile(filepath.Join(folder.Dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	guide := okOf[[]byte](t)(os.ReadFile("../../../deploy/guide/integration/partner-apis.md"))
	write("receiver.mjs", regexp.MustCompile("(?ms)^```js\n(// receiver.mjs.*?)^```$").FindSubmatch(guide)[1])
	write("secret.txt", []byte("whsec_"+base64.StdEncoding.EncodeToString([]byte("the secret of somebody else"))))
	receiver := folder.Command("node", "receiver.mjs")
	receiver.Env, receiver.Stderr = append(receiver.Env, "PORT=0"), t.Output()
	printed := bufio.NewScanner(okOf[io.ReadCloser](t)(receiver.StdoutPipe()))
	if err := receiver.Start(); err != nil || !printed.Scan() {
		t.Fatal("the receiver does not start: ", err)
	}
	t.Cleanup(func() { receiver.Wait() })
	addr := "127.0.0.1:" + strings.TrimPrefix(printed.Text(), "port ")

	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.WebhookAllow = addr }, "SRK")
	b := c.Of("SRK")
	p, head := b.Connect("RSUD Contoh", partnerapp.Referrals, partnerapp.Changes), b.As("head")
	secret := okOf[client.Webhook](t)(head.SetWebhook(ctx, p.Partner, client.WebhookAddress{Url: "http://" + addr})).Secret
	lastAnswer := func(events, status int) {
		t.Helper()
		c.WaitFor(fmt.Sprint("the answer ", status), func() bool {
			log := okOf[client.Page[client.WebhookDelivery]](t)(head.ListWebhookDeliveries(ctx, p.Partner, client.ListWebhookDeliveriesQuery{})).Items
			return len(log) == events && len(log[0].Tries) > 0 && log[0].Tries[0].Status == status
		})
	}
	id := referAs(t, p, "1")
	lastAnswer(1, http.StatusBadRequest)
	write("secret.txt", []byte(secret))
	lastAnswer(1, http.StatusNoContent)
	okOf[client.Webhook](t)(head.RenewWebhookSecret(ctx, p.Partner)) // the receiver still has the one before
	okOf[client.InboundReferral](t)(b.As("worker").DecideInbound(ctx, id, client.ReferralDecision{Accept: true, Agrees: "person"}))
	lastAnswer(2, http.StatusNoContent)
	for _, e := range asProgram[webhook.Events](t, p, 200, "GET", "/events", "").Items {
		if want := strings.Join([]string{e.ID, e.Type, id}, " "); !printed.Scan() || printed.Text() != want {
			t.Errorf("the receiver printed %q, want %q", printed.Text(), want)
		}
	}
	c.Check()
}
