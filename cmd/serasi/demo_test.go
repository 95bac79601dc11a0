package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// screen is what a demo writes to its terminal.
type screen struct {
	mu   sync.Mutex // guards text
	text bytes.Buffer
}

func (s *screen) Write(b []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.text.Write(b)
}

func (s *screen) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.text.String()
}

// Whoever signs in at the demo sees a balai at work: no page of the menu is
// empty. Five balai share a browser. A day later the folder lies elsewhere and a
// port is taken, and the demo goes on.
func TestDemoIsABalaiAtWork(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	dir := filepath.Join(t.TempDir(), "demo")
	out, stop := playDemo(t, demo.Options{Dir: dir})
	at := readDemo(t, dir)
	startPage := readStartPage(t, out.String())
	carried := regexp.MustCompile(`(\w+) cannot be reached directly.* relays: (Surakarta|Magelang|Gowa|Baturraden)`).
		FindAllStringSubmatch(startPage, -1)
	if len(carried) != 1 || carried[0][1] != "Bekasi" {
		t.Errorf("BKS alone is carried, and the demo says %q", carried)
	}
	lookAround(t, at)
	readStories(t, at)
	findAllHealthy(t, dir)
	seeTheExchange(t, at)
	meetNoHolidayTask(t, at)
	openPrintedAddresses(t, startPage, at.Password)
	enterByTheFirstPage(t, out.String())
	_, try, _ := strings.Cut(startPage, `<pre id="command">`)
	try, _, _ = strings.Cut(try, "</pre>")
	var cases screen
	if code := run(t.Context(), strings.Fields(try)[1:], strings.NewReader(""), &cases, &cases); code != 0 || !strings.Contains(cases.String(), "Paimin") {
		t.Errorf("%s: code %d, %s", try, code, &cases)
	}
	typeTour(t, dir)
	readTourAtATerminal(t, dir)
	stop()

	moved := filepath.Join(t.TempDir(), "elsewhere")
	if err := os.Rename(dir, moved); err != nil {
		t.Fatal(err)
	}
	for _, addr := range []string{strings.TrimPrefix(at.Nodes[0].URL, "http://"), at.Nodes[1].Listen} {
		taken, err := net.Listen("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = taken.Close() }()
	}
	var again screen
	if code := run(t.Context(), []string{"demo", "--dir", moved, "--once", "--lang", "en"}, strings.NewReader(""), &again, &again); code != 0 {
		t.Fatalf("code %d:\n%s", code, &again)
	}
	for _, want := range []string{
		"is taken; SRK uses", "is taken; MGL uses", "Story 3", "played already",
		"Nobody can dial BKS", "Checked on all five nodes: 12 cases",
	} {
		if !strings.Contains(again.String(), want) {
			t.Errorf("%q is not said:\n%s", want, &again)
		}
	}
	endsWithTheMinistry(t, again.String())
	checkEndedDemo(t, moved, out.String()+again.String())
	askForOtherPorts(t, moved)
	if os.Getenv("PROOF") != "" { // two more starts of five nodes
		lookAtTheQueueTomorrow(t, moved)
	}
}

// meetNoHolidayTask also makes sure that the demo has not passed estimated or invented days off as decreed.
func meetNoHolidayTask(t *testing.T, f demoFile) {
	t.Helper()
	for _, n := range f.Nodes {
		head := client.Client{URL: n.URL, Token: n.Tokens[demo.Head], HTTP: demo.FreshConnections}
		tasks, err := head.ListErrands(t.Context(), client.ListErrandsQuery{Kind: "decree"})
		if err != nil || len(tasks.Items) > 0 {
			t.Errorf("the head of %s is asked for holidays: %+v, %v", n.Balai, tasks.Items, err)
		}
		calendar, err := head.GetCalendar(t.Context())
		if err != nil || len(calendar.Holidays) != len(care.DefaultCalendar().Holidays) {
			t.Errorf("%s has other holidays than those that come with the program: %+v, %v", n.Balai, calendar.Holidays, err)
		}
	}
}

// findAllHealthy waits until every balai has heard that the others are ready.
func findAllHealthy(t *testing.T, dir string) {
	t.Helper()
	wait.For(t, "five healthy balai", func() bool {
		var said screen
		run(t.Context(), []string{"--dir", filepath.Join(dir, "SRK"), "--lang", "en", "watch"}, strings.NewReader(""), &said, &said)
		return strings.Count(said.String(), " healthy ") == 5
	})
}

// checkEndedDemo looks at what a demo has printed and left in its folder.
func checkEndedDemo(t *testing.T, dir, printed string) {
	t.Helper()
	published, err := os.ReadFile(filepath.Join(dir, "demo.json"))
	if err != nil {
		t.Fatal(err)
	}
	for pattern, text := range map[string]string{
		`Sentra Antasena`:                       printed,
		`at least \d+ people in 27 of 31 balai`: printed,
		`"balai": "GWA"`:                        string(published),
		`"kepala balai": "srs_`:                 string(published),
	} {
		if !regexp.MustCompile(pattern).MatchString(text) {
			t.Errorf("no %s in:\n%s", pattern, text)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "SRK", "people.url")); err == nil {
		t.Error("SRK did not stop cleanly")
	}
}

// typeTour gives the README's tour to a shell. Each line must succeed, unless its comment says "refused".
func typeTour(t *testing.T, dir string) {
	t.Helper()
	readme, err := os.ReadFile("../../README.md")
	block := regexp.MustCompile("(?s)## A tour of five minutes.*?```\\w*\n(.*?)```").FindSubmatch(readme)
	if err != nil || block == nil {
		t.Fatalf("the README has no tour: %v", err)
	}
	tour := strings.ReplaceAll(string(block[1]), "demo-data", dir)
	tour = regexp.MustCompile(`# refused.*`).ReplaceAllString(tour, "&& exit 1")
	if said, err := exec.CommandContext(t.Context(), "sh", "-exc", tour).CombinedOutput(); err != nil {
		t.Errorf("the tour: %v\n%s", err, said)
	}
}

// readTourAtATerminal compares the words for people with those that scripts rely on.
func readTourAtATerminal(t *testing.T, dir string) {
	t.Helper()
	dir = filepath.Join(dir, "MGL")
	for _, c := range []struct{ command, token, person, script string }{
		{"status", "admin", "Staff can work", "Serves people"},
		{"transfer list", "head", "answered", "✓✓✓✓"},
		{"member list", "admin", "the voters elect a leader", "STANDING"},
		{"ledger log", "admin", "start federation", "genesis"},
		{"ledger verify", "admin", "The ledger is intact", "Whole:"},
		{"watch", "admin", "(X) critical", "G critical"},
		{"doctor", "admin", "Without the other balai", "can work alone"},
	} {
		for _, atTerminal := range []bool{true, false} {
			var said screen
			args := append(strings.Fields(c.command), "--lang", "en", "--dir", dir, "--token-file", filepath.Join(dir, "tokens", c.token))
			a := newApp(args, strings.NewReader(""), &said, &said)
			a.StdoutIsTerminal = atTerminal
			a.Finish(a.Execute(t.Context()))
			if strings.Contains(said.String(), c.person) != atTerminal || strings.Contains(said.String(), c.script) == atTerminal {
				t.Errorf("%s, at a terminal: %t:\n%s", c.command, atTerminal, &said)
			}
		}
	}
}

// demoFile is what a test reads of demo.json.
type demoFile struct {
	Password string
	Nodes    []demo.PublishedNode
}

func readDemo(t *testing.T, dir string) (f demoFile) {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, "demo.json"))
	if err == nil {
		err = json.Unmarshal(b, &f)
	}
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// lookAround opens every page of the menu at the first balai as everybody, with
// one browser for each, which is signed in at all others too.
func lookAround(t *testing.T, f demoFile) {
	t.Helper()
	for _, login := range f.Nodes[0].Logins {
		jar, err := cookiejar.New(nil)
		if err != nil {
			t.Fatal(err)
		}
		b := &http.Client{Jar: jar, Transport: &http.Transport{DisableKeepAlives: true}}
		open := func(method, at string, form url.Values) string {
			req, err := http.NewRequestWithContext(t.Context(), method, at, strings.NewReader(form.Encode()))
			if err != nil {
				t.Fatal(err)
			}
			req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			req.Header.Set("Referer", at)
			resp, err := b.Do(req)
			if err != nil {
				t.Fatal(err)
			}
			body, err := io.ReadAll(resp.Body)
			if err := errors.Join(err, resp.Body.Close()); err != nil || resp.StatusCode != http.StatusOK {
				t.Errorf("%s at %s: %d, %v", login, at, resp.StatusCode, err)
			}
			return string(body)
		}
		for _, n := range f.Nodes {
			open(http.MethodPost, n.URL+"/masuk", url.Values{"login": {login}, "password": {f.Password}})
		}
		home := f.Nodes[0].URL
		first := open(http.MethodGet, home+"/", nil)
		scheduled := len(regexp.MustCompile(`Pukul \d\d\.\d\d`).FindAllString(first, -1))
		if login == "peksos" && (scheduled == 0 || !strings.Contains(first, "Untuk diketahui")) {
			t.Errorf("the day of %s lacks its schedule or its news", login)
		}
		month := strings.Contains(first, "Tanda tangani laporan ")
		if month != (login == "kepala") {
			t.Errorf("last month waits for %s: %t", login, month)
		}
		now, _, _ := strings.Cut(first, `id="nanti"`)
		now = regexp.MustCompile(`(?s)id="kesiapan".*?</details>`).ReplaceAllString(now, "") // the readiness list holds no tasks
		waits := strings.Count(now, "<h3>")
		if month { // every head has it until the month is signed
			waits--
		}
		if login == "peksos" {
			waits -= strings.Count(now, "Dalam perjalanan dari ") // somebody on the road stands near the top, but needs no work yet
		}
		if strings.Count(first, "<h3>") < 2 || waits > 6 {
			t.Errorf("%d things wait for %s:\n%s", waits, login, regexp.MustCompile(`(?s)<h3>.*?</h3>`).FindAllString(first, -1))
		}
		_, menu, _ := strings.Cut(first, "<nav")
		menu, _, _ = strings.Cut(menu, "</nav>")
		links := regexp.MustCompile(`href="([^"]+)"`).FindAllStringSubmatch(menu, -1)
		if len(links) < 5 {
			t.Errorf("the menu of %s has %d pages", login, len(links))
		}
		for _, link := range links {
			if strings.Contains(open(http.MethodGet, home+link[1], nil), `class="empty"`) {
				t.Errorf("%s is empty for %s", link[1], login)
			}
		}
	}
}
