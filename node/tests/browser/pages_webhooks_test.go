package browser_test

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"serasi/node/client"
	"serasi/node/referrals/partnerapp"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{
	{name: "webhook of a partner, new", as: "head", path: "/mitra/M00001/webhook", says: "Belum ada alamat"},
})

func TestTheHeadKeepsAWebhook(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	var status, calls atomic.Int64
	status.Store(http.StatusOK)
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(int(status.Load()))
		calls.Add(1)
	}))
	t.Cleanup(receiver.Close)
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.WebhookAllow = receiver.Listener.Addr().String() }, "SRK")
	b := c.Of("SRK")
	program := b.Connect("RSUD Contoh Jebres", partnerapp.Referrals, partnerapp.Changes)
	until := func(what string, yes func(client.Webhook) bool) {
		c.WaitFor(what, func() bool {
			hook, err := b.As("head").GetWebhook(t.Context(), program.Partner)
			return err == nil && yes(hook)
		})
	}
	p := open(t, b)
	p.signIn("head")
	p.visit("/mitra/" + program.Partner + "/aplikasi")
	p.click("Isi alamatnya")
	p.fill("url", "simrs")
	p.click("Simpan alamat")
	p.see("harus alamat seperti")
	p.shootBoth("webhook-new")
	p.fill("url", receiver.URL+"/serasi")
	p.click("Simpan alamat")
	p.see("whsec_", "hanya tampil sekali")
	p.shootBoth("webhook-secret")

	program.Call(http.MethodPost, "/partner/v1/referrals", "", `{"number":"1","need":"Tongkat"}`)
	until("the first call", func(w client.Webhook) bool { return !w.Delivered.IsZero() })
	p.click("Sudah saya salin")
	p.see("Berjalan baik")
	status.Store(http.StatusGone)
	p.click("Kirim ulang")
	until("the stop", func(w client.Webhook) bool { return w.Stopped != "" })
	program.Call(http.MethodPost, "/partner/v1/referrals", "", `{"number":"2","need":"Kruk"}`)
	until("two that wait", func(w client.Webhook) bool { return w.Waiting == 2 })

	p.visit("/")
	p.see("Notifikasi ke aplikasi mitra terhenti")
	p.shootBoth("webhook-today")
	p.visit("/")
	p.click("Notifikasi ke aplikasi mitra terhenti")
	p.see("alamat itu tidak dipakai lagi", "status 410", "Belum dicoba")
	p.shootBoth("webhook-stopped")
	p.faultless("id")
	status.Store(http.StatusOK)
	p.click("Kirim lagi ke alamat ini")
	until("both to arrive", func(w client.Webhook) bool { return w.Waiting == 0 && calls.Load() == 4 })
	p.visit("/mitra/" + program.Partner + "/webhook")
	p.shootBoth("webhook-well")
	p.click("Aplikasi RSUD Contoh Jebres")
	p.see("Berjalan baik")
	p.shootBoth("webhook-program")
	p.visit("/direktori/balai")
	p.shootBoth("profile-where")
	c.Check()
}
