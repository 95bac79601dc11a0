package web_test

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/health"
)

func (c *console) Watch(context.Context, casework.Actor) (health.Watch, error) { return c.watch, c.err }

func (c *console) Watching(context.Context, casework.Actor) (access.Watching, error) {
	return c.watching, c.err
}

func (c *console) SetWatching(_ context.Context, _ casework.Actor, w access.Watching) (access.Watching, error) {
	c.watching = w
	return w, c.err
}

// fortyOne is a federation in which BKS is silent, the disk of MGL is full, three have something to mend and one says nothing.
func fortyOne() health.Watch { return watchOf(func(*health.Facts) {}) }

func watchOf(change func(*health.Facts)) health.Watch {
	f := health.Facts{
		Balai: "SRK", Version: "1.5", Now: noon, Disk: &health.Disk{Free: 51e9, Total: 100e9}, Clock: &health.Clock{Known: true},
		Group:  &health.Group{Leader: "SRK", Voters: 5, Reachable: 5, Votes: true, Event: 50, Newest: 50},
		Backup: &health.Backup{Age: time.Hour, Proven: time.Hour}, Release: &health.Release{Fetched: "1.5"},
	}
	codes, names := []casework.BalaiCode{"BKS", "MGL"}, map[casework.BalaiCode]health.Nameplate{}
	for i, s := range append(directory.Sentras(), directory.Sentras()...)[:41] {
		code := casework.BalaiCode(fmt.Sprint("B", 10+i))
		if _, taken := names[s.Code]; !taken && (s.Code == "SRK" || s.Code == "BKS" || s.Code == "MGL") {
			code = s.Code
		} else {
			codes = append(codes, code)
		}
		town, _, _ := strings.Cut(s.Location, ",")
		names[code] = health.Nameplate{Name: strings.NewReplacer("Sentra ", "", "Terpadu ", "").Replace(s.Name), Town: town, Phone: fmt.Sprint("0800 00", 10+i)}
	}
	for i, code := range codes {
		days := []byte(strings.Repeat(".", 40))
		days[i%40] = "..m.G.."[i%7]
		v := &health.Vitals{Version: []string{"1.5", "1.5", "1.4"}[i%3], Disk: 20 + i, Clock: new(int64(0)), Release: &health.Release{Fetched: "1.5"}, Backup: &health.StatedBackup{
			Made: noon, Proven: noon.Add(-time.Duration(i) * 3 * time.Hour), Keepers: []health.StatedKeeper{{Balai: codes[(i+9)%40], Whole: true}, {Balai: codes[(i+20)%40], Whole: true}},
		}}
		p := health.Peer{Code: code, Alive: true, Event: 50, Voter: i > 35, Said: &health.Statement{At: noon, Vitals: v, Days: string(days)}}
		if p.Closed = i%4 == 3; p.Closed {
			p.Carriers = []casework.BalaiCode{codes[8+i%3*4]}
		}
		f.Peers = append(f.Peers, p)
	}
	says := func(i int, to *[]health.StatedFinding, code, title string) *health.Vitals {
		*to = []health.StatedFinding{{Code: code, Title: title, Since: noon.Add(-3 * time.Hour)}}
		return f.Peers[i].Said.Vitals
	}
	f.Peers[0].Alive, f.Peers[0].Ledger, f.Peers[0].Gossip, f.Peers[0].Said.Vitals.Release = false, 14*time.Hour, 14*time.Hour, nil
	says(1, &f.Peers[1].Said.Grave, "disk.full", "The disk is full: nothing is written").Disk = 100
	says(2, &f.Peers[2].Said.Mild, "clock.off", "The clock of this machine is wrong").Clock = new(int64(100))
	says(3, &f.Peers[3].Said.Mild, "disk.low", "The disk is getting full").Disk = 86
	f.Peers[4].Said.Vitals.Backup, f.Peers[5].Said = &health.StatedBackup{}, nil
	change(&f)
	var w health.Watcher
	w.Look(f, new(health.History).Examine(f), true)
	return w.Watch().Completed(names, []health.LateHandoffs{
		{From: "MGL", To: "BKS", Why: health.Undelivered, Count: 2, Since: noon.Add(-13 * time.Hour)},
		{From: "SRK", To: "MGL", Why: health.Unanswered, Count: 1, Since: noon.Add(-80 * time.Hour)},
	})
}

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
	c := newConsole()
	w := newWorld(t, forAdmin(c))
	w.signIn()
	page := w.get("/pantau").body
	saysInOrder(t, page, "<h1>Antasena dan Pangudi Luhur perlu segera ditolong", "Dari 41 balai: 2 gawat, 3 perlu diurus, 1 belum mengabarkan keadaannya, 35 sehat",
		"/pantau/MGL", "100 %", "30 hari: 29 sehat, 0 perlu diurus, 1 gawat", "Disk penuh", `href="tel:0800`,
		"/pantau/BKS", "Tidak terdengar", "sudah 14 jam", "Simpulnya tidak menjawab. Telepon balai itu", ">Belum ada<",
		"Balai ini belum mengabarkan keadaannya", "35 sehat", "</table>", "Antasena ke Pangudi Luhur", "2 belum sampai", "13 jam",
		"Pembaruan ke versi 1.5", "Sudah memakai", "Sudah mengunduh", "Inten Soeweno", "12 balai", "Belum mengunduh", "Insyaf", "1 balai", "Semua angka", "3 dari 5 pemilih harus hidup", "Salin laporan")
	if table, _, _ := strings.Cut(page, "</table>"); strings.Count(table, "<tbody") != 7 || strings.Contains(page, "http-equiv") {
		t.Errorf("%d rows stand open, or the page reloads unasked", strings.Count(table, "<tbody"))
	}
	saysInOrder(t, w.get("/pantau?tiap=30").body, `http-equiv="refresh" content="30"`)
	saysInOrder(t, w.get("/pantau/MGL").body, "<h1>Antasena perlu segera ditolong", "Disk penuh", "tel:0800", "90 hari", "Salinan di ", "Utuh dan terkini")
	saysInOrder(t, w.get("/pantau/SRK").body, "[warning] BKS tidak menjawab", "13 hari", `href="/cadangan"`, `href="/jejak"`, `id="hijau"`, "12 s")
	if a := w.get("/pantau/XXX"); a.StatusCode != http.StatusNotFound {
		t.Errorf("a balai that is none: %d", a.StatusCode)
	}
	c.watch = watchOf(func(f *health.Facts) {
		for i := range f.Peers {
			f.Peers[i].Ledger, f.Peers[i].Gossip = time.Minute, time.Minute+time.Duration(i)
		}
	})
	w.english()
	saysInOrder(t, w.get("/pantau").body, "<h1>This node hears no other balai", "Look at the line to the internet", "40 not heard from here", "</table>")
}

func TestOldAddressesLeadToTheWatch(t *testing.T) {
	w := newWorld(t, forAdmin(newConsole()))
	w.signIn()
	for path, want := range map[string]string{
		"/simpul": "Dari 41 balai", "/simpul/MGL": "<h1>Antasena perlu", "/konsensus": `open id="konsensus"`, "/hijau": "Waktu prosesor",
	} {
		if a := w.get(path); !a.has(want) {
			t.Errorf("%s: %d, no %q", path, a.StatusCode, want)
		}
	}
}

func TestChoosingWhomToWatch(t *testing.T) {
	c := newConsole()
	w := newWorld(t, forAdmin(c))
	w.signIn()
	if a := w.post("/pantau/kabar", "all", "false", "balai", "MGL"); !a.has("Pilihan Anda disimpan") || c.watching.All || !c.watching.Has("MGL") {
		t.Errorf("%d: %+v", a.StatusCode, c.watching)
	}
	saysInOrder(t, w.get("/pantau/kabar").body, "Pesan belum bisa sampai", `value="false" checked`, `value="MGL" checked`)
}

// An open page is told what it is about, and so can say when that changes.
func TestTheWatchIsStreamed(t *testing.T) {
	w := newWorld(t, forAdmin(newConsole()))
	w.signIn()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, w.srv.URL+"/aliran?keadaan=1", nil)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := w.http.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() && lines.Text() != "event: state" {
	}
	lines.Scan()
	saysInOrder(t, w.get("/pantau").body, `data-state="`+strings.TrimPrefix(lines.Text(), "data: ")+`"`)
}
