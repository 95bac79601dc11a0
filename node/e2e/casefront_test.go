package e2e_test

// answersOnFirstScreen writes a note on the page of a case, and measures where it comes to stand.
func (p *tab) answersOnFirstScreen() {
	p.t.Helper()
	p.fill("text", "Tenang, mau makan. Minta tidur dekat jendela.")
	p.click("Simpan catatan")
	p.visit(p.where()) // without the notice
	for _, limit := range []struct{ width, note, height int64 }{{360, 1000, 4000}, {1280, 900, 2000}} {
		p.width(limit.width)
		var note, height int64
		p.must("Math.round(document.querySelector('.story').getBoundingClientRect().top + scrollY)", &note)
		p.must("document.documentElement.scrollHeight", &height)
		if note >= limit.note || height >= limit.height {
			p.t.Errorf("the last note begins at %d of %d pixels; the limits are %+v", note, height, limit)
		}
	}
}

// fillPart unfolds a part of a form and asks for its questions.
func (p *tab) fillPart(title string) {
	p.t.Helper()
	p.press(title)
	p.leave(func() { p.hit(`document.querySelector('.fold[open]:not(.now) a.button')`, "the button of "+title) })
}
