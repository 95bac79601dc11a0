package browser_test

import (
	"testing"

	"github.com/chromedp/cdproto/page"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestAnOldTelevisionStillShowsTheCalls(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	modern, old := open(t, b), open(t, b)
	modern.visit("/layar")
	modern.waitFor("the script", `!document.querySelector('meta[http-equiv=refresh]')`)
	modern.must(`window.stayed = true`, new(bool))
	ask(old, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: "delete AbortSignal.timeout"})
	old.visit("/layar")
	old.must(`window.stayed = true`, new(bool))
	b.Must("desk", "POST", "/tickets", map[string]any{"age": 30, "need": "kursus"}, nil)
	b.Must("desk", "POST", "/counter/calls", map[string]any{"desk": "A"}, nil)
	old.waitFor("the call, by a reload", `!window.stayed && document.querySelector('h1').textContent.includes('A 01')`)
	if old.says("Terputus") {
		t.Error("the old television blames the node")
	}
	// The other page is the older one, so its own reload would have come by now.
	modern.waitFor("the call, without a reload", `window.stayed && document.querySelector('h1').textContent.includes('A 01')`)
}
