package browser_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image/png"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// moveClock sets the phone's clock so many days from the true time. A page that was idle for that long locks.
func (p fieldPhone) moveClock(days int) {
	p.must(fmt.Sprintf("(now => Date.now = () => now() + %d * 86400000)(window.trueNow ??= Date.now)", days), nil)
	p.must("document.dispatchEvent(new Event('visibilitychange'))", nil)
}

func (p fieldPhone) connectUntil(words string) {
	p.t.Helper()
	p.waitFor(words, "dispatchEvent(new Event('online')) && document.body.innerText.includes("+quote(words)+")")
}

func (p fieldPhone) wantStoredPeople(want bool) {
	p.t.Helper()
	if got := !strings.Contains(p.storage(), `{"people":[]}`); got != want {
		p.t.Errorf("the phone stores people: %t", got)
	}
}

func (p fieldPhone) downloadEntries() string {
	dir := p.t.TempDir()
	ask(p.tab, cdpbrowser.SetDownloadBehavior, cdpbrowser.SetDownloadBehaviorParams{Behavior: "allow", DownloadPath: dir})
	p.tap("Tidak bisa mengirim?", "Draf tidak ikut")
	p.tap("Unduh isian", "File di folder unduhan: 1")
	var text []byte
	wait.For(p.t, "the download", func() bool {
		files, _ := filepath.Glob(filepath.Join(dir, "isian-lapangan-*.json"))
		if len(files) != 1 {
			return false
		}
		var err error
		text, err = os.ReadFile(files[0])
		return err == nil && len(text) > 0 // Chromium makes an empty file first, and then renames the download to it
	})
	return string(text)
}

func (p fieldPhone) uploadEntries(text, answer string) {
	p.t.Helper()
	file := filepath.Join(p.t.TempDir(), "isian.json")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		p.t.Fatal(err)
	}
	p.visit("/lapangan/isian/unggah")
	p.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
	p.submit()
	p.see(answer)
}

func TestUnsentEntriesSurviveAChangeOfAddress(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	id := b.Open("Paimin", nil).ID
	former, next := startFieldNetwork(t, b), startFieldNetwork(t, b)
	p := startPhone(t, phoneProfile(t), former.url)
	p.takeAll()
	p.await("Peramban bisa menghapus isian") // this browser grants no persistent storage
	former.off.Store(true)
	p.tap("Paimin", "Alergi")
	for i := range 20 {
		p.begin("Kunjungan")
		p.fill("text", fmt.Sprint("Atapnya bocor ", i))
		p.finish()
	}
	p.visit("/lapangan/bawa")
	p.await("terkunci")
	p.see("Belum terkirim: 20")
	file := p.downloadEntries()
	p.inspect("file")
	if found := nodetest.Leaks([]byte(file), "Paimin", "Atapnya", string(id)); found != nil {
		t.Errorf("the file shows %q", found)
	}

	p.origin = next.url
	p.visit("/lapangan/bawa")
	p.await("penyimpanannya sudah dikosongkan")
	p.see("Samsung biru · ", "Instal halaman ini dulu")
	p.inspect("emptied")
	p.uploadEntries(file[:len(file)/2], "yang utuh")
	p.uploadEntries(strings.Replace(file, `"sealed":"`, `"sealed":"AAAA`, 1), "balai lain: 1. Yang sudah sampai: 19")
	p.uploadEntries(file, "masuk berkas: 20. Belum masuk: 0")
	p.uploadEntries(file, "masuk berkas: 20. Belum masuk: 0")

	p.origin = former.url
	former.off.Store(false)
	p.visit("/lapangan/bawa")
	p.await("Semua isian sudah sampai")
	notes, texts := b.Notes(id), map[string]bool{}
	for _, n := range notes {
		texts[n.Text] = true
	}
	if len(notes) != 20 || len(texts) != 20 {
		t.Errorf("%d notes with %d different texts", len(notes), len(texts))
	}
}

func TestAClockThatJumpsAheadHidesPeopleUntilTheNodeConfirmsTheDate(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	b.Open("Paimin", nil)
	network := startFieldNetwork(t, b)
	p := startPhone(t, phoneProfile(t), network.url)
	p.takeAll()
	network.off.Store(true)
	for _, days := range []int{30, 0} {
		p.moveClock(days)
		p.unlock("PM di telepon ini: 0")
		p.see("Data PM disembunyikan")
		p.wantStoredPeople(true)
	}
	network.off.Store(false)
	p.connectUntil("PM di telepon ini: 1")
	p.lacks("Data PM disembunyikan")

	network.off.Store(true) // for good, like a stolen phone
	for _, days := range []int{30, 36, 38} {
		p.moveClock(days)
		p.unlock("PM di telepon ini: 0")
		p.wantStoredPeople(days < 37)
	}
}

func TestTwoWorkersShareAPhone(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	const second = "bangau ungu terbang ke hulu"
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	id := b.Open("Paimin", nil).ID
	p := startPhone(t, phoneProfile(t), b.URL())
	p.takeAll()
	p.tap("Paimin", "Alergi")
	p.begin("Kunjungan")
	p.fill("text", "Atapnya bocor")
	p.await("Draf tersimpan")
	if stored := p.storage(); !strings.Contains(stored, `"id":"vault"`) || !strings.Contains(stored, `"id":"`+string(id)) {
		t.Error("the first worker's rows lack the keys of release 0.5")
	}
	p.must(`new Promise(resolve => indexedDB.open('serasi-field').onsuccess = e => {
		const device = e.target.result.transaction('device', 'readwrite').objectStore('device');
		device.getAllKeys().onsuccess = e => device.put({id: e.target.result[0]}).onsuccess = () => resolve();
	})`, nil) // as release 0.5 left it
	addUser := func(passphrase, answer string) {
		p.fill("label", "Samsung biru")
		p.fill("passphrase", passphrase)
		p.fill("again", passphrase)
		p.tap("Simpan di telepon ini", answer)
	}
	p.visit("/lapangan/bawa")
	p.tap("Tambah pemakai", "Nama telepon ini")
	addUser(second, "Akun ini sudah punya frasa sandi")
	p.forget()
	p.signIn("supervisor")
	p.visit("/lapangan/bawa")
	p.tap("Tambah pemakai", "Nama telepon ini")
	addUser(fieldPassphrase, "Pilih frasa sandi lain")
	addUser(second, "PM di telepon ini: 0")
	p.lacks("Draf: belum dikirim")
	p.beginPerson("Lasmi")
	p.await("Draf tersimpan")
	p.home()
	p.tap("Kunci", "terkunci")
	p.inspect("shared")
	p.unlock("PM di telepon ini: 1")
	p.lacks("Lasmi")
	p.tap("Kunci", "terkunci")
	p.fill("passphrase", second)
	p.tap("Buka kunci", "Lasmi")
	p.lacks("Paimin")

	b.Must("head", http.MethodPut, "/field", map[string]any{"allowed": false}, nil)
	p.must("dispatchEvent(new Event('online'))", nil)
	p.waitFor("the recall of the other worker's people", `new Promise(resolve => indexedDB.open('serasi-field').onsuccess = e =>
		e.target.result.transaction('people').objectStore('people').count().onsuccess = e => resolve(!e.target.result))`)
	p.tap("Kunci", "terkunci")
	p.must("void (window.confirm = () => true)", nil)
	p.tap("Hapus dan mulai lagi", "Nama telepon ini") // of the supervisor, who is signed in
	p.visit("/lapangan/bawa")
	p.await("terkunci")
	p.fill("passphrase", second)
	p.tap("Buka kunci", "Frasa sandi salah")
	p.unlock("Draf: belum dikirim")
}

func TestTheManifestHasIconsForAndroid(t *testing.T) {
	t.Parallel()
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	get := func(path string) io.Reader {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, b.URL()+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		return bytes.NewReader(body)
	}
	var manifest struct{ Icons []struct{ Src, Sizes string } }
	if err := json.NewDecoder(get("/lapangan/bawa/manifest")).Decode(&manifest); err != nil {
		t.Fatal(err)
	}
	var sizes []string
	for _, icon := range manifest.Icons {
		picture, err := png.DecodeConfig(get(icon.Src))
		if err != nil || fmt.Sprintf("%dx%d", picture.Width, picture.Height) != icon.Sizes {
			t.Errorf("%s is %+v: %v", icon.Src, picture, err)
		}
		sizes = append(sizes, icon.Sizes)
	}
	if fmt.Sprint(sizes) != "[192x192 512x512]" {
		t.Errorf("the icons have the sizes %v", sizes)
	}
}
