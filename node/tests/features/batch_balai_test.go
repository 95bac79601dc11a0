package features_test

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/batch"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

type (
	counts = map[batch.Outcome]int
)

// batchBalai is a whole node, used through REST.
type batchBalai struct {
	*nodetest.Balai
	t       *testing.T
	cluster *nodetest.Cluster
}

func atBatchBalai(t *testing.T, test func(*testing.T, batchBalai)) {
	virtual.Test(t, func(t *testing.T) {
		cluster := nodetest.Start(t, nil, "TMG")
		test(t, batchBalai{cluster.Of("TMG"), t, cluster})
		cluster.Check()
	})
}

func (b batchBalai) openMany(n int) (ids []domain.CaseID) {
	for i := range n {
		ids = append(ids, b.Open(fmt.Sprintf("Warga %c%c", 'A'+i/26, 'a'+i%26), nil).ID)
	}
	return ids
}

func (b batchBalai) caseOf(id domain.CaseID) domain.Case {
	b.t.Helper()
	var o struct{ Case domain.Case }
	b.Must("head", http.MethodGet, "/cases/"+string(id), nil, &o)
	return o.Case
}

func today() domain.Day { return domain.DayOf(time.Now().UTC()) } // virtual time begins at 02:00 UTC

func forCases(action string, ids []domain.CaseID, in batch.BatchInput) batch.NewBatch {
	return batch.NewBatch{Action: action, Selection: batch.Selection{Cases: ids}, BatchInput: in}
}

func aid(ids ...domain.CaseID) batch.NewBatch {
	return forCases(batch.RecordService, ids, batch.BatchInput{Service: &care.Service{
		Day: today(), Component: "K6", Base: "komunitas", Activity: "Sembako", Item: "Beras", Amount: 10, Unit: "kg", Value: 150_000,
	}})
}

func assignment(ids []domain.CaseID, workers ...domain.UserID) batch.NewBatch {
	return forCases(batch.Assign, ids, batch.BatchInput{Workers: workers})
}

func (b batchBalai) preview(login string, in batch.NewBatch, want counts) (out batch.Batch) {
	b.t.Helper()
	b.Must(login, http.MethodPost, "/batches", in, &out)
	return b.settled(login, out, want)
}

// press starts or undoes a batch, and waits for the result.
func (b batchBalai) press(login, button string, of batch.Batch, want counts) batch.Batch {
	b.t.Helper()
	b.Must(login, http.MethodPost, "/batches/"+of.ID+"/"+button, nil, nil)
	return b.settled(login, of, want)
}

func (b batchBalai) get(login string, of batch.Batch) (out batch.Batch) {
	b.t.Helper()
	b.Must(login, http.MethodGet, "/batches/"+of.ID, nil, &out)
	return out
}

func (b batchBalai) settled(login string, of batch.Batch, want counts) batch.Batch {
	b.t.Helper()
	b.cluster.WaitFor("the end of the batch", func() bool { return !b.get(login, of).State.Busy() })
	got := b.get(login, of)
	if !maps.Equal(got.Counts, want) {
		b.t.Fatalf("the counts are %v, want %v; first cases: %+v", got.Counts, want, got.Items[:min(3, len(got.Items))])
	}
	return got
}

func (b batchBalai) wantReason(of batch.Batch, id domain.CaseID, reason string) {
	b.t.Helper()
	it, _ := domain.First(of.Items, func(it batch.SelectedCase) bool { return it.Card.ID == id })
	if !strings.Contains(strings.Join(it.Reasons, "; "), reason) {
		b.t.Errorf("%s has the reasons %q, want %q", it.Card.Number, it.Reasons, reason)
	}
}

func (b batchBalai) services(id domain.CaseID) []care.Record[care.Service] {
	b.t.Helper()
	var page domain.Page[care.Record[care.Service]]
	b.Must("head", http.MethodGet, "/cases/"+string(id)+"/services", nil, &page)
	return page.Items
}

func (b batchBalai) wantServices(n int, ids ...domain.CaseID) {
	b.t.Helper()
	for i, id := range ids {
		if got := len(b.services(id)); got != n {
			b.t.Fatalf("case %d has %d services, want %d", i, got, n)
		}
	}
}

func (b batchBalai) receipts(of batch.Batch, query string) (list batch.ReceiptList) {
	b.t.Helper()
	b.Must("worker", http.MethodGet, "/batches/"+of.ID+"/receipts"+query, nil, &list)
	return list
}

func (b batchBalai) wantStatus(status int, login, method, path string, in any) {
	b.t.Helper()
	if err := b.Do(login, method, path, in, nil); !client.IsStatus(err, status) {
		b.t.Errorf("%s %s as %s with %+v: %v, want %d", method, path, login, in, err, status)
	}
}
