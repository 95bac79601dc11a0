package main

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/demo"
)

// enterByTheFirstPage presses each button of the stories, and one for each role and balai, in one browser.
func enterByTheFirstPage(t *testing.T, printed string) {
	t.Helper()
	_, lobby, _ := strings.Cut(regexp.MustCompile(`Start at \S+`).FindString(printed), "at ")
	jar, _ := cookiejar.New(nil)
	b := &http.Client{Jar: jar, Transport: &http.Transport{DisableKeepAlives: true}}
	open := func(method, path, form string, header ...string) (*http.Response, string) {
		req, err := http.NewRequestWithContext(t.Context(), method, lobby+path, strings.NewReader(form))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		if len(header) > 0 {
			req.Header.Set(header[0], header[1])
		}
		resp, err := b.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = resp.Body.Close() }()
		body, _ := io.ReadAll(resp.Body)
		return resp, string(body)
	}
	_, first := open(http.MethodGet, "/?lang=id", "")
	_, english := open(http.MethodGet, "/", "")
	if !strings.Contains(first, "<h1>SERASI: lima balai") || !strings.Contains(english, "<h1>SERASI: five balai") {
		t.Fatalf("the first page, in either language:\n%s\n%s", first, english)
	}
	buttons := regexp.MustCompile(`name="as" value="([^"]+)"`).FindAllStringSubmatch(first, -1)
	if len(buttons) < 5*len(demo.Accounts)+9 {
		t.Errorf("the first page has %d buttons", len(buttons))
	}
	for _, button := range buttons {
		as := strings.Fields(html.UnescapeString(button[1]))
		if as[0] != "SRK" && as[1] != "kepala" { // a password takes its time
			continue
		}
		resp, page := open(http.MethodPost, "/masuk", url.Values{"as": {strings.Join(as, " ")}}.Encode())
		signedIn := strings.Contains(page, `/keluar"`)
		if at := resp.Request.URL.Path; resp.StatusCode != http.StatusOK || at != as[2] && at != "/pantau" || as[1] != "-" && !signedIn {
			t.Errorf("%s leads to %s: %d, signed in: %t", as, at, resp.StatusCode, signedIn)
		}
		checkBanner(t, page, lobby, as[0], as[1])
	}
	if resp, _ := open(http.MethodPost, "/masuk", "as=SRK+kepala+/", "Sec-Fetch-Site", "cross-site"); resp.StatusCode != http.StatusForbidden {
		t.Errorf("a form of another site gets %d", resp.StatusCode)
	}
	if resp, said := open(http.MethodPost, "/masuk", "as=SRK+nobody+/"); resp.StatusCode != http.StatusBadGateway || !strings.Contains(said, "refused") {
		t.Errorf("an account that there is not: %d, %s", resp.StatusCode, said)
	}
}

// checkBanner wants the role, the town and the balai above an Indonesian page, and the way back to the start page.
func checkBanner(t *testing.T, page, startPage, balai, login string) {
	t.Helper()
	place := map[string]string{
		"SRK": "Surakarta (Sentra Prof. Dr. Soeharso)", "MGL": "Magelang (Sentra Antasena)", "GWA": "Gowa (Sentra Gau Mabaji)",
		"BTR": "Baturraden (Sentra Satria)", "BKS": "Bekasi (Sentra Pangudi Luhur)",
	}[balai]
	role, isKnown := map[string]string{
		"kepala": "Kepala balai · ", "peksos": "Pekerja sosial · ", "admin": "Admin IT · ", demo.PartnerLogin: "Mitra · ", "-": "",
	}[login]
	want := " · " + place
	if isKnown {
		want = ">" + role + place
	}
	banner := regexp.MustCompile(`(?s)<aside class="practice demo".*?</aside>`).FindString(page)
	if !strings.Contains(banner, want) || !strings.Contains(banner, `href="`+startPage+`/?lang=id#story"`) {
		t.Errorf("the banner of %s at %s: %s", login, balai, banner)
	}
}

// askForOtherPorts opens a folder that has its ports, as demo --port does.
func askForOtherPorts(t *testing.T, dir string) {
	t.Helper()
	var said screen
	d := &demo.Cluster{App: newApp(nil, strings.NewReader(""), &said, &said), Dir: dir, Port: 31441}
	if err := d.Open(true); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.FolderLock.Close() }()
	if at := d.State.Nodes[1].People; at != demo.Loopback(31442) && !strings.Contains(said.String(), demo.Loopback(31442)) {
		t.Errorf("the second balai stays at %s without a word", at)
	}
}

// briefOutput is all that the demo prints without --once: its address, its progress, and that it is ready.
var briefOutput = regexp.MustCompile(`^The start page is open.*: (\S+)\nSetting five balai up.*\n(?: +\d+%  .*\n|Still waiting.*\n)+` +
	`Five balai are at work.*\n\nThe demo is ready. Start at (\S+)\nCtrl-C stops the demo.*\n?$`)

// readStartPage checks the demo's output, and returns the English page to which it points.
func readStartPage(t *testing.T, printed string) string {
	t.Helper()
	addresses := briefOutput.FindStringSubmatch(printed)
	if addresses == nil || addresses[1] != addresses[2] {
		t.Fatalf("the demo prints more or less than its address, its progress and how to stop:\n%s", printed)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, addresses[1], nil)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := demo.FreshConnections.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	page, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return html.UnescapeString(string(page))
}
