package browser_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"serasi/node/office/report"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

const peopleFile = "Nama;NIK;L/P;Tgl lahir;Tanggal masuk;Tahap;Keterangan\n" +
	"Gita Rekaan;3372045708900001;P;17-08-1990;02-01-2026;5;kamar 3\n" +
	"Hasan Rekaan;;L;1985;03-01-2026;5;-\n" +
	"#N/A;;salah;17-08-1990;03-01-2026;;\n" +
	"Ani Contoh;;P;;04-01-2026;5;\n"

const doubtfulFile = "Nama;Alamat Kos;Tgl Lahir;TTL;Permasalahan\n" +
	"Mawar Rekaan;Jl. Satu 1;17-08-1990;Solo, 18-08-1991;ODHA, perlu ARV\n" +
	"Melati Rekaan;Jl. Dua 2;23-04-1985;Klaten, 23-04-1986;kursi roda\n" +
	"Kenanga Rekaan;Jl. Tiga 3;30-01-2001;Sragen, 30-01-2000;pecandu\n"

// lists fills the world with imports at every point, and with a month that has
// figures.
func (w *world) lists() {
	checked := w.srk.Upload(peopleFile)
	done := w.srk.RunImport(w.srk.Upload("Nama;L/P;Tgl lahir;Tanggal masuk;Tahap\nJoko Rekaan;L;1960;02-01-2026;5\nKiki Rekaan;P;2012;02-01-2026;6\n"))
	w.srk.CountFrom("2025-01")
	w.ids["import"], w.ids["imported"] = string(checked.ID), string(done.ID)
	w.ids["asking"] = string(w.srk.Upload(doubtfulFile).ID)
	w.ids["last"] = string(report.MonthOf(time.Now().In(jakarta)).Add(-1))
}

// reportPages are the pages of reports, imports and archives.
var reportPages = []pageRow{
	{name: "reports", as: "head", path: "/laporan", says: "Laporan per bulan"},
	{name: "reports, before", as: "head", path: "/laporan?sampai=2020-01", says: "Laporan per bulan"},
	{name: "reports, forbidden", as: "worker", path: "/laporan", says: "Tidak diizinkan"},
	{name: "report, running", as: "head", path: "/laporan/{month}", says: "Bulan berjalan"},
	{name: "report", as: "head", path: "/laporan/2026-01", says: "PM akhir bulan"},
	{name: "report before SERASI", as: "head", path: "/laporan/2024-12", says: "Sebelum balai memakai SERASI"},
	{name: "report for outsiders", as: "head", path: "/laporan/2026-01?untuk=luar", says: "kurang dari 5"},
	{name: "report, no month", as: "head", path: "/laporan/2026-13", says: "Ada yang perlu diperbaiki"},
	{name: "report by age", as: "head", path: "/laporan/2026-01/rincian?menurut=age", says: "dewasa"},
	{name: "report by region", as: "head", path: "/laporan/2026-01/rincian?menurut=region", says: "belum diketahui"},
	{name: "report by sex for outsiders", as: "head", path: "/laporan/2026-01/rincian?menurut=sex&untuk=luar", says: "kurang dari 5"},
	{name: "report by nothing", as: "head", path: "/laporan/2026-01/rincian?menurut=x", says: "Tidak ditemukan"},
	{name: "for a register", as: "head", path: "/laporan/2026-01/register", says: "serasi-register/1"},
	{name: "behind a figure", as: "head", path: "/laporan/2026-01/daftar?angka=in", says: "Joko Rekaan"},
	{name: "behind a figure, nobody", as: "head", path: "/laporan/2025-01/daftar?angka=in", says: "Tidak ada kasus"},
	{name: "behind a figure, none", as: "head", path: "/laporan/2026-01/daftar?angka=budget", says: "Tidak ditemukan"},
	{name: "figures by hand", as: "head", path: "/laporan/2026-01/isian", says: "Realisasi anggaran"},
	{name: "figures by hand, wrong", as: "head", path: "/laporan/2026-01/isian", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("values.budget", "banyak"); p.submit() }},
	{name: "sign", as: "head", path: "/laporan/2026-01/tandatangan", says: "tidak berubah lagi"},
	{name: "sign, running", as: "head", path: "/laporan/{month}/tandatangan", says: "belum dapat ditandatangani"},
	{name: "report of a quarter", as: "head", path: "/laporan/2026-Q1", says: "Setiap orang dihitung sekali"},
	{name: "report, nothing to correct", as: "head", path: "/laporan/2025/ralat", says: "Tidak ada selisih"},
	{name: "reason of a closure", as: "worker", path: "/kasus/{case}/terminasi/ralat", says: "Ralat alasan penutupan"},
	{name: "mistaken registration", as: "head", path: "/kasus/{case}/salah-daftar", says: "tidak pernah didaftarkan"},
	{name: "own report", as: "worker", path: "/laporan/saya", says: "Kasus didampingi"},
	{name: "staff, none", as: "head", path: "/pegawai", says: "Belum ada pegawai"},
	{name: "staff, entered", as: "head", path: "/pegawai/baru", says: "Ibu Rekaan", do: func(p *tab) {
		p.fill("name", "Ibu Rekaan")
		p.fill("profession", "perawat")
		p.submit()
	}},
	{name: "one of the staff", as: "head", path: "/pegawai/P00001", says: "Masa kerja"},
	{name: "complaint, entered", as: "head", path: "/pengaduan/baru", says: "tercatat", do: func(p *tab) {
		p.fill("way", "langsung")
		p.fill("topic", "layanan")
		p.fill("words", "Menunggu lama.")
		p.submit()
	}},
	{name: "complaints", as: "head", path: "/kotak?pintu=complaint", says: "Baca dan jawab"},
	{name: "complaint", as: "head", path: "/pengaduan/{complaint}", says: "atap bocor"},
	{name: "behind a figure, no cases", as: "head", path: "/laporan/{month}/daftar?angka=staff", says: "Ibu Rekaan"},
	{name: "imports", as: "head", path: "/impor", says: "daftar.csv"},
	{name: "imports, none", as: "head", at: "mgl", path: "/impor", says: "Belum ada impor"},
	{name: "imports, no file", as: "head", path: "/impor", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "imports, forbidden", as: "worker", path: "/impor", says: "Tidak diizinkan"},
	{name: "columns", as: "head", path: "/impor/{import}/kolom", says: "Tgl lahir"},
	{name: "columns, questions", as: "head", path: "/impor/{asking}/kolom", says: "Jl. Satu 1 · Jl. Dua 2 · Jl. Tiga 3"},
	{name: "columns, wrong", as: "head", path: "/impor/{import}/kolom", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("targets.1", "name"); p.submit() }},
	{name: "import, checked", as: "head", path: "/impor/{import}", says: "Mungkin sudah terdaftar"},
	{name: "import, done", as: "head", path: "/impor/{imported}", says: "Urungkan impor ini"},
	{name: "rows, bad", as: "head", path: "/impor/{import}/baris?keadaan=bad", says: "C4"},
	{name: "rows, doubles", as: "head", path: "/impor/{import}/baris?keadaan=double", says: "Lihat kasus yang mungkin sama"},
	{name: "rows, opened", as: "head", path: "/impor/{imported}/baris?keadaan=opened", says: "SRK-"},
	{name: "rows, none", as: "head", path: "/impor/{import}/baris?keadaan=kept", says: "Tidak ada baris"},
	{name: "archive", as: "head", path: "/kasus/{case}/arsip", says: "Salinan untuk penerima manfaat"},
}

func TestTheMonthIsSigned(t *testing.T) {
	long.Test(t)
	inTwoWays(t, "without", false, theMonthIsSigned)
}

// theMonthIsSigned is the day on which a head of a balai reports: figures by
// hand, the list behind one, the signature, and a correction that comes later.
func theMonthIsSigned(t *testing.T, script bool) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.RunImport(srk.Upload(peopleFile))
	srk.CountFrom("2026-01")
	head := open(t, srk)
	if !script {
		head = head.withoutScript()
	}
	head.signIn("head")
	head.visit("/laporan?sampai=2026-02")
	head.click("Januari 2026")
	head.see("+ 3", "− 0", "= 3", "belum diisi")
	head.click("Isi angka")
	head.fill("values.budget", "83,5")
	head.submit()
	head.see("Isian laporan tersimpan")
	head.click("Semua angka untuk dicetak")
	head.see("83,5 %", "diisi manual")
	head.click("3 PM masuk")
	head.see("Gita Rekaan", "Hasan Rekaan", "3 kasus")
	head.visit("/laporan/2026-01")
	head.click("Tanda tangani")
	head.submit()
	head.proveAgain()
	head.see("Ditandatangani oleh", "Ditandatangani")
	srk.RunImport(srk.Upload("Nama;L/P;Tanggal masuk;Tahap\nLina Rekaan;P;05-01-2026;5\n"))
	head.visit("/laporan/2026-01")
	head.see("ralat", "Ralat sejak ditandatangani", "= 3")
	head.click("Periksa selisih")
	head.see("Lina Rekaan", "Dicatat setelah laporan ditandatangani", "Periksa sebelum menandatangani")
	head.fill("reason", "Satu PM susulan")
	head.submit()
	head.see("Ralat sudah ditandatangani")
	head.visit("/laporan/2026-01")
	head.see("Satu PM susulan", "= 4")
	head.click("Versi 1")
	head.see("= 3")
	head.quiet()
}

func TestImportAndUndoInTheBrowser(t *testing.T) {
	long.Test(t)
	inTwoWays(t, "without", true, importInTheBrowser)
}

// importInTheBrowser uploads a table, looks at what is wrong with it, opens its
// cases and takes back those that nobody has touched.
func importInTheBrowser(t *testing.T, script bool) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.Open("Ani Contoh", nil)
	file := filepath.Join(t.TempDir(), "daftar.csv")
	if err := os.WriteFile(file, []byte(peopleFile), 0o600); err != nil {
		t.Fatal(err)
	}
	head := open(t, srk)
	if !script {
		head = head.withoutScript()
	}
	head.signIn("head")
	head.visit("/impor")
	head.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
	head.submit()
	head.see("daftar.csv: 4 baris", "lahir 17 Agustus 1990, perempuan", "Gita Rekaan")
	head.submit()
	head.see("2 baris dapat dimasukkan", "Perlu dilihat", "Perlu diperbaiki", "Mungkin sudah terdaftar")

	id := head.part(2)
	head.visit("/impor/" + id + "/baris?keadaan=bad")
	head.see("C4: bukan L atau P")
	head.visit("/impor/" + id)
	head.click("Buka 2 kasus")
	head.proveAgain()
	head.see("Berkas ini menambahkan 2 baris ke SERASI")
	cases := srk.Cases()
	if len(cases) != 3 {
		t.Fatalf("%d cases", len(cases))
	}
	head.visit("/impor/" + id)
	head.click("Urungkan impor ini")
	head.proveAgain()
	c.WaitFor("the cases to be gone", func() bool { return len(srk.Cases()) == 1 })
	head.visit("/impor/" + id)
	head.see("Dibatalkan")
	head.quiet()
}
