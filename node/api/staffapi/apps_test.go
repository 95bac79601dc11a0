package staffapi_test

import (
	"context"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

func (w *world) newApps() *partnerapp.Service {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: w.accounts.trail}
	s, err := partnerapp.New(partnerapp.Config{
		Base: feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now}, Desk: w.newDistrict().Desk(),
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

var _ = addFeature("apps", func(w *world) staffapi.Calls { return staffapi.AppCalls(w.newApps()) }, everyAppCall)

func everyAppCall(w *world, do doer) {
	at := do(w, "head", "POST", base+"/partners", `{"name":"Dinsos Contoh","kind":"dinsos"}`, 201).Header().Get("Location") + "/app"
	var app partnerapp.App
	do(w, "budi", "GET", at, "", 403)
	do(w, "head", "GET", at, "", 200)
	do(w, "head", "POST", at+"/tokens", `{}`, 409)
	do(w, "head", "PUT", at, `{"purpose":"rujukan","scopes":["everything"]}`, 422)
	do(w, "head", "PUT", at, `{"purpose":"rujukan","scopes":["referrals"]}`, 200)
	do(w, "head", "POST", at+"/tokens", `{"days":731}`, 422)
	do(w, "head", "POST", at+"/tokens", `{"through":"MGL/M00004"}`, 201)
	do(w, "head", "POST", at+"/tokens", `{}`, 201).into(&app)

	caller, err := w.newApps().Admit(app.Tokens[1].Secret)
	if err != nil {
		w.t.Fatal(err)
	}
	sent, _, err := w.newDistrict().Desk().HandIn(context.Background(), caller.Agent, partnerintake.Delivery{
		ReferralText: partnerintake.ReferralText{Number: "1", Need: "tongkat"},
		Documents:    []partnerintake.NewDocument{{Title: "Surat", Content: []byte("%PDF-1.4")}},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	if got := do(w, "budi", "GET", base+"/inbound/"+string(sent.ID)+"/documents/"+sent.Documents[0].Blob, "", 200).Body.String(); got != "%PDF-1.4" {
		w.t.Errorf("the document is %q", got)
	}

	do(w, "head", "DELETE", at+"/tokens/"+app.Tokens[0].ID, "", 200)
	do(w, "head", "DELETE", at+"/tokens/"+app.Tokens[0].ID, "", 404)
	do(w, "head", "DELETE", at+"/tokens", "", 200)
	do(w, "head", "PUT", base+"/open-data", `{"on":true}`, 204)
	do(w, "head", "GET", base+"/apps", "", 200)
}
