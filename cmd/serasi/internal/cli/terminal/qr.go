package terminal

import (
	"strings"

	"rsc.io/qr"

	"serasi/cmd/serasi/internal/cli/format"
)

// ShowQR draws text as a QR code on a terminal, two rows in each line, for the camera
// of a telephone. Where there is no terminal, or somebody wants plain text, it draws
// nothing: what it says must stand beside it as text too.
func (t *Terminal) ShowQR(text string) {
	if !t.StderrIsTerminal || t.Plain {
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
		if t.Colour { // white paper and black ink, whatever colours the terminal has
			b.WriteString("\x1b[38;5;231;48;5;16m")
		}
		for x := -margin; x < c.Size+margin; x++ {
			upper, lower := light(x, y), light(x, y+1)
			b.WriteString(format.Either(upper, format.Either(lower, "█", "▀"), format.Either(lower, "▄", " ")))
		}
		if t.Colour {
			b.WriteString("\x1b[0m")
		}
		b.WriteByte('\n')
	}
	t.say("%s", b.String())
}
