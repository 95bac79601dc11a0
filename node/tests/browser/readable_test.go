package browser_test

// readable runs the checks of a page's content that are cheap enough for every page.
func (p *tab) readable() {
	p.t.Helper()
	for _, check := range []func() []string{p.skippedHeadings, p.tableRoles, p.wrongSums, p.unfoldedHashes} {
		for _, fault := range check() {
			p.t.Errorf("%s: %s", p.where(), fault)
		}
	}
}

// accessible checks a state that only a longer story reaches, as TestEveryPage checks its rows.
func (p *tab) accessible() {
	p.t.Helper()
	p.wellMade()
	p.readable()
	p.fitsDoubledText()
}

func (p *tab) skippedHeadings() (faults []string) {
	p.t.Helper()
	p.must(`[...document.querySelectorAll('h1, h2, h3, h4, h5, h6')].filter(h => h.checkVisibility())
		.filter((h, i, all) => i > 0 && h.tagName[1] - all[i - 1].tagName[1] > 1)
		.map(h => 'a level is skipped before ' + h.outerHTML.slice(0, 120))`, &faults)
	return faults
}

// tableRoles finds roles on the rows and cells of a table, which HTML validators reject.
func (p *tab) tableRoles() (faults []string) {
	p.t.Helper()
	p.must(`[...document.querySelectorAll(':is(tr, th, td)[role]')].slice(0, 1)
		.map(e => 'a part of a table has a role: ' + e.outerHTML.slice(0, 120))`, &faults)
	return faults
}

// wrongSums accepts a sum that adds up, and figures without signs beside a note that says why.
func (p *tab) wrongSums() (faults []string) {
	p.t.Helper()
	p.must(`[...document.querySelectorAll('.sum')].filter(sum => {
		const terms = [...sum.querySelectorAll('dd')].map(e => e.textContent.trim());
		if (!terms.some(term => /^[+−=]/.test(term))) return !sum.parentElement.querySelector('.hint');
		const values = terms.map(term => term.replace(/\D/g, '') * (/^[−=]/.test(term) ? -1 : 1));
		return values.reduce((a, b) => a + b) !== 0;
	}).map(sum => 'this does not add up: ' + sum.textContent)`, &faults)
	return faults
}

// unfoldedHashes finds hashes outside a fold, except on the pages whose purpose is to compare one.
func (p *tab) unfoldedHashes() (faults []string) {
	p.t.Helper()
	p.must(`(() => {
		if (/^\/(sertifikat|(anggota|tanggung-jawab)\/.*)$/.test(location.pathname)) return [];
		return [...document.querySelectorAll('main :is(p, dd, td, li):not(details *, :has(details))')]
			.filter(e => /(^|\s)([0-9a-f]{4}[ -]?){8}/.test(e.innerText))
			.map(e => 'a hash is not behind a fold: ' + e.innerText);
	})()`, &faults)
	return faults
}

// fitsDoubledText fails if text at 200 % (WCAG 1.4.4) makes a desktop window scroll sideways.
func (p *tab) fitsDoubledText() {
	p.t.Helper()
	if wide := p.wideWithDoubledText(); len(wide) > 0 {
		p.t.Errorf("%s, text at 200 %%: scrolls sideways because of %q", p.where(), wide)
	}
}

// wideWithDoubledText leaves the window 1280 px wide.
func (p *tab) wideWithDoubledText() []string {
	p.t.Helper()
	p.width(1280)
	p.must(`void document.styleSheets[0].insertRule(':root { font-size: 200% !important }', document.styleSheets[0].cssRules.length)`, nil)
	wide := p.wide()
	p.must(`void document.styleSheets[0].deleteRule(document.styleSheets[0].cssRules.length - 1)`, nil)
	return wide
}
