package browser_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"serasi/node/domain/staffing"
	"serasi/node/office/report/national"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var nationalPages = []pageRow{
	{name: "country, with hidden figures", as: "kemensos", path: "/nasional/2025-06", says: "tidak dapat dijumlahkan"},
	{name: "the country", as: "kemensos", path: "/nasional", says: "orang dalam layanan"},
	{name: "the country on paper", as: "head", path: "/nasional/2025-06?semua=1", says: "Keterangan kolom"},
	{name: "the country, no report", as: "head", path: "/nasional/2024-01", says: "belum ada laporan"},
	{name: "own month, not signed", as: "head", path: "/nasional/2026-01/ralat", says: "Belum ada yang dikirim"},
	{name: "tables of other balai", as: "head", path: "/nasional/2025-06/tabel", says: "Sudah dimasukkan"},
	{name: "tables of other balai, wrong", as: "head", path: "/nasional/2025-06/tabel?balai=efata", says: "Ada yang perlu diperbaiki", do: func(p *tab) {
		p.fill("figures.open", "banyak")
		p.submit()
		p.proveAgain()
	}},
}

// reportTheCountry enters two months of some balai, of which one does not add up.
func (w *world) reportTheCountry() {
	w.srk.Hire("kemensos", staffing.Ministry)
	for i, month := range []string{"2025-05", "2025-06"} {
		var tables []national.BalaiTable
		for j, name := range []string{"Kartini", "Satria", "Insyaf", "Wirajaya", "Meohai"} {
			n := 60 + 20*j + 9*i
			tables = append(tables, national.BalaiTable{Balai: name, Figures: map[string]int{
				"open": n, "in": 12 + 2*j, "out": 3 + 2*j, "close": n + 9 + j/4, "cluster.anak": n + 6, "cluster.rahasia": 3,
				"k1": n - 20, "k4": 4 * j, "beds": 80, "free": 7, "devices.queued": 6, "to.efata": 2 * j,
			}})
		}
		w.c.WaitFor("the tables to be taken", func() bool {
			return w.srk.Do("head", "POST", "/national/"+month+"/tables", map[string]any{"tables": tables}, nil) == nil
		})
	}
}

func TestAHeadReportsToTheCountry(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.RunImport(srk.Upload(peopleFile))
	srk.CountFrom("2026-01")
	p := open(t, srk).withoutScript()
	p.signIn("head")
	p.visit("/laporan/2026-01/tandatangan")
	p.submit()
	p.proveAgain()
	srk.RunImport(srk.Upload("Nama;L/P;Tanggal masuk;Tahap\nLina Rekaan;P;05-01-2026;5\n"))
	c.WaitFor("the month to leave", func() bool {
		own, err := srk.As("head").GetOwnMonth(t.Context(), "2026-01")
		return err == nil && own.Revision == 1
	})
	p.click("Angka yang dikirim balai ini")
	p.see("Catatan kasus kini berbeda")
	p.shootBoth("nasional-ralat")
	p.click("Kirim ralat")
	p.see("Ralat sudah ditandatangani", "Tidak ada yang perlu diralat")

	p.click("Angka nasional")
	p.click("Masukkan dari tabel")
	file := filepath.Join(t.TempDir(), "tabel.csv")
	upload := func(rows string) {
		if err := os.WriteFile(file, []byte("Balai;Awal;Masuk;Keluar;Akhir\n"+rows), 0o600); err != nil {
			t.Fatal(err)
		}
		p.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
		p.click("Masukkan tabelnya")
	}
	upload("Kartini;40;12;6;46\nEfata;30;lima;6;29\n")
	p.see("Baris 3 · Masuk: harus bilangan bulat")
	upload("Kartini;40;12;6;46\nEfata;30;5;6;92\n")
	p.see("angka Efata tidak cocok")
	p.click("Efata")
	for name, n := range map[string]string{"open": "30", "in": "5", "out": "6", "close": "29"} {
		p.fill("figures."+name, n)
	}
	p.shootBoth("nasional-tabel")
	p.click("Masukkan angkanya")
	p.see("Januari 2026: paling sedikit 75 orang dalam layanan", "3 dari 31 balai")
	p.visit("/nasional/2026-01/tabel")
	p.click("Tarik kembali")
	p.see("Tabelnya sudah ditarik")
	p.quiet()
}
