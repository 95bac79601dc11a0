package browser_test

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"serasi/node/tests/nodetest"
)

// A fieldNetwork lies between a phone and its node.
type fieldNetwork struct {
	url   string
	proxy *httputil.ReverseProxy
	off   atomic.Bool

	mu     sync.Mutex // guards all below
	cuts   int        // uploads that are still to be cut
	random *rand.Rand
	limit  int             // if positive, only so many entries get through
	passed map[string]bool // the entries that count towards the limit
}

func startFieldNetwork(t *testing.T, b *nodetest.Balai) *fieldNetwork {
	node, err := url.Parse(b.URL())
	if err != nil {
		t.Fatal(err)
	}
	seed := rand.Uint64()
	t.Logf("the cuts have the seed %d", seed)
	n := &fieldNetwork{proxy: httputil.NewSingleHostReverseProxy(node), random: rand.New(rand.NewPCG(seed, 0))}
	// Every test that closes an httptest.Server would close connections of the default transport.
	n.proxy.Transport = &http.Transport{DisableKeepAlives: true}
	n.proxy.ErrorHandler = func(w http.ResponseWriter, r *http.Request, err error) {
		t.Logf("%s did not reach the node: %v", r.URL.Path, err)
		w.WriteHeader(http.StatusBadGateway)
	}
	server := httptest.NewServer(n)
	t.Cleanup(server.Close)
	n.url = server.URL
	return n
}

func (n *fieldNetwork) setLimit(entries int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.limit, n.passed = entries, map[string]bool{}
}

// admits counts entries and not requests, because a phone sends an entry again if its receipt is lost.
func (n *fieldNetwork) admits(upload []byte) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.limit == 0 {
		return true
	}
	fields, _ := url.ParseQuery(string(upload)) // the node judges the form
	if len(n.passed) < n.limit {
		n.passed[fields.Get("sealed")] = true
	}
	return n.passed[fields.Get("sealed")]
}

// setCuts returns how many were left.
func (n *fieldNetwork) setCuts(cuts int) (left int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	left, n.cuts = n.cuts, cuts
	return left
}

// nextCut returns where an upload breaks off: from 0 to 1 in the request, and from 1 to 2 in the answer.
func (n *fieldNetwork) nextCut() (at float64, cut bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.cuts == 0 || n.random.IntN(3) == 0 {
		return 0, false
	}
	n.cuts--
	return 2 * n.random.Float64(), true
}

func (n *fieldNetwork) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if n.off.Load() {
		panic(http.ErrAbortHandler)
	}
	at, cut := 0.0, false
	if strings.HasSuffix(r.URL.Path, "/kirim") {
		upload, err := io.ReadAll(r.Body)
		if err != nil || !n.admits(upload) {
			panic(http.ErrAbortHandler)
		}
		r.Body = io.NopCloser(bytes.NewReader(upload))
		at, cut = n.nextCut()
	}
	if !cut {
		n.proxy.ServeHTTP(w, r)
		return
	}
	answer := httptest.NewRecorder()
	r.Body = io.NopCloser(io.LimitReader(r.Body, int64(at*float64(r.ContentLength))))
	n.proxy.ServeHTTP(answer, r)
	if at > 1 {
		_, _ = w.Write(answer.Body.Next(int((at - 1) * float64(answer.Body.Len()))))
		_ = http.NewResponseController(w).Flush()
	}
	panic(http.ErrAbortHandler)
}

// A fieldPhone is a browser whose profile outlives it.
type fieldPhone struct {
	*tab
	kill func() // without warning, like a dead battery
}

// phoneProfile is no t.TempDir, which fails if a child of the killed browser still writes.
func phoneProfile(t *testing.T) string {
	dir, err := os.MkdirTemp("", "phone") //nolint:usetesting // see above
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

func startPhone(t *testing.T, profile, origin string) fieldPhone {
	alloc, kill := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(chromiumPath), chromedp.NoSandbox, chromedp.UserDataDir(profile), chromedp.WSURLReadTimeout(time.Minute),
		chromedp.Env("TZ=Asia/Jakarta"), chromedp.Flag("accept-lang", "id,en"), chromedp.Flag("disable-features", unusedFeatures),
		chromedp.Flag("disable-gpu", true), chromedp.Flag("no-proxy-server", true),
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))...)
	t.Cleanup(kill)
	p := &tab{t: t, origin: origin}
	p.ctx, p.close = chromedp.NewContext(alloc, chromedp.WithListener(p.listen))
	if err := chromedp.Do(p.ctx); err != nil {
		t.Fatal(err)
	}
	p.whole = chromedp.FromContext(p.ctx).Browser
	ask(p, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	p.shiftClock()
	p.width(360)
	return fieldPhone{p, kill}
}

const fieldPassphrase = "kerbau jingga menari di sawah"

func (p fieldPhone) await(words string) {
	p.t.Helper()
	p.waitFor(words, "document.body.innerText.includes("+quote(words)+")")
}

// tap presses a button without the mouse, because notices about sending move the page at any time.
func (p fieldPhone) tap(words, next string) {
	p.t.Helper()
	p.waitFor(words, "!!"+byWords(words))
	p.must(byWords(words)+".click()", nil)
	p.await(next)
}

func (p fieldPhone) takeAll() {
	p.signIn("worker")
	p.visit("/kasus")
	p.must("document.querySelector('[name=semua]').click()", nil)
	p.click("Bawa ke lapangan")
	p.await("Nama telepon ini")
	p.inspect("take")
	p.fill("label", "Samsung biru")
	p.fill("passphrase", "1234567890123456")
	p.tap("Simpan di telepon ini", "")
	p.waitFor("the refusal of a weak passphrase", "!!document.querySelector('.notice-bad')")
	p.fill("passphrase", fieldPassphrase)
	p.fill("again", fieldPassphrase)
	p.tap("Simpan di telepon ini", "Siap dipakai tanpa jaringan")
}

func (p fieldPhone) unlock(next string) {
	p.t.Helper()
	p.await("terkunci")
	p.fill("passphrase", fieldPassphrase)
	p.tap("Buka kunci", next)
}

func (p fieldPhone) home()             { p.tap("Daftar PM", "PM di telepon ini") }
func (p fieldPhone) begin(what string) { p.tap(what, "Selesai dan simpan") }
func (p fieldPhone) finish()           { p.tap("Selesai dan simpan", "Isian tersimpan") }

func (p fieldPhone) tick(pairs ...string) {
	p.t.Helper()
	for _, id := range pairs {
		p.must("document.getElementById("+quote(id)+").click()", nil)
	}
}

// addPhotos gives the page pictures of noise, which is the hardest to compress.
func (p fieldPhone) addPhotos(n, width string) {
	p.must(`(async () => {
		const canvas = new OffscreenCanvas(`+width+`, `+width+` * 3 / 4), context = canvas.getContext('2d'), files = new DataTransfer();
		for (let i = 0; i < `+n+`; i++) {
			const image = context.createImageData(canvas.width, canvas.height);
			for (let at = 0; at < image.data.length; at += 65536) crypto.getRandomValues(image.data.subarray(at, at + 65536));
			context.putImageData(image, 0, 0);
			files.items.add(new File([await canvas.convertToBlob({type: 'image/jpeg'})], 'foto.jpg'));
		}
		Object.assign(document.getElementById('photos'), {files: files.files}).dispatchEvent(new Event('change'));
	})()`, nil)
}

// storage returns all that the origin has stored, with binary values as text.
func (p fieldPhone) storage() (all string) {
	p.must(`(async () => {
		const done = request => new Promise(resolve => request.onsuccess = () => resolve(request.result));
		const all = [{...localStorage}, {...sessionStorage}, document.cookie, document.documentElement.outerHTML];
		for (const {name} of await indexedDB.databases()) {
			const db = await done(indexedDB.open(name));
			for (const table of db.objectStoreNames) all.push({[table]: await done(db.transaction(table).objectStore(table).getAll())});
		}
		for (const name of await caches.keys()) for (const file of await (await caches.open(name)).matchAll()) all.push(await file.text());
		return JSON.stringify(all, (key, value) => value instanceof CryptoKey ? 'a stored key' :
			value instanceof ArrayBuffer ? new TextDecoder().decode(value).replace(/[^ -~]/g, '') : value);
	})()`, &all)
	return all
}

// inspect checks a screen that the table of pages cannot reach.
func (p fieldPhone) inspect(name string) {
	p.t.Helper()
	if wide := p.wide(); len(wide) > 0 {
		p.t.Errorf("%s is wider than the phone: %v", name, wide)
	}
	if os.Getenv("PROOF") != "" {
		p.axe(name)
	}
	p.shootBoth("field-" + name)
	p.width(360)
}
