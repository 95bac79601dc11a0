package browser_test

// phoneHeight is the first screen of a small phone that is 360 px wide.
const phoneHeight = 640

// answersOnFirstScreen writes a note on the page of a case, and measures where the next step, the summary and the note stand.
func (p *tab) answersOnFirstScreen() {
	p.t.Helper()
	p.fill("text", "Tenang, mau makan. Minta tidur dekat jendela.")
	p.click("Simpan catatan")
	p.visit(p.where()) // without the notice
	for _, limit := range []struct{ width, note, height float64 }{{360, 1200, 4000}, {1280, 1100, 2000}} {
		p.width(int64(limit.width))
		p.endsAbove(phoneHeight, ".step .main")
		p.endsAbove(900, "#tentang")
		p.endsAbove(limit.note, "#riwayat h2")
		p.endsAbove(limit.height, "footer")
	}
}

// fillPart unfolds a part of a form and asks for its questions.
func (p *tab) fillPart(title string) {
	p.t.Helper()
	p.press(title)
	p.leave(func() { p.hit(`document.querySelector('.fold[open]:not(.now) a.button')`, "the button of "+title) })
}
