package staffapi_test

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// newWebhooks has a line that leads nowhere.
func (w *world) newWebhooks() *webhook.Service {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: w.accounts.trail}
	s, err := webhook.New(webhook.Config{
		Base: feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now}, Desk: w.newDistrict().Desk(), Callers: w.newApps().Callers,
		Notify: func(domain.Tx, access.Notice, ...domain.UserID) error { return nil },
		Line: webhook.Line{
			Lookup: func(context.Context, string) ([]netip.Addr, error) { return nil, io.EOF },
			Source: func(netip.AddrPort) netip.Addr { return netip.Addr{} },
			Dial:   func(context.Context, string, netip.AddrPort) (net.Conn, error) { return nil, io.EOF },
		},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

var _ = addFeature("webhooks", func(w *world) staffapi.Calls { return staffapi.WebhookCalls(w.newWebhooks()) }, everyWebhookCall)

func everyWebhookCall(w *world, do doer) {
	partner := do(w, "head", "POST", base+"/partners", `{"name":"RSUD Contoh","kind":"rumah sakit"}`, 201).Header().Get("Location")
	at := partner + "/webhook"
	do(w, "budi", "GET", at, "", 403)
	do(w, "head", "POST", at+"/secret", "", 404)
	do(w, "head", "PUT", at, `{"url":"https://10.0.0.5/serasi"}`, 422)
	var first, second, shown webhook.Webhook
	do(w, "head", "PUT", at, `{"url":"https://simrs.example/serasi"}`, 200).into(&first)
	do(w, "head", "POST", at+"/secret", "", 200).into(&second)
	do(w, "head", "GET", at, "", 200).into(&shown)
	if first.Secret == "" || second.Secret == "" || second.Secret == first.Secret || shown.Secret != "" {
		w.t.Errorf("the secrets are %q, %q and %q", first.Secret, second.Secret, shown.Secret)
	}

	var app partnerapp.App
	do(w, "head", "PUT", partner+"/app", `{"purpose":"rujukan","scopes":["changes"]}`, 200)
	do(w, "head", "POST", partner+"/app/tokens", `{}`, 201).into(&app)
	caller, err1 := w.newApps().Admit(app.Tokens[0].Secret)
	_, _, err2 := w.newDistrict().Desk().HandIn(w.t.Context(), caller.Agent, partnerintake.Delivery{ReferralText: partnerintake.ReferralText{Number: "1", Need: "tongkat"}})
	if err := errors.Join(err1, err2, w.cases.Rebuild(w.t.Context(), nil), w.newWebhooks().Look(w.t.Context())); err != nil {
		w.t.Fatal(err)
	}
	var log domain.Page[webhook.WebhookDelivery]
	do(w, "head", "GET", at+"/deliveries?state=waiting", "", 200).into(&log)
	do(w, "head", "POST", at+"/deliveries/"+log.Items[0].ID+"/again", "", 200)
	do(w, "head", "DELETE", at, "", 200)
}
