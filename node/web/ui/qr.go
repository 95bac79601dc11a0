package ui

import (
	"fmt"
	"strings"

	"rsc.io/qr"
)

// qrPath draws text as a QR code: the strokes of an SVG that is size wide with its
// quiet margin. It is empty if the text is too long for one. Each stroke begins where
// the last one ended, because such small numbers compress to a third.
func qrPath(text string) (path string, size int) {
	c, err := qr.Encode(text, qr.M)
	if err != nil {
		return "", 0
	}
	const margin = 4
	var b strings.Builder
	for y := range c.Size {
		fmt.Fprintf(&b, "M%d %d.5", margin, y+margin)
		for x, pen := 0, 0; x < c.Size; x++ {
			from := x
			for x < c.Size && c.Black(x, y) {
				x++
			}
			if x > from {
				fmt.Fprintf(&b, "m%d 0h%d", from-pen, x-from)
				pen = x
			}
		}
	}
	return b.String(), c.Size + 2*margin
}
