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
	"time"

	"serasi/node/client"
)

// The people of the demo have always been written about up to today, on whatever
// day the demo runs.
func TestPeopleAreOfToday(t *testing.T) {
	all, err := people()
	if err != nil {
		t.Fatal(err)
	}
	for _, now := range []time.Time{
		time.Date(2024, 2, 29, 3, 0, 0, 0, time.UTC), time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC), time.Date(2031, 7, 1, 23, 59, 0, 0, time.UTC),
	} {
		for _, p := range all {
			p = p.upTo(now)
			var last time.Time
			for _, at := range p.times() {
				if at.After(last) {
					last = *at
				}
			}
			if age := now.Sub(last); age < 0 || age > 25*time.Hour {
				t.Errorf("on %s the last note about %s is %v old", now.Format(time.DateOnly), p.Key, age)
			}
		}
	}
}

// A diary names days from today, and on no day of the year is something late by
// more than a long weekend.
func TestDaysOfADiary(t *testing.T) {
	day := func(s string) time.Time {
		at, err := time.ParseInLocation(time.DateOnly, s, wib)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	tests := map[string]struct{ today, word, want string }{
		"today, on a Sunday":       {"2026-12-27", "today", "2026-12-27"},
		"over a weekend":           {"2026-12-28", "-2", "2026-12-25"},
		"before a weekend":         {"2026-12-24", "+2", "2026-12-28"},
		"over New Year":            {"2027-01-01", "-1", "2026-12-31"},
		"after a leap day":         {"2028-03-01", "-1", "2028-02-29"},
		"at an hour":               {"2026-12-23", "-1 08:40", "2026-12-22T08:40:00+07:00"},
		"the month before January": {"2027-01-31", "month -1", "2026-12"},
		"a month that is shorter":  {"2027-03-31", "month -1", "2027-02"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if got, ok := dayWord(tt.word, day(tt.today), day(tt.today)); !ok || got != tt.want {
				t.Errorf("{%s} is %q, want %q", tt.word, got, tt.want)
			}
		})
	}
	for today := day("2027-12-20"); today.Before(day("2029-01-10")); today = today.AddDate(0, 0, 1) {
		if late := today.Sub(workday(today, -2)); late < 48*time.Hour || late > 96*time.Hour {
			t.Errorf("on %s a task is late by %v", today.Format(time.DateOnly), late)
		}
	}
	if got, ok := dayWord("nobody", day("2026-12-23"), day("2026-12-23")); ok {
		t.Errorf("nobody is the day %s", got)
	}
}

// The stories lean on these people.
func TestPeopleOfTheStories(t *testing.T) {
	all, err := people()
	if err != nil {
		t.Fatal(err)
	}
	where := map[string]string{}
	for _, p := range all {
		if where[p.Key] != "" {
			t.Errorf("%s is there twice", p.Key)
		}
		where[p.Key] = p.Balai
		if p.Mother != "" && where[p.Mother] == "" && !containsKey(all, p.Mother) {
			t.Errorf("the mother of %s is not there", p.Key)
		}
	}
	want := map[string]string{child1: "MGL", elder: "BKS"}
	for i := 1; i <= men; i++ {
		want[man(i)] = "BKS"
	}
	for key, balai := range want {
		if where[key] != balai {
			t.Errorf("%s is at %q, want %s", key, where[key], balai)
		}
	}
	if len(all) < 40 {
		t.Errorf("only %d people", len(all))
	}
}

func containsKey(all []invented, key string) bool {
	for _, p := range all {
		if p.Key == key {
			return true
		}
	}
	return false
}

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
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "demo")
	out, stop := playDemo(t, demoFlags{dir: dir})
	at := readDemo(t, dir)
	carried := regexp.MustCompile(`Nobody can dial (\w+), .* carried by (SRK|MGL|GWA|BTR)`).FindAllStringSubmatch(out.String(), -1)
	if len(carried) != 1 || carried[0][1] != "BKS" {
		t.Errorf("BKS alone is carried, and the demo says %q", carried)
	}
	lookAround(t, at)
	readStories(t, at)
	seeTheExchange(t, at, out.String())
	openPrintedAddresses(t, out.String(), at.Password)
	enterByTheFirstPage(t, out.String())
	_, try, _ := strings.Cut(out.String(), "In a second terminal: ")
	try, _, _ = strings.Cut(try, "\n")
	var cases screen
	if code := run(t.Context(), strings.Fields(try)[1:], strings.NewReader(""), &cases, &cases); code != 0 || !strings.Contains(cases.String(), "Paimin") {
		t.Errorf("%s: code %d, %s", try, code, &cases)
	}
	typeTour(t, dir)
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
	for _, want := range []string{"is taken; SRK uses", "is taken; MGL uses", "played already", "Nobody can dial BKS", "Checked on all five nodes: 12 cases"} {
		if !strings.Contains(again.String(), want) {
			t.Errorf("%q is not said:\n%s", want, &again)
		}
	}
	endsWithTheMinistry(t, again.String())
	askForOtherPorts(t, moved)
	if os.Getenv("PROOF") != "" { // two more starts of five nodes
		lookAtTheQueueTomorrow(t, moved)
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

// demoFile is what a test reads of demo.json.
type demoFile struct {
	Password string
	Nodes    []published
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
		scheduled := strings.Count(regexp.MustCompile(`class="agenda".*?</ol>`).FindString(first), "<li>")
		if login == "peksos" && (scheduled == 0 || !strings.Contains(first, `class="news"`)) {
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
		waits -= strings.Count(now, ">Isi hari libur dari") // and this while a year lacks its decree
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

// Custody as the check of the demo reads it from the events.
func TestChronicle(t *testing.T) {
	tests := map[string]struct {
		events []client.Event
		want   custodian
	}{
		"never offered": {nil, custodian{}},
		"offered":       {[]client.Event{{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}}, custodian{"MGL", 1}},
		"declined": {[]client.Event{
			{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}, {Act: "decline", Handle: "c", From: "MGL", To: "SRK", Epoch: 1},
		}, custodian{"MGL", 1}},
		"received": {[]client.Event{
			{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}, {Act: "receive", Handle: "c", From: "MGL", To: "SRK", Epoch: 2},
		}, custodian{"SRK", 2}},
		"and back": {[]client.Event{
			{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}, {Act: "receive", Handle: "c", From: "MGL", To: "SRK", Epoch: 2},
			{Act: "offer", Handle: "c", From: "SRK", To: "MGL", Epoch: 2}, {Act: "receive", Handle: "c", From: "SRK", To: "MGL", Epoch: 3},
		}, custodian{"MGL", 3}},
		"another case": {[]client.Event{{Act: "receive", Handle: "d", To: "SRK", Epoch: 2}, {Act: "seat"}}, custodian{}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c := ledgerReplay{owner: map[string]custodian{}}
			for _, e := range tt.events {
				c.learn(e)
			}
			if got := c.owner["c"]; got != tt.want {
				t.Errorf("%+v, want %+v", got, tt.want)
			}
		})
	}
}

// What others wrote cannot drive the terminal, nor leave its cell.
func TestTableIsPlain(t *testing.T) {
	tests := map[string]struct {
		plain bool
		cell  string
		want  string
	}{
		"a name":         {false, "Paimin", "NAME\nPaimin\n"},
		"nothing":        {false, "", "NAME\n-\n"},
		"two lines":      {false, "a\nb", "NAME\na b\n"},
		"a tab":          {true, "a\tb", "NAME\na b\n"},
		"escape":         {false, "\x1b[2Jx", "NAME\n[2Jx\n"},
		"right to left":  {false, "a\u202eb", "NAME\nab\n"},
		"another C1":     {false, "a\u009bb", "NAME\nab\n"},
		"letters remain": {false, "Nur ‘Aisyah é", "NAME\nNur ‘Aisyah é\n"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			a := newApp(nil, strings.NewReader(""), &out, &bytes.Buffer{})
			a.plain = tt.plain
			if err := a.table([]string{"NAME"}, [][]string{{tt.cell}}); err != nil || out.String() != tt.want {
				t.Errorf("%q, %v; want %q", out.String(), err, tt.want)
			}
		})
	}
}
