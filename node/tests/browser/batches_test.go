package browser_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{{name: "batches", as: "worker", path: "/kasus/bersama", says: "Riwayat tindakan massal"}})

// act presses the button of an action below the case list.
func (p *tab) act(action string) {
	p.t.Helper()
	p.clicks++
	p.leave(func() { p.hit("document.querySelector("+quote("main button[name=aksi][value="+action+"]")+")", action) })
}

// awaitBatch loads the page of a batch until it has these words.
func (p *tab) awaitBatch(c *nodetest.Cluster, id, words string) {
	p.t.Helper()
	p.reads(c, "/bersama/"+id+"?diam=1", words)
}

func (p *tab) wantClicks(most int) {
	p.t.Helper()
	p.t.Logf("%d clicks", p.clicks)
	if p.clicks > most {
		p.t.Errorf("it took %d clicks, want at most %d", p.clicks, most)
	}
}

func openVillagers(b *nodetest.Balai, village string, n int) {
	for i := range n {
		b.Open("", map[string]any{"claims": []client.ClaimInput{
			{Kind: "name", Value: fmt.Sprintf("Warga %c%c", 'A'+i/26, 'a'+i%26), Standing: "stated"},
			{Kind: "address", Value: "Desa " + village, Standing: "stated"},
		}})
	}
}

func TestAidToFortyPeopleTakesTwelveClicks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "TMG")
	tmg := c.Of("TMG")
	openVillagers(tmg, "Karangmangu", 40)
	openVillagers(tmg, "Pucung", 2)
	p := open(t, tmg).withoutScript()
	p.signIn("worker")
	p.clicks = 0
	p.followLink(`nav a[href="/kasus"]`)
	p.search("Karangmangu")
	p.clicks++ // the search button
	p.followLink(`main a[href*="village="]`)
	p.lacks("Bawa ke lapangan")
	p.pick("semua", "1")
	p.see("Bawa ke lapangan")
	p.act("service")
	p.pick("service.component", "K6")
	p.pick("service.base", "komunitas")
	p.fill("service.activity", "Sembako")
	p.fill("service.item", "Beras <5 kg>")
	p.fill("service.value", "150.000")
	p.submit()
	p.see("40 dari 40 kasus siap", "Rp6.000.000")
	id := p.part(2)
	openVillagers(tmg, "Karangmangu", 1) // matches the filter, but was not in the preview
	p.submit()
	p.awaitBatch(c, id, "Daftar tanda terima")
	p.click("Daftar tanda terima")
	p.see("40. Warga Bn", "Beras <5 kg>", "Rp6.000.000")
	p.lacks("41.", "Pucung")
	p.wantClicks(12)

	p.visit("/bersama/" + id)
	p.click("Tandai salah input")
	p.awaitBatch(c, id, "Dibatalkan di 40 dari 40 kasus")
}

func (p *tab) followLink(selector string) {
	p.t.Helper()
	p.clicks++
	p.leave(func() { p.hit("document.querySelector("+quote(selector)+")", selector) })
}

func TestSixtyCasesAreSharedOutInEightClicks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "KPG")
	kpg := c.Of("KPG")
	openVillagers(kpg, "Oesao", 60)
	colleagues := []domain.UserID{kpg.Hire("ayu", domain.Worker), kpg.Hire("bayu", domain.Worker)}
	p := open(t, kpg).withoutScript()
	p.signIn("supervisor")
	p.visit("/")
	p.clicks = 0
	p.followLink(`main a[href="/kasus?worker=` + string(kpg.Worker()) + `"]`)
	p.pick("semua", "1")
	p.act("assign")
	for _, id := range colleagues {
		p.pick("workers", string(id))
	}
	p.submit()
	id := p.part(2)
	p.submit()
	p.awaitBatch(c, id, "60 dari 60 kasus tersimpan")
	p.wantClicks(8)
	cases := map[domain.UserID]int{}
	for _, card := range kpg.Cases() {
		cases[card.Lead]++
	}
	if cases[colleagues[0]] != 30 || cases[colleagues[1]] != 30 {
		t.Errorf("the workers have %v", cases)
	}
}

func TestEveryActionOnASelection(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "PLU")
	plu, now := c.Of("PLU"), time.Now().In(time.FixedZone("WIB", 7*3600)) // the zone in which tab.date types
	openVillagers(plu, "Tondo", 2)
	atRisk := string(plu.Open("Marsinah", nil).ID)
	plu.Must("worker", http.MethodPost, "/cases/"+atRisk+"/incident-reports", map[string]any{"event": "kekerasan", "account": "Dipukul"}, nil)
	plu.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
	var course struct{ ID string }
	plu.Must("head", http.MethodPost, "/courses", map[string]any{
		"name": "Menjahit", "trade": care.Trades[0], "from": domain.DayOf(now), "until": domain.DayOf(now).Plus(30), "places": 2,
	}, &course)
	p := open(t, plu)
	p.signIn("worker")
	begin := func(path, action string) {
		p.visit(path)
		p.pick("semua", "1")
		p.act(action)
	}
	save := func(saved string, preview ...string) string {
		p.see(preview...)
		id := p.part(2)
		p.submit()
		p.awaitBatch(c, id, "Selesai")
		p.see(saved + " dari 3 kasus tersimpan")
		return id
	}
	inspect := func(name string) {
		p.shootBoth("batch-" + name)
		p.faultless("id")
	}

	p.visit("/kasus?aksi=service") // its button shows although nobody is ticked
	p.act("service")
	p.see("sedikitnya satu kasus")
	begin("/kasus", "service")
	p.submit()
	p.see("Ada yang perlu diperbaiki")
	inspect("form")
	p.pick("service.component", "K7")
	p.pick("service.base", "keluarga")
	p.fill("service.activity", "Kursi roda")
	p.fill("service.value", "1.500.000")
	p.submit()
	p.click("Ubah")
	p.fill("service.amount", "1")
	p.submit()
	id := save("3", "Kursi roda", "Aksesibilitas", "Rp4.500.000")
	inspect("result")
	p.visit("/bersama/" + id + "/tanda-terima")
	inspect("receipts")

	begin("/kasus", "visit")
	sunday := now.AddDate(0, 0, 14-int(now.Weekday()))
	p.date("visit.due", sunday)
	p.submit()
	p.pick("tetap", sunday.Format(time.DateOnly))
	p.submit()
	save("3", "Kunjungan rumah")

	begin("/usulan/baru", "propose")
	p.fill("proposal.programme", "PKH")
	p.fill("proposal.partner", "M00001")
	p.fill("proposal.basis", "vital interest")
	p.fill("proposal.basisWhy", "gempa")
	p.submit()
	save("3", "Dinsos Contoh")

	p.visit("/kursus/" + course.ID)
	p.click("Pilih beberapa peserta")
	p.pick("semua", "1")
	p.act("enrol")
	p.submit()
	save("2", "Menjahit", "Tidak diikutkan")

	begin("/kasus", "close")
	p.pick("closure.reason", domain.EndedHere)
	p.pick("closure.outcome", care.Outcomes[0])
	p.fill("closure.destination", "Rumah")
	p.submit()
	inspect("preview")
	save("2", "Marsinah", "harus disetujui")

	begin("/rujukan/kolektif", "refer")
	p.click("Tulis surat rujukan")
	p.see("Marsinah", "Satu surat untuk beberapa orang")
	p.visit("/bersama")
	inspect("list")
}
