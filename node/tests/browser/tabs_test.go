package browser_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// The nodes of these tests speak HTTP/1.1, over which a browser opens six connections to a server.

const (
	seemHidden = "Object.defineProperty(document, 'hidden', {value: true, configurable: true}).dispatchEvent(new Event('visibilitychange'))"
	isWarned   = "!document.getElementById('terputus').hidden"

	incidentText = "Pukul 04.40 Mbah Karto terpeleset di depan kamar mandi.\nIa dipapah ke tempat tidur oleh dua pengasuh."
)

// newTab opens a hidden tab that shares the cookies and the connections of p.
func (p *tab) newTab(path string) *tab {
	p.t.Helper()
	running := needBrowser(p.t)
	ctx, cancel := context.WithTimeout(running, patience)
	defer cancel()
	own := ask(p, target.GetTargetInfo, target.GetTargetInfoParams{})
	made, err := cdp.Call(ctx, p.whole, target.CreateTarget, target.CreateTargetParams{
		URL: "about:blank", BrowserContextID: own.TargetInfo.BrowserContextID, Hidden: new(true),
	})
	if err != nil {
		p.t.Fatal(err)
	}
	other := &tab{t: p.t, b: p.b, origin: p.origin, whole: p.whole}
	other.attach(running, chromedp.WithTargetID(made.TargetID))
	other.visit(path)
	return other
}

// asksForUpdates counts how often the tab has asked what has changed, since count was called.
func (p *tab) asksForUpdates() int {
	requests, _ := p.counted()
	return len(slices.DeleteFunc(requests, func(address string) bool { return !strings.Contains(address, "/perubahan") }))
}

// awaitNobody waits until no element and no title of the tab holds a text, visible or not.
func (p *tab) awaitNobody(name string) {
	p.t.Helper()
	began := time.Now()
	p.waitFor(name+" to be gone", "!document.documentElement.outerHTML.includes("+quote(name)+")")
	p.t.Logf("nobody is shown after %s", time.Since(began).Round(time.Millisecond))
}

func (p *tab) signOut() {
	p.t.Helper()
	p.leave(func() { p.hit("document.querySelector('.menu form button')", "the sign-out") })
}

// signInOnCover signs in on the page that stands in place of a hidden one. The login of a locked session is "".
func (p *tab) signInOnCover(login string) {
	p.t.Helper()
	p.waitFor("the sign-in", "!!document.querySelector('[name=password]')")
	if login != "" {
		p.fill("login", login)
	}
	p.fill("password", nodetest.Password)
	p.hit("document.querySelector('main button.main')", "the main button")
}

func (p *tab) awaitValue(name, value string) {
	p.t.Helper()
	p.waitFor("the text of "+name, "document.querySelector('[name="+name+"]')?.value === "+quote(value))
}

func (p *tab) wantQuestions(n int) {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.asked != n {
		p.t.Errorf("the tab has asked %d times before it was left, want %d", p.asked, n)
	}
}

// With PROOF=1 there are twenty tabs, and otherwise eight.
func TestManyTabsOfOneBalaiWork(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	nodetest.AvoidMidnight(5 * time.Minute)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	house := &fullHouse{Balai: srk, t: t, roundTime: time.Now().In(jakarta).Format("15:04")}
	srk.Must("head", http.MethodPost, "/houses", map[string]any{"name": "Wisma 2", "beds": []care.Bed{{Room: "1", Name: "A"}}}, &house.house)
	house.admit(0)
	h := srk.Offer(srk.Open("Ani Contoh", nil).ID, "MGL", nil)
	mgl.WaitStage(h.ID, "offered")

	front := open(t, srk)
	front.signIn("head")
	var tabs []*tab
	more := 7
	if proof {
		more = 19
	}
	for i := range more {
		front.must(seemHidden, nil)
		front = front.newTab([]string{"/rujukan/" + string(h.ID), house.path("/obat"), "/kasus?sort=name"}[i%3])
		front.must(seemVisible, nil)
		c.WaitFor("the tab to wait for changes", func() bool { return front.asksForUpdates() > 1 })
		tabs = append(tabs, front)
	}
	front.must(seemHidden, nil)

	mgl.Act(h.ID, "ask", map[string]any{"text": "Bisa berjalan?"})
	transfer := tabs[0]
	transfer.must(seemVisible, nil)
	transfer.awaitWords("Bisa berjalan?")

	// A hidden tab asks once a minute, and this is the request that it then makes.
	srk.WaitStage(mgl.Offer(mgl.Open("Budi Contoh", nil).ID, "SRK", nil).ID, "offered")
	tabs[2].must(seemHidden, nil)
	tabs[2].waitFor("the count in the title", "document.title.startsWith('(1) ')")
	transfer.awaitWords("Ada rujukan baru")
	transfer.quiet()
}

func TestAnOpenPageOutlastsAProxysErrorsAndStopsAtARefusal(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	otherLead := mgl.Hire("rekan", domain.Worker)
	h := srk.Offer(srk.Open("Ani Contoh", nil).ID, "MGL", nil)
	mgl.WaitStage(h.ID, "offered")
	node, err := url.Parse(mgl.URL())
	if err != nil {
		t.Fatal(err)
	}
	var isDown atomic.Bool
	forward := httputil.NewSingleHostReverseProxy(node)
	forward.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isDown.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	p := openAt(t, proxy.URL)
	p.signIn("worker")
	p.visit("/rujukan/" + string(h.ID))
	isDown.Store(true)
	p.must(seemVisible, nil)
	p.awaitWords("server tidak menjawab")
	p.see("Ringkasan") // a lost connection hides nothing
	p.shootBoth("tabs-not-updated")
	mgl.Stop()
	isDown.Store(false)
	mgl.Start()
	p.waitFor("the warning to end", "!("+isWarned+")")

	mgl.Act(h.ID, "accept", map[string]any{"worker": otherLead})
	p.awaitWords("Muat ulang halaman.")
	p.count()
	for asked := 1; asked <= 3; asked++ {
		p.must(seemVisible, nil)
		c.WaitFor("the page to ask again", func() bool { return p.asksForUpdates() >= 2*asked })
	}
	var trail struct{ Items []domain.AuditEntry }
	mgl.Must("dpo", http.MethodGet, "/audit?limit=100&user="+string(mgl.Worker()), nil, &trail)
	if refusals := slices.DeleteFunc(trail.Items, func(l domain.AuditEntry) bool { return l.Outcome == domain.Done }); len(refusals) != 1 {
		t.Errorf("the open page has caused %d refusals: %+v", len(refusals), refusals)
	}
}

// The page learns that its cookie is gone while the sign-in page is still on its way.
func TestASlowSignOutEndsAtTheSignIn(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	node, err := url.Parse(startChecked(t, "SRK").Of("SRK").URL())
	if err != nil {
		t.Fatal(err)
	}
	var isSlow atomic.Bool
	covered, noteCovered := context.WithCancel(t.Context())
	defer noteCovered()
	forward := httputil.NewSingleHostReverseProxy(node)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/covered":
			noteCovered()
			return
		case r.URL.Path == "/perubahan" && len(r.CookiesNamed("serasi-SRK")) > 0: // it would be told that the session has ended
			w.WriteHeader(http.StatusBadGateway)
			return
		case r.URL.Path == "/masuk" && isSlow.Load():
			<-covered.Done()
		}
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	p := openAt(t, proxy.URL)
	p.signIn("worker")
	isSlow.Store(true)
	p.must(seemVisible, nil)
	p.must("void addEventListener('covered', () => setTimeout(() => fetch('/covered'), 100))", nil)
	p.leave(func() { p.must("void setTimeout(() => document.querySelector('.menu form button').click())", nil) })
	if at := p.address(); at != "/masuk" {
		t.Errorf("the sign-out ends at %s, want /masuk", at)
	}
}

// A sharedDesk is one browser that a nurse and a carer use in turn.
type sharedDesk struct {
	*nodetest.Balai
	t        *testing.T
	nurse    domain.UserID
	resident domain.CaseID
	brief    string // the page that colleagues have of the resident
	first    *tab
	clock    time.Duration
}

const residentName = "Karto Contoh"

func TestTwoColleaguesShareADesk(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	d := &sharedDesk{Balai: nodetest.Start(t, nil, "SRK").Of("SRK"), t: t}
	d.resident = d.Open(residentName, nil).ID
	d.brief = "/dampingan/" + string(d.resident)
	d.nurse = joinTeam(d.Balai, "perawat", staffing.Nurse, d.resident)
	joinTeam(d.Balai, "pengasuh", staffing.Carer, d.resident)
	d.first = open(t, d.Balai)
	d.changeOfShift()
	d.lockKeepsTheText()
	d.timeEndsOnlyAnIdleSession()
	d.adminEndsTheSession()
}

func (d *sharedDesk) changeOfShift() {
	a := d.first
	a.signIn("perawat")
	b := a.newTab(d.brief)
	b.see(residentName)
	b.fill("text", "Tensi 130/80")
	var note struct{ Action, Fields string }
	b.must(`(form => ({Action: form.action, Fields: '' + new URLSearchParams(new FormData(form))}))
		(document.querySelector('[name=text]').form)`, &note)
	a.signOut()
	b.awaitNobody(residentName)
	b.awaitWords("Halaman ini sudah ditutup")
	b.wantQuestions(0)

	// A tab without script still has its form.
	a.signIn("pengasuh")
	var answer string
	const send = "(await fetch(%s, {method: 'POST', body: new URLSearchParams(%s)})).text()"
	a.must(fmt.Sprintf(send, quote(note.Action), quote(note.Fields)), &answer)
	if !strings.Contains(answer, "dibuka oleh pengguna lain") || strings.Contains(answer, "Tensi") || len(d.Notes(d.resident)) > 0 {
		d.t.Errorf("the nurse's note was not refused to the carer:\n%s", answer)
	}
}

func (d *sharedDesk) lockKeepsTheText() {
	a := d.first
	a.visit(d.brief + "/kejadian")
	b := a.newTab(d.brief)
	b.fill("text", "Makan habis.")
	a.fill("account", incidentText)
	a.press("Kunci layar")
	a.awaitNobody("Karto")
	b.awaitNobody(residentName)
	a.signInOnCover("")
	a.awaitValue("account", incidentText)
	b.awaitValue("text", "Makan habis.")
	if a.address() != d.brief+"/kejadian" {
		d.t.Errorf("after the lock the tab is at %s", a.address())
	}

	a.visit("/")
	a.visit(d.brief + "/kejadian")
	a.awaitValue("account", incidentText)
	a.visit(d.brief)
	a.awaitValue("text", "Makan habis.")
	a.wantQuestions(0)
	b.visit("/tutup")
}

// pass moves the clocks of the node and of the first tab, and waits until that tab has asked twice.
func (d *sharedDesk) pass(minutes time.Duration) {
	d.clock += minutes * time.Minute
	d.SetClock(d.clock)
	d.first.must(fmt.Sprintf("(now => Date.now = () => now() + %d * 60000)(Date.now)", minutes), nil)
}

// awaitAnswer does something that makes the first tab ask, and waits until the node has answered.
func (d *sharedDesk) awaitAnswer(f func()) {
	d.first.must("performance.clearResourceTimings()", nil)
	f()
	d.first.waitFor("the node's answer",
		"performance.getEntriesByType('resource').some(r => /perubahan/.test(r.name) && r.responseStatus === 200)")
}

func (d *sharedDesk) timeEndsOnlyAnIdleSession() {
	a := d.first
	d.pass(10)
	d.awaitAnswer(func() { a.fill("text", "Makan habis, lalu tidur.") })
	d.pass(10)
	d.awaitAnswer(func() { a.must(seemVisible, nil) })
	a.see(residentName) // twenty minutes after the last page, because she has typed

	d.pass(6)
	a.awaitNobody(residentName)
	a.awaitWords("Sesi Anda berakhir")
	a.shootBoth("tabs-ended")
	a.signInOnCover("pengasuh")
	a.awaitValue("text", "Makan habis, lalu tidur.")
	a.submit() // the form was drawn in her earlier session
	if notes := d.Notes(d.resident); len(notes) != 1 {
		d.t.Errorf("%d notes are stored:\n%s", len(notes), a.text())
	}
}

func (d *sharedDesk) adminEndsTheSession() {
	a := d.first
	a.signOut()
	a.signIn("perawat")
	a.visit(d.brief)
	b := a.newTab(d.brief)
	d.SignInAgain("admin", "read", "write", "node", "stepup")
	d.Must("admin", http.MethodDelete, "/users/"+string(d.nurse)+"/logins", nil, nil)
	a.must(seemVisible, nil)
	a.awaitNobody(residentName)
	a.signInOnCover("pengasuh")
	b.awaitWords("Halaman ini sudah ditutup")
	a.waitFor("the carer's start page", "location.pathname === '/' && document.body.innerText.includes('Uji pengasuh')")
	a.quiet()
}

func TestABoxKeepsADraftOrAsksAndCutsNothing(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := startChecked(t, "SRK").Of("SRK")
	form := "/kasus/" + string(srk.Open("Ani Contoh", nil).ID) + "/privasi"
	p := open(t, srk)
	p.signIn("dpo")
	p.visit(form)
	p.fill("words", incidentText)
	p.hit("document.querySelector('[data-quick]')", "the lock")
	p.signInOnCover("")
	p.awaitValue("words", incidentText)
	p.wantQuestions(0)
	p.waitFor("the draft", "document.body.textContent.includes('Draf tersimpan')")
	p.visit(form)
	p.awaitValue("words", incidentText)
	p.wantQuestions(0)

	family := openAt(t, srk.PublicURL())
	family.visit("/adu")
	pasted := strings.Repeat("panjang ", 2000)
	family.fill("need", pasted)
	family.awaitWords("Persingkat tulisan ini")
	family.hit("document.querySelector('main button.main')", "the main button")
	family.waitFor("the box to keep all", "document.activeElement.value === "+quote(pasted))
	family.fill("need", "Tolong ibu saya.")
	family.lacks("Persingkat tulisan ini")
	family.visit("/adu")
	family.wantQuestions(1)
	family.fill("need", "Tolong ibu saya.")
	family.leave(func() { family.hit("document.querySelector('[data-quick]')", "the quick exit") })
	family.wantQuestions(1)
}
