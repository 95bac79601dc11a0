package browser_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

const safetySection = "/susun-formulir/F2/bagian/keselamatan"

var _ = addRows([]pageRow{
	{name: "form editor", as: "head", path: "/susun-formulir", says: "Asesmen cepat"},
	{name: "form editor, new form", as: "head", path: "/susun-formulir/baru", says: "Judul formulir"},
	{name: "form editor, form", as: "head", path: "/susun-formulir/F3", says: "Atur skor"},
	{name: "form editor, new section", as: "head", path: "/susun-formulir/F2/bagian", says: "Judul bagian"},
	{name: "form editor, section", as: "head", path: safetySection, says: "Menandakan risiko tinggi"},
	{name: "form editor, new questions", as: "head", path: safetySection + "/pertanyaan", says: "Word atau Excel"},
	{name: "form editor, question", as: "head", path: safetySection + "/pertanyaan/bunuh_diri", says: "Teks pilihan"},
	{name: "form editor, preview", as: "head", path: safetySection + "/coba", says: "Ada tanda kekerasan?"},
	{name: "form editor, score", as: "head", path: "/susun-formulir/F3/skor/fungsi", says: "Arti skor"},
	{name: "blank form", as: "worker", path: "/formulir-kosong/F2", says: "Nama atau nomor kasus"},
	{name: "merger, none", as: "head", path: "/penggabungan", says: "Tidak ada penggabungan"},
})

func (p *tab) openFormEditor() {
	p.t.Helper()
	p.visit("/")
	p.clicks = 0
	p.followLink(`a[href="/pengaturan"]`)
	p.followLink(`main a[href="/susun-formulir"]`)
}

func TestASupervisorEditsForms(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "TMG", "KPG")
	tmg := c.Of("TMG")
	p := open(t, tmg).withoutScript()
	p.signIn("supervisor")

	p.openFormEditor()
	p.click("Asesmen cepat")
	p.followLink(`main a[href$="/kesehatan/pertanyaan"]`)
	p.fill("questions", "Sumber <air>")
	p.fill("choices", "Sumur gali\nPipa")
	p.submit()
	p.see("Belum ada yang disimpan", "Sumber <air>", "Sumur gali · Pipa")
	p.submit()
	p.see("Sumber <air>", "Aturan risiko tinggi: tidak berubah")
	p.click("Terbitkan")
	p.see("Diterbitkan")
	p.wantClicks(9)
	wantNewQuestionCountedAndTransferred(t, c)

	var pasted strings.Builder
	pasted.WriteString("No\tPertanyaan\tYa\tTidak\r\n")
	for i := range 20 {
		fmt.Fprintf(&pasted, "%d.\tKeluhan ke-%d?\t☐\t☐\r\n", i+1, i+1)
	}
	p.openFormEditor()
	p.click("Buat formulir baru")
	p.fill("title", "Skrining")
	p.fill("questions", pasted.String())
	p.submit()
	p.see("Bagaimana nilai untuk “Keluhan ke-1?”", "Tanpa skor")
	p.pick("readings.points2", "first")
	p.submit()
	p.see("20 pertanyaan", "Jumlah nilai 0 sampai 20", "Ya = 1 · Tidak = 0")
	p.submit()
	p.followLink(`main a[href*="/skor/"]`)
	p.fill("bands", "Perlu dirujuk = 6\nBaik = 0")
	p.fill("threshold.0.kind", "medical")
	p.fill("threshold.0.least", "15")
	p.submit()
	p.see("“Skrining” mulai dihitung", "kini dapat menandakan risiko tinggi")
	p.click("Terbitkan")
	p.wantClicks(15)
	p.click("Coba formulir")
	var ticked int
	p.must(`[...document.querySelectorAll('main input[value^=ya_]')].map(e => e.checked = true).length`, &ticked)
	p.submit()
	p.see("20", "Perlu dirujuk", "medis")

	p.visit(safetySection + "/pertanyaan/ancaman")
	p.click("Hentikan pertanyaan ini")
	p.see("ubah syaratnya dahulu")
	p.fill("danger.yes", "")
	p.submit()
	p.click("Tinjau dan terbitkan")
	p.see("Risiko tinggi dapat terlewat")
	p.click("Minta kepala balai menerbitkan")
	var d formedit.FormDraft
	tmg.Must("supervisor", http.MethodGet, "/form-drafts/F2", nil, &d)
	if err := tmg.Do("supervisor", http.MethodPost, "/forms", d.Form, nil); err == nil || d.InUse != "F2/1@TMG" {
		t.Errorf("a supervisor weakened a danger rule: %s is in use, and JSON gives %v", d.InUse, err)
	}
	head := open(t, tmg)
	head.signIn("head")
	head.reads(c, "/", "Draf formulir menunggu")
	head.visit("/susun-formulir/F2")
	head.click("Terbitkan")
	head.see("Diterbitkan")
	wantPasteKeptUntilSeen(head)
}

// wantPasteKeptUntilSeen leaves a doubt open, goes back to the text, and changes a decision just before saving.
func wantPasteKeptUntilSeen(p *tab) {
	p.t.Helper()
	p.visit("/susun-formulir/F4/bagian")
	p.fill("title", "Rumah")
	p.fill("questions", "1. Status rumah\na. Milik\nb. Sewa\nEKONOMI\n2. Penghasilan")
	p.submit()
	p.submit()
	p.see("Baris “EKONOMI” termasuk apa?", "Belum ada yang disimpan")
	p.accessible()
	p.click("Ubah teksnya")
	p.see("Word atau Excel")
	p.submit()
	p.pick("readings.line4", "skip")
	p.submit()
	p.see("Tidak dimasukkan ke formulir", "Milik · Sewa")
	p.pick("readings.line4", "section")
	p.submit()
	p.see("Belum ada yang disimpan")
	p.submit()
	p.see("Tersimpan di draf", "Rumah", "EKONOMI")
}

func wantNewQuestionCountedAndTransferred(t *testing.T, c *nodetest.Cluster) {
	t.Helper()
	tmg, kpg := c.Of("TMG"), c.Of("KPG")
	var d formedit.FormDraft
	tmg.Must("supervisor", http.MethodGet, "/form-drafts/F2", nil, &d)
	section, _ := d.Form.Section("kesehatan")
	question := section.Fields[len(section.Fields)-1]
	answered, other := tmg.Open("Sulastri", nil), tmg.Open("Paimin", nil)
	worker := open(t, tmg)
	worker.signIn("worker")
	worker.visit("/kasus/" + string(answered.ID) + "/formulir/F2/kesehatan")
	worker.pick(question.Key, question.Options[0].Code)
	worker.submit()
	attribute := "answer.F2.kesehatan." + question.Key
	worker.reads(c, "/kasus?"+attribute+"="+question.Options[0].Code, answered.Number)
	worker.lacks(other.Number)

	h := tmg.Offer(answered.ID, "KPG", nil)
	kpg.WaitStage(h.ID, "offered")
	kpg.Act(h.ID, "accept", nil)
	kpg.WaitPacket(h.ID)
	at := "/cases/" + string(kpg.Handoff(h.ID).Case) + "/forms"
	var list forms.CaseForms
	var sheet forms.InstanceView
	kpg.Must("head", http.MethodGet, at, nil, &list)
	kpg.Must("head", http.MethodGet, at+"/"+string(list.Sheets[0].Sheet.ID), nil, &sheet)
	there, _ := sheet.Form.Sections[1].Field(question.Key)
	if got := sheet.Form.Read(there, sheet.Sections[1].Answer.Values, domain.Indonesian); got != "Sumur gali" {
		t.Errorf("the next balai reads %q", got)
	}
}
