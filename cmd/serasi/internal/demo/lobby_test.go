package demo

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

// A node of release 0.1 has no public port.
func TestTheStartPageOffersOnlyAddressesThatExist(t *testing.T) {
	for _, public := range []string{"", "http://127.0.0.1:8451"} {
		nodes := []*Node{{Code: "SRK", Name: "Sentra", People: "127.0.0.1:8441", Public: public}}
		page := startPageOf(t, &State{Nodes: nodes, AppToken: "serasi_mitra_x"}, checked)
		for text, want := range map[string]bool{
			`href="http://127.0.0.1:8441/layar"`: true,
			"Perantaranya: Surakarta, Magelang.": true,
			"demo.json</pre>":                    true,
			`href="` + public + `/minta"`:        public != "",
			public + "/fhir/Task":                public != "",
		} {
			if strings.Contains(page, text) != want {
				t.Errorf("with the public port %q, showing %s should be %t", public, text, want)
			}
		}
	}
}

func TestTheStartPageOpensEachStoryWhenItIsReady(t *testing.T) {
	state := &State{Nodes: []*Node{{Code: "SRK", People: "127.0.0.1:8441"}}}
	for reached, open := range map[milestone]int{begun: 0, twoBalai: 1, fiveBalai: len(demoTours) - 2, checked: len(demoTours)} {
		page := startPageOf(t, state, reached)
		if got := strings.Count(page, `class="main"`); got != open {
			t.Errorf("at milestone %d, %d stories can be begun, want %d", reached, got, open)
		}
		showsProgress := strings.Contains(page, "<progress") && strings.Contains(page, `http-equiv="refresh"`)
		if showsProgress == (reached == checked) {
			t.Errorf("at milestone %d the page shows progress: %t", reached, showsProgress)
		}
	}
}

func TestTheStartPageOffersTheNextStepOfAStory(t *testing.T) {
	transferred := []string{"offer", "accept", "depart", "receive"}
	for name, c := range map[string]struct {
		acts    []string
		presses []int
		next    int
	}{
		"not begun":                          {nil, nil, 0},
		"the first step was opened":          {nil, []int{0}, 1},
		"the head looked, and did not sign":  {nil, []int{0, 1}, 1},
		"a look at the last step":            {nil, []int{7}, 0},
		"accepted":                           {transferred[:2], []int{0, 1, 2}, 3},
		"transferred without the start page": {transferred, nil, 5},
		"finished":                           {transferred, []int{5, 6, 7}, 8},
		"finished, and back at the first":    {transferred, []int{7, 0}, 8},
	} {
		d := &Cluster{App: cli.Silent(), Dir: t.TempDir(), State: &State{}}
		d.reach(checked)
		l := &lobby{Cluster: d, observer: newObserver(d)}
		l.observer.handles[transferTour.ID], l.observer.acts["case"] = "case", c.acts
		restart := func() {
			marks, err := readBookmarks(d.Dir)
			if err != nil {
				t.Fatal(err)
			}
			l.marks.Store(marks)
		}
		restart()
		for _, step := range append(c.presses, -1, 8) { // the last two are no steps
			press := httptest.NewRequestWithContext(t.Context(), http.MethodPost, fmt.Sprint("/masuk?story=transfer&step=", step), nil)
			if err := l.notePress(press); err != nil {
				t.Fatal(err)
			}
			restart()
		}
		shown := toursAt(checked, l.observer.look(t.Context()), l.marks.Load())[0]
		if shown.Next != c.next || shown.IsFinished() != (c.next == 8) {
			t.Errorf("%s: the next step is %d, want %d", name, shown.Next, c.next)
		}
	}
}

func TestAStepOpensOnceItsWorkHasArrived(t *testing.T) {
	const sign, accept = 1, 2
	marks := &bookmarks{Passed: map[string]int{transferTour.ID: sign}}
	for _, hasArrived := range []bool{false, true} {
		now := overview{Arrived: map[stepKey]bool{{transferTour.ID, sign}: hasArrived}}
		steps := toursAt(checked, now, marks)[0].Steps
		if steps[0].IsClosed || steps[sign].IsClosed == hasArrived || !steps[accept].IsClosed {
			t.Errorf("with the work arrived (%t), the steps are %+v", hasArrived, steps[:accept+1])
		}
	}
}

func TestThePhoneStoryGoesOnWhileItsServerIsOff(t *testing.T) {
	const visit = 2
	now := overview{Servers: []*server{{Node: &Node{Code: "GWA"}}}}
	tours := toursAt(checked, now, &bookmarks{Passed: map[string]int{fieldTour.ID: visit}})
	field := tours[slices.IndexFunc(tours, func(t shownTour) bool { return t.ID == fieldTour.ID })]
	for i, step := range field.Steps {
		isPlayable := i >= visit-1 && i <= visit+1 // the two power buttons, and the visit between them
		if step.IsReplaced == isPlayable {
			t.Errorf("step %d offers to switch Gowa on first: %t", i+1, step.IsReplaced)
		}
	}
}

func TestTheStartPageNeedsNoReloadAndFewTabs(t *testing.T) {
	page := startPageOf(t, &State{Nodes: []*Node{{Code: "SRK", People: "127.0.0.1:8441"}}}, checked)
	for _, button := range regexp.MustCompile(`<button name="as"[^>]*>`).FindAllString(page, -1) {
		if !regexp.MustCompile(`formtarget="(SRK|MGL|GWA|phone)"`).MatchString(button) {
			t.Errorf("%s has no tab of its balai", button)
		}
	}
	for _, tour := range demoTours {
		for _, step := range tour.Steps {
			page += fmt.Sprint(step.Story, step.Do)
		}
	}
	if found := regexp.MustCompile(`(?i)reload|muat ulang|_blank`).FindString(page); found != "" {
		t.Errorf("the start page has %q", found)
	}
}

func TestTheTerminalIsNeverSilentForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		said := make(lines, 100)
		d := &Cluster{App: cli.Silent(), State: &State{}, isBrief: true}
		d.Stderr = said
		d.reach(begun)
		stop := d.reportProgress(t.Context())
		defer stop()
		for range 5 {
			select {
			case <-said:
			case <-time.After(15 * time.Second):
				t.Fatal("a step that takes long is not reported")
			}
		}
	})
}

// lines hands on each write.
type lines chan string

func (l lines) Write(b []byte) (int, error) {
	l <- string(b)
	return len(b), nil
}

func TestOnlyTheStartPageItselfCutsThePower(t *testing.T) {
	child := exec.CommandContext(t.Context(), "sleep", "600")
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	p := &Process{Cmd: child, Done: make(chan struct{})}
	go func() {
		p.Err = child.Wait()
		close(p.Done)
	}()
	d := &Cluster{App: cli.Silent(), State: &State{Nodes: []*Node{{Code: "SRK"}}}, Processes: map[string]*Process{"SRK": p}}
	address, stop, err := d.openLobby()
	if err != nil || !strings.HasPrefix(address, "http://127.0.0.1:") {
		t.Fatalf("the start page is at %q: %v", address, err)
	}
	defer stop()
	for _, c := range []struct {
		name   string
		change func(*http.Request)
		cuts   bool
	}{
		{"another site", func(r *http.Request) { r.Header.Set("Sec-Fetch-Site", "cross-site") }, false},
		{"another port", func(r *http.Request) { r.Header.Set("Sec-Fetch-Site", "same-site") }, false},
		{"an old browser at another site", func(r *http.Request) { r.Header.Set("Origin", "http://other.example") }, false},
		{"another name for this host", func(r *http.Request) { r.Host = "other.example" }, false},
		{"a link", func(r *http.Request) { r.Method, r.URL.RawQuery = http.MethodGet, "off=SRK" }, false},
		{"during the setup", func(*http.Request) { d.reach(fiveBalai) }, false},
		{"the page itself", func(r *http.Request) { r.Header.Set("Sec-Fetch-Site", "same-origin") }, true},
	} {
		d.reach(checked)
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, address+"/listrik", strings.NewReader("off=SRK"))
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		c.change(req)
		resp, err := FreshConnections.Transport.RoundTrip(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if p.ended() != c.cuts {
			t.Fatalf("%s: %s, and the process has ended: %t", c.name, resp.Status, p.ended())
		}
	}
}

func startPageOf(t *testing.T, state *State, reached milestone) string {
	t.Helper()
	d := &Cluster{App: &cli.App{}, State: state}
	d.reach(reached, client.Member{Code: "BKS", Carriers: []string{"SRK", "MGL"}})
	address, stop, err := d.openLobby()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := FreshConnections.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	page, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}
