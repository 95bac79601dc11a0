package integration_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// On the wall clock: it needs real IPv6.
func TestBalaiMeetOverIPv6(t *testing.T) {
	long.Test(t)
	t.Parallel()
	probe, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		t.Skip("not tried, for want of IPv6: " + t.Name())
	}
	_ = probe.Close()
	c := nodetest.Start(t, func(c *datadir.Config) {
		c.Listen, c.People = strings.Replace(c.Listen, "127.0.0.1", "[::1]", 1), strings.Replace(c.People, "127.0.0.1", "[::1]", 1)
		if filepath.Base(c.Dir) == "MGL" { // the cables of tests speak IPv4, so both dial directly
			c.Peers, _ = "", os.Remove(filepath.Join(c.Dir, "../SRK.peers"))
		}
	}, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	h := mgl.Offer(mgl.Open("Paimin", nil).ID, "SRK", nil)
	srk.WaitStage(h.ID, "offered")
	srk.Act(h.ID, "accept", nil)
	c.WaitFor("the packet", func() bool { return srk.Handoff(h.ID).Packet == "here" })
	c.Check()
}

// Browsers do not keep cookies apart by port.
func TestOneBrowserIsSignedInAtTwoBalaiOfOneHost(t *testing.T) {
	virtual.Test(t, testOneBrowserIsSignedInAtTwoBalaiOfOneHost)
}

func testOneBrowserIsSignedInAtTwoBalaiOfOneHost(t *testing.T) {
	c, browser := nodetest.Start(t, nil, "SRK", "MGL"), &http.Client{Transport: virtual.Transport(t), Jar: fresh(t)}
	endsAt := func(resp *http.Response, err error) string {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		_ = resp.Body.Close()
		return resp.Request.URL.Path
	}
	both := []string{c.Of("SRK").URL(), c.Of("MGL").URL()}
	for _, balai := range both {
		endsAt(browser.PostForm(balai+"/masuk", url.Values{"login": {"worker"}, "password": {nodetest.Password}}))
	}
	for _, balai := range both {
		if page := endsAt(browser.Get(balai + "/kasus")); page != "/kasus" {
			t.Errorf("%s leads to %s", balai, page)
		}
	}
}

// On the wall clock: the proxy is a real TLS server.
func TestAProxyInFront(t *testing.T) {
	long.Test(t)
	t.Parallel()
	c := nodetest.Start(t, func(c *datadir.Config) { c.PeopleProxy, c.PeopleURL = "127.0.0.1", "https://serasi.balai.test" }, "SRK")
	srk := c.Of("SRK")
	behind, _ := url.Parse(srk.URL())
	proxy := httptest.NewTLSServer(httputil.NewSingleHostReverseProxy(behind))
	defer proxy.Close()
	browser := proxy.Client()
	browser.Jar, _ = cookiejar.New(nil)
	send := func(method, path, from string, form url.Values) *http.Response {
		t.Helper()
		req, _ := http.NewRequestWithContext(t.Context(), method, proxy.URL+path, strings.NewReader(form.Encode()))
		req.Header = http.Header{"X-Forwarded-For": {from}, "Origin": {proxy.URL}, "Content-Type": {"application/x-www-form-urlencoded"}}
		resp, err := browser.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = resp.Body.Close()
		return resp
	}
	const guesser, colleague = "127.0.0.2", "127.0.0.3"
	for i := range 25 {
		send(http.MethodPost, "/masuk", guesser, url.Values{"login": {fmt.Sprint("nobody", i)}, "password": {"wrong"}})
	}
	right := url.Values{"login": {"worker"}, "password": {nodetest.Password}}
	if resp := send(http.MethodPost, "/masuk", guesser, right); resp.StatusCode == http.StatusOK {
		t.Error("the computer that guessed is not slowed down")
	}
	resp := send(http.MethodPost, "/masuk", colleague, right)
	if resp.StatusCode != http.StatusOK || resp.Request.URL.String() != proxy.URL+"/" {
		t.Fatalf("a colleague who signs in gets %d at %s", resp.StatusCode, resp.Request.URL)
	}
	if cookie := resp.Request.Response.Cookies()[0]; !cookie.Secure {
		t.Error("the session may travel without TLS")
	}
	browser.Jar = nil // a scraper has no cookie, and a request with one is refused before its token is read
	if resp := send(http.MethodGet, "/metrics", "127.0.0.1", nil); resp.StatusCode != http.StatusUnauthorized {
		t.Errorf("metrics through the proxy: %d", resp.StatusCode)
	}
	c.Check()
}

// TestMain watches the temporary folder during all tests. These are the requests that libraries
// like to spool: larger than any document, and from somebody who is not signed in.
// On the wall clock: the network in memory would buffer the uploads whole.
func TestLargeUploadsOfStrangersLeaveNothing(t *testing.T) {
	t.Parallel()
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	content := bytes.Repeat([]byte("a"), domain.MaxDocument+10<<10)
	for _, address := range []string{srk.URL() + "/impor", srk.URL() + "/masuk", srk.URL() + "/api/v1/imports", srk.PublicURL() + "/balas"} {
		body := io.MultiReader(
			strings.NewReader("--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.txt\"\r\n\r\n"),
			bytes.NewReader(content), strings.NewReader("\r\n--b--\r\n"))
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, address, body)
		req.Header.Set("Content-Type", "multipart/form-data; boundary=b")
		req.Close = true
		if resp, err := virtual.Client(t).Do(req); err == nil { // the node may hang up while this still sends
			if _ = resp.Body.Close(); resp.StatusCode/100 != 4 {
				t.Errorf("%s: %d", address, resp.StatusCode)
			}
		}
	}
}

func TestABackupTellsOfADamagedDocument(t *testing.T) {
	virtual.Test(t, testABackupTellsOfADamagedDocument)
}

func testABackupTellsOfADamagedDocument(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.Document(srk.Open("Paimin", nil).ID, "letter", "Surat", "Yth. Kepala Balai")
	blobs, _ := filepath.Glob(filepath.Join(srk.Dir, "blobs", "*"))
	whole, err := os.ReadFile(blobs[0])
	if err != nil {
		t.Fatal(err)
	}
	srk.Backup()
	for _, length := range []int{len(whole) - 1, len(whole)} {
		if err := os.WriteFile(blobs[0], whole[:length], 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := srk.As("admin").BackUp(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.WaitFor("the checkup to follow", func() bool { return srk.Checkup().Has("backup.incomplete") == (length < len(whole)) })
	}
	c.Check()
}

func TestTheMemoryLimitOfAContainerCounts(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		group            string
		files            map[string]string
		available, total uint64
	}{
		"no limit":      {"0::/", map[string]string{"memory.max": "max\n"}, 8192, 16384},
		"a container":   {"0::/", map[string]string{"memory.max": "1000\n", "memory.current": "990\n", "memory.stat": "active_file 30\ninactive_file 20\n"}, 60, 1000},
		"a slice above": {"0::/a/b", map[string]string{"a/b/memory.max": "max", "a/memory.max": "500", "a/memory.current": "600"}, 0, 500},
		"version 1":     {"4:memory:/docker/x\n0::/", map[string]string{"memory/memory.limit_in_bytes": "900", "memory/memory.usage_in_bytes": "100"}, 800, 900},
	} {
		root, files := t.TempDir(), fstest.MapFS{
			"proc/meminfo":     {Data: []byte("MemTotal: 16 kB\nMemAvailable: 8 kB\n")},
			"proc/self/cgroup": {Data: []byte(tt.group)},
		}
		for file, text := range tt.files {
			files["sys/fs/cgroup/"+file] = &fstest.MapFile{Data: []byte(text)}
		}
		if err := os.CopyFS(root, files); err != nil {
			t.Fatal(err)
		}
		if available, total := datadir.MemoryUnder(root); available != tt.available || total != tt.total {
			t.Errorf("%s: %d of %d bytes", name, available, total)
		}
	}
}

func TestAPasswordIsTheSameOnEveryKeyboard(t *testing.T) {
	t.Parallel()
	accounts, err := access.New(access.Config{Store: new(domaintest.Store), Clock: time.Now, Cost: access.Cost{Time: 1, Memory: 64, Threads: 1}})
	if err != nil {
		t.Fatal(err)
	}
	code, err1 := accounts.FirstCode(t.Context())
	_, err2 := accounts.ClaimFirst(t.Context(), code, "rene", "kursi roda di kafe\u0301")
	_, err3 := accounts.SignIn(t.Context(), access.Credentials{Login: "rene", Password: "kursi roda di kaf\u00e9"})
	if err := errors.Join(err1, err2, err3); err != nil {
		t.Error(err)
	}
}

func TestSettingsThatWouldFailLaterAreRefused(t *testing.T) {
	t.Parallel()
	fields := map[string]string{}
	faults := domain.SayFieldErrors("en", datadir.Config{
		Listen:      "127.0.0.1:99999",
		People:      "127.0.0.1:84oo",
		PeopleURL:   "https://bälai.test",
		PeopleProxy: "0.0.0.0/0",
	}.Check())
	for _, f := range faults {
		fields[f.Field] = f.Words
	}
	for _, name := range []string{"listen", "people", "people-url", "people-proxy"} {
		if fields[name] == "" {
			t.Errorf("%s is taken", name)
		}
	}
}
