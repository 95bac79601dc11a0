package browser_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{
	{name: "request by number", as: "dpo", path: "/privasi/permohonan", says: "Cari kasusnya"},
	{name: "withdrawn consent", as: "worker", path: "/kasus/{withdrawn}/dasar", says: "Lanjutkan atas dasar lain"},
})

// openAndWithdraw opens the case of somebody who agrees to be served and then takes that back.
func openAndWithdraw(b *nodetest.Balai, name string) domain.Case {
	c := b.Open(name, map[string]string{"basis": "consent"})
	at := "/cases/" + string(c.ID) + "/consents"
	var consent struct{ ID string }
	given := map[string]string{"scope": "processing", "purpose": "layanan", "how": "written", "givenBy": "person"}
	b.Must("worker", http.MethodPost, at, given, &consent)
	b.Must("worker", http.MethodPost, at+"/"+consent.ID+"/withdraw", nil, nil)
	return c
}

// findByNumber goes from any page to the rights of the person of a case.
func (p *tab) findByNumber(number string) {
	p.click("Privasi")
	p.click("Catat permohonan")
	p.fill("number", strings.ToLower(number))
	p.submit()
}

func (p *tab) recordRequest(kind string) {
	p.pick("kind", kind)
	p.pick("from", "wali")
	p.fill("words", "disampaikan lewat surat")
	p.submit()
}

// Nobody types an address after signing in, and the officer never reads a name.
func TestTheDayOfTheDataProtectionOfficer(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	w := &world{c: c, srk: c.Of("SRK")}
	stays, leaves := openAndWithdraw(w.srk, "Wati Contoh"), w.srk.Open("Hilda Contoh", nil)
	w.srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	w.writeToHospital(stays.ID)
	dpo, worker := w.tabOf(t, pageRow{as: "dpo"}, "id"), w.tabOf(t, pageRow{as: "worker"}, "id")
	look := func(picture string, words ...string) {
		t.Helper()
		dpo.see(words...)
		dpo.lacks("Wati", "Hilda")
		dpo.shootBoth("ppdp-" + picture)
	}
	look("hari-ini", "Persetujuan layanan ditarik")
	worker.click("Putuskan")
	worker.click("Ringkasan")
	worker.see("Pertolongan darurat tetap diberikan")
	worker.shootBoth("ppdp-kasus")

	dpo.findByNumber("SRK-2001-7")
	look("nomor", "Ada yang perlu diperbaiki")
	dpo.findByNumber(leaves.Number)
	look("catat", leaves.Number, "H.")
	dpo.recordRequest(privacy.AskErase)
	look("menunggu", "Menunggu kasus ditutup")
	dpo.lacks("Simpan jawaban")

	dpo.findByNumber(stays.Number)
	dpo.recordRequest(privacy.AskCopy)
	dpo.fill("answer", "salinan diserahkan kepada wali")
	dpo.click("Simpan jawaban")
	look("salinan", "ada salinan yang dibuat")
	var status int
	dpo.must(`(f => fetch(f.action, {method: 'POST', body: new URLSearchParams(new FormData(f))}).then(r => r.status))
		(document.querySelector('main form[action$="/arsip"]'))`, &status)
	if status != http.StatusOK {
		t.Fatalf("the button of the copy answers %d", status)
	}
	dpo.click("Simpan jawaban")
	dpo.findByNumber(stays.Number)
	dpo.recordRequest(privacy.AskRestrict)
	dpo.click("Batasi sekarang")
	dpo.click("Privasi")
	look("daftar", "2 urusan", "sisa 71 jam", "Tetapkan dasar hukum lain")
	if n := strings.Count(dpo.text(), stays.Number+" W. C."); n != 1 {
		t.Errorf("a withdrawal, two requests and a notice of one person make %d matters", n)
	}

	dpo.click("Putuskan")
	look("dasar", stays.Number)
	dpo.pick("basis", string(domain.ByLegalDuty))
	dpo.fill("why", "penetapan pengadilan nomor 7")
	dpo.submit()
	dpo.click("Privasi")
	dpo.see("Surati pemegang data lain")
	worker.click("Hari ini")
	worker.lacks("Persetujuan layanan ditarik")
	worker.see("PM memohon datanya dihapus")
	w.srk.Close(leaves)

	dpo.click(leaves.Number)
	dpo.fill("letter", "7/2026")
	look("hapus", "Ajukan penghapusan")
	dpo.submit()
	dpo.proveAgain()
	head := w.tabOf(t, pageRow{as: "head"}, "id")
	head.leave(func() {
		head.hit(`document.querySelector('main a[href^="/privasi/hapus/"]')`, "the task of the second person")
	})
	head.see(leaves.Number)
	head.click("Konfirmasi dan hapus sekarang")
	head.proveAgain()
	dpo.click("Privasi")
	dpo.click("Periksa keutuhan jejak akses")
	look("selesai", "1 urusan", "dihapus")
}
