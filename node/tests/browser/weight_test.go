package browser_test

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httputil"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"

	"serasi/node/web/handbook"
	"serasi/testdata/long"
)

// A load is what the browser asked for since it last left a page.
type load struct {
	document network.RequestID
	loader   cdp.LoaderID // of the document, and of all that it asks for
	policy   string       // Content-Security-Policy of the document
	asked    map[network.RequestID]string
	bytes    float64 // of what has come to its end, without style and script
	came     float64 // of all
	done     bool    // the document has come
}

// note follows what is loaded. Who calls it holds the tab's lock.
func (l *load) note(ev any) {
	switch ev := ev.(type) {
	case *network.EventRequestWillBeSent:
		// The pictures of the handbook come lazily, after a page that is whole without them. TestPicturesAreUsedAndSmall weighs them.
		if strings.HasPrefix(ev.Request.URL, "data:") || strings.Contains(ev.Request.URL, handbook.PicturePath) {
			return
		}
		// A live part waits for changes and renews itself at any time, after the page is whole.
		if _, isOfLivePart := ev.Request.Headers["Serasi-Refresh"]; isOfLivePart {
			return
		}
		if ev.Type == network.ResourceTypeDocument && ev.RedirectResponse == nil {
			*l = load{document: ev.RequestID, loader: ev.LoaderID, asked: map[network.RequestID]string{}}
		}
		// The page that is being left may still ask. And a style or script comes over the line once,
		// however often the browser tells of it: it is kept for a year.
		again := strings.Contains(ev.Request.URL, "/aset/app") && slices.Contains(slices.Collect(maps.Values(l.asked)), ev.Request.URL)
		if l.asked != nil && ev.LoaderID == l.loader && !again {
			l.asked[ev.RequestID] = ev.Request.URL
		}
	case *network.EventResponseReceived:
		if ev.RequestID == l.document {
			for name, value := range ev.Response.Headers {
				if strings.EqualFold(name, "Content-Security-Policy") {
					l.policy = fmt.Sprint(value)
				}
			}
		}
	case *network.EventDataReceived:
		if l.asked[ev.RequestID] != "" {
			l.came += float64(max(ev.EncodedDataLength, ev.DataLength))
		}
	case *network.EventLoadingFinished:
		if l.asked[ev.RequestID] != "" {
			if !strings.Contains(l.asked[ev.RequestID], "/aset/app") {
				l.bytes += ev.EncodedDataLength
			}
			l.done = l.done || ev.RequestID == l.document
		}
	}
}

// loaded is the load of this page, once all of the document has come.
func (p *tab) loaded() load {
	p.t.Helper()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.After(patience); ; {
		p.mu.Lock()
		now := p.load
		now.asked = maps.Clone(now.asked)
		p.mu.Unlock()
		if now.done {
			return now
		}
		select {
		case <-tick.C:
		case <-deadline:
			p.t.Fatalf("%s: the document never came to its end", p.where())
		}
	}
}

// What a page may weigh on the wire, in bytes, and how often it may ask.
const (
	firstLoad    = 16 << 10
	nextPage     = 8 << 10
	mostRequests = 6
	mostAsset    = 10 << 10 // style, script, each
)

// policy is all that a page may do: nothing inline, nobody else.
var policy = []string{"default-src 'none'", "script-src 'self'", "style-src 'self'", "base-uri 'none'", "frame-ancestors 'none'", "form-action 'self'"}

// lean fails if the page weighs too much, asks too often or asks anybody else.
func (p *tab) lean() {
	p.t.Helper()
	l := p.loaded()
	next, first := float64(nextPage), float64(firstLoad)
	if strings.HasPrefix(p.where(), "/wisma/") { // it lists a whole house, and its script saves a page load for each resident
		first += 2 << 10
	}
	if l.bytes > next || l.bytes+l.assets(p.t) > first {
		p.t.Errorf("%s: %.0f bytes, and %.0f with style and script; at most %.0f and %.0f: %v", p.where(), l.bytes, l.bytes+l.assets(p.t), next, first, l.asked)
	}
	if len(l.asked) > mostRequests {
		p.t.Errorf("%s asks %d times: %v", p.where(), len(l.asked), l.asked)
	}
	for _, at := range l.asked {
		if !strings.HasPrefix(at, p.origin+"/") {
			p.t.Errorf("%s asks %s", p.where(), at)
		}
	}
	for _, part := range policy {
		if !strings.Contains(l.policy, part) {
			p.t.Errorf("%s: the policy %q lacks %s", p.where(), l.policy, part)
		}
	}
	if strings.Contains(l.policy, "unsafe") {
		p.t.Errorf("%s: the policy is %q", p.where(), l.policy)
	}
}

// assets is what the style and script of this page weigh, with their headers, in a
// browser without brotli.
func (l load) assets(t testing.TB) (all float64) {
	t.Helper()
	for _, address := range l.asked {
		if !strings.Contains(address, "/aset/app") {
			continue
		}
		size := packedSize(t, address)
		if size > mostAsset {
			t.Errorf("%s has %d bytes", address, size)
		}
		all += float64(size)
	}
	if all == 0 {
		t.Error("no request for the style was seen, so the page was not weighed")
	}
	return all
}

func TestAPageIsWeighedOnce(t *testing.T) {
	long.Test(t)
	var l load
	for i, one := range [][2]string{{"new", "/"}, {"old", "/aset/font.woff2"}, {"new", "/aset/app.css"}, {"new", "/aset/app.css"}} {
		ev := &network.EventRequestWillBeSent{RequestID: network.RequestID(fmt.Sprint(i)), LoaderID: cdp.LoaderID(one[0]), Request: &network.Request{URL: one[1]}}
		if i == 0 {
			ev.Type = network.ResourceTypeDocument
		}
		l.note(ev)
	}
	if len(l.asked) != 2 {
		t.Errorf("it counts %v", l.asked)
	}
}

// TestBudgets loads pages of a day with an empty cache, and then as the next
// page of a day. TestEveryPage weighs all of them.
func TestBudgets(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := startChecked(t, "SRK").Of("SRK")
	of := srk.Open("Ani Contoh", nil)
	p := open(t, srk)
	p.signIn("worker")
	for _, path := range []string{"/", "/kasus", "/loket", "/kasus/" + string(of.ID)} {
		p.cold()
		p.visit(path)
		asked, bytes := p.counted()
		if bytes > firstLoad || len(asked) > mostRequests {
			t.Errorf("%s, first: %.0f bytes in %d requests", path, bytes, len(asked))
		}
		t.Logf("%s, first: %.0f bytes in %d requests", path, bytes, len(asked))
		if said := p.loaded().bytes; said < 500 || said > bytes {
			t.Errorf("%s weighs %.0f bytes by its load, %.0f by the wire", path, said, bytes)
		}
		p.count()
		p.visit(path)
		if asked, bytes = p.counted(); bytes > nextPage {
			t.Errorf("%s, next: %.0f bytes in %d requests", path, bytes, len(asked))
		}
		t.Logf("%s, next: %.0f bytes in %d requests", path, bytes, len(asked))
	}
}

// packedSize is what a browser without Brotli gets for a style or a script, with the headers.
func packedSize(t testing.TB, address string) int {
	t.Helper()
	ask, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	ask.Header.Set("Accept-Encoding", "gzip")
	anyCertificate := &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}} // it is the test's own node
	answer, err := anyCertificate.RoundTrip(ask)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(answer.Body)
	if err := errors.Join(err, answer.Body.Close()); err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", address, answer.Status, err)
	}
	head, err := httputil.DumpResponse(answer, false)
	if err != nil {
		t.Fatal(err)
	}
	return len(head) + len(body)
}
