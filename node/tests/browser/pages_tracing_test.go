package browser_test

import (
	"context"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
)

var tracingPages = []pageRow{
	{name: "tracing, unclassed", as: "worker", path: "/kasus/{bare}/telusur", says: "belum punya kategori"},
	{name: "tracing, not asked", as: "worker", path: "/kasus/{known}/telusur", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "tracing, asked", as: "worker", path: "/kasus/{found}/telusur", says: "Sudah ditanyakan ke 1 balai"},
	{name: "tracing, notice", as: "worker", path: "/kasus/{found}/telusur/pengumuman?jenis=found", says: "Dilihat semua balai"},
	{name: "tracing, joined", as: "worker", path: "/kasus/{found}/telusur/{joined}", says: "Rambut putih"},
	{name: "tracing, deciding", as: "worker", path: "/kasus/{known}/telusur/{deciding}", says: "Amankah bagi PM"},
	{name: "notices", as: "desk", path: "/telusur", says: "Terakhir terlihat di Jawa Barat"},
	{name: "notices, none", as: "desk", path: "/telusur?kelamin=L", says: "Tidak ada pengumuman"},
	{name: "tracing, budgets", as: "dpo", path: "/telusur/jatah", says: "Hitungan tertinggi"},
}

// trace has each balai ask for somebody whom the other knows, and post notices that pair.
func (w *world) trace() {
	ctx, srk, mgl := context.Background(), w.srk.As("worker"), w.mgl.As("worker")
	open := func(b *nodetest.Balai, name string) string {
		claims := []client.ClaimInput{{Kind: "name", Value: name}, {Kind: "born", Value: "1955"}, {Kind: "mother", Value: "Karsiyem"}}
		for i := range claims {
			claims[i].Standing = "stated"
		}
		return string(b.Open(name, client.IntakeInput{PPKS: []string{"08"}, Claims: claims}).ID)
	}
	must := func(_ any, err error) {
		if err != nil {
			w.c.T.Fatal(err)
		}
	}
	contact := func(c *client.Client, id string, ready func(client.TracingFile) bool) (contact string) {
		w.c.WaitFor("a contact", func() bool {
			f, _ := c.GetTracing(ctx, id)
			if len(f.Contacts) > 0 && (ready == nil || ready(f)) {
				contact = f.Contacts[0].ID
			}
			return contact != ""
		})
		return contact
	}
	found, sought, known, lost := open(w.srk, "Sutinah Contoh"), open(w.mgl, "Sutinah Contoh"), open(w.srk, "Wagirah Contoh"), open(w.mgl, "Wagirah Contoh")
	asking := client.TracingAsking{Basis: "vital interest", Phone: "0800 0000 0271"}
	must(srk.AskForPerson(ctx, found, asking))
	must(mgl.AskForPerson(ctx, lost, asking))
	notice := client.TracingPosting{Kind: "found", Sex: "P", Age: "60-74", Province: "33", Month: "2020-02", Phone: asking.Phone}
	must(srk.PostTracingNotice(ctx, found, notice))
	notice.Kind, notice.Province = "sought", "32"
	must(mgl.PostTracingNotice(ctx, sought, notice))
	agreement := client.TracingAgreement{Marks: "Rambut putih, tahi lalat di dagu", Place: "Terminal Bekasi", Phone: asking.Phone}
	must(mgl.AgreeToContact(ctx, sought, contact(mgl, sought, nil), agreement))
	agreement.Marks, agreement.Place = "Tahi lalat di dagu, berbahasa Jawa", "Pasar Legi"
	must(srk.AgreeToContact(ctx, found, contact(srk, found, nil), agreement))
	w.ids["found"], w.ids["known"], w.ids["deciding"] = found, known, contact(srk, known, nil)
	w.ids["joined"] = contact(srk, found, func(f client.TracingFile) bool {
		return f.Contacts[0].Theirs != nil && len(f.Notices[0].Pairs) > 0
	})
}
