package recoverysheet

import (
	"fmt"
	"strings"
	"time"
)

// A Page is what is printed.
type Page struct {
	Balai       string
	Printed     time.Time
	Fingerprint string // of the public half of the key
	Identity    string
}

// The page has both languages, because nobody knows who will open the safe.
const layout = `SERASI: LEMBAR PEMULIHAN / RECOVERY SHEET

Balai:               %s
Dicetak / printed:   %s
Sidik / fingerprint: %s

%s
Lembar ini membuka semua kasus balai ini. Simpan di brankas, jauh dari
server. Jangan difoto atau dikirim. Bila server hilang atau rusak, pasang
SERASI di komputer baru, lalu ketik "serasi restore".

This sheet opens every case of this balai. Keep it in the safe, away from
the server. Do not photograph or send it. If the server is lost or broken,
install SERASI on a new machine, and type "serasi restore".
`

// Text returns the page as plain text, which any printer takes.
func (p Page) Text() (string, error) {
	lines, err := Lines(p.Identity)
	if err != nil {
		return "", err
	}
	var key strings.Builder
	for i, line := range lines {
		fmt.Fprintf(&key, "    %d:  %s\n\n", i+1, line)
	}
	return fmt.Sprintf(layout, p.Balai, p.Printed.Format(time.DateOnly), p.Fingerprint, key.String()), nil
}
