package browser_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// mostKeys is how often somebody may press Tab to reach what a page is for.
const mostKeys = 60

// key moves on with Tab until what has the focus bears these words, and presses
// Enter there.
func (p *tab) key(words string) {
	p.t.Helper()
	p.reach(words, `(e.innerText || '').trim().replace(/\s+/g, ' ').startsWith(`+quote(words)+`)`)
	p.leave(func() { p.do(chromedp.KeyEvent(kb.Enter)) })
}

// keyIn moves on with Tab to a field, and writes into it.
func (p *tab) keyIn(name, value string) {
	p.t.Helper()
	p.reach(name, `e.name === `+quote(name))
	p.do(chromedp.KeyEvent(value))
}

// reach presses Tab until the element e that has the focus is the one.
func (p *tab) reach(what, isIt string) {
	p.t.Helper()
	for range mostKeys {
		p.do(chromedp.KeyEvent(kb.Tab))
		var here, shown bool
		p.must(`(() => { const e = document.activeElement; return !!e && e !== document.body && (`+isIt+`); })()`, &here)
		if !here {
			continue
		}
		p.must(`(() => { const s = getComputedStyle(document.activeElement); return s.outlineStyle !== 'none' && parseFloat(s.outlineWidth) >= 2; })()`, &shown)
		if !shown {
			p.t.Errorf("%s: nothing shows that %s has the focus", p.where(), what)
		}
		return
	}
	p.t.Fatalf("%s: %d times Tab do not lead to %s:\n%s", p.where(), mostKeys, what, p.text())
}

// walk has the page note where Tab leads, and answers how many places there are
// to come by. Of a choice of which one holds, only the chosen one is a place.
const walk = `(() => {
	const group = e => [...document.querySelectorAll('input[type=radio]')].filter(r => r.name === e.name && r.form === e.form);
	window.stops = [...document.querySelectorAll('a[href], button, input, select, textarea, summary, [tabindex]:not([tabindex="-1"])')].filter(e =>
		e.checkVisibility() && !e.disabled && !e.closest('[aria-hidden=true]') && (e.type !== 'radio' || e === (group(e).find(r => r.checked) || group(e)[0])));
	window.steps = [];
	document.addEventListener('focusin', ev => {
		const s = getComputedStyle(ev.target);
		window.steps.push({e: ev.target, shown: s.outlineStyle !== 'none' && parseFloat(s.outlineWidth) >= 2});
	}, true);
	document.body.tabIndex = -1; document.body.focus(); document.body.removeAttribute('tabindex'); // begin at the top
	window.steps = [];
	// Tab stays in a native date field for its day, month, year and picker, and in one with a time for up to three more.
	return window.stops.reduce((n, e) => n + ({date: 4, 'datetime-local': 7}[e.type] ?? 1), 0);
})()`

// strayed is what is wrong with the way through the page.
const strayed = `(() => {
	const said = e => e.outerHTML.slice(0, 120), way = window.steps.slice(0, window.stops.length), faults = [];
	way.forEach((s, i) => {
		if (!s.shown) faults.push('nothing shows the focus on ' + said(s.e));
		if (s.e !== window.stops[i]) faults.push('Tab leads to ' + said(s.e) + ' and not to ' + said(window.stops[i]));
	});
	if (way.length < window.stops.length) faults.push('Tab never comes to ' + said(window.stops[way.length]));
	return faults.slice(0, 3);
})()`

// astray goes through the page with Tab, and returns where that goes wrong: what
// does not show the focus, comes out of order, or is never reached.
func (p *tab) astray() (faults []string) {
	p.t.Helper()
	var places int
	p.must(walk, &places)
	p.do(chromedp.KeyEvent(strings.Repeat(kb.Tab, places)))
	p.must(strayed, &faults)
	return faults
}

// proveByKey is proveAgain with the keyboard.
func (p *tab) proveByKey() {
	p.t.Helper()
	if p.where() == "/masuk/ulang" {
		p.keyIn("password", nodetest.Password)
		p.leave(func() { p.do(chromedp.KeyEvent(kb.Enter)) })
	}
}

// A whole handoff goes from balai to balai without a mouse, in the English
// screens: intake, letter, answer and arrival.
func TestAHandoffByKeyboardInEnglish(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	worker, from, to := open(t, srk), open(t, srk), open(t, mgl)
	for p, login := range map[*tab]string{worker: "worker", from: "head", to: "head"} {
		p.signIn(login)
		p.english()
		p.visit("/")
	}
	worker.key("Cases")
	worker.key("Register a new person")
	worker.keyIn("name", "Rahmat Contoh")
	worker.keyIn("need", "wheelchair")
	worker.reach("save", `e.matches('button.main')`)
	worker.leave(func() { worker.do(chromedp.KeyEvent(kb.Enter)) })
	worker.see("Registered", "SRK-")
	if len(srk.Cases()) != 1 {
		t.Fatalf("%d cases", len(srk.Cases()))
	}
	id := srk.Cases()[0].ID
	srk.Must("worker", http.MethodPost, "/cases/"+string(id)+"/consents", map[string]any{
		"scope": "sharing", "recipient": "MGL", "purpose": "referral", "how": "written", "givenBy": "person",
	}, nil)

	from.key("Cases")
	from.key("Rahmat Contoh")
	from.key("Refer")
	from.reach("the kind", `e.name === 'kind'`)
	from.do(chromedp.KeyEvent(" ")) // a transfer
	from.reach("the bed", `e.name === 'residential'`)
	from.do(chromedp.KeyEvent(kb.ArrowDown)) // from "yes" to "no"
	from.reach("the letter", `e.matches('summary') && e.innerText.includes('The letter taken from the case')`)
	from.do(chromedp.KeyEvent(kb.Enter))
	from.keyIn("wanted", "wheelchair")
	from.key("Send")
	from.proveByKey()
	from.see("Your referral is saved")
	h := domain.HandoffID(from.part(2))
	mgl.WaitStage(h, "offered")

	to.visit("/")
	to.key("R. C.")
	to.key("Accept")
	to.proveByKey()
	to.see("The referral is accepted")
	mgl.WaitStage(h, "accepted")
	to.visit("/rujukan/" + string(h))
	to.key("Record the handover")
	to.reach("save", `e.matches('button.main')`)
	to.leave(func() { to.do(chromedp.KeyEvent(kb.Enter)) })
	to.proveByKey()
	mgl.WaitStage(h, "received")
	srk.WaitStage(h, "received")
	to.visit("/rujukan/" + string(h))
	to.key("Open the case")
	to.see("Rahmat Contoh")
	for _, p := range []*tab{worker, from, to} {
		p.inEnglish()
		p.quiet()
	}
}

// inEnglish fails if words of the Indonesian screens stand on the page.
func (p *tab) inEnglish() {
	p.t.Helper()
	for _, word := range []string{"Rujukan", "Kasus", "Keluar", "Kunci layar", "Riwayat", "Tenggat"} {
		if strings.Contains(p.text(), word) {
			p.t.Errorf("%s says %q on an English screen", p.where(), word)
		}
	}
}
