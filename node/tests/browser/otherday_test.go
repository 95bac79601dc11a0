package browser_test

import (
	"fmt"
	"os"

	"github.com/chromedp/cdproto/page"
)

// clockShift is the seconds by which cmd/tools/otherday has moved the clock of the nodes, or "".
var clockShift = os.Getenv("OTHERDAY_SHIFT")

const shiftedDate = `Date = class extends Date {
	constructor(...given) { super(...(given.length ? given : [Date.now()])); }
	static now() { return super.now() + %s * 1000; }
};`

// shiftClock gives the tab's scripts the date of the nodes. A visit that is written offline takes its date from them.
func (p *tab) shiftClock() {
	p.t.Helper()
	if clockShift == "" {
		return
	}
	ask(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: fmt.Sprintf(shiftedDate, clockShift)})
}
