package browser_test

import (
	"bytes"
	"cmp"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"slices"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
)

// The size of a picture of the handbook. It is wide enough for a row of a list, and narrow
// enough that its letters stay readable beside the steps.
const (
	pictureWidth   = 880
	pictureHeight  = 540
	pictureColours = 48
)

// cutOut draws a ring around an element, and pictures the part of the page around it. The picture
// begins at the element that from selects, if the mark is near enough, and cuts through no line of text.
func (p *tab) cutOut(mark, from string) []byte {
	p.t.Helper()
	p.theme("light")
	p.unfold(mark)
	ask(p, input.DispatchMouseEvent, input.DispatchMouseEventParams{Type: "mouseMoved"}) // to the corner, where it hovers over nothing
	var part struct{ Top, Bottom float64 }
	p.must(`(() => {
		const mark = `+mark+`, from = `+quote(from)+`, most = `+quote(pictureHeight)+`, main = document.querySelector('main');
		document.activeElement.blur();
		scrollTo(0, 0);
		Object.assign(mark.style, {outline: '4px solid #d6006e', outlineOffset: '3px', borderRadius: '.5rem'});
		const boxes = [...main.querySelectorAll('input, textarea, select, button, .button, .chips a, svg, tr, .rows > li, .house, label')].filter(e => e.checkVisibility()).map(e => e.getBoundingClientRect());
		for (const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT), range = new Range(); texts.nextNode();)
			if (texts.currentNode.parentElement.checkVisibility()) { range.selectNode(texts.currentNode); boxes.push(range.getBoundingClientRect()); }
		const free = y => !boxes.some(b => b.height > 2 && b.top < y + (b.height > 70 ? 0 : 5) && y - (b.height > 70 ? 0 : 5) < b.bottom);
		const ring = mark.getBoundingClientRect(), end = ring.bottom + 14;
		let top = from ? document.querySelector('main ' + from).getBoundingClientRect().top - 16 : -Infinity, bottom = top + most;
		if (bottom < end) [top, bottom] = [Math.max(end - most, main.offsetTop + 4), end];
		top = Math.min(top, ring.top - 14);
		bottom = Math.max(end, Math.min(bottom, Math.max(...boxes.map(b => b.bottom)) + 14));
		while (!free(top) && top < ring.top - 14) top++;
		while (!free(bottom) && bottom > end) bottom--;
		while (!free(bottom) && bottom < end + 120) bottom++;
		return {Top: Math.round(top), Bottom: Math.round(bottom)};
	})()`, &part)
	shot := ask(p, page.CaptureScreenshot, page.CaptureScreenshotParams{
		Clip: &page.Viewport{Y: part.Top, Width: pictureWidth, Height: part.Bottom - part.Top, Scale: 1}, CaptureBeyondViewport: new(true),
	})
	whole, err := png.Decode(bytes.NewReader(shot.Data))
	if err != nil {
		p.t.Fatal(err)
	}
	var small bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&small, inFewColours(whole)); err != nil {
		p.t.Fatal(err)
	}
	return small.Bytes()
}

// inFewColours keeps the most frequent colours, but no rare one that is close to a kept one.
func inFewColours(whole image.Image) *image.Paletted {
	area, count := whole.Bounds(), map[color.RGBA]int{}
	for i := range area.Dx() * area.Dy() {
		count[color.RGBAModel.Convert(whole.At(i%area.Dx(), i/area.Dx())).(color.RGBA)]++
	}
	byFrequency := slices.SortedFunc(maps.Keys(count), func(a, b color.RGBA) int {
		return cmp.Or(count[b]-count[a], bytes.Compare([]byte{a.R, a.G, a.B}, []byte{b.R, b.G, b.B}))
	})
	apart := func(a, b uint8) int { return int(max(a, b) - min(a, b)) }
	var kept color.Palette
	for _, c := range byFrequency {
		near, _ := kept.Convert(c).(color.RGBA)
		if len(kept) < pictureColours && (count[c] > 500 || apart(c.R, near.R)+apart(c.G, near.G)+apart(c.B, near.B) > 45) {
			kept = append(kept, c)
		}
	}
	few := image.NewPaletted(area, kept)
	draw.Draw(few, area, whole, area.Min, draw.Src)
	return few
}
