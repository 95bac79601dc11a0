package browser_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var firstScreens = []struct{ width, height, people int64 }{{1280, 900, 14}, {360, 640, 4}}

const longTask = "Antar ke puskesmas untuk kontrol luka tekan"

// registerOfThirty has names of ordinary length and one long one. The first three people are at high risk.
func registerOfThirty() string {
	first := strings.Fields("Kartini Darmo Tutik Slamet Wahyuni Bambang")
	last := strings.Fields("Maryanto Wibowo Setiawan Sihombing Purwanto")
	var file strings.Builder
	file.WriteString("Nama;L/P;Tgl lahir;Tanggal masuk;Tahap;Kabupaten;Pekerja sosial;Risiko\n")
	admitted := time.Now().AddDate(0, -2, 0).Format(time.DateOnly)
	for i := range 30 {
		name, risk := first[i%6]+" "+last[i%5], ""
		if i < 3 {
			risk = "percobaan bunuh diri"
		} else if i == 3 {
			name = "Raden Mas Suryo Hadiningrat Kusumo"
		}
		fmt.Fprintf(&file, "%s;%c;%d-03-17;%s;5;Cilacap;Uji ratna.kusuma;%s\n", name, "PL"[i%2], 1950+i, admitted, risk)
	}
	return file.String()
}

func (p *tab) screen(width, height int64) {
	p.t.Helper()
	ask(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1})
}

// trainingBannerHeights measures the only banner that may stand above the list for good, on each of firstScreens.
func trainingBannerHeights(t *testing.T, b *nodetest.Balai) []int64 {
	t.Helper()
	b.Must("head", http.MethodPut, "/training", map[string]bool{"on": true}, nil)
	p := open(t, b)
	p.signIn("worker")
	p.visit("/latihan")
	p.click("Mulai berlatih")
	p.visit("/kasus")
	p.lacks("DEMO", "halaman awal")
	heights := make([]int64, len(firstScreens))
	for i, s := range firstScreens {
		p.screen(s.width, s.height)
		p.must("document.querySelector('.practice').offsetHeight", &heights[i])
	}
	return heights
}

func TestTheCaseListFillsItsFirstScreenWithPeople(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	b.Hire("ratna.kusuma", domain.Worker)
	b.RunImport(b.Upload(registerOfThirty()))
	task := map[string]string{"what": longTask, "due": time.Now().In(jakarta).Format(time.DateOnly)}
	b.Must("worker", http.MethodPost, "/cases/"+string(b.Open("Marsinah Contoh", nil).ID)+"/tasks", task, nil)
	banners := trainingBannerHeights(t, b)

	p := open(t, b).withoutScript()
	p.signIn("head")
	p.visit("/kasus")
	p.see("Risiko tinggi", longTask, "Uji ratna.kusuma")
	p.lacks("…")
	for i, s := range firstScreens {
		p.screen(s.width, s.height)
		shoot(p, fmt.Sprint("list-", s.width))
		var people int64
		p.must(fmt.Sprintf(`[...document.querySelectorAll('main tbody tr')]
			.filter(row => row.getBoundingClientRect().bottom + scrollY <= %d).length`, s.height-banners[i]), &people)
		t.Logf("%d × %d: %d people below a banner of %d px", s.width, s.height, people, banners[i])
		if people < s.people {
			t.Errorf("want at least %d", s.people)
		}
	}
	p.width(1280)
	var rowsOfControls int
	p.must(`new Set([...document.querySelectorAll('.tools > :not(h1)')].map(e => e.offsetTop)).size`, &rowsOfControls)
	if rowsOfControls != 1 {
		t.Errorf("the controls take %d rows", rowsOfControls)
	}
	p.reach("the menu of lists", `e.matches('main summary')`)
	p.do(chromedp.KeyEvent(kb.Enter))
	shoot(p, "list-menu")
	p.key("Berisiko tinggi")
	p.see("Berisiko tinggi 3")

	p = open(t, b)
	p.signIn("head")
	for _, path := range []string{"/kasus", "/kasus?sex=P&column=regency&column=opened&column=cluster"} {
		p.visit(path)
		p.faultless("id")
	}
	p.visit("/kasus")
	p.press("Terbuka")
	p.see("Simpan daftar ini")
	p.axe("with the menu open")
	p.width(320)
	p.narrow("with the menu open")
}

func TestTheImportPreviewBeginsWithItsDoubts(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	b.Open("Ani Contoh", nil)
	b.Open("Wagiyem Lestari", client.IntakeInput{Claims: []client.ClaimInput{
		{Kind: "name", Value: "Wagiyem Lestari", Standing: "stated"}, {Kind: "born", Value: "1948-03-09", Standing: "stated"},
	}})
	var file strings.Builder
	file.WriteString("Nama;NIK;L/P;Tgl lahir;Tanggal masuk;Tahap;Kabupaten;Keterangan\n")
	for i := range 40 {
		nik := ""
		if i >= 28 { // more marked rows than the page shows, before the one that matters most
			nik = fmt.Sprintf("3372045708%05d", i)
		}
		fmt.Fprintf(&file, "Rekaan %ca%co;%s;P;17-08-%d;22-01-2026;5;Cilacap;\n", 'A'+i/26, 'a'+i%26, nik, 1950+i)
	}
	file.WriteString("#N/A;;salah;17-08-1990;23-01-2026;5;;\nAni Contoh;;P;;24-01-2026;5;;\n")
	file.WriteString("Wagiyem Lestari;;P;09-03-1948;24-01-2026;5;;\n")
	file.WriteString("Kartini Maryanto;;P;21-02-1991;25-01-2026;5;Cilacap;pernah percobaan bunuh diri\n")
	p := open(t, b)
	p.signIn("head")
	path := "/impor/" + string(b.Upload(file.String()).ID)
	p.visit(path)
	p.shootBoth("import-preview")
	p.see("41 baris dapat dimasukkan, termasuk 13 yang perlu dilihat, dan 2 baris ditunda", "Siap: 28 baris", "17 Agustus 1950")
	p.endsAbove(900, "main tbody tr")
	for i, want := range [][]string{
		{"Kartini Maryanto", "pernah percobaan bunuh diri", "Mungkin berisiko", "Ikut dimasukkan"},
		{"Ani Contoh", "mungkin sudah terdaftar", "Lihat kasus yang mungkin sama", "Ditunda, kecuali Anda ikutkan"},
		{"salah", "bukan L atau P", "Ditunda sampai diperbaiki"},
	} {
		row := p.textOf(fmt.Sprintf("main tbody tr:nth-child(%d)", i+1))
		for _, words := range want {
			if !strings.Contains(row, words) {
				t.Errorf("row %d lacks %q: %s", i+1, words, row)
			}
		}
	}
	p.see("Sudah terdaftar, dengan hal baru: 1 baris", "Wagiyem Lestari", "L/P: P", "Hal baru untuk pekerja sosial")
	p.faultless("id")
	p.visit(path)
	p.click("Perlu dilihat")
	p.shootBoth("import-rows")
	p.see("Kartini Maryanto", "21 Februari 1991")
	p.faultless("id")
}
