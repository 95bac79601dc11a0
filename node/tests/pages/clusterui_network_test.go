package pages_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/tests/webtest"
)

func saysInOrder(t *testing.T, page string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		var found bool
		if _, page, found = strings.Cut(page, part); !found {
			t.Errorf("%q is missing or too early", part)
			return
		}
	}
}

func TestFortyOneBalaiAreReadAtAGlance(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	page := w.Get("/pantau").HTML
	saysInOrder(t, page, "<h1>Rujukan berjalan, tetapi dengan 2 balai bisa tertunda", "Server Pangudi Luhur dan Antasena mengalami gangguan",
		"5 dari 5 menjawab. Diperlukan: 3", "Server pemimpin", "Prof. Dr. Soeharso", "Yang perlu dilakukan", "Telepon balai itu",
		"/pantau/BKS", "Tidak tersambung", "sudah 14 jam", "Kemungkinan listrik", `href="tel:0800`,
		"/pantau/MGL", "100 %", "30 hari: 29 normal, 0 perlu perhatian, 1 gangguan", "Disk penuh", `href="tel:0800`, ">Belum ada<",
		"Balai ini belum melaporkan statusnya", "35 normal", "</table>", "Antasena ke Pangudi Luhur", "2 belum sampai", "13 jam",
		"Pembaruan ke versi 1.5", "Sudah memakai", "Sudah mengunduh", "Inten Soeweno", "12 balai", "Belum mengunduh", "Insyaf", "1 balai",
		"Semua angka", "Konsensus", "Salin laporan")
	if table, _, _ := strings.Cut(page, "</table>"); strings.Count(table, "<tbody") != 7 || strings.Contains(page, "http-equiv") {
		t.Errorf("%d rows stand open, or the page reloads unasked", strings.Count(table, "<tbody"))
	}
	saysInOrder(t, w.Get("/pantau?tiap=30").HTML, `http-equiv="refresh" content="30"`)
	saysInOrder(t, w.Get("/pantau/MGL").HTML, "<h1>Server Antasena mengalami gangguan", "Disk penuh", "tel:0800", "90 hari",
		"Salinan di ", "Utuh dan terkini")
	saysInOrder(t, w.Get("/pantau/SRK").HTML, "[warning] BKS tidak menjawab", "13 hari", `href="/cadangan"`, `href="/jejak"`)
	if a := w.Get("/pantau/XXX"); a.StatusCode != http.StatusNotFound {
		t.Errorf("a balai that is none: %d", a.StatusCode)
	}
	c.Cluster = webtest.WatchOf(func(f *health.Facts) {
		for i := range f.Peers {
			f.Peers[i].Ledger, f.Peers[i].Gossip = time.Minute, time.Minute+time.Duration(i)
		}
	})
	w.English()
	saysInOrder(t, w.Get("/pantau").HTML, "<h1>Referrals wait", "This node hears no other balai", "What to do",
		"Check the internet connection", "40 not connected", "</table>")
}

func TestChoosingWhomToWatch(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	if a := w.Post("/pantau/kabar", "all", "false", "balai", "MGL"); !a.Has("Pilihan Anda disimpan") || c.Watched.All || !c.Watched.Has("MGL") {
		t.Errorf("%d: %+v", a.StatusCode, c.Watched)
	}
	saysInOrder(t, w.Get("/pantau/kabar").HTML, "Pesan belum bisa sampai", `value="false" checked`, `value="MGL" checked`)
}
