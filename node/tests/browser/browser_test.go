package browser_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/inspector"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
)

// chromium is the one browser of this test binary. Its allocator is nil where none
// is installed.
var chromium struct {
	sync.Mutex
	alloc, ctx context.Context
	broken     error // why it does not start
}

func TestMain(m *testing.M) {
	wait.Parallel(4)
	withBrowser(m)
}

// unusedFeatures of Chromium cost processor time and change nothing on a page: to keep
// a page that was left, to prepare the next, and the browser's own controls.
const unusedFeatures = "Translate,BackForwardCache,SpareRendererForSitePerProcess,RenderDocument," +
	"InitialWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup"

// withBrowser runs the tests while the browser does.
func withBrowser(m *testing.M) {
	path := ""
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if found, err := exec.LookPath(name); err == nil {
			path = found
			break
		}
	}
	if path == "" {
		m.Run() // each test says that it is not tried
		return
	}
	alloc, stop := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.WindowSize(1280, 900), chromedp.Flag("accept-lang", "id,en"),
		pictureFont(),
		chromedp.Flag("force-color-profile", "srgb"), chromedp.WSURLReadTimeout(time.Minute),
		chromedp.Flag("disable-features", unusedFeatures), chromedp.Flag("enable-features", "NetworkServiceInProcess2"),
		// No script runs long enough to repay an optimising compiler.
		chromedp.Flag("js-flags", "--max-lazy --no-opt --no-maglev --no-flush-bytecode --min-semi-space-size=32"),
		chromedp.Flag("disable-gpu", true), chromedp.Flag("disable-gpu-rasterization", true))...)
	defer stop()
	chromium.alloc, chromiumPath = alloc, path
	runTests(m)
}

// browser is the one that runs. One that crashed cuts off only the tests that had a page
// open: the next one finds another.
func browser() (context.Context, error) {
	chromium.Lock()
	defer chromium.Unlock()
	if chromium.broken != nil || chromium.ctx == nil || lost(chromedp.FromContext(chromium.ctx).Browser) {
		chromium.ctx, _ = chromedp.NewContext(chromium.alloc) // ends with the allocator
		chromium.broken = chromedp.Do(chromium.ctx)
	}
	return chromium.ctx, chromium.broken
}

func lost(b *chromedp.Browser) bool {
	select {
	case <-b.LostConnection:
		return true
	default:
		return false
	}
}

// tab is one person at one balai, with cookies of their own.
type tab struct {
	origin string // of the staff's port, or of the public one

	t      testing.TB
	b      *nodetest.Balai
	ctx    context.Context
	clicks int // since the last count

	driver *webDriver // nil in Chromium, for which all below is

	whole   *chromedp.Browser
	crashed atomic.Bool        // the browser's process for this tab has died
	close   context.CancelFunc // ends whatever waits for an answer of the tab

	checker bool // axe-core comes with every page

	mu       sync.Mutex // guards all below
	asked    int        // how often a page asked before it was left
	wrong    []string   // errors of the console
	requests []string   // addresses asked for since the last reset
	bytes    float64    // on the wire since the last reset
	load     load       // of the page that is shown
}

// patience is how long the browser may take for one answer on a busy machine.
const patience = 3 * time.Minute

// needBrowser ends a test that has no browser: without a word of blame if none is
// installed. A test calls it before it founds a federation for nothing.
func needBrowser(t testing.TB) context.Context {
	t.Helper()
	if chromium.alloc == nil {
		t.Skip("not tried, for want of a browser (Debian: apt-get install chromium): the pages")
	}
	ctx, err := browser()
	if err != nil {
		t.Fatalf("the browser does not start: %v", err)
	}
	return ctx
}

// open opens a window at a balai.
func open(t testing.TB, b *nodetest.Balai) *tab {
	t.Helper()
	p := openAt(t, b.URL())
	p.b = b
	return p
}

func openAt(t testing.TB, origin string) *tab {
	t.Helper()
	return openIn(t, needBrowser(t), origin)
}

// openIn opens a window in a browser of the caller's choice.
func openIn(t testing.TB, running context.Context, origin string) *tab {
	t.Helper()
	p := &tab{t: t, origin: origin, whole: chromedp.FromContext(running).Browser}
	place := chromedp.WithNewBrowserContext()
	if os.Getenv("SCREENSHOTS") == "" { // only a window can be pictured
		place = chromedp.WithTargetID(p.blank(running))
	}
	p.attach(running, place)
	return p
}

// attach connects the tab to its page in the browser.
func (p *tab) attach(running context.Context, place chromedp.ContextOption) {
	t := p.t
	t.Helper()
	ctx, cancel := chromedp.NewContext(running, place, chromedp.WithListener(p.listen))
	t.Cleanup(cancel)
	p.ctx, p.close = context.WithCancel(ctx)
	if err := chromedp.Do(ctx); err != nil {
		p.endIfCrashed()
		t.Fatal(err)
	}
	ask(p, css.Disable, cdp.Empty{}) // the inspector would parse the style of each page again
	ask(p, network.Enable, network.EnableParams{})
	ask(p, log.Enable, cdp.Empty{})
	ask(p, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	p.shiftClock()
	p.width(1280)
}

// blank makes an empty page with cookies of its own. It has no window: the buttons
// of one are pages too, and cost more than ours.
func (p *tab) blank(running context.Context) target.ID {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(running, patience)
	defer cancel()
	own, err := cdp.Call(ctx, p.whole, target.CreateBrowserContext, target.CreateBrowserContextParams{DisposeOnDetach: new(true)})
	if err != nil {
		p.endIfCrashed()
		p.t.Fatal(err)
	}
	made, err := cdp.Call(ctx, p.whole, target.CreateTarget, target.CreateTargetParams{
		URL: "about:blank", BrowserContextID: own.BrowserContextID, Hidden: new(true),
	})
	if err != nil {
		p.endIfCrashed()
		p.t.Fatal(err)
	}
	return made.TargetID
}

// ask sends one command to the tab.
func ask[P, R any](p *tab, cmd cdp.Command[P, R], params P) (r R) {
	p.t.Helper()
	p.needChromium()
	ctx, cancel := context.WithTimeout(p.ctx, patience)
	defer cancel()
	r, err := chromedp.Call(ctx, cmd, params)
	if err != nil {
		p.endIfCrashed()
		p.t.Fatalf("%s: %v", cmd.Method, err)
	}
	return r
}

// listen notes what the page asked for and what the console complains of.
func (p *tab) listen(ev any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.load.note(ev)
	switch ev := ev.(type) {
	case *inspector.EventTargetCrashed:
		p.crashed.Store(true)
		p.close()
	case *page.EventJavascriptDialogOpening: // "Leave this page?"
		p.asked++
		go func() {
			_, _ = chromedp.Call(p.ctx, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true})
		}() // else the test waits in vain
	case *runtime.EventExceptionThrown:
		p.wrong = append(p.wrong, ev.ExceptionDetails.Text)
	case *log.EventEntryAdded:
		// The browser reports every page of an error status; those are ours.
		if ev.Entry.Level == log.EntryLevelError && !strings.Contains(ev.Entry.Text, "the server responded with a status of") {
			p.wrong = append(p.wrong, ev.Entry.Text)
		}
	case *runtime.EventConsoleAPICalled:
		if ev.Type == runtime.ConsoleAPICalledTypeError {
			p.wrong = append(p.wrong, "console.error")
		}
	case *network.EventRequestWillBeSent:
		if !strings.HasPrefix(ev.Request.URL, "data:") {
			p.requests = append(p.requests, ev.Request.URL)
		}
	case *network.EventLoadingFinished:
		p.bytes += ev.EncodedDataLength
	}
}

func (p *tab) do(actions ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	p.needChromium()
	ctx, cancel := context.WithTimeout(p.ctx, patience)
	defer cancel()
	if err := chromedp.Do(ctx, actions...); err != nil {
		p.endIfCrashed()
		p.t.Fatalf("%s: %v", p.where(), err)
	}
}

func (p *tab) needChromium() {
	p.t.Helper()
	if p.driver != nil {
		p.t.Fatal("this step can be taken only in Chromium")
	}
}

// check ends the test if a step in another browser has failed.
func (p *tab) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatalf("%s: %v", p.where(), err)
	}
}

// js evaluates an expression in the page. It works with scripts off too.
func (p *tab) js(expr string, into any) error {
	raw, err := p.evaluate("(async () => JSON.stringify(await (" + expr + ")))()")
	if err != nil || into == nil {
		return err
	}
	text, ok := raw.(string)
	if !ok {
		return fmt.Errorf("the page answers %v", raw)
	}
	return json.Unmarshal([]byte(text), into)
}

func (p *tab) evaluate(promise string) (value any, err error) {
	if p.driver != nil {
		raw, err := p.driver.evaluate(promise)
		if err != nil {
			return nil, err
		}
		err = json.Unmarshal(raw, &value)
		return value, err
	}
	ctx, cancel := context.WithTimeout(p.ctx, patience)
	defer cancel()
	if value, err = chromedp.Run(ctx, chromedp.Evaluate[any](promise, chromedp.EvalAwaitPromise)); err != nil {
		p.endIfCrashed()
	}
	return value, err
}

func (p *tab) must(expr string, into any) {
	p.t.Helper()
	if err := p.js(expr, into); err != nil {
		p.t.Fatalf("%s: %.80s: %v", p.where(), expr, err)
	}
}

func (p *tab) where() string {
	var at string
	if p.js("location.pathname", &at) != nil {
		return "a page"
	}
	return at
}

// waitFor asks the page until it says yes.
func (p *tab) waitFor(what, expr string) {
	p.t.Helper()
	for left := wait.Patience(time.Minute); ; {
		yes, asked := false, time.Now()
		if err := p.js(expr, &yes); err == nil && yes { // an error: the page is changing
			return
		}
		if !left.Rest(time.Since(asked), 20*time.Millisecond) {
			p.t.Fatalf("%s: gave up waiting for %s; it shows:\n%s", p.where(), what, p.text())
		}
	}
}

// loaded is false on the blob: page that a slow sign-out passes through.
const loaded = "document.readyState === 'complete' && !['about:', 'blob:'].includes(location.protocol)"

// visit goes to an address, as one that is typed in or followed from a mail.
func (p *tab) visit(path string) {
	p.t.Helper()
	p.leave(func() {
		if p.driver != nil {
			p.check(p.driver.do(navigateTo, map[string]any{"url": p.origin + path}))
			return
		}
		ctx, cancel := context.WithTimeout(p.ctx, patience)
		defer cancel()
		r, err := chromedp.Call(ctx, page.Navigate, page.NavigateParams{URL: p.origin + path})
		if err == nil && r.ErrorText != "" && r.ErrorText != "net::ERR_HTTP_RESPONSE_CODE_FAILURE" {
			err = errors.New(r.ErrorText)
		}
		if err != nil {
			p.endIfCrashed()
			p.t.Fatalf("go to %s: %v", path, err)
		}
	})
}

// leave does what leads to another page, and waits until that is there.
func (p *tab) leave(f func()) {
	p.t.Helper()
	_ = p.js("window.__before = true", nil) // the first page of a tab has nothing before it
	f()
	p.waitFor("the next page", loaded+" && !window.__before")
}

// signIn signs in as one of the people of the balai.
func (p *tab) signIn(login string) {
	p.t.Helper()
	p.visit("/masuk")
	p.fill("login", login)
	p.fill("password", nodetest.Password)
	p.submit()
	if at := p.where(); at == "/masuk" {
		p.t.Fatalf("%s cannot sign in: %s", login, p.text())
	}
	p.clicks = 0
}

// submit presses the main button of the page's form.
func (p *tab) submit() {
	p.t.Helper()
	p.clicks++
	p.leave(func() { p.hit(`document.querySelector('main button.main')`, "the main button") })
}

// addRow presses the button of the first list of records, whatever it says.
func (p *tab) addRow() {
	p.t.Helper()
	p.clicks++
	p.leave(func() { p.hit(`document.querySelector('main button[name=_tambah]')`, "the button for a row") })
}

// click follows a link or presses a button by its words, and waits for the page
// it leads to.
func (p *tab) click(words string) {
	p.t.Helper()
	p.clicks++
	p.leave(func() { p.hit(byWords(words), words) })
}

// press is click for what stays on the page.
func (p *tab) press(words string) {
	p.t.Helper()
	p.clicks++
	p.hit(byWords(words), words)
}

// quote writes v as the script of a page does.
func quote(v any) string {
	q, _ := json.Marshal(v) // lists of words have no trouble
	return string(q)
}

// byWords finds what bears these words: exactly, else as the start of them.
func byWords(words string) string {
	q, _ := json.Marshal(words) // a string has no trouble
	return `(() => {
		const all = [...document.querySelectorAll('main a, main button, main summary, main label, a, button')]
			.filter(e => e.getClientRects().length).sort((a, b) => b.checkVisibility() - a.checkVisibility());
		const said = e => (e.innerText || e.textContent).trim().replace(/\s+/g, ' ');
		return all.find(e => said(e) === ` + string(q) + `) || all.find(e => said(e).startsWith(` + string(q) + `)) || all.find(e => said(e).includes(` + string(q) + `));
	})()`
}

// unfold opens the folds that hide an element, and counts a click for each.
func (p *tab) unfold(element string) {
	p.t.Helper()
	var opened int
	p.must(`(() => { let n = 0;
		for (let e = `+element+`; e?.parentElement; e = e.parentElement)
			if (e.matches('details:not([open]) > :not(summary)')) { e.parentElement.open = true; n++; }
		return n; })()`, &opened)
	p.clicks += opened
}

// hit clicks the middle of an element with the mouse.
func (p *tab) hit(element, what string) {
	p.t.Helper()
	p.waitFor("a renewed page to take presses", "!document.querySelector('[data-moved]')")
	p.unfold(element)
	var at *struct{ X, Y float64 }
	p.must(`(() => { const e = `+element+`; if (!e) return null; e.scrollIntoView({block: 'center', behavior: 'instant'});
		const r = e.getClientRects()[0]; return {X: r.x + r.width / 2, Y: r.y + r.height / 2}; })()`, &at)
	if at == nil {
		p.t.Fatalf("%s: nothing to click says %q; it shows:\n%s", p.where(), what, p.text())
	}
	if p.driver != nil {
		p.check(p.driver.click(at.X, at.Y))
		return
	}
	p.do(chromedp.MouseClickXY(at.X, at.Y))
}

// fill types a value into the field with a name, in place of what stood there.
func (p *tab) fill(name, value string) {
	p.t.Helper()
	q, _ := json.Marshal(name)
	v, _ := json.Marshal(value)
	p.unfold(`document.querySelector('main [name=' + CSS.escape(` + string(q) + `) + ']:not([type=hidden])')`)
	var ok bool
	p.must(`(() => { const e = document.querySelector('main [name=' + CSS.escape(`+string(q)+`) + ']:not([type=hidden])'); if (!e) return false;
		e.focus(); if (e.tagName === 'SELECT') { e.value = `+string(v)+`; return e.value === `+string(v)+`; } e.select(); return true; })()`, &ok)
	if !ok {
		p.t.Fatalf("%s has no field %s that takes %q:\n%s", p.where(), name, value, p.text())
	}
	var list bool
	p.must("document.activeElement.tagName === 'SELECT'", &list)
	if list {
		p.clicks += 2 // to open it, and to choose
		return
	}
	p.typeOver(value)
}

// typeOver replaces what is selected in the field that has the focus.
func (p *tab) typeOver(value string) {
	p.t.Helper()
	if p.driver != nil {
		p.must("document.execCommand("+quote(value)+" ? 'insertText' : 'delete', false, "+quote(value)+")", nil)
		return
	}
	ask(p, input.InsertText, input.InsertTextParams{Text: value})
	if value == "" {
		p.do(chromedp.KeyEvent("\b"))
	}
}

// pick ticks the box or the choice with a name and a value.
func (p *tab) pick(name, value string) {
	p.t.Helper()
	n, _ := json.Marshal(name)
	v, _ := json.Marshal(value)
	p.clicks++
	p.hit(`[...document.querySelectorAll('main input')].find(e => e.name === `+string(n)+` && e.value === `+string(v)+`)`, name+"="+value)
}

// text is what a person reads on the page.
func (p *tab) text() string {
	var s string
	_ = p.js("document.body.innerText", &s)
	return s
}

// see fails unless the page says all these words.
func (p *tab) see(words ...string) {
	p.t.Helper()
	text := p.text()
	for _, w := range words {
		if !strings.Contains(text, w) {
			p.t.Fatalf("%s does not say %q; it says:\n%s", p.where(), w, text)
		}
	}
}

// says reports whether the page says these words.
func (p *tab) says(words string) bool { return strings.Contains(p.text(), words) }

// address is the path of the page with its query.
func (p *tab) address() string {
	p.t.Helper()
	var at string
	p.must("location.pathname + location.search", &at)
	return at
}

// part is a part of the page's path: part(2) of /kasus/c1/rujuk is c1.
func (p *tab) part(i int) string {
	p.t.Helper()
	u, err := url.Parse(p.address())
	if err != nil {
		p.t.Fatal(err)
	}
	parts := strings.Split(u.Path, "/")
	if i >= len(parts) {
		p.t.Fatalf("%s has no part %d", u.Path, i)
	}
	return parts[i]
}

// withoutScript turns scripts off for the tab.
func (p *tab) withoutScript() *tab {
	p.t.Helper()
	ask(p, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	return p
}

// width sets how wide the window is.
func (p *tab) width(px int64) {
	p.t.Helper()
	if p.driver != nil {
		p.check(p.driver.do(setWindowRect, map[string]any{"width": px, "height": 900}))
		return
	}
	ask(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: px, Height: 900, DeviceScaleFactor: 1})
}

// quiet fails if the console complained.
func (p *tab) quiet() {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range p.wrong {
		p.t.Errorf("the console says: %s", w)
	}
	p.wrong = nil
}

// cold forgets what the browser kept, and starts to count.
func (p *tab) cold() {
	p.t.Helper()
	ask(p, network.ClearBrowserCache, cdp.Empty{})
	p.count()
}

// count starts to count requests and bytes anew.
func (p *tab) count() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests, p.bytes = nil, 0
}

// counted is what was asked for and what came since.
func (p *tab) counted() (requests []string, bytes float64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]string(nil), p.requests...), p.bytes
}

// english sets the language of the tab.
func (p *tab) english() {
	p.t.Helper()
	p.visit("/tampilan")
	p.pick("lang", "en")
	p.submit()
}

// value is what stands in a field.
func (p *tab) value(name string) (s string) {
	p.t.Helper()
	p.must("document.querySelector('main [name=' + CSS.escape("+quote(name)+") + ']').value", &s)
	return s
}

// forget leaves the page and drops the cookies of the tab. A signed-in page that stayed open would close itself at any moment.
func (p *tab) forget() {
	p.t.Helper()
	p.visit("/tutup") // it watches no session
	p.dropCookies()
}

// dropCookies keeps the page, which must not watch its session: see stopUpdates.
func (p *tab) dropCookies() {
	p.t.Helper()
	var isWatching bool
	if p.must("!!document.body.dataset.live && !window.isStuck", &isWatching); isWatching {
		p.t.Fatalf("%s would close itself at any moment without its cookie", p.where())
	}
	if p.driver != nil {
		p.check(p.driver.do(deleteCookies, nil))
		return
	}
	ask(p, network.ClearBrowserCookies, cdp.Empty{})
}
