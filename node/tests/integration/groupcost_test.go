package integration_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestAPersonCostsNoMoreInALargeGroup(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAPersonCostsNoMoreInALargeGroup)
}

func testAPersonCostsNoMoreInALargeGroup(t *testing.T) {
	c := nodetest.Start(t, nil)
	tmg, kpg := c.Of("TMG"), c.Of("KPG")
	_, rowsInSmall := acceptGroup(t, tmg, kpg, 10)
	group, rowsInLarge := acceptGroup(t, tmg, kpg, referral.MaxGroup)
	t.Logf("rows read for each person: %.0f among 10, and %.0f among %d", rowsInSmall, rowsInLarge, referral.MaxGroup)
	if rowsInLarge > 1.2*rowsInSmall {
		t.Errorf("both ends read %.0f rows for each person of a small group, and %.0f of a large one", rowsInSmall, rowsInLarge)
	}

	browser := newHomeBrowser(t)
	browser.send(http.MethodPost, tmg.URL()+"/masuk", url.Values{"login": {"head"}, "password": {nodetest.Password}})
	before := tmg.StoreStats().Commits
	status, page := browser.send(http.MethodGet, tmg.URL()+"/rujukan/kelompok/"+group+"/berangkat", nil)
	commits := tmg.StoreStats().Commits - before
	if status != http.StatusOK || strings.Count(page, "Warga 50-") < referral.MaxGroup {
		t.Fatalf("the departure page has status %d, or lacks people", status)
	}
	t.Logf("the departure page took %d commits", commits)
	if commits > 3 {
		t.Errorf("the departure page took %d commits", commits)
	}
	c.Check()
}

// acceptGroup brings the records and documents of a new group. It returns how many rows both ends have read for each person.
func acceptGroup(t *testing.T, from, to *nodetest.Balai, people int) (group string, rows float64) {
	var cases []domain.CaseID
	for i := range people {
		id := from.Open(fmt.Sprintf("Warga %d-%d", people, i), nil).ID
		from.Document(id, "letter", "Surat", "isi surat")
		cases = append(cases, id)
	}
	settle := func() {
		<-time.After(30 * time.Second)
		synctest.Wait()
	}
	read := func() uint64 { return from.StoreStats().Decoded + to.StoreStats().Decoded }
	settle()
	before := read()
	offers := from.OfferGroup(cases, to.Code, map[string]any{"residential": true})
	settle()
	var step client.GroupStep
	for _, h := range offers {
		step.People = append(step.People, client.GroupPerson{Handoff: string(h.ID)})
	}
	if _, err := to.As("head").AnswerGroup(t.Context(), offers[0].Group, step); err != nil {
		t.Fatal(err)
	}
	settle()
	rows = float64(read()-before) / float64(people)
	for _, h := range offers {
		if documents := from.Handoff(h.ID).Documents; documents == nil || documents.Arrived != 1 {
			t.Fatalf("after half a minute, the sender shows the documents of a person as %+v", documents)
		}
	}
	return offers[0].Group, rows
}
