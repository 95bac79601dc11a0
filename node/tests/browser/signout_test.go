package browser_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/network"

	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

const (
	saysSignedOut = "Anda sudah keluar"
	sealedDrafts  = "Object.keys(localStorage).filter(name => name.startsWith('draft '))"
)

// typeAndAwaitDraft returns once the node has the text of the note.
func (p *tab) typeAndAwaitDraft(text string) {
	p.t.Helper()
	p.fill("text", text)
	p.waitFor("the draft", "document.body.textContent.includes('Draf tersimpan')")
}

func (p *tab) pressSignOut() {
	p.t.Helper()
	p.hit("document.querySelector('.menu form button')", "the sign-out")
}

// awaitWaitingPage waits until another document has taken the place of the one that markDocument has marked.
func (p *tab) awaitWaitingPage() {
	p.t.Helper()
	p.waitFor("the page to leave the memory", "location.protocol === 'blob:' && !window.isMarked && document.readyState === 'complete'")
	p.see(saysSignedOut, "Server tidak menjawab")
}

func (p *tab) markDocument() { p.must("void (window.isMarked = true)", nil) }

// hasSession asks the node directly with a cookie, as somebody would who has copied it.
func (d *sharedDesk) hasSession(cookie *http.Cookie) bool {
	d.t.Helper()
	ask, err := http.NewRequestWithContext(d.t.Context(), http.MethodGet, d.URL()+d.brief, nil)
	if err != nil {
		d.t.Fatal(err)
	}
	ask.AddCookie(cookie)
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(ask)
	if err != nil {
		d.t.Fatal(err)
	}
	_ = answer.Body.Close()
	return answer.StatusCode == http.StatusOK
}

func (p *tab) sessionCookie() *http.Cookie {
	p.t.Helper()
	for _, cookie := range ask(p, network.GetCookies, network.GetCookiesParams{}).Cookies {
		if cookie.Name == "serasi-SRK" {
			return &http.Cookie{Name: cookie.Name, Value: cookie.Value}
		}
	}
	p.t.Fatal("the browser has no session")
	return nil
}

func TestSignOutWorksWithoutTheNode(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	joinTeam(d.Balai, "pengasuh", staffing.Carer, d.resident)
	writing := d.first
	writing.typeAndAwaitDraft("awal. ")
	pressed, asleep := writing.newTab(d.brief), writing.newTabWith(likeASleepingTab, d.brief)
	session := pressed.sessionCookie()
	if !d.hasSession(session) {
		t.Fatal("the copied cookie opens nothing even before the sign-out")
	}
	tabs := []*tab{pressed, writing, asleep}
	for _, p := range tabs {
		p.markDocument()
	}
	d.Stop()
	writing.fill("text", "awal. lanjutan saat mati")

	pressed.pressSignOut()
	pressed.awaitWaitingPage()
	asleep.must("void dispatchEvent(new PageTransitionEvent('pageshow', {persisted: true}))", nil)
	for _, p := range tabs {
		p.awaitWaitingPage()
		p.lacks(residentName)
		p.wantQuestions(0)
	}
	writing.shootWideAndNarrow("signed-out")

	d.Start()
	pressed.awaitWords("Kata sandi")
	writing.awaitWords("Halaman ini sudah ditutup")
	asleep.awaitWords("Halaman ini sudah ditutup")
	if d.hasSession(session) {
		t.Error("the node has not ended the session")
	}
	d.wantTextOnlyForItsAuthor(writing, "awal. lanjutan saat mati")
}

// wantTextOnlyForItsAuthor lets the carer and then the nurse sign in, in a browser that holds the nurse's note.
func (d *sharedDesk) wantTextOnlyForItsAuthor(p *tab, text string) {
	d.t.Helper()
	p.signIn("pengasuh")
	p.visit(d.brief)
	if shown := p.value("text"); shown != "" {
		d.t.Errorf("the colleague's form holds %q", shown)
	}
	var stored []string
	p.must(sealedDrafts+".map(name => name + atob(localStorage[name]))", &stored)
	if len(stored) != 1 || strings.Contains(stored[0], "lanjutan") {
		d.t.Errorf("the browser keeps %q, want one encrypted draft", stored)
	}
	var opens bool
	p.must(`(async () => {
		const bytes = text => Uint8Array.from(atob(text), c => c.charCodeAt(0)), sealed = bytes(localStorage[`+sealedDrafts+`[0]]);
		const key = await crypto.subtle.importKey('raw', bytes(document.body.dataset.key), 'AES-GCM', false, ['decrypt']);
		return crypto.subtle.decrypt({name: 'AES-GCM', iv: sealed.slice(0, 12)}, key, sealed.slice(12)).then(() => true, () => false);
	})()`, &opens)
	if opens {
		d.t.Error("the colleague's key opens the draft")
	}
	p.signOut()

	p.signIn("perawat")
	p.awaitWords("sekarang tersimpan sebagai draf")
	p.shootWideAndNarrow("draft-returned")
	p.click("Buka draf")
	p.click("Lanjutkan di formulirnya")
	p.awaitValue("text", text)
	p.discreet()
}

func TestTextFromAnOutageOutlastsAColleaguesTakeover(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	joinTeam(d.Balai, "pengasuh", staffing.Carer, d.resident)
	writing := d.first
	writing.typeAndAwaitDraft("awal. ")
	d.Stop()
	writing.fill("text", "awal. lanjutan saat mati")
	// Another tab reaches the node first, so the lock is applied before this one can save.
	writing.must(`void (window.fast = fetch, fetch = (...all) => all[0] === '/draf' ? Promise.reject(new TypeError()) : fast(...all))`, nil)
	writing.press("Kunci layar")
	writing.awaitNobody(residentName)
	d.Start()

	next := writing.newTab(d.brief)
	writing.awaitWords("Bukan Uji perawat?")
	writing.shootWideAndNarrow("lock-takeover")
	next.click("Masuk dengan akun lain")
	writing.awaitWords("Halaman ini sudah ditutup")
	d.wantTextOnlyForItsAuthor(writing, "awal. lanjutan saat mati")
}

// The power cut takes the computer too, and its user signs in straight to the page that she was writing on.
func TestTextFromAnOutageOutlastsItsTab(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	p := d.first
	p.typeAndAwaitDraft("awal. ")
	d.Stop()
	p.fill("text", "awal. lanjutan saat mati")
	p.waitFor("the encrypted draft", sealedDrafts+".length === 1")
	p.must("void (window.fetch = () => Promise.reject(new TypeError()))", nil)
	d.Start()

	p.visit(d.brief)
	p.awaitValue("text", "awal. lanjutan saat mati")
	p.discreet()
}

func TestADraftThatReachesTheNodeLeavesTheBrowser(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	p := d.first
	p.typeAndAwaitDraft("awal. ")
	d.Stop()
	p.fill("text", "awal. lanjutan saat mati")
	p.waitFor("the encrypted draft", sealedDrafts+".length === 1")
	d.Start()
	p.waitFor("the encrypted draft to go", sealedDrafts+".length === 0")
	p.visit(d.brief)
	p.awaitValue("text", "awal. lanjutan saat mati")
}

func TestSignOutAsksBeforeItLosesTextThatTheBrowserCannotKeep(t *testing.T) {
	long.Test(t)
	t.Parallel()
	d := newNursesDesk(t)
	p := d.first.newTabWith("Storage.prototype.setItem = () => { throw new Error('the storage is full'); }", d.brief)
	p.typeAndAwaitDraft("awal. ")
	d.Stop()
	p.fill("text", "awal. lanjutan saat mati")
	p.waitFor("the failed draft", "!document.body.textContent.includes('Draf tersimpan')")
	var isAsked bool
	p.must(`(() => {
		let isAsked = false;
		window.confirm = () => { isAsked = true; return false; };
		document.querySelector('.menu form').requestSubmit();
		return isAsked;
	})()`, &isAsked)
	if !isAsked {
		t.Fatal("Sign out did not ask")
	}
	p.awaitValue("text", "awal. lanjutan saat mati")
	d.Start()
}

func TestSignOutEndsTheTraining(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	srk.Must("head", http.MethodPut, "/training", map[string]any{"on": true}, nil)
	p := open(t, srk)
	p.signIn("worker")
	p.visit("/latihan")
	p.click("Mulai berlatih")
	p.signOut()
	p.visit("/kasus")
	p.see("Kata sandi")
	p.signIn("worker")
	p.lacks("LATIHAN")
}
