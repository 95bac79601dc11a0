package browser_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"serasi/node/tests/nodetest"
)

// TestScreenshots takes the pictures of the README from the demo of PROGRAM, into SCREENSHOTS.
func TestScreenshots(t *testing.T) {
	dir := os.Getenv("SCREENSHOTS")
	if dir == "" {
		t.Skip("make screenshots takes them")
	}
	needRoboto(t)
	demo, anyBalai := startDemo(t, os.Getenv("PROGRAM"), "--year"), nodetest.Start(t, nil, "SRK").Of("SRK")
	demo.awaitAll(t)
	paimin := "/kasus/" + demo.Cases["srk-paimin"]
	for _, s := range []struct {
		name, as, path, link string
		width                int64
		theme                string
	}{
		{"01-masuk", "", "/masuk", "", 900, "light"},
		{"02-hari-ini", "peksos", "/", "", 1280, "light"},
		{"03-kasus", "kepala", "/kasus", "", 1280, "light"},
		{"04-satu-kasus", "peksos", paimin, "", 1280, "light"},
		{"05-rujuk", "peksos", paimin + "/rujuk", "", 1280, "light"},
		{"06-rujukan", "kepala", "/", "Jawab rujukan", 1280, "light"},
		{"07-asesmen-telepon", "peksos", paimin + "/asesmen", "", 360, "light"},
		{"08-kontras", "peksos", paimin, "", 1280, "kontras"},
		{"09-riwayat", "admin", "/pantau/riwayat?hari=7", "", 1280, "light"},
		{"03-kasus.en", "kepala", "/kasus", "", 1280, "light"},
		{"06-rujukan.en", "kepala", "/", "Answer the referral", 1280, "light"},
		{"10-pantau.en", "admin", "/pantau", "", 1280, "light"},
		{"11-arus.en", "kepala", "/arus?per=month", "", 1280, "light"},
	} {
		p := open(t, anyBalai)
		if filepath.Ext(s.name) == ".en" {
			ask(p, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: map[string]any{"Accept-Language": "en"}})
		}
		if p.origin = demo.Nodes[0].URL; s.as != "" {
			p.visit("/masuk")
			p.fill("login", s.as)
			p.fill("password", demo.Password)
			p.submit()
		}
		p.width(s.width)
		if p.visit(s.path); s.link != "" {
			p.click(s.link)
		}
		p.theme(s.theme)
		p.savePicture(dir, s.name)
	}
	p := openAt(t, demo.startPage)
	p.width(1280)
	p.visit("/?lang=en")
	p.replaceTheLeader()
	for lang, name := range map[string]string{"id": "00-demo", "en": "00-demo.en"} {
		p.visit("/?lang=" + lang)
		p.hit("document.querySelector('h1')", "a place where the pointer changes nothing")
		p.waitFor("a first story that can be started",
			"!!document.querySelector('.tours ol').querySelector('li:first-child button.main[name=as]:enabled')")
		p.savePicture(dir, name)
	}
}

// replaceTheLeader puts an election into the start page's list of events. It switches the former leader on again,
// because the first story needs that server if it is Magelang's or Gowa's.
func (p *tab) replaceTheLeader() {
	p.t.Helper()
	const leadersButton = "document.querySelector('#servers [data-leader] button')"
	p.waitFor("a leader", "!!"+leadersButton)
	p.hit(leadersButton, "the leader's power button")
	p.awaitWords("The others noticed")
	p.waitFor("another leader", "!!"+leadersButton)
	p.awaitWords("was elected leader")
	p.hit("document.querySelector('#servers [data-power=off] button')", "the former leader's power button")
	p.awaitWords("is connected again")
	p.waitFor("four followers", "document.querySelector('#servers').textContent.match(/Follower/g)?.length === 4")
}

func (p *tab) savePicture(dir, name string) {
	p.t.Helper()
	png := p.picture()
	if len(png) < 2000 {
		p.t.Errorf("%s is an empty picture", name)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		p.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, name+".png"), png, 0o644); err != nil {
		p.t.Fatal(err)
	}
}

// pictureFont makes Roboto the browser's font while pictures are taken: Debian's own font is wider than any user's.
func pictureFont() chromedp.ExecAllocatorOption {
	if os.Getenv("SCREENSHOTS") == "" {
		return chromedp.Flag("system-font-family", false)
	}
	return chromedp.Flag("system-font-family", "Roboto")
}

// needRoboto fails unless the browser draws the pages in Roboto.
func needRoboto(t *testing.T) {
	t.Helper()
	var isRoboto bool
	openAt(t, "").must(`(() => {
		const pen = document.createElement('canvas').getContext('2d');
		const width = family => { pen.font = '16px ' + family; return pen.measureText('Daftarkan orang baru').width; };
		return width('system-ui') === width('Roboto, monospace');
	})()`, &isRoboto)
	if !isRoboto {
		t.Fatal("the pictures need the font Roboto (Debian: apt-get install fonts-roboto-unhinted)")
	}
}

// picture is the page as a PNG, no higher than a screen and a half.
func (p *tab) picture() []byte {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, patience)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err != nil {
		p.t.Fatalf("picture of %s: %v", p.where(), err)
	}
	return png
}
