package browser_test

import (
	_ "embed"
	"fmt"
	"os"
	"testing"

	"github.com/chromedp/cdproto/page"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

//go:embed testdata/axe.min.js
var axe string

// thorough has axe look at each page in every theme and at both widths, as make
// axe does. It finds what the quick look does, as long as a theme changes nothing
// but colours and a width nothing but places.
var thorough = os.Getenv("AXE") != ""

// TestEveryPage looks at every page and state: under make proof in both languages,
// in light, dark and high contrast, at 320 px, and with the spacing of WCAG 1.4.12.
// The languages are looked at beside each other, in a world each: the language goes
// with the account. It is the longest test, so it runs before the parallel ones.
func TestEveryPage(t *testing.T) {
	long.Test(t)
	wait.SideBySide(t, []string{"id", "en"}, lookAtEveryPage)
}

func lookAtEveryPage(t *testing.T, lang string) {
	w := buildWorld(t)
	tabs := map[string]*tab{} // one a person, so that each signs in once
	for i, row := range everyRow() {
		if !proof && !thorough && row.lang() != lang {
			continue
		}
		p := tabs[row.at+row.as]
		if p == nil {
			p = w.tabOf(t, row, lang)
			tabs[row.at+row.as] = p
		}
		t.Run(row.name, func(t *testing.T) {
			if p.in(t); proof || thorough {
				p.width(1280)
				p.look(w, row, lang)
				p.faultless(lang)
			} else {
				p.glance(w, row, lang, i)
			}
		})
	}
	if lang == "id" {
		t.Run("pictures of the handbook", w.picturesStillHold)
		t.Run("nobody is led into a refusal", w.ledIntoNoRefusal)
	}
}

// lang is the language in which a row is looked at if it is looked at once. It is
// the same for all that one person sees, so that nobody changes it on the way.
func (r pageRow) lang() string {
	switch r.as {
	case "head", "dpo", "admin":
		return "en"
	}
	return "id"
}

func (w *world) placeOf(row pageRow) (b *nodetest.Balai, origin string) {
	switch row.at {
	case "mgl":
		return w.mgl, w.mgl.URL()
	case "public":
		return w.srk, w.srk.PublicURL()
	}
	return w.srk, w.srk.URL()
}

// tabOf is a window of who looks at the page of a row, in a language.
func (w *world) tabOf(t *testing.T, row pageRow, lang string) *tab {
	t.Helper()
	b, origin := w.placeOf(row)
	p := open(t, b)
	p.origin = origin
	if row.as != "" {
		p.signIn(row.as)
	}
	if lang == "en" {
		p.english()
	}
	return p
}

// look opens the page of a row in its state, and sees whether it is the right one.
func (p *tab) look(w *world, row pageRow, lang string) {
	p.t.Helper()
	p.visit(w.path(p.t, row.path))
	if row.do != nil {
		row.do(p)
	}
	switch {
	case row.says == "" && p.isError():
		p.t.Fatalf("%s is an error page:\n%s", p.where(), p.text())
	case lang == "id":
		p.see(row.says)
	case row.lang() == "en":
		p.seeInEnglish(row.says)
	}
}

// isError reports whether the page is one that tells of an error.
func (p *tab) isError() bool { return p.says("Kode kesalahan") || p.says("Error number") }

// in is the tab as a subtest uses it.
func (p *tab) in(t testing.TB) *tab {
	p.t = t
	return p
}

// slowRules take axe-core longer than all others. What it says of contrast legible
// says, too; how large a place to press is goes by the style, which all pages share.
var slowRules = []string{"color-contrast", "target-size"}

// glance looks at the page of a row in one theme and at one width. Which they are
// goes by turns, so that all of them occur with everybody.
func (p *tab) glance(w *world, row pageRow, lang string, turn int) {
	p.t.Helper()
	theme := []string{"light", "dark", "kontras"}[turn%3]
	wide := turn%2 == 0
	if wide {
		p.width(1280)
	} else {
		p.width(320)
	}
	p.look(w, row, lang)
	p.wellSaid(lang)
	p.hasOneTopLine()
	p.controlsAreHit()
	p.legible(theme)
	if turn%16 == 0 || turn%16 == 9 { // every eighth row, wide and narrow by turns
		p.axe(theme, slowRules...)
		p.straight()
	}
	p.fitsDoubledText()
	if !wide {
		p.width(320)
		p.narrow("320 px")
		p.spaced()
	}
	p.light()
	p.quiet()
}

func (p *tab) hasOneTopLine() {
	p.t.Helper()
	var height float64
	if p.must("document.querySelector('.top').offsetHeight", &height); height > 60 {
		p.t.Errorf("%s: the top line takes %.0f px, more than 60", p.where(), height)
	}
}

// straight fails if Tab does not lead through the page as it is read.
func (p *tab) straight() {
	p.t.Helper()
	for _, fault := range p.astray() {
		p.t.Errorf("%s: %s", p.where(), fault)
	}
}

// wellSaid looks at what was sent, whatever it looks like.
func (p *tab) wellSaid(lang string) {
	p.t.Helper()
	var said struct{ Lang, Title string }
	p.must("({Lang: document.documentElement.lang, Title: document.title})", &said)
	if said.Lang != lang || said.Title == "" {
		p.t.Errorf("%s: the page is in %q, its title is %q", p.where(), said.Lang, said.Title)
	}
	if lang == "id" {
		p.inIndonesian()
	}
	p.saysWhose()
	p.leadsOn()
	p.lean()
	p.wellMade()
	p.readable()
	p.discreet()
}

// faultless looks at the page as everybody may see it.
func (p *tab) faultless(lang string) {
	p.t.Helper()
	p.wellSaid(lang)
	p.controlsAreHit()
	if lang == "id" { // the other is looked at like this in 320 px
		p.axe("light")
		p.straight()
	}
	p.legible("dark", "kontras", "light")
	if thorough {
		for _, theme := range []string{"dark", "kontras"} {
			p.theme(theme)
			p.axe(theme)
		}
		p.theme("light")
	}
	p.fitsDoubledText()
	p.width(320)
	if lang != "id" {
		p.axe("320 px")
	}
	if thorough {
		for _, theme := range []string{"dark", "kontras", "light"} {
			p.theme(theme)
			p.axe(theme + ", 320 px")
		}
	}
	p.narrow("320 px")
	p.hasOneTopLine()
	p.spaced()
	p.narrow("320 px, spaced")
	p.width(1280)
	p.light()
	p.quiet()
}

func (p *tab) theme(name string) {
	p.t.Helper()
	p.must("(document.documentElement.dataset.theme = '"+name+"')", nil)
}

// axe reports what axe-core finds at levels A and AA, but for some of its rules.
func (p *tab) axe(mode string, without ...string) {
	p.t.Helper()
	for _, v := range p.breaches(without) {
		p.t.Errorf("%s, %s: %s", p.where(), mode, v)
	}
}

func (p *tab) violations() []string { return p.breaches(nil) }

func (p *tab) breaches(without []string) (all []string) {
	p.t.Helper()
	if !p.checker {
		ask(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
			// To start axe-core costs more than to load a page, and many pages are only passed through.
			Source:         "function startAxe() {\n" + axe + "\n}",
			RunImmediately: new(true),
		})
		p.checker = true
	}
	p.must("void (window.axe || startAxe())", nil)
	var found []struct {
		ID, Help string
		Nodes    []struct{ HTML, FailureSummary string }
	}
	p.must(`axe.run(document, {runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'], resultTypes: ['violations'], preload: false,
		rules: Object.fromEntries(`+quote(append([]string{}, without...))+`.map(id => [id, {enabled: false}]))}).then(
		r => r.violations.map(v => ({ID: v.id, Help: v.help, Nodes: v.nodes.slice(0, 2).map(n => ({HTML: n.html, FailureSummary: n.failureSummary}))})))`, &found)
	for _, v := range found {
		for _, n := range v.Nodes {
			all = append(all, fmt.Sprintf("%s (%s): %.200s: %s", v.ID, v.Help, n.HTML, n.FailureSummary))
		}
	}
	return all
}

// A rule that never fails may not be looking.
func TestFaultsAreNoticed(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	p := open(t, startChecked(t, "SRK").Of("SRK"))
	faint := func() []string { return p.faint("dark") }
	for name, fault := range map[string]struct {
		spoil string
		look  func() []string
	}{
		"no label":     {"document.querySelectorAll('label').forEach(l => l.remove())", p.violations},
		"pale text":    {"document.querySelectorAll('label').forEach(l => { l.style.color = '#bbbbbb'; })", p.violations},
		"pale, dark":   {"document.querySelectorAll('label').forEach(l => { l.style.color = '#333333'; })", faint},
		"grey, dark":   {"document.querySelector('main').style.backgroundColor = '#888'", faint},
		"too wide":     {"document.querySelector('h1').style.width = '2000px'", p.wide},
		"cut text":     {"Object.assign(document.querySelector('h1').style, {height: '10px', overflow: 'hidden'})", p.cut},
		"large text":   {"document.querySelector('h1').style.minWidth = '50rem'", p.wideWithDoubledText},
		"skipped h2":   {"document.querySelector('main').innerHTML = '<h1>a</h1><h3>b</h3>'", p.skippedHeadings},
		"cell's role":  {"document.querySelector('main').innerHTML = '<table><td role=cell>'", p.tableRoles},
		"wrong sum":    {"document.querySelector('main').innerHTML = '<dl class=sum><dd>3.902<dd>+ 537<dd>− 426<dd>4.018'", p.wrongSums},
		"bare hash":    {"document.querySelector('main').innerHTML = '<p>' + '9f86'.repeat(16)", p.unfoldedHashes},
		"no heading":   {"document.querySelector('h1').remove()", p.violations},
		"wrong colour": {"document.querySelector('main').style.backgroundColor = '#555'", p.violations},
		"two ids":      {"document.querySelectorAll('main input').forEach(e => { e.id = 'x'; })", p.loose},
		"nested":       {"document.querySelector('main button').innerHTML = '<a href=\"/\">x</a>'", p.loose},
		"inline style": {"document.querySelector('h1').setAttribute('style', 'color: red')", p.loose},
		"no focus":     {"document.styleSheets[0].insertRule('* { outline: none !important }', document.styleSheets[0].cssRules.length)", p.astray},
		"a trap":       {"document.querySelector('main input:not([type=hidden])').addEventListener('keydown', e => e.preventDefault())", p.astray},
		"out of order": {"document.querySelector('main button').tabIndex = 1", p.astray},
		"not reached":  {"document.querySelector('main button').tabIndex = -1", p.astray},
		"covered":      {"Object.assign(document.querySelector('.foot').style, {position: 'fixed', inset: 0})", p.missedControls},
		"empty list":   {"document.querySelector('main').insertAdjacentHTML('afterbegin', '<div class=empty></div>')", p.detours},
		"dead end":     {"document.querySelector('main').innerHTML = '<p class=back><a href=/>x</a></p>'", p.detours},
		"kept data":    {"sessionStorage.setItem('draft', 'x')", p.traces},
		"named title":  {"sessionStorage.clear(); document.title = 'Ani Contoh'", p.traces},
		"named URL":    {"sessionStorage.clear(); history.replaceState(null, '', '/masuk?q=Ani%20Contoh')", p.traces},
	} {
		p.visit("/masuk")
		p.must("(() => { "+fault.spoil+"; return true; })()", nil)
		if len(fault.look()) == 0 {
			t.Errorf("%s: not noticed", name)
		}
	}
}

// narrow fails if the page must be moved sideways to be read.
func (p *tab) narrow(mode string) {
	p.t.Helper()
	if wide := p.wide(); len(wide) > 0 {
		p.t.Errorf("%s, %s: scrolls sideways because of %q", p.where(), mode, wide)
	}
}

func (p *tab) wide() (wide []string) {
	p.t.Helper()
	p.must(`(() => { const w = document.documentElement.clientWidth; if (document.documentElement.scrollWidth <= w) return [];
		return [...document.body.querySelectorAll('*')].filter(e => e.getBoundingClientRect().right > w + 1).slice(0, 3).map(e => e.outerHTML.slice(0, 160)); })()`, &wide)
	return wide
}

// spaced sets the spacing of WCAG 1.4.12 and fails if text is cut.
func (p *tab) spaced() {
	p.t.Helper()
	if cut := p.cut(); len(cut) > 0 {
		p.t.Errorf("%s: text is cut in %q", p.where(), cut)
	}
}

func (p *tab) cut() (cut []string) {
	p.t.Helper()
	p.must(`(() => {
		document.styleSheets[0].insertRule('* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }', document.styleSheets[0].cssRules.length);
		document.styleSheets[0].insertRule('p { margin-bottom: 2em !important }', document.styleSheets[0].cssRules.length);
		return [...document.body.querySelectorAll('*')].filter(e => {
			const s = getComputedStyle(e);
			return !e.closest('.vh, .skip, svg, input, textarea, select') && /hidden|clip/.test(s.overflow) && s.clipPath === 'none' && (e.scrollHeight > e.clientHeight + 1 || e.scrollWidth > e.clientWidth + 1);
		}).slice(0, 3).map(e => e.outerHTML.slice(0, 160)); })()`, &cut)
	return cut
}

// mostNodes is how large a page may be.
const mostNodes = 1500

func (p *tab) light() {
	p.t.Helper()
	var n int
	p.must("document.querySelectorAll('*').length", &n)
	if n > mostNodes {
		p.t.Errorf("%s has %d nodes, more than %d", p.where(), n, mostNodes)
	}
}
