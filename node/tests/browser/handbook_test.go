package browser_test

import (
	"cmp"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/web/handbook"
	"serasi/testdata/long"
)

var handbookPages = []pageRow{
	{name: "handbook of a worker", as: "worker", path: "/bantuan", says: "Untuk pekerja sosial"},
	{name: "handbook, a task", as: "worker", path: "/bantuan/cara/merujuk", says: "Bagaimana kalau"},
	{name: "handbook, a task of the head", as: "head", path: "/bantuan/cara/menutup-bulan", says: "Semua panduan"},
	{name: "handbook of partners", at: "public", path: "/bantuan", says: "Merujuk seseorang ke balai"},
	{name: "handbook, a task of partners", at: "public", path: "/bantuan/cara/mitra-mengirim", says: "Bagaimana kalau"},
}

// A pictureRow is one picture of the handbook. It is taken in the demo, and each ordinary run looks
// for its mark on the same page of the tests' own world.
type pictureRow struct {
	name string
	mark string // what is to be pressed: its id in the catalogue, or a selector that begins with "main"
	from string // selects where the picture begins; empty: as far above the mark as fits

	as     string   // login in the demo, as in demoLogins
	path   string   // {name} is the key of an invented person
	follow string   // selects the link from there to the page, if its address is not known
	typed  []string // fields and what is typed into them
	like   pageRow  // the page in the world; only what differs from the demo
}

var demoLogins = map[string]string{"peksos": "worker", "kepala": "head", "loket": "desk", "perawat": "nurse"}

const firstRowsButton = "main .rows :is(.button, button)"

var pictureRows = []pictureRow{
	{name: "hari-ini", mark: firstRowsButton, from: "h1", as: "peksos", path: "/"},
	{name: "memimpin", mark: firstRowsButton, from: "h1", as: "kepala", path: "/"},
	{name: "daftar", mark: "ticket.register", as: "peksos", path: "/loket", typed: []string{"name", "Mbah Darmo", "age", "70", "need", "Ditemukan di pasar, bingung, tidak tahu jalan pulang."}},
	{name: "loket", mark: "counter.give", as: "loket", path: "/loket", typed: []string{"name", "Bu Sarni", "age", "58", "need", "Menanyakan kursi roda untuk suaminya."}},
	{name: "kotak", mark: firstRowsButton, from: "h1", as: "kepala", path: "/kotak", like: pageRow{at: "mgl"}},
	{name: "kiriman", mark: "inbound.accept", as: "peksos", path: "/kotak", follow: `main a[href^="/kiriman/"]:not([href*="/baru"])`, like: pageRow{do: (*tab).openPaperReferral}},
	{name: "kasus", mark: "front.note.save", from: ".step", as: "peksos", path: "/kasus/{srk-paimin}", like: pageRow{path: "/kasus/{case}"}},
	{name: "asesmen", mark: "main .step .main", from: ".tabs", as: "peksos", path: "/kasus/{srk-marni}", like: pageRow{path: "/kasus/{bare}"}},
	{name: "rencana", mark: "care.goal.new", from: ".tabs", as: "peksos", path: "/kasus/{srk-paimin}/rencana", like: pageRow{path: "/kasus/{served}/rencana"}},
	{name: "layanan", mark: `main form[action*="/sesi"] button`, from: ".tabs", as: "peksos", path: "/kasus/{srk-salsa}/layanan", like: pageRow{path: "/kasus/{served}/layanan"}},
	{name: "bahaya", mark: "front.incident", from: "h1", as: "peksos", path: "/kasus/{srk-bambang}", like: pageRow{path: "/kasus/{endangered}"}},
	{name: "keluarga", mark: "circle.add", from: ".tabs", as: "peksos", path: "/kasus/{srk-arif}/orang", like: pageRow{path: "/kasus/{case}/orang"}},
	{name: "persetujuan", mark: "consent.how", as: "peksos", path: "/kasus/{srk-marni}/persetujuan", like: pageRow{path: "/kasus/{bare}/persetujuan"}},
	{name: "merujuk", mark: `main label:has([name="to"])`, from: "fieldset", as: "peksos", path: "/kasus/{srk-paimin}/rujuk", like: pageRow{path: "/kasus/{case}/rujuk"}},
	{
		name: "menjawab", mark: "handoff.step.terima", as: "kepala", path: "/",
		follow: `main a.button[href^="/rujukan/"]:not([href*="/disiapkan"])`, like: pageRow{at: "mgl", path: "/rujukan/{handoff}"},
	},
	{name: "tanda-tangan", mark: "main .head .main", from: "h1", as: "kepala", path: "/", follow: `main a[href^="/surat/"]`, like: pageRow{path: "/surat/baru?kasus={served}", do: (*tab).draftReport}},
	{name: "mengakhiri", mark: "care.ending.go", as: "peksos", path: "/kasus/{srk-dewi}/terminasi", like: pageRow{path: "/kasus/{bare}/terminasi"}},
	{name: "asrama", mark: "main .house .free", from: ".house", as: "peksos", path: "/hunian"},
	{name: "izin", mark: "grant.do", as: "kepala", path: "/izin"},
	{name: "laporan", mark: "report.sign.go", from: "h1", as: "kepala", path: "/", follow: `main a[href^="/laporan/2"]`, like: pageRow{path: "/laporan/{last}"}},
	{name: "pengaturan", mark: `main a[href="/direktori/balai"]`, from: "h1", as: "kepala", path: "/pengaturan"},
	{name: "bengkel", mark: "workshop.new", from: "h1", as: "peksos", path: "/bengkel"},
	{name: "dampingan", mark: "assist.save", as: "perawat", path: "/dampingan/{srk-sugeng}", like: pageRow{path: "/dampingan/{case}"}},
	{name: "obat", mark: "main #dosis button", from: "section:has(#dosis)", as: "perawat", path: "/dampingan/{srk-bambang}",
		like: pageRow{path: "/dampingan/{case}", do: (*tab).prescribe}},
	{name: "kunjungan", mark: "offline.save", as: "perawat", path: "/lapangan", like: pageRow{do: (*tab).allowOffline}},
	{name: "mitra-meja", mark: "agent.new", from: "h1", as: "mitra", path: "/meja", like: pageRow{at: "public"}},
	{name: "mitra-kirim", mark: "inbound.need", from: "h1", as: "mitra", path: "/meja/kirim", typed: []string{"name", "Karsinah", "need", "Sulit berjalan setelah jatuh, tinggal sendiri."}, like: pageRow{at: "public"}},
}

// prescribe lists a medicine without times, which can be given at whatever hour the test runs.
func (p *tab) prescribe() {
	p.b.Must("worker", http.MethodPost, "/cases/"+p.part(2)+"/medicines", client.NewPrescription{Name: "Parasetamol", Dose: "1 tablet", Prescriber: "dr. Laksmi"}, nil)
	p.visit(p.address())
}

func (p *tab) draftReport() {
	p.pick("kind", "report")
	p.submit()
	p.visit("/surat/" + p.part(2))
}

func (p *tab) allowOffline() {
	p.b.Must("head", http.MethodPut, "/offline", map[string]bool{"allowed": true}, nil)
	p.t.Cleanup(func() { _ = p.b.Do("head", http.MethodPut, "/offline", map[string]bool{"allowed": false}, nil) }) // as the other pages expect it
	p.visit("/lapangan")
}

func (p *tab) openPaperReferral() {
	var sent client.InboundReferral
	p.b.Must("worker", http.MethodPost, "/inbound", client.PaperReferral{Partner: "M00001", Number: "3/RS", Name: "Tukiyem", Need: "Kruk"}, &sent)
	p.visit("/kiriman/" + sent.ID)
}

// marked is the script that finds the mark of a picture.
func (r pictureRow) marked(texts map[string][]string) string {
	if strings.HasPrefix(r.mark, "main") {
		return "document.querySelector(" + quote(r.mark) + ")"
	}
	return `(() => {
		const said = e => [...e.childNodes].filter(n => !n.matches?.('.vh, .soft, .optional')).map(n => n.textContent).join('').trim();
		const e = [...document.querySelectorAll('main :is(a, button, summary, label, legend)')].findLast(e => said(e) === ` + quote(texts[r.mark]) + `?.[0]);
		return e?.matches('label, legend') ? e.parentElement : e;
	})()`
}

// prepare types what the picture shows, and reports whether its mark and its beginning are on the page.
func (p *tab) prepare(r pictureRow, texts map[string][]string) (found bool) {
	p.t.Helper()
	if p.must("!!"+r.marked(texts)+" && !!document.querySelector("+quote("main "+r.from)+")", &found); !found {
		p.t.Errorf("the picture %s shows %q below %q, but %s has not; it says:\n%.900s", r.name, r.mark, r.from, p.where(), p.text())
		return false
	}
	for pair := range slices.Chunk(r.typed, 2) { // without events, so that no draft is kept
		p.must("(document.querySelector('main [name="+pair[0]+"]').value = "+quote(pair[1])+")", nil)
	}
	return true
}

// picturesStillHold fails if a page has lost what a picture marks. Take the pictures anew then: make screenshots.
func (w *world) picturesStillHold(t *testing.T) {
	texts, tabs := catalogue(t, "id"), map[string]*tab{}
	for _, r := range pictureRows {
		row := r.like
		row.as = demoLogins[r.as]
		p := tabs[row.at+row.as]
		if p == nil {
			p = w.tabOf(t, row, "id")
			if tabs[row.at+row.as] = p; row.at == "public" {
				p.becomeAgent("manajer")
			}
		}
		if p.visit(w.path(t, cmp.Or(row.path, r.path))); row.do != nil {
			row.do(p)
		}
		p.prepare(r, texts)
	}
}

const pictureFolder = "../../web/handbook/pictures"

func TestEveryPictureOfTheHandbookIsMadeByARow(t *testing.T) {
	files, err := os.ReadDir(pictureFolder)
	if err != nil {
		t.Fatal(err)
	}
	var have, made []string
	for _, file := range files {
		have = append(have, file.Name())
	}
	for _, r := range pictureRows {
		made = append(made, r.name+".png")
	}
	if slices.Sort(made); !slices.Equal(have, made) {
		t.Errorf("the handbook has\n%q\nand the rows make\n%q", have, made)
	}
}

// TestScreenshotsOfTheHandbook takes its pictures from the demo of PROGRAM.
func TestScreenshotsOfTheHandbook(t *testing.T) {
	if os.Getenv("SCREENSHOTS") == "" {
		t.Skip("make screenshots takes them")
	}
	needRoboto(t)
	demo, texts, tabs := startDemo(t, os.Getenv("PROGRAM")), catalogue(t, "id"), map[string]*tab{}
	demo.awaitAll(t)
	people := &world{ids: demo.Cases}
	for _, r := range pictureRows {
		p := tabs[r.as]
		if p == nil {
			p = demo.tabOf(t, r.as)
			tabs[r.as] = p
		}
		t.Run(r.name, func(t *testing.T) {
			if p.in(t).visit(people.path(t, r.path)); r.follow != "" {
				p.leave(func() { p.hit("document.querySelector("+quote(r.follow)+")", r.follow) })
			}
			if !p.prepare(r, texts) {
				return
			}
			if err := os.WriteFile(filepath.Join(pictureFolder, r.name+".png"), p.cutOut(r.marked(texts), r.from), 0o644); err != nil {
				t.Fatal(err)
			}
		})
	}
}

func (d runningDemo) tabOf(t *testing.T, login string) *tab {
	origin, signInPath := d.Nodes[0].URL, "/masuk"
	if login == "mitra" {
		origin, signInPath = d.Nodes[0].Public, "/meja/masuk"
	}
	p := openAt(t, origin)
	p.width(pictureWidth)
	p.visit(signInPath)
	p.fill("login", login)
	p.fill("password", d.Password)
	p.submit()
	return p
}

func TestEveryPageHasItsTask(t *testing.T) {
	t.Parallel()
	forFamilies := []string{"/{$}", "/minta", "/adu", "/status", "/layanan", "/tampilan", "/tutup", "/v", "/v/{kode}"} // they explain themselves
	var paths []string
	for _, r := range startChecked(t, "SRK").Of("SRK").Routes() {
		if r.Method != http.MethodGet || unseen[r.Path] != "" || strings.HasPrefix(r.Path, "/bantuan") || r.PublicPort && slices.Contains(forFamilies, r.Path) {
			continue
		}
		paths = append(paths, r.Path+"/")
		if task := handbook.Partner.TaskAt(r.Path); task == "" || r.PublicPort && !handbook.Partner.Has(task) {
			t.Errorf("no task of the handbook explains %s: give it a row in node/web/handbook/pages.go", r.Path)
		}
	}
	for _, route := range handbook.ExplainedRoutes() {
		if !slices.ContainsFunc(paths, func(path string) bool { return strings.HasPrefix(path, route+"/") }) {
			t.Errorf("the handbook explains %s, and there is no such page", route)
		}
	}
}

// mostPart is what a reader's whole part may weigh without its pictures. It is a booklet that
// is printed once, and no page of a working day.
const mostPart = 32 << 10

func TestAPartOfTheHandbookPrints(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	p := open(t, startChecked(t, "SRK").Of("SRK"))
	p.width(320)
	p.visit("/bantuan/untuk/peksos") // the longest
	if l := p.loaded(); l.bytes > mostPart {
		t.Errorf("it weighs %.0f bytes", l.bytes)
	}
	p.inIndonesian()
	p.wellMade()
	p.narrow("320 px")
	p.visit("/bantuan/untuk/loket")
	p.axe("320 px", slowRules...)
	p.width(1280)
	ask(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	var sheets int
	p.must("[...document.querySelectorAll('article')].filter(e => getComputedStyle(e).breakBefore === 'page').length", &sheets)
	if tasks := handbook.ReaderWith([]domain.Role{domain.FrontDesk}).Tasks(); sheets != len(tasks) || p.says("Semua panduan") {
		t.Errorf("%d of %d tasks begin a sheet; on paper it says:\n%.300s", sheets, len(tasks), p.text())
	}
	p.quiet()
}
