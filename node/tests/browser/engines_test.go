package browser_test

import (
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// controlsAreHit fails if a click on the middle of a control would reach something else.
func (p *tab) controlsAreHit() {
	p.t.Helper()
	if missed := p.missedControls(); len(missed) > 0 {
		p.t.Errorf("%s: %d controls miss their target, such as %s", p.where(), len(missed), missed[0])
	}
}

func (p *tab) missedControls() (missed []string) {
	p.t.Helper()
	p.must(`(() => {
		const isShown = e => e.checkVisibility({visibilityProperty: true}) && !e.closest('.skip, .vh, details:not([open]) > :not(summary)');
		const found = e => {
			const r = [...e.getClientRects()].find(r => r.width > 1 && r.height > 1);
			return r ? document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2) : e;
		};
		const isHit = e => e.contains(found(e)) || found(e)?.closest('label')?.control === e;
		const missed = [...document.querySelectorAll('a[href], button, input, select, textarea, summary')].filter(isShown)
			.filter(e => !isHit(e) && (e.scrollIntoView({block: 'center', inline: 'center', behavior: 'instant'}), !isHit(e)))
			.map(e => (e.scrollIntoView({block: 'center'}), e.outerHTML.slice(0, 160) + ' under ' + found(e)?.outerHTML.slice(0, 160)));
		scrollTo({top: 0, left: 0, behavior: 'instant'});
		return missed;
	})()`, &missed)
	return missed
}

// One in sampledRows is looked at without PROOF=1.
const sampledRows = 12

// isSampled goes by the name, so that a new row does not move the sample to a row that needs an earlier one's entry.
func (r pageRow) isSampled() bool {
	return crc32.ChecksumIEEE([]byte(r.name))%sampledRows == 0 || slices.Contains(withLinksInRows, r.path)
}

// withLinksInRows are looked at in any case: WebKit lays out what is positioned in a table in its own way.
var withLinksInRows = []string{"/kasus", "/pengguna", "/pengaturan", "/meja", "/impor/{import}/baris?keadaan=double"}

// TestTheMainPathsInOtherBrowsers does the daily work in Safari's engine and in Firefox, and looks for covered controls.
func TestTheMainPathsInOtherBrowsers(t *testing.T) {
	long.Test(t)
	t.Parallel()
	for name, start := range otherEngines {
		t.Run(name, func(t *testing.T) {
			p := &tab{t: t, driver: start(t)}
			nodetest.AvoidMidnight(5 * time.Minute)
			w := buildWorld(t)
			p.width(1280)
			p.lookForCoveredControls(t, w)
			c := startChecked(t, "TMG", "KPG")
			p.in(t).width(1280)
			p.become(c.Of("TMG"), "worker")
			id := p.registerAndUpload()
			p.chooseFromTheList()
			p.giveTheRound(t)
			p.visitOffline(t)
			p.transfer(c.Of("TMG"), c.Of("KPG"), id)
		})
	}
}

// become signs in anew, with Indonesian pages.
func (p *tab) become(b *nodetest.Balai, login string) {
	p.t.Helper()
	p.b, p.origin = b, b.URL()
	p.becomeAtOrigin(login)
}

func (p *tab) becomeAtOrigin(login string) {
	p.t.Helper()
	p.forget()
	if login != "" {
		p.signIn(login)
	}
}

func (p *tab) lookForCoveredControls(t *testing.T, w *world) {
	signedIn := "nobody yet"
	for _, row := range everyRow() {
		if !proof && (!row.isSampled() || row.do != nil) {
			continue
		}
		t.Run(row.name, func(t *testing.T) {
			if p.in(t); signedIn != row.at+row.as {
				p.b, p.origin = w.placeOf(row)
				p.becomeAtOrigin(row.as)
			}
			signedIn = row.at + row.as
			if row.do != nil { // it may sign in or out
				signedIn = "somebody"
			}
			p.look(w, row, "id")
			p.controlsAreHit()
			if proof {
				p.width(500) // the narrowest window of these browsers; it has the layout of a phone
				p.controlsAreHit()
				p.width(1280)
			}
		})
	}
}

func (p *tab) registerAndUpload() domain.CaseID {
	p.visit("/loket")
	p.fill("name", "Sulastri Contoh")
	p.fill("need", "Kursi roda")
	p.clickText("ticket.register")
	id := p.b.Cases()[0].ID
	file := filepath.Join(p.t.TempDir(), "surat.txt")
	p.check(os.WriteFile(file, []byte("Surat pengantar"), 0o600))
	p.visit("/kasus/" + string(id) + "/dokumen")
	p.fill("kind", "letter")
	p.fill("title", "Surat")
	p.check(p.driver.chooseFile("document.querySelector('input[type=file]')", file))
	p.submit()
	if stored := p.b.Documents(id); len(stored) != 1 || stored[0].Size != int64(len("Surat pengantar")) {
		p.t.Errorf("the upload stored %+v", stored)
	}
	return id
}

func (p *tab) chooseFromTheList() {
	ids := map[string]domain.CaseID{}
	for _, name := range []string{"Ani Contoh", "Budi Contoh", "Citra Contoh"} {
		ids[name] = p.b.Open(name, nil).ID
	}
	for name, id := range ids {
		p.visit("/kasus")
		if p.click(name); p.part(2) != string(id) {
			p.t.Errorf("a click on %s opens another case", name)
		}
	}
	p.visit("/kasus")
	p.pick("kasus", string(ids["Ani Contoh"]))
	p.pick("kasus", string(ids["Citra Contoh"]))
	p.clickText("batch.action.service")
	if !p.says("2 ") || p.says("Budi Contoh") {
		p.t.Errorf("the selection of two leads to:\n%s", p.text())
	}
}

func (p *tab) giveTheRound(t *testing.T) {
	h := &fullHouse{Balai: p.b, t: t, roundTime: time.Now().In(jakarta).Format("15:04")}
	h.Must("head", "POST", "/houses", map[string]any{"name": "Asrama Melati", "beds": []any{map[string]string{"name": "M1"}}}, &h.house)
	h.admit(0)
	p.visit(h.path(""))
	p.click("Obat")
	p.press("Berikan 3")
	p.waitFor("the round to be recorded", "!document.body.innerText.includes('Berikan 3') && document.body.innerText.includes('Tercatat diberikan')")
	chart, err := h.As("worker").GetMedicines(t.Context(), h.people[0], client.GetMedicinesQuery{})
	if given := strings.Count(fmt.Sprintf("%+v", chart.Rows), "State:taken"); err != nil || given != 3 {
		t.Errorf("%d doses are recorded: %v", given, err)
	}
}

func (p *tab) visitOffline(t *testing.T) {
	p.b.AllowFieldWork()
	id := p.b.Open("Ngatinem Contoh", nil).ID
	network, phone := startFieldNetwork(t, p.b), fieldPhone{tab: p}
	p.origin = network.url
	p.visit("/kasus")
	p.pick("kasus", string(id))
	p.clickText("fieldwork.take")
	phone.await("Nama telepon ini")
	p.fill("label", "Samsung biru")
	p.fill("passphrase", fieldPassphrase)
	p.fill("again", fieldPassphrase)
	phone.tap("Simpan di telepon ini", "Siap dipakai tanpa jaringan")
	network.off.Store(true)
	p.visit("/lapangan/bawa")
	phone.unlock("PM di telepon ini: 1")
	phone.tap("Ngatinem Contoh", "Kunjungan")
	phone.begin("Kunjungan")
	p.fill("text", "Atapnya bocor")
	phone.finish()
	phone.await("Belum terkirim: 1")
	network.off.Store(false)
	p.visit("/lapangan/bawa")
	phone.await("Semua isian sudah sampai")
	if notes := p.b.Notes(id); len(notes) != 1 || notes[0].Text != "Atapnya bocor" {
		t.Errorf("the visit arrived as %+v", notes)
	}
}

func (p *tab) transfer(from, to *nodetest.Balai, id domain.CaseID) {
	p.become(from, "head")
	p.visit("/kasus/" + string(id) + "/rujuk")
	p.pickTransfer("0")
	p.press("PM sendiri")
	p.press("Lisan")
	p.submit()
	p.proveAgain()
	h := from.Handoffs("out", "")[0].ID
	to.WaitStage(h, "offered")
	p.become(to, "head")
	p.clickText("today.act.answer")
	p.clickText("handoff.step.terima")
	p.proveAgain()
	to.WaitStage(h, "accepted")
	p.visit("/")
	p.clickText("today.act.travels")
	p.submit()
	p.proveAgain()
	from.WaitStage(h, "received")
	to.WaitStage(h, "received")
	p.visit("/kasus")
	p.click("Sulastri Contoh")
	p.see("Kursi roda")
}
