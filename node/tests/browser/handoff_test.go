package browser_test

import (
	"net/http"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// handOn leaves a collective handoff, one that waits for the head, and a letter to
// a partner.
func (w *world) handOn(id string) {
	hanging := map[string]any{"to": "MGL", "reason": "uji", "wanted": "kursi roda", "basis": "vital interest", "basisWhy": "darurat"}
	offer := map[string]any{"kind": "transfer", "cases": []string{id}}
	for k, v := range hanging {
		offer[k] = v
	}
	var prepared, outside struct{ ID string }
	w.srk.Must("worker", http.MethodPost, "/prepared", map[string]any{"offer": offer, "ask": true}, &prepared)
	w.srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	letter := map[string]string{"partner": "M00001", "reason": "demam", "wanted": "rawat inap", "basis": "vital interest", "basisWhy": "darurat"}
	w.srk.Must("head", http.MethodPost, "/cases/"+id+"/outside", letter, &outside)
	made := w.srk.OfferGroup([]domain.CaseID{w.srk.Open("Gita Contoh", nil).ID, w.srk.Open("Hadi Contoh", nil).ID}, "MGL", nil)
	w.mgl.WaitStage(made[0].ID, "offered")
	w.mgl.Must("head", http.MethodPost, "/handoffs/"+string(made[0].ID)+"/accept", map[string]any{}, nil)
	w.srk.WaitStage(made[0].ID, "accepted")
	w.ids["accepted"] = string(made[0].ID)
	w.ids["prepared"], w.ids["outside"], w.ids["group"] = prepared.ID, outside.ID, made[0].Group
}

// Where need and consent are known, a social worker and the head hand a person over with
// five clicks in all, bed and signed letter included. The answer takes two and the arrival two,
// and then the person has a worker. Nobody types anything.
func TestHandoffInFewClicks(t *testing.T) {
	inTwoWays(t, "without script", true, handoffInFewClicks)
}

func handoffInFewClicks(t *testing.T, script bool) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	ani := srk.Open("Ani Contoh", map[string]any{"urgency": "24h", "need": "kursi roda"})
	at := "/cases/" + string(ani.ID)
	srk.Must("worker", http.MethodPost, at+"/consents", map[string]any{
		"scope": "sharing", "recipient": "MGL", "purpose": "rujukan", "how": "written", "givenBy": "person",
	}, nil)
	worker, from, to := open(t, srk), open(t, srk), open(t, mgl)
	if !script {
		worker, from, to = worker.withoutScript(), from.withoutScript(), to.withoutScript()
	}
	worker.signIn("worker")
	worker.visit("/kasus/" + string(ani.ID))
	worker.clicks = 0
	worker.click("Rujuk")
	worker.endsAbove(900, "main button.main")
	worker.pickTransfer("0")
	worker.submit()
	worker.see("Kepala balai yang akan memutuskan", "kursi roda")
	from.signIn("head")
	from.fromToday(2, worker.where(), from.submit)
	from.see("Ditandatangani")
	if clicks := worker.clicks + from.clicks; clicks != 6 {
		t.Errorf("handing over took %d clicks", clicks)
	}
	id := string(srk.Handoffs("out", "")[0].ID)
	mgl.WaitStage(domain.HandoffID(id), "offered")

	var letters domain.Page[letter.Card]
	srk.Must("head", http.MethodGet, "/letters?handoff="+id, nil, &letters)
	if len(letters.Items) != 1 || !letters.Items[0].State.Final() {
		t.Errorf("after the signature the letters are %+v", letters.Items)
	}
	from.visit("/")
	if from.says("surat") {
		t.Errorf("after the signature there is still something to do:\n%s", from.text())
	}

	to.signIn("head")
	to.fromToday(2, "/rujukan/"+id, func() {
		to.endsAbove(900, "main .step")
		to.click("Terima")
	})
	to.see("Rujukan diterima")
	srk.WaitStage(domain.HandoffID(id), "accepted")
	from.visit("/rujukan/" + id)
	from.see("Diterima", "Giliran Sentra Antasena")
	mgl.WaitStage(domain.HandoffID(id), "accepted")
	to.fromToday(2, "/rujukan/"+id+"/serah-terima", to.submit)
	srk.WaitStage(domain.HandoffID(id), "received")
	mgl.WaitStage(domain.HandoffID(id), "received")
	if here, err := mgl.Case(mgl.Handoff(domain.HandoffID(id)).Case); err != nil || here.Case.Lead != mgl.Worker() {
		t.Errorf("who looks after the person at MGL: %+v, %v", here.Case, err)
	}
	to.visit("/rujukan/" + id)
	to.click("Buka kasus")
	to.see("Ani Contoh")
	from.quiet()
	to.quiet()
}

// proveAgain types the password if the page asks for it, and is not counted:
// the page asks once in five minutes, whatever is done.
func (p *tab) proveAgain() {
	p.t.Helper()
	if p.where() != "/masuk/ulang" {
		return
	}
	p.fill("password", nodetest.Password)
	n := p.clicks
	p.submit()
	p.clicks = n
}

// endsAbove fails unless an element ends within so many pixels from the top of the page.
func (p *tab) endsAbove(pixels float64, selector string) {
	p.t.Helper()
	var end float64
	p.must("document.querySelector("+quote(selector)+").getBoundingClientRect().bottom + scrollY", &end)
	if end > pixels {
		p.t.Errorf("%s: %s ends at %.0f px, want at most %.0f", p.where(), selector, end, pixels)
	}
}

// fromToday follows the link of the first page to path and does a task, with so many clicks.
func (p *tab) fromToday(clicks int, path string, do func()) {
	p.t.Helper()
	p.visit("/")
	p.clicks = 1
	p.leave(func() { p.hit("document.querySelector("+quote(`main a[href^="`+path+`?tugas="]`)+")", path) })
	do()
	p.proveAgain()
	if p.where() != "/" {
		p.t.Errorf("%s: saving led to %s", path, p.where())
	}
	if p.clicks != clicks {
		p.t.Errorf("%s: %d clicks, not %d", path, p.clicks, clicks)
	}
}

// A social worker prepares a referral to a hospital as easily as one to a balai, and the
// head signs either with two clicks.
func TestAHospitalIsAsEasyAsABalai(t *testing.T) {
	long.Test(t)
	inTwoWays(t, "without script", true, hospitalAsEasyAsABalai)
}

func hospitalAsEasyAsABalai(t *testing.T, script bool) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk := c.Of("SRK")
	srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Moewardi", "kind": "rumah sakit"}, nil)
	worker, head := open(t, srk), open(t, srk)
	if !script {
		worker, head = worker.withoutScript(), head.withoutScript()
	}
	worker.signIn("worker")
	head.signIn("head")
	prepare := func(name string, steps func()) int {
		worker.visit("/kasus/" + string(srk.Open(name, map[string]any{"need": "kursi roda"}).ID))
		worker.clicks = 0
		worker.click("Rujuk")
		worker.fill("wanted", "pemeriksaan tulang")
		steps()
		worker.pick("givenBy", "person")
		worker.pick("how", "spoken")
		worker.click("Ajukan ke kepala")
		worker.see("Kepala balai yang akan memutuskan", "pemeriksaan tulang")
		return worker.clicks
	}
	balai := prepare("Ani Contoh", func() { worker.pickTransfer("0") })
	head.fromToday(2, worker.where(), head.submit)
	head.see("Ditandatangani")
	hospital := prepare("Siti Contoh", func() {
		worker.click("Rujuk ke mitra dengan surat")
	})
	if balai > 7 || hospital > balai { // the only balai and the only partner are chosen already
		t.Errorf("to a balai with %d clicks, to a hospital with %d", balai, hospital)
	}
	worker.see("RSUD Moewardi")
	head.fromToday(2, worker.where(), head.submit)
	head.see("Cetak dan serahkan")
	srk.EnterDecree()
	head.visit("/")
	head.see("Tidak ada yang menunggu")
	worker.visit("/")
	worker.see("cetak dan serahkan", "RSUD Moewardi")
	worker.click("Surat ke mitra sudah ditandatangani")
	worker.see("RSUD Moewardi", "pemeriksaan tulang")
	worker.quiet()
	head.quiet()
}

// What a worker prepares is signed by the head, or sent back with words.
func TestPreparedForTheHead(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "SRK", "MGL")
	srk := c.Of("SRK")
	ani := srk.Open("Ani Contoh", map[string]any{"need": "kursi roda"})
	worker, head := open(t, srk), open(t, srk)
	worker.signIn("worker")
	head.signIn("head")
	worker.visit("/kasus/" + string(ani.ID) + "/rujuk")
	worker.pick("to", "MGL")
	worker.pickTransfer("0")
	worker.fill("wanted", "kursi roda")
	worker.submit()
	worker.see("Belum ada persetujuan untuk balai itu") // who met the person is asked, and not the head
	worker.pick("givenBy", "person")
	worker.pick("how", "thumbprint")
	worker.submit()
	worker.see("Kepala balai yang akan memutuskan")
	head.visit("/direktori/keluar")
	head.click("Rujukan ke Sentra Antasena")
	head.fill("text", "tulis layanan yang sudah diberikan")
	head.click("Kembalikan")
	worker.visit("/direktori/keluar")
	worker.click("Rujukan ke Sentra Antasena")
	worker.see("Dikembalikan", "tulis layanan yang sudah diberikan")
	worker.click("Ubah")
	worker.press("Isian lain dalam surat")
	worker.fill("given", "makan dan tempat tidur")
	worker.submit()
	head.visit("/direktori/keluar")
	head.click("Rujukan ke Sentra Antasena")
	head.see("makan dan tempat tidur")
	head.submit()
	head.proveAgain()
	head.see("Ditandatangani")
	c.Of("MGL").WaitStage(domain.HandoffID(head.part(2)), "offered")
}

// A letter to a hospital is answered by the hospital, which has no account.
func TestLetterToAPartner(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "SRK")
	srk := c.Of("SRK")
	ani := srk.Open("Ani Contoh", nil)
	head, hospital := open(t, srk), open(t, srk).withoutScript()
	head.signIn("head")
	head.visit("/mitra/baru")
	head.fill("name", "RSUD Moewardi")
	head.fill("kind", "rumah sakit")
	head.submit()
	head.visit("/kasus/" + string(ani.ID) + "/rujuk/mitra")
	head.pick("partner", "M00001")
	head.fill("reason", "demam tinggi")
	head.fill("wanted", "rawat inap")
	head.press("Dasar hukum lain")
	head.fill("basis", "vital interest")
	head.fill("basisWhy", "darurat")
	head.submit()
	head.proveAgain()
	head.see("Surat dibuat", "tidak ada perjanjian kerja sama")
	at := head.address()
	var code string
	head.must(`[...document.querySelectorAll('main dt')].find(e => e.innerText.trim() === 'Kode balasan').nextElementSibling.innerText.trim()`, &code)

	hospital.visit("/balas")
	hospital.fill("code", code)
	hospital.submit()
	hospital.see("RSUD Moewardi")
	if hospital.says("Ani") || hospital.says("A. C.") || hospital.says("demam") {
		t.Errorf("the public page tells about the person:\n%s", hospital.text())
	}
	hospital.pick("answer", "diterima")
	hospital.fill("signed", "dr. jaga IGD")
	hospital.submit()
	hospital.see("Jawaban terkirim")

	head.visit(at)
	head.see("Dijawab", "dr. jaga IGD")
	head.submit()
	head.see("Selesai")
	head.quiet()
}

// What one balai says of itself stands in the list of another.
func TestDirectorySpreads(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "SRK", "MGL", "GWA", "BTR", "BKS")
	head := open(t, c.Of("MGL"))
	head.signIn("head")
	head.visit("/direktori/balai")
	head.fill("name", "Sentra Antasena")
	head.pick("clusters", "anak")
	head.fill("places.0.name", "Asrama Melati")
	head.fill("places.0.total", "10")
	head.fill("places.0.free", "3")
	head.submit()
	head.see("Tersimpan")
	worker := open(t, c.Of("SRK"))
	worker.signIn("worker")
	c.WaitFor("the other balai to hear of it", func() bool {
		worker.visit("/direktori?layanan=anak")
		return worker.says("3 dari 10 tempat kosong")
	})
	worker.visit("/direktori")
	worker.see("dari 34 balai")
	worker.endsAbove(1800, "footer")
}
