package browser_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"

	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

const (
	saysLocked  = "Layar terkunci"
	saysWaiting = "Server tidak menjawab. Biarkan tab ini terbuka"

	// A tab that sleeps, or is in the back-forward cache, gets no messages and runs no timers.
	likeASleepingTab = "BroadcastChannel = class { postMessage() {} }; setInterval = () => 0"
	// Browsers on an iPhone never fire this event.
	likeAnIPhone = "void addEventListener('beforeunload', e => e.stopImmediatePropagation(), true)"
)

// newNursesDesk returns a browser in which a nurse has a resident's page open.
func newNursesDesk(t *testing.T) *sharedDesk {
	t.Helper()
	needBrowser(t)
	d := &sharedDesk{Balai: nodetest.Start(t, nil, "SRK").Of("SRK"), t: t}
	d.resident = d.Open(residentName, nil).ID
	d.brief = "/dampingan/" + string(d.resident)
	d.nurse = joinTeam(d.Balai, "perawat", staffing.Nurse, d.resident)
	d.first = open(t, d.Balai)
	d.first.signIn("perawat")
	d.first.visit(d.brief)
	d.first.see(residentName)
	return d
}

// newTabWith opens a tab in which a script runs before those of the page.
func (p *tab) newTabWith(script, path string) *tab {
	p.t.Helper()
	other := p.newTab("/bantuan")
	ask(other, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
	other.visit(path)
	return other
}

// passMinutes moves only the clock of the tab, and lets the page notice it as it does when a computer wakes up.
func (p *tab) passMinutes(minutes int) {
	p.t.Helper()
	p.must(fmt.Sprintf("void (now => Date.now = () => now() + %d * 60000)(Date.now)", minutes), nil)
	p.must(seemVisible, nil)
}

func (p *tab) shootWideAndNarrow(name string) {
	if os.Getenv("SCREENSHOTS") == "" {
		return
	}
	for _, width := range []int64{320, 1280} {
		p.width(width)
		shoot(p, fmt.Sprint(name, "-", width))
	}
}

func TestLockScreenWorksWithoutTheNode(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	other := d.first
	other.fill("text", "Tensi 130/80")
	pressed := other.newTab(d.brief)
	restored, printed := other.newTabWith(likeASleepingTab, d.brief), other.newTabWith(likeASleepingTab, d.brief)
	wall := other.newTab("/layar")
	d.Stop()

	pressed.press("Kunci layar")
	for _, p := range []*tab{pressed, other} {
		p.awaitNobody(residentName)
		p.see(saysLocked)
		p.awaitWords(saysWaiting)
	}
	other.shootWideAndNarrow("lock-cover")
	wakeUps := map[*tab]string{restored: "new PageTransitionEvent('pageshow', {persisted: true})", printed: "new Event('beforeprint')"}
	for p, event := range wakeUps {
		var shown string
		p.must("(dispatchEvent("+event+"), document.documentElement.outerHTML)", &shown)
		if strings.Contains(shown, residentName) {
			t.Errorf("after %s a tab that missed the lock shows the person", event)
		}
	}

	d.Start()
	other.awaitWords("Sesi ini milik Uji perawat")
	other.shootWideAndNarrow("lock-page")
	other.signInOnCover("")
	other.awaitValue("text", "Tensi 130/80")
	pressed.awaitWords(residentName)
	wall.waitFor("the wall screen to be as it was", "!!document.querySelector('.wall')")
	other.visit(d.brief) // the lock is not applied a second time
	other.see(residentName)
}

func TestALockReachesTheNodeAfterItsTabWasClosed(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	joinTeam(d.Balai, "pengasuh", staffing.Carer, d.resident)
	d.Stop()
	d.first.press("Kunci layar")
	d.first.awaitNobody(residentName)
	ask(d.first, page.Navigate, page.NavigateParams{URL: "about:blank"})
	d.first.waitFor("the page to be closed", "location.protocol === 'about:'")
	d.Start()

	next := d.first.newTab(d.brief)
	next.lacks(residentName)
	next.see(saysLocked, "Sesi ini milik Uji perawat", "Bukan Uji perawat?")
	next.must("void (document.cookie = 'serasi-SRK-kunci=; max-age=0; path=/')", nil)
	next.visit(d.brief)
	next.see(saysLocked) // the node holds the lock now

	next.click("Masuk dengan akun lain")
	next.signIn("pengasuh")
	next.visit(d.brief)
	next.see(residentName, "Uji pengasuh")
}

func TestAColleagueSignsInFromTheCover(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	p := d.first
	p.press("Kunci layar")
	p.awaitWords("Bukan Uji perawat?")
	p.click("Masuk dengan akun lain")
	p.fill("login", "head")
	p.fill("password", nodetest.Password)
	p.submit()
	p.see("Hari ini", "Uji head")
	p.quiet()
}

func TestAnIdlePageCoversItselfWithoutTheNode(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	p := d.first
	d.Stop()
	p.awaitWords("karena server tidak menjawab") // an answer that the tab read after its clock had moved would renew the session's time
	p.passMinutes(10)
	p.fill("text", "Tensi 130/80")
	p.passMinutes(10)
	p.see(residentName) // she has typed, although the node has not heard of it
	p.must("void (now => Date.now = () => now() + 6 * 60000)(Date.now)", nil)
	p.awaitNobody(residentName)
	p.awaitWords(saysWaiting)

	d.SetClock(26 * time.Minute)
	d.Start()
	p.signInOnCover("perawat")
	p.awaitValue("text", "Tensi 130/80")
}

func TestALockHoldsInTraining(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	srk.Must("head", http.MethodPut, "/training", map[string]any{"on": true}, nil)
	p := open(t, srk)
	p.signIn("worker")
	p.visit("/latihan")
	p.click("Mulai berlatih")
	p.press("Kunci layar")
	p.awaitWords("Sesi ini milik Uji worker")
	p.signInOnCover("")
	p.awaitWords("LATIHAN")
}

func TestLockScreenLocksTheFieldPageAndLeavesTheOfflineNote(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "KPG").Of("KPG")
	b.AllowFieldWork()
	b.Must("head", http.MethodPut, "/offline", map[string]bool{"allowed": true}, nil)
	b.Open("Paimin", nil)
	phone := fieldPhone{tab: open(t, b)}
	phone.takeAll()
	note := phone.newTab("/lapangan?salin")
	note.awaitWords("Siap tanpa jaringan")
	phone.see("Paimin")
	b.Stop()

	note.press("Kunci layar")
	phone.awaitNobody("Paimin")
	phone.unlock("Paimin") // its passphrase needs no node
	note.awaitNobody("Paimin")
	note.click("Tulis catatan kunjungan tanpa server")
	note.see("Simpan kunjungan")
	note.lacks("Paimin")
	b.Start()
}

func TestAPhoneLosesNoTextUnasked(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)

	// The app is switched, and then ended before the timer of the draft has run.
	phone := d.first.newTabWith("setTimeout = () => 0", d.brief)
	phone.fill("text", "Tensi")
	phone.waitFor("the drafts to be loaded", "performance.getEntriesByType('resource').some(r => /app-more/.test(r.name))")
	phone.fill("text", "Tensi 130/80")
	phone.waitFor("the draft", "("+seemHidden+", document.querySelector('[name=text]').form.querySelector('.draft').textContent !== '')")
	d.first.visit(d.brief)
	d.first.awaitValue("text", "Tensi 130/80")

	family := openAt(t, d.PublicURL()).newTabWith(likeAnIPhone, "/adu")
	family.fill("need", "Tolong ibu saya.")
	family.must("void (window.asks = confirm, confirm = () => false)", nil)
	family.hit("document.querySelector('footer a')", "a link")
	family.must("void (confirm = asks)", nil)
	family.awaitValue("need", "Tolong ibu saya.")
	family.leave(func() { family.hit("document.querySelector('footer a')", "a link") })
	family.wantQuestions(1)

	// Other browsers ask once too.
	computer := openAt(t, d.PublicURL())
	computer.visit("/adu")
	computer.fill("need", "Tolong ibu saya.")
	computer.leave(func() { computer.hit("document.querySelector('footer a')", "a link") })
	computer.wantQuestions(1)
}
