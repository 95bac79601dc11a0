package main

import (
	"strings"

	"rsc.io/qr"
)

// showQR draws text as a QR code on a terminal, two rows in each line, for the camera
// of a telephone. Where there is no terminal, or somebody wants plain text, it draws
// nothing: what it says must stand beside it as text too.
func (a *app) showQR(text string) {
	if !a.seen || a.plain {
		return
	}
	c, err := qr.Encode(text, qr.L)
	if err != nil {
		return
	}
	const margin = 2 // modules; cameras do with less than the four of the norm
	light := func(x, y int) bool { return x < 0 || y < 0 || x >= c.Size || y >= c.Size || !c.Black(x, y) }
	var b strings.Builder
	for y := -margin; y < c.Size+margin; y += 2 {
		if a.colour { // white paper and black ink, whatever colours the terminal has
			b.WriteString("\x1b[38;5;231;48;5;16m")
		}
		for x := -margin; x < c.Size+margin; x++ {
			upper, lower := light(x, y), light(x, y+1)
			b.WriteString(yesNo(upper, yesNo(lower, "█", "▀"), yesNo(lower, "▄", " ")))
		}
		if a.colour {
			b.WriteString("\x1b[0m")
		}
		b.WriteByte('\n')
	}
	a.say("%s", b.String())
}
