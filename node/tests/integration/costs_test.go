package integration_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"testing"
	"testing/synctest"

	"serasi/node/care/medicines"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/store"
	serverbench "serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A longStay is a resident with twelve doses and a note for each day.
type longStay struct {
	*nodetest.Balai
	t       *testing.T
	id      string
	browser homeBrowser
}

func newLongStay(t *testing.T, c *nodetest.Cluster, code string, days int) longStay {
	s := longStay{Balai: c.Of(code), t: t, browser: newHomeBrowser(t)}
	lead := s.Open("Paimin", nil)
	s.Stop()
	s.Adjust(func(cfg *datadir.Config) {
		var err error
		if s.id, err = (serverbench.Bench{}).FillResident(t.Context(), *cfg, days, string(lead.Lead), lead.Unit); err != nil {
			t.Fatal(err)
		}
	})
	s.Start()
	c.WaitFor("names to be found", func() bool { status, err := s.Status(); return err == nil && status.Indexed })
	s.browser.send(http.MethodPost, s.URL()+"/masuk", url.Values{"login": {"worker"}, "password": {nodetest.Password}})
	return s
}

func (s longStay) page(method, path string, form url.Values) string {
	s.t.Helper()
	status, page := s.browser.send(method, s.URL()+"/kasus/"+s.id+path, form)
	if status != http.StatusOK && status != http.StatusSeeOther {
		s.t.Fatalf("%s %s: %d", method, path, status)
	}
	return page
}

func (s longStay) chart(daysAgo int) (chart medicines.MedicineChart) {
	s.Must("worker", http.MethodGet, "/cases/"+s.id+"/medicines?day="+string(domain.DayOf(s.Now()).Plus(-daysAgo)), nil, &chart)
	return chart
}

func (s longStay) changeOrder() {
	head := s.chart(0).List[0].Data
	order := care.Prescription{Name: head.Name, Dose: fmt.Sprint(head.Step+1, " tablet"), Times: head.Times, Prescriber: head.Prescriber}
	s.Must("worker", http.MethodPut, "/cases/"+s.id+"/medicines/"+string(head.Line), nodetest.At{Version: head.Step, Body: order}, nil)
}

// costOf returns what the store does for an action that has been done before. No virtual time passes, so no timer adds to it.
func (s longStay) costOf(action func()) store.Stats {
	action()
	synctest.Wait()
	before := s.Balai.StoreStats()
	action()
	synctest.Wait()
	after := s.Balai.StoreStats()
	return store.Stats{Decoded: after.Decoded - before.Decoded, Commits: after.Commits - before.Commits}
}

func TestAPageCostsWhatItShows(t *testing.T) {
	long.Test(t)
	actions := map[string]func(longStay){
		"the case page":    func(s longStay) { s.page(http.MethodGet, "", nil) },
		"its notes":        func(s longStay) { s.page(http.MethodGet, "?jenis=note", nil) },
		"the medicine tab": func(s longStay) { s.page(http.MethodGet, "/obat", nil) },
		"an earlier day":   func(s longStay) { s.chart(10) },
		"a new note":       func(s longStay) { s.Note(domain.CaseID(s.id), "progress", "Latihan berjalan") },
		"a changed order":  longStay.changeOrder,
	}
	order := []string{"the case page", "its notes", "the medicine tab", "an earlier day", "a new note", "a changed order"}
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "TMG", "SRK")
		short, long := newLongStay(t, c, "TMG", 60), newLongStay(t, c, "SRK", 600)
		for _, name := range order {
			few := short.costOf(func() { actions[name](short) }).Decoded
			many := long.costOf(func() { actions[name](long) }).Decoded
			t.Logf("%s decodes %d and %d rows", name, few, many)
			if few == 0 || many > few+few/10 {
				t.Errorf("%s grows with the stay", name)
			}
		}
	})
}

var noteFormNumber = regexp.MustCompile(`(?s)action="[^"]*/catatan".*?name="_nomor" value="([^"]+)"`)

func TestASaveIsOneCommit(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s, n := newLongStay(t, nodetest.Start(t, nil, "TMG"), "TMG", 2), 0
		send := func(path string, body any) func() {
			return func() {
				if err := s.Do("worker", http.MethodPost, "/cases/"+s.id+path, body, nil); err != nil {
					t.Error(err)
				}
			}
		}
		for name, save := range map[string]func(){
			"a note": send("/notes", client.NoteInput{Kind: "progress", Text: "Latihan berjalan"}),
			"a task": send("/tasks", care.Task{What: "Telepon keluarga", Due: domain.DayOf(s.Now()).Plus(3)}),
			"a case": func() { n++; s.Open([]string{"Zulkifli Anwar", "Bertha Rumbiak"}[n%2], nil) },
		} {
			if commits := s.costOf(save).Commits; commits != 1 {
				t.Errorf("%s takes %d commits", name, commits)
			}
		}

		// Where a form leads depends on the tasks after the save, so its outcome and its notice take a second commit.
		numbers := []string{noteFormNumber.FindStringSubmatch(s.page(http.MethodGet, "", nil))[1], "another"}
		s.browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		cost := s.costOf(func() {
			s.page(http.MethodPost, "/catatan", url.Values{"_nomor": numbers[:1], "kind": {"progress"}, "text": {"Latihan duduk"}})
			numbers = numbers[1:]
		})
		if cost.Commits != 2 {
			t.Errorf("a form takes %d commits", cost.Commits)
		}
	})
}
