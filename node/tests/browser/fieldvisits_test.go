package browser_test

import (
	"testing"

	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// Two colleagues share a telephone.
func TestVisitsInABrowserAreNeitherLostNorMisfiled(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	siti := b.Open("Siti Aminah", nil)
	joinTeam(b, "rudianto", staffing.Companion, siti.ID)
	b.Must("head", "PUT", "/offline", map[string]bool{"allowed": true}, nil)
	p := open(t, b)
	await := func(words string) { p.waitFor(words, "document.body.innerText.includes("+quote(words)+")") }
	const noForm, cutLine = "!await caches.has('serasi-visits')", "!(window.fetch = () => Promise.reject())"
	write := func(text string) {
		p.fill("who", siti.Number)
		p.fill("text", text)
		p.press("Simpan kunjungan")
	}
	p.signIn("worker")
	p.visit("/lapangan")
	await("Siap tanpa jaringan")

	p.fill("text", "Belum selesai")
	p.waitFor("the sealed text", "Object.keys(localStorage).some(name => name.includes(' typing '))")
	p.visit("/lapangan")
	await("Terkirim, tetapi") // the notice moves the button
	p.mu.Lock()
	asked := p.asked
	p.mu.Unlock()
	if asked != 1 {
		t.Errorf("asked %d times before typed text was lost", asked)
	}

	p.must(cutLine, nil)
	write("Obat habis, perlu segera")
	await("belum terkirim: 1")
	p.visit("/kasus/" + string(siti.ID))
	await("Terkirim dan masuk berkas: 1")

	p.visit("/lapangan")
	await("Siap tanpa jaringan")
	p.must(cutLine, nil)
	write("Atapnya bocor")
	await("belum terkirim: 1")
	const signOut = "document.querySelector('.menu form button').click()"
	p.must(signOut, nil)
	await("Pilih Keluar sekali lagi")
	p.leave(func() { p.must(signOut, nil) })
	p.waitFor("the stored form to go", noForm)

	p.signIn("rudianto")
	await("tertahan di peramban ini sampai rekan itu masuk lagi: 1")
	p.visit("/lapangan")
	p.waitFor("his own form", "!!await caches.match('/lapangan')")
	p.must("localStorage.writer = 'a colleague, in another tab'", nil)
	write("Atas nama siapa?")
	await("milik akun yang sudah keluar")

	p.forget() // his session just ends
	p.signIn("worker")
	await("Terkirim dan masuk berkas: 1")
	p.waitFor("his form to go", noForm)
	notes := b.Notes(siti.ID)
	if len(notes) != 2 || notes[0].By != b.Worker() || notes[1].By != b.Worker() {
		t.Errorf("the file holds %+v", notes)
	}
}

func TestAVisitThatIsBeingTypedOutlastsItsTabAndASignOut(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := startChecked(t, "SRK").Of("SRK")
	siti := b.Open("Siti Aminah", nil)
	b.Must("head", "PUT", "/offline", map[string]bool{"allowed": true}, nil)
	p := open(t, b)
	await := func(words string) { p.waitFor(words, "document.body.innerText.includes("+quote(words)+")") }
	const visits = "Object.keys(localStorage).filter(name => name.startsWith('visit '))"
	write := func(text string) {
		p.visit("/lapangan")
		await("Siap tanpa jaringan")
		p.fill("who", siti.Number)
		p.fill("text", text)
		p.waitFor("the sealed text", visits+".length === 1")
	}
	p.signIn("worker")
	write("Sudah disimpan")
	p.press("Simpan kunjungan")
	await("Terkirim dan masuk berkas: 1")
	p.waitFor("the typed text to go with the saved visit", visits+".length === 0")

	write("Atapnya bocor")
	p.waitFor("nothing readable in the browser", "!JSON.stringify({...localStorage}).includes('bocor')")
	p.leave(func() { p.must("document.querySelector('.menu form button').click()", nil) })
	p.signIn("worker")
	await("Terkirim, tetapi")
	if notes := b.Notes(siti.ID); len(notes) != 1 {
		t.Errorf("the file holds %d notes, want only the saved one", len(notes))
	}
	p.visit("/lapangan")
	p.click("Pilih PM")
	p.awaitValue("text", "Atapnya bocor")
}
