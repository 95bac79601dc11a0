package browser_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"serasi/node/tests/nodetest"
)

// From the knock on the door to the comprehensive assessment, in a browser, with
// and without script.
func TestFromTheDoorToTheAssessment(t *testing.T) {
	inTwoWays(t, "without script", true, fromTheDoor)
}

func fromTheDoor(t *testing.T, script bool) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	p := open(t, c.Of("SRK"))
	if !script {
		p = p.withoutScript()
	}
	p.signIn("worker")
	p.visit("/kasus")
	p.click("Daftarkan orang baru")
	p.fill("name", "Rahmat Contoh")
	p.fill("age", "9")
	p.click("Isi formulir lengkap")
	p.fill("age", "9-11")
	p.pick("urgency", "24h")
	p.fill("need", "kursi roda")
	p.click("Kedatangan dan rombongan")
	p.click("Tambah baris: Barang bawaan")
	p.fill("f1.ditemukan.bawaan.0.barang", "tas")
	p.click("Tambah baris: Barang bawaan")
	p.click("Hapus Barang bawaan 1")
	p.fill("f1.ditemukan.bawaan.0.barang", "cincin")
	p.leave(func() { p.do(chromedp.KeyEvent(kb.Enter)) }) // saves, and touches no row
	p.see("Sudah terdaftar", "SRK-")

	// The same person again: shown before anything is opened.
	p.click("Daftarkan orang lain")
	p.fill("name", "Rahmat Contoh")
	p.fill("age", "10")
	p.submit()
	p.see("Mungkin sudah terdaftar", "Tetap daftarkan sebagai orang baru")
	p.click("Buka")
	p.see("kursi roda", "Lakukan asesmen cepat")
	p.answersOnFirstScreen()
	p.visit(p.where() + "/formulir/F1")
	p.fillPart("Bila ditemukan telantar")
	if p.value("bawaan.0.barang") != "cincin" || p.says("Hapus Barang bawaan 2") {
		t.Errorf("the belongings are %q:\n%s", p.value("bawaan.0.barang"), p.text())
	}
	p.click("Ringkasan")

	// A stage is not left before its time.
	p.click("Perbaiki tahap")
	p.pick("stage", "2")
	p.submit()
	p.see("Kasus belum siap untuk tahap ini")

	p.click("Lakukan asesmen cepat")
	p.pick("ancaman", "no")
	p.pick("bunuh_diri", "tidak")
	p.pick("kekerasan", "unknown")
	p.submit()
	p.see("Kesehatan")
	p.pick("sadar", "sadar")
	p.click("Simpan saja") // the next part that lacks an answer opens
	p.pick("simpulan", "aman")
	p.pick("putusan", "layani")
	p.submit()
	p.see("Formulir sudah ditandatangani")
	p.atStage("Kesepakatan")

	p.next("Minta persetujuan untuk dilayani")
	p.pick("givenBy", "guardian")
	p.pick("how", "thumbprint")
	p.fill("witness", "TKSK")
	p.click("Simpan persetujuan")
	p.atStage("Asesmen")

	p.next("asesmen")
	p.see("Fisik dan kesehatan", "Anak") // by his age
	p.fillPart("Mental dan spiritual")
	p.fill("ibadah", "Rajin mengaji bersama nenek.")
	p.submit()
	p.visit("/kasus")
	p.see("Rahmat Contoh")
}
