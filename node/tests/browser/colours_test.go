package browser_test

// legible fails if words cannot be told from what is behind them in one of the
// themes. axe-core says the same of the theme it is asked in, and takes a hundred
// times as long: a theme changes nothing but colours.
func (p *tab) legible(themes ...string) {
	p.t.Helper()
	for _, theme := range themes {
		for _, fault := range p.faint(theme) {
			p.t.Errorf("%s, %s: %s", p.where(), theme, fault)
		}
	}
}

// faint are the words whose contrast is below WCAG 1.4.3 in a theme, which stays.
// Our colours are plain: no picture lies behind words, and nothing shines through.
func (p *tab) faint(theme string) (all []string) {
	p.t.Helper()
	p.theme(theme)
	p.must(faint, &all)
	return all
}

const faint = `(() => {
	const rgba = c => { const n = c.match(/[\d.]+/g).map(Number); if (!/^rgba?\(/.test(c)) throw new Error('a colour in another form: ' + c); return [n[0], n[1], n[2], n[3] ?? 1]; };
	const over = (a, b) => [0, 1, 2].map(i => a[i] * a[3] + b[i] * (1 - a[3])).concat(1);
	const known = new Map(), behind = e => {
		if (!e) return [255, 255, 255, 1];
		if (!known.has(e)) { const c = rgba(getComputedStyle(e).backgroundColor); known.set(e, c[3] === 1 ? c : over(c, behind(e.parentElement))); }
		return known.get(e);
	};
	const light = c => { const [r, g, b] = c.map(v => (v /= 255) <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4); return 0.2126 * r + 0.7152 * g + 0.0722 * b; };
	const off = e => e.closest(':disabled, [aria-disabled=true]') || e.closest('label')?.control?.disabled;
	const speaks = e => [...e.childNodes].some(n => n.nodeType === 3 && n.data.trim()) || e.matches('select, textarea, input:not([type=hidden], [type=checkbox], [type=radio])');
	const bad = [];
	for (const e of document.body.querySelectorAll('*')) {
		if (!speaks(e) || !e.getClientRects().length || e.closest('svg, .vh, .skip') || off(e)) continue;
		const s = getComputedStyle(e), back = behind(e), front = over(rgba(s.color), back);
		const [low, high] = [light(front), light(back)].sort((a, b) => a - b), size = parseFloat(s.fontSize), ratio = (high + 0.05) / (low + 0.05);
		if (ratio < (size >= 24 || size >= 18.66 && s.fontWeight >= 700 ? 3 : 4.5)) bad.push('contrast ' + ratio.toFixed(2) + ': ' + e.outerHTML.slice(0, 160));
	}
	return bad.slice(0, 3);
})()`
