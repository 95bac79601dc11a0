package browser_test

import (
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
	"serasi/node/web"
	"serasi/testdata/long"
)

var (
	takenNames = []string{"Paimin Zulqarnex", "Ngatinem", "Sarjono", "Tukiyem", "Wagiman"}
	newNames   = []string{"Yohanis Vextrabu", "Lasmi", "Dulkarim", "Fransiska", "Hermanto"}
)

// TestAWeekInTheVillages enters 20 visits, 5 new people, 10 forms and 30 photos without a network, kills the browser,
// and cuts the upload 50 times.
func TestAWeekInTheVillages(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	for _, name := range takenNames {
		id := b.Open(name, map[string]any{"at": b.Now().AddDate(0, -1, 0), "alert": "Ada anjing galak di halaman"}).ID
		b.Claim(id, domain.DetailDomicile, "Dusun Krajanqux RT 2", domain.Stated, "")
	}
	network, profile := startFieldNetwork(t, b), phoneProfile(t)
	p := startPhone(t, profile, network.url)
	p.takeAll()
	if faults := ask(p.tab, page.GetInstallabilityErrors, cdp.Empty{}).InstallabilityErrors; len(faults) > 0 {
		t.Errorf("the page cannot be installed: %+v", faults[0])
	}
	network.off.Store(true)
	for _, name := range takenNames {
		p.visitAtHome(name)
	}
	p.serveAll()
	p.tap(takenNames[0], "Alergi")
	p.see("Dusun Krajanqux")
	p.inspect("person")
	p.signConsent()
	p.home()
	p.beginPerson(newNames[0])
	p.await("Draf tersimpan")
	p.kill()

	p = startPhone(t, profile, network.url)
	p.visit("/lapangan/bawa")
	p.await("terkunci")
	p.inspect("locked")
	p.holdsNone(profile, "Zulqarnex", "Vextrabu", "Krajanqux", "Atapnya bocor", "Uji worker", fieldPassphrase, "a stored key")
	p.fill("passphrase", "bukan ini")
	p.tap("Buka kunci", "Frasa sandi salah")
	p.unlock("PM di telepon ini: 5")
	p.inspect("home")
	p.begin(newNames[0])
	for _, name := range newNames[1:] {
		p.finish()
		p.home()
		p.beginPerson(name)
	}
	p.tick("keselamatan.bunuh_diri-rencana")
	p.see("punya rencana bunuh diri", "Jangan ditinggal sendiri", "Balai belum tahu", "petugas piket", "0293 555 0100")
	p.inspect("danger")
	p.finish()
	p.await("Belum terkirim: 72")
	p.see("Balai belum tahu")

	p.upload(b, network)
	checkWeek(t, b)
}

func (p fieldPhone) visitAtHome(name string) {
	p.tap(name, "Ada anjing galak")
	for i := range 4 {
		p.begin("Kunjungan")
		p.fill("text", fmt.Sprint("Atapnya bocor, ", name, i))
		for j, part := range strings.Split(daysFromNow(-i-1), "-") {
			p.fill("day."+"ymd"[j:j+1], part)
		}
		p.finish()
	}
	p.begin("Foto")
	p.addPhotos("5", "200")
	if name == takenNames[0] {
		p.addPhotos("1", "2000")
	} else {
		p.addPhotos("1", "200")
	}
	p.finish()
	p.tap("Isi formulir", "")
	intake, _ := forms.BuiltInByRef("F1/2")
	p.begin(intake.Title.ID)
	p.fill("ditemukan.uang", "150.000")
	p.tap("Tambah baris", "Baris 1")
	p.fill("ditemukan.bawaan.0.barang", "Tongkat")
	p.finish()
	p.home()
}

func (p fieldPhone) serveAll() {
	p.begin("Layanan untuk banyak PM")
	p.tap("Selesai dan simpan", "Belum diisi")
	p.fill("activity", "Sembako")
	p.tick("component-K6", "base-komunitas")
	p.tap("Pilih semua", "")
	p.inspect("service")
	p.finish()
}

func (p fieldPhone) signConsent() {
	p.begin("Persetujuan")
	p.tick("answer-agrees")
	p.fill("purpose", "Layanan di rumah")
	p.tick("scope-processing", "givenBy-person", "how-written")
	p.tap("Selesai dan simpan", "Minta tanda tangan")
	p.hit("document.querySelector('canvas')", "the box for the signature")
	p.inspect("consent")
	p.finish()
}

func (p fieldPhone) beginPerson(name string) {
	p.begin("Daftarkan PM baru")
	p.fill("name", name)
	p.fill("age", "70")
	p.fill("need", "Kursi roda")
	p.tick("urgency-normal", "keselamatan.ancaman-no")
}

// holdsNone searches what a script can read, and the files of the profile.
func (p fieldPhone) holdsNone(profile string, markers ...string) {
	if found := nodetest.Leaks([]byte(p.storage()), markers...); found != nil {
		p.t.Errorf("the locked phone holds %q", found)
	}
	sawDatabase := false
	err := filepath.WalkDir(filepath.Join(profile, "Default"), func(path string, _ fs.DirEntry, _ error) error {
		// Folders, and files that have just gone, give nothing. Without zeros, UTF-16 reads like ASCII.
		content, _ := os.ReadFile(path)
		text := strings.ReplaceAll(string(content), "\x00", "")
		sawDatabase = sawDatabase || strings.Contains(path, "IndexedDB") && strings.Contains(text, "outbox")
		for _, marker := range markers {
			if strings.Contains(text, marker) {
				p.t.Errorf("%s holds %q", path, marker)
			}
		}
		return nil
	})
	if err != nil || !sawDatabase {
		p.t.Errorf("the search did not find the database: %v", err)
	}
}

func (p fieldPhone) upload(b *nodetest.Balai, network *fieldNetwork) {
	sendUntil := func(words string) {
		p.waitFor(words, "dispatchEvent(new Event('online')) && document.body.innerText.includes("+quote(words)+")")
	}
	p.dropCookies()
	network.setLimit(2)
	network.off.Store(false)
	sendUntil("Masuk dulu")
	p.signIn("worker")
	p.visit("/lapangan/bawa")
	sendUntil("Belum terkirim: 70")
	var day map[string]any
	b.Must("worker", http.MethodGet, "/day", nil, &day)
	if !strings.Contains(fmt.Sprint(day), "suicide plan") {
		p.t.Error("the danger, which was entered last, did not go first")
	}
	network.setCuts(50)
	network.setLimit(0)
	sendUntil("Semua isian sudah sampai")
	if left := network.setCuts(0); left > 0 {
		p.t.Errorf("%d cuts were not made", left)
	}
}

func checkWeek(t *testing.T, b *nodetest.Balai) {
	got := map[string]int{"waiting": len(b.WaitingEntries("worker"))}
	distinct := map[string]bool{}
	for _, c := range b.Cases() {
		got["cases"]++
		for _, n := range b.Notes(c.ID) {
			got["visits"]++
			distinct[string(c.ID)+string(domain.DayOf(n.At))] = true
		}
		for _, d := range b.Documents(c.ID) {
			got[d.Kind]++
			distinct[d.Digest] = true
		}
		for _, part := range []string{"forms", "services", "consents"} {
			var list struct{ Items, Sheets []any }
			b.Must("worker", http.MethodGet, "/cases/"+string(c.ID)+"/"+part, nil, &list)
			got[part] += len(list.Items) + len(list.Sheets)
		}
	}
	const want = "map[cases:10 consent:1 consents:1 forms:10 photo:30 services:5 visits:20 waiting:0]"
	if fmt.Sprint(got) != want || len(distinct) != 20+31 {
		t.Errorf("the balai has %v, with %d different days and pictures; want %s", got, len(distinct), want)
	}
}

func TestAPhoneLocksAndForgetsButKeepsUnsentWork(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "KPG").Of("KPG")
	b.AllowFieldWork()
	stays, hidden := b.Open("Paimin", nil), b.Open("Tukiyem", nil)
	p := fieldPhone{tab: open(t, b)}
	p.takeAll()
	b.Edit(hidden, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
	p.waitFor("the recall", "dispatchEvent(new Event('online')) && document.body.innerText.includes('PM di telepon ini: 1')")

	pass := func(minutes int) {
		p.must(fmt.Sprintf("(now => Date.now = () => now() + %d * 60000)(Date.now)", minutes), nil)
		p.must("document.dispatchEvent(new Event('visibilitychange'))", nil)
	}
	p.tap("Paimin", "Alergi")
	p.begin("Kunjungan")
	p.fill("text", "Atapnya bocor")
	pass(6)
	p.lacks("Paimin")
	p.unlock("Paimin")
	pass(13 * 24 * 60) // in one step, it would look like a wrong clock
	p.unlock("Paimin")
	pass(24 * 60)
	p.unlock(stays.Number)
	p.lacks("Paimin")
	if !strings.Contains(p.storage(), `{"people":[]}`) {
		t.Error("the people have not expired")
	}
	p.tap("Selesai dan simpan", "Semua isian sudah sampai")
	if notes := b.Notes(stays.ID); len(notes) != 1 || notes[0].Text != "Atapnya bocor" {
		t.Errorf("the file holds %+v", notes)
	}
	p.quiet()
}

func TestTheFieldScriptKeepsItsBudget(t *testing.T) {
	packed, err := os.ReadFile("../../web/static/" + filepath.Base(web.PartFiles["field.js"]) + ".gz")
	if err != nil || len(packed) > 60<<10 {
		t.Errorf("%d bytes, %v", len(packed), err)
	}
}
