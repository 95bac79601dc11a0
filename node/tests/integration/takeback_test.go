package integration_test

import (
	"fmt"
	"net/http"
	"net/url"
	"reflect"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestASecretCaseIsTakenBackDuringTheReview(t *testing.T) {
	virtual.Test(t, testASecretCaseIsTakenBackDuringTheReview)
}

func testASecretCaseIsTakenBackDuringTheReview(t *testing.T) {
	c, ctx := nodetest.Start(t, nil, "MGL", "SRK"), t.Context()
	w := waysIn{Balai: c.Of("SRK"), t: t}
	me, err := w.As("head").Me(ctx)
	w.ok(err)
	w.ok(errOf(w.As("head").CreateGrant(ctx, client.NewGrant{User: me.User, Group: "TPPO", Until: time.Now().AddDate(0, 1, 0), Why: "mendampingi korban"})))
	secret := w.Open("Ponirah", map[string]any{"secrecy": []string{"TPPO"}}).ID
	var consent, letter struct{ ID string }
	w.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Rumah Aman Contoh", "kind": "lks"}, nil)
	w.Must("worker", http.MethodPost, "/cases/"+string(secret)+"/consents", map[string]any{
		"scope": "sharing", "partner": "Rumah Aman Contoh", "purpose": "rujukan", "how": "written", "givenBy": "person",
	}, &consent)
	w.Must("head", http.MethodPost, "/cases/"+string(secret)+"/outside", map[string]any{"partner": "M00001", "reason": "uji", "wanted": "rawat inap"}, &letter)
	sought := string(w.Open("Tumini", map[string]any{"secrecy": []string{"TPPO"}}).ID)
	device, err := w.As("worker").AskDevice(ctx, sought, client.DeviceRequest{Device: "kruk", Measures: "90 cm"})
	w.ok(err)
	offer := w.Offer(secret, "MGL", nil).ID
	w.WaitStage(offer, "offered")
	saved := w.Backup()
	w.Stop()
	w.RestoreSuspended(saved)
	w.Start()

	head, worker := w.SignIn("head"), w.SignIn("worker")
	w.waitsForReview("reading it", errOf(worker.GetCase(ctx, string(secret))))
	h, err := head.ActOnHandoff(ctx, string(offer), "withdraw", client.Said{Reason: "rencana berubah"})
	w.ok(err)
	o, err := worker.RecallOutside(ctx, letter.ID, client.RecallOutsideInput{Text: "tidak jadi"})
	w.ok(err)
	withdrawn, err := worker.WithdrawConsent(ctx, string(secret), consent.ID)
	w.ok(err)
	w.waitsForReview("a yes to being looked for", worker.SetTracingWish(ctx, sought, client.TracingWish{}))
	w.ok(worker.SetTracingWish(ctx, sought, client.TracingWish{Unwilling: true}))
	w.ok(errOf(head.SwitchPublicPort(ctx, client.PortSwitchBody{})))
	w.waitsForReview("new measures", errOf(worker.ChangeDevice(ctx, device.ID, device.Version, client.DeviceChange{Measures: new("95 cm")})))
	device, err = worker.ChangeDevice(ctx, device.ID, device.Version, client.DeviceChange{Step: "batal", Note: new("tidak jadi")})
	w.ok(err)
	if !reflect.DeepEqual(device, client.Device{ID: device.ID}) {
		t.Errorf("the cancelled device tells %+v", device)
	}
	told := fmt.Sprintf("%+v %+v %+v", h, o, withdrawn)
	if h.Pending != "withdraw" || h.Summary != nil || h.To != "" || o.State != "recalled" || withdrawn.Withdrawn.IsZero() || strings.Contains(told, "Rumah Aman") {
		t.Errorf("the answers are %s", told)
	}
	w.PassReview()
	w.WaitStage(offer, "withdrawn")
	c.Check()
}

// The head ticks a consent on a page that names one balai, while the worker has chosen another.
func TestAStalePreparationRecordsNoConsent(t *testing.T) {
	virtual.Test(t, testAStalePreparationRecordsNoConsent)
}

func testAStalePreparationRecordsNoConsent(t *testing.T) {
	c, ctx := nodetest.Start(t, nil, "SRK", "MGL", "GWA"), t.Context()
	w := waysIn{Balai: c.Of("SRK"), t: t}
	id := string(w.Open("Wagiyem", nil).ID)
	offer := func(to string) client.PreparedBody {
		return client.PreparedBody{Ask: true, Offer: &client.PreparedOffer{Kind: "transfer", Cases: []string{id}, To: to, Reason: "uji", Wanted: "fisioterapi", Basis: "consent"}}
	}
	seen, err := w.As("worker").Prepare(ctx, offer("MGL"))
	w.ok(err)
	now, err := w.As("worker").ChangePrepared(ctx, seen.ID, seen.Version, offer("GWA"))
	w.ok(err)
	browser := newHomeBrowser(t)
	browser.send("POST", w.URL()+"/masuk", url.Values{"login": {"head"}, "password": {nodetest.Password}})
	sign := func(version uint64) (to []string) {
		browser.send("POST", w.URL()+"/rujukan/disiapkan/"+seen.ID, url.Values{
			"buat": {"kirim"}, "_versi": {fmt.Sprint(version)}, "givenBy": {"person"}, "how": {"written"},
		})
		list, err := w.As("worker").ListConsents(ctx, id)
		w.ok(err)
		for _, consent := range list.Items {
			to = append(to, consent.Recipient)
		}
		return to
	}
	if stale := sign(seen.Version); len(stale) > 0 {
		t.Errorf("a consent to %v was recorded, which nobody was asked for", stale)
	}
	if fresh := sign(now.Version); fmt.Sprint(fresh) != "[GWA]" {
		t.Errorf("the page as it stands records consents to %v", fresh)
	}
	c.Check()
}
