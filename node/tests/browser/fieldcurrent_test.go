package browser_test

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
	"serasi/node/web"
	"serasi/testdata/long"
)

func reportViolence(b *nodetest.Balai, id domain.CaseID) {
	in := map[string]string{"event": "kekerasan", "account": "Dipukul tamu"}
	b.Must("worker", http.MethodPost, "/cases/"+string(id)+"/incident-reports", in, nil)
}

// awaitSealedUpdate waits until a locked page has stored changed forms, and with them the cards that changed earlier.
// A changed card alone may come from a contact that began before the last change.
func (p fieldPhone) awaitSealedUpdate() {
	p.t.Helper()
	p.waitFor("a sealed update", `await new Promise(done => indexedDB.open('serasi-field').onsuccess = ({target}) => {
		target.result.transaction('vault').objectStore('vault').getAll().onsuccess = e => done(e.target.result.some(row => row.update));
	})`)
}

func (p fieldPhone) connect() { p.must("dispatchEvent(new Event('online'))", nil) }

func TestADangerFromTheOfficeReachesThePhoneAtItsNextContact(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	first, second := b.Open("Paimin", nil).ID, b.Open("Tukiyem", nil).ID
	var note domain.Note
	b.Must("worker", http.MethodPost, "/cases/"+string(second)+"/notes", map[string]string{"kind": "visit", "text": "Salah orang"}, &note)
	network := startFieldNetwork(t, b)
	var unattended atomic.Int32
	network.proxy.ModifyResponse = func(r *http.Response) error {
		if r.Request.Header.Get("Serasi-Refresh") != "" && strings.HasSuffix(r.Request.URL.Path, "/berubah") {
			unattended.Add(1)
		}
		return nil
	}
	profile := phoneProfile(t)
	p := startPhone(t, profile, network.url)
	p.takeAll()
	p.tap("Paimin", "Alergi")
	p.lacks("Risiko tinggi")
	reportViolence(b, first)
	p.connect()
	p.await("Paimin · Risiko tinggi")
	p.home()
	p.tap("Tukiyem", "Salah orang")
	if unattended.Load() > 0 {
		t.Error("the session of a worker who is present would end")
	}

	at := "/cases/" + string(second)
	reportViolence(b, second)
	b.Must("worker", http.MethodPut, at+"/allergies", nodetest.At{Body: map[string]string{"to": "udangqux"}}, nil)
	b.Must("worker", http.MethodPost, at+"/retractions", map[string]any{"entry": note.ID, "reason": "wrong-person"}, nil)
	form, _ := forms.BuiltInByRef("F2/1")
	form.Version, form.Title.ID = 0, "Asesmen cepat balai"
	b.Must("head", http.MethodPost, "/forms", form, nil)
	p.lockByIdling()
	p.awaitSealedUpdate()
	if unattended.Load() == 0 {
		t.Error("an idle page keeps its session alive")
	}
	p.holdsNone(profile, "udangqux", "Tukiyem", "a stored key")

	network.off.Store(true)
	for _, query := range []string{"?1", "?2"} { // the second time, the changes come from their final place
		p.visit("/lapangan/bawa" + query + "#orang=" + string(second))
		p.unlock("Tukiyem · Risiko tinggi")
		p.tap("Isi formulir", "Asesmen cepat balai")
		p.see("udangqux")
		p.lacks("Salah orang", "Balai belum tahu")
	}
}

func TestAPhoneMarksDangerAndListsItsEntries(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	for _, name := range []string{"Paimin", "Tukiyem", "Wagiman"} {
		b.Open(name, nil)
	}
	network := startFieldNetwork(t, b)
	p := startPhone(t, phoneProfile(t), network.url)
	p.takeAll()
	network.off.Store(true)
	p.tap("Paimin", "Alergi")
	p.begin("Kunjungan")
	p.fill("text", "Dipasung dan dipukuli")
	p.tick("danger-violence")
	p.see("ada tanda kekerasan", "Balai belum tahu")
	p.finish()
	p.see("Paimin · Risiko tinggi: ada tanda kekerasan", "0293 555 0100", "Isian Anda", "Belum terkirim")
	p.lacks("Dipasung")
	p.inspect("marked")
	p.home()
	p.tap("Tukiyem", "Alergi")
	p.lacks("Risiko tinggi", "Isian Anda")
	p.begin("Catat kejadian")
	p.lacks("ada kejadian serius") // nothing is known of the incident yet
	p.tick("incident-kekerasan")
	p.see("ada kejadian serius")
	p.fill("text", "Dipukul tetangga")
	p.finish()
	p.home()
	p.beginPerson("Wagiman") // registered already, so both entries will wait
	p.finish()
	p.home()
	p.await("Risiko tinggi: Tukiyem, Paimin.")
	p.must("document.querySelector('.brand').click()", nil)
	p.waitFor("the logo to stay on the page", "document.querySelector('[role=alert]').innerText.includes('tidak terjangkau')")
	p.tap("Isian saya: 4", "Kunjungan · Paimin")
	p.home()
	p.inspect("untold")
	var top int
	p.must("Math.ceil(document.querySelector('.taps b').getBoundingClientRect().bottom + scrollY)", &top)
	if top > 740 {
		t.Errorf("banners push the first person down to %d px", top)
	}

	network.off.Store(false)
	p.connect()
	p.tap("Isian saya: 4", "Menunggu keputusan")
	p.await("Masuk berkas")
	p.inspect("entries")
	waiting, _ := domain.First(b.WaitingEntries("worker"), func(e fieldwork.WaitingEntry) bool { return e.Kind == fieldwork.KindPerson })
	b.Must("worker", http.MethodPost, "/field/entries/"+waiting.ID+"/discard", nil, nil)
	p.connect()
	p.await("Dibuang")
	p.lacks("Menunggu keputusan", "Belum terkirim")
	p.home()
	p.tap("Paimin", "Paimin · Risiko tinggi")
	p.lacks("Balai belum tahu")
	p.leave(func() { p.must("document.querySelector('.brand').click()", nil) })
	p.see("Hari ini")
}

func (p fieldPhone) lockByIdling() {
	p.must("(now => Date.now = () => now() + 6 * 60000)(Date.now)", nil)
	p.must("document.dispatchEvent(new Event('visibilitychange'))", nil)
	p.await("terkunci")
}

func TestADangerInADraftIsSentOnceItIsConfirmed(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	const urgent, confirm = "hal mendesak yang belum sampai", "Benar, beri tahu balai sekarang"
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	id := b.Open("Paimin", nil).ID
	signs := func() int {
		var mark caseload.DangerView
		b.Must("head", http.MethodGet, "/cases/"+string(id)+"/danger", nil, &mark)
		return len(mark.Mark.Signs)
	}
	network := startFieldNetwork(t, b)
	p := startPhone(t, phoneProfile(t), network.url)
	p.takeAll()
	p.tap("Paimin", "Alergi")
	p.begin("Kunjungan")
	p.fill("text", "Sudah menyiapkan tali")
	p.tick("danger-suicide_plan")
	p.await("Draf tersimpan")
	p.inspect("confirm-danger")
	p.lockByIdling()
	p.connect()
	p.await(urgent)
	p.see("masih berupa draf")
	if signs() != 0 {
		t.Error("a danger is sent before it is confirmed")
	}

	network.off.Store(true)
	p.unlock(confirm)
	p.tap(confirm, "dikirim begitu telepon tersambung")
	p.lockByIdling()
	p.await(urgent)
	p.lacks("masih berupa draf")
	network.off.Store(false)
	p.connect()
	p.await("Sudah sampai di balai: 1")
	p.lacks(urgent, "Semua isian")
	if notes := b.Notes(id); signs() != 1 || len(notes) != 1 || !strings.Contains(notes[0].Text, "menyiapkan tali") {
		t.Errorf("%d signs, and the notes %+v", signs(), notes)
	}

	p.unlock("Laporan ini sudah sampai di balai")
	p.fill("text", "Sudah tenang, ditemani kakaknya")
	p.finish()
	p.await("Semua isian sudah sampai")
	if len(b.Notes(id)) != 2 || signs() != 1 {
		t.Errorf("the finished visit leaves %d notes and %d signs", len(b.Notes(id)), signs())
	}
}

func TestADangerOfANewPersonIsSentWithTheirRegistration(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	b.Open("Paimin", nil)
	p := startPhone(t, phoneProfile(t), startFieldNetwork(t, b).url)
	p.takeAll()
	p.beginPerson("Wagiman")
	p.tick("keselamatan.ancaman-yes")
	p.tap("Benar, beri tahu balai sekarang", "Laporan ini sudah sampai di balai")
	card, _ := domain.First(b.Cases(), func(c domain.Card) bool { return c.Name == "Wagiman" })
	var mark caseload.DangerView
	b.Must("head", http.MethodGet, "/cases/"+string(card.ID)+"/danger", nil, &mark)
	if len(mark.Mark.Signs) == 0 {
		t.Error("the new person has no mark")
	}
	p.connect()
	p.home()
	p.see("Wagiman")
	p.lacks("tidak ada di telepon", "Semua isian")
}

func TestTheOfflineNoteLeadsToTheFieldPage(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.Must("head", http.MethodPut, "/offline", map[string]bool{"allowed": true}, nil)
	c := b.Open("Paimin", nil)
	network := startFieldNetwork(t, b)
	p := startPhone(t, phoneProfile(t), network.url)
	p.signIn("worker")
	p.click("Tulis kunjungan tanpa jaringan")
	p.await("Siap tanpa jaringan")
	network.off.Store(true)
	p.visit("/lapangan")
	p.fill("who", c.Number)
	p.fill("text", "Atapnya bocor")
	p.tap("Simpan kunjungan", "belum terkirim: 1")
	p.must("document.querySelector('.brand').click()", nil)
	p.await("tidak terjangkau")

	b.AllowFieldWork()
	network.off.Store(false)
	p.visit("/lapangan")
	p.await("Terkirim dan masuk berkas: 1")
	if notes := b.Notes(c.ID); p.where() != "/lapangan/bawa" || len(notes) != 1 {
		t.Errorf("at %s, the file holds %+v", p.where(), notes)
	}
	p.visit("/")
	p.lacks("Tulis kunjungan tanpa jaringan")
	p.click("Kerja lapangan")
	p.await("Nama telepon ini")
	p.visit("/lapangan?catatan")
	p.await("Siap tanpa jaringan")
}

// testdata/field-0.5.js.gz is the script that release 0.5 served.
func TestThePageOfAnEarlierReleaseSharesThePhonesDatabase(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	script, err := os.ReadFile("testdata/field-0.5.js.gz")
	if err != nil {
		t.Fatal(err)
	}
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	id := b.Open("Paimin", nil).ID
	network := startFieldNetwork(t, b)
	var isEarlier atomic.Bool
	network.proxy.ModifyResponse = func(r *http.Response) error {
		if r.Request.URL.Path != web.PartFiles["field.js"] {
			return nil
		}
		r.Header.Set("Cache-Control", "no-store")
		if !isEarlier.Load() {
			return nil
		}
		r.Header.Set("Content-Encoding", "gzip")
		r.Header.Del("Content-Length")
		defer r.Body.Close()
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(script)), -1
		return nil
	}
	p := startPhone(t, phoneProfile(t), network.url)
	reopen := func(earlier bool) {
		isEarlier.Store(earlier)
		p.visit("/masuk")
		p.must("caches.delete('serasi-field')", nil)
		p.visit("/lapangan/bawa")
	}
	visit := func(text string) {
		p.tap("Paimin", "Alergi")
		p.begin("Kunjungan")
		p.fill("text", text)
		p.finish()
	}
	isEarlier.Store(true)
	p.takeAll()
	p.lacks("Isian saya")
	network.off.Store(true)
	visit("Atapnya bocor")
	p.await("tidak terjangkau")
	reportViolence(b, id)

	network.off.Store(false)
	reopen(false)
	p.await("Semua isian sudah sampai")
	p.unlock("Risiko tinggi")
	p.see("Isian saya: 1")

	reopen(true)
	p.unlock("Risiko tinggi")
	visit("Sumurnya kering")
	p.await("Semua isian sudah sampai")
	if notes := b.Notes(id); len(notes) != 3 { // with the incident
		t.Errorf("the file holds %+v", notes)
	}
}

func TestAWrongChoiceOnAPhoneLeavesNothing(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	b.AllowFieldWork()
	b.Open("Paimin", nil)
	p := startPhone(t, phoneProfile(t), startFieldNetwork(t, b).url)
	p.takeAll()
	p.tap("Paimin", "Alergi")
	p.begin("Kunjungan")
	p.waitFor("the question about danger to start unanswered",
		"!!document.getElementById('danger-') && !document.querySelector('[name=danger]:checked')")
	p.fill("text", "Sehat, berkebun lagi")
	p.tick("danger-violence")
	p.see("Balai belum tahu")
	p.tick("danger-")
	p.lacks("Balai belum tahu")
	p.finish()
	p.await("Masuk berkas")
	p.lacks("Risiko tinggi")

	p.begin("Catat kejadian")
	p.lacks("Hapus pilihan")
	p.fill("text", "Terpeleset di dapur")
	p.tick("incident-kekerasan")
	p.inspect("clearable")
	p.tap("Hapus pilihan", "Selesai dan simpan")
	p.lacks("Hapus pilihan")
	p.must(byWords("Selesai dan simpan")+".click()", nil)
	p.waitFor("the choice to be missed", "!!document.querySelector('.bad #incident-kekerasan:not(:checked)')")
}
