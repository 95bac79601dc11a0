package integration_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var (
	forRetention = client.NewErasure{Reason: "masa simpan habis", Letter: "7/2026"}
	onRequest    = client.NewErasure{Reason: "permintaan penerima manfaat", Letter: "7/2026"}
)

func (r noticeRound) wantOwed(err error, to string) {
	r.t.Helper()
	if !strings.Contains(fmt.Sprint(err), to+" has not yet received everything") {
		r.t.Fatalf("want a refusal for %s, got %v", to, err)
	}
}

// owesRequest hands a case from TMG to KPG, and leaves a request for correction waiting for KPG, which is off.
func (r noticeRound) owesRequest() (tmg, kpg *nodetest.Balai, id domain.CaseID) {
	tmg, kpg = r.Of("TMG"), r.Of("KPG")
	id = tmg.Open("Sumira", nil).ID
	given(r.Cluster, tmg, kpg, id)
	r.Check()
	kpg.Stop()
	asked := client.NewSubjectRequest{Kind: "perbaikan", From: "wali", Words: "nama Zqsalah"}
	r.ok(errOf(tmg.As("head").AskRequest(r.t.Context(), string(id), asked)))
	return tmg, kpg, id
}

func TestAnErasureWaitsForAQueuedRequest(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil), t}, t.Context()
		tmg, kpg, id := r.owesRequest()
		r.wantOwed(errOf(tmg.As("head").AskErasure(ctx, string(id), forRetention)), "KPG")

		other := tmg.Open("Paimin", nil)
		tmg.Close(other)
		r.ok(errOf(tmg.As("head").AskErasure(ctx, string(other.ID), forRetention)))

		kpg.Start()
		r.WaitFor("the erasure to be free", func() bool { return errOf(tmg.As("head").AskErasure(ctx, string(id), forRetention)) == nil })
		if all, err := kpg.As("dpo").ListRequests(ctx); err != nil || len(all.Items) != 1 {
			t.Errorf("the responsible balai has the requests %+v, %v", all, err)
		}
		r.Check()
	})
}

func TestAnErasureWaitsForAddenda(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil), t}, t.Context()
		tmg, kpg := r.Of("TMG"), r.Of("KPG")
		opened := tmg.Open("Sumira", nil)
		h := tmg.Offer(opened.ID, "KPG", nil)
		kpg.WaitStage(h.ID, "offered")
		kpg.Act(h.ID, "accept", nil)
		kpg.WaitPacket(h.ID)
		tmg.WaitStage(h.ID, "accepted")
		r.Cut("TMG")
		r.ok(tmg.TryNote("kejang", opened.ID, opened.Handle, "kejang semalam"))
		kpg.Act(h.ID, "receive", nil)
		kpg.WaitStage(h.ID, "received")
		kpg.Stop()
		r.Heal("TMG")
		tmg.WaitStage(h.ID, "received")
		erase := func() error { return errOf(tmg.As("head").AskErasure(ctx, string(opened.ID), forRetention)) }
		r.wantOwed(erase(), "KPG")
		kpg.Start()
		r.WaitFor("the erasure to be free", func() bool { return erase() == nil })
		r.WaitLate()
		r.Check()
	})
}

func TestAServerThatIsOffDelaysAnErasureOnRequestForThirtyDays(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil), t}, t.Context()
		tmg, kpg, id := r.owesRequest()
		e, err := tmg.As("head").AskErasure(ctx, string(id), onRequest)
		r.ok(err)
		if e.Owed == nil || fmt.Sprint(e.Owed.To) != "[KPG]" || e.Owed.Until.Sub(e.Asked) != 30*24*time.Hour {
			t.Fatalf("the erasure says %+v", e.Owed)
		}
		if page := pageOf(t, tmg, "head", "/privasi/hapus/"+e.ID); !strings.Contains(page, "menyalakan servernya") {
			t.Errorf("the erasure's page does not say what to do: %s", page)
		}
		confirm := func(afterDays time.Duration) error {
			tmg.SetClock(afterDays * 24 * time.Hour)
			tmg.RenewTokens()
			return errOf(tmg.SignIn("dpo").ConfirmErasure(ctx, e.ID))
		}
		r.wantOwed(confirm(29), "KPG")
		r.ok(confirm(31))
		r.hasTasks(tmg, "dpo", "notice erased unsent", 1)

		tmg.SetClock(0)
		virtual.Sleep(time.Minute) // a try that began before the erasure has timed out
		kpg.Start()
		r.stands(kpg, "erasure", "waiting") // the erasure's own notice has survived it
		if all, err := kpg.As("dpo").ListRequests(ctx); err != nil || strings.Contains(fmt.Sprint(all), "Zqsalah") {
			t.Errorf("erased words have left: %+v, %v", all, err)
		}
	})
}

// holdDocuments stops a balai's fetching after the first document, until the result is called.
func holdDocuments(b *nodetest.Balai) (goOn func()) {
	held := make(chan struct{})
	b.At("document.stored", func() { <-held })
	return sync.OnceFunc(func() { close(held) })
}

// moveRecord transfers a case without waiting for its documents.
func moveRecord(c *nodetest.Cluster, from, to *nodetest.Balai, id domain.CaseID) domain.CaseID {
	h := from.Offer(id, to.Code, nil)
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", nil)
	c.WaitFor("the record", func() bool { return to.Handoff(h.ID).Case != "" })
	to.Act(h.ID, "receive", nil)
	from.WaitStage(h.ID, "received")
	to.WaitStage(h.ID, "received")
	return to.Handoff(h.ID).Case
}

func TestDocumentsLeaveOnlyForWhoeverMustPassThemOn(t *testing.T) {
	virtual.Each(t, []string{"TMG", "PLU"}, func(t *testing.T, last string) {
		c := nodetest.Start(t, nil)
		tmg, kpg := c.Of("TMG"), c.Of("KPG")
		id := tmg.Open("Sumirah", nil).ID
		for i := range 4 {
			tmg.Document(id, "medical", fmt.Sprint("Resep ", i), fmt.Sprint("resep ", i))
		}
		goOn := holdDocuments(kpg)
		defer goOn()
		between := moveRecord(c, tmg, kpg, id)
		end := moveRecord(c, kpg, c.Of(last), between)
		goOn()
		c.WaitDocuments()
		virtual.Sleep(time.Minute)
		c.Check()

		kpg.Stop()
		kpg.Inside(func(tx domain.Tx) error {
			want := map[string]int{"TMG": 1, "PLU": 4}[last]
			if got, awaited := countContents(tx, between); got != want || awaited != 0 {
				t.Errorf("the balai in between has %d documents and awaits %d, want %d and 0", got, awaited, want)
			}
			return nil
		})
		kpg.Start()
		if last == "TMG" { // a second transfer brings what it did not get
			end, last = moveRecord(c, tmg, kpg, id), "KPG"
			c.WaitDocuments()
		}
		for _, d := range c.Of(last).Documents(end) {
			if _, err := client.ReadAll(c.Of(last).As("head").GetDocument(t.Context(), string(end), string(d.ID))); err != nil {
				t.Errorf("the responsible balai lacks %s: %v", d.Title, err)
			}
		}
	})
}

func countContents(tx domain.Tx, id domain.CaseID) (here, awaited int) {
	docs, _ := domain.DocumentsTable.Rows(tx, id)
	for _, d := range docs {
		if d.Awaited {
			awaited++
		} else if d.Lost.IsZero() {
			here++
		}
	}
	return here, awaited
}

// A restore takes the receipt of an Idempotency-Key with it, so the repeated request opens a second case.
func TestAReturningCaseIsProposedAsADuplicate(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil), t}, t.Context()
		tmg, kpg := r.Of("TMG"), r.Of("KPG")
		saved := tmg.Backup()
		first, err := tmg.TryOpen("sekali", "Sumirah")
		r.ok(err)
		_, there := given(r.Cluster, tmg, kpg, first.ID)
		tmg.Stop()
		tmg.Restore(saved)
		tmg.Start()
		tmg.WaitLevel()
		second, err := tmg.TryOpen("sekali", "Sumirah")
		r.ok(err)
		_, back := given(r.Cluster, kpg, tmg, there)
		tmg.Assign(back)

		doubles, err := tmg.As("worker").ListDoubles(ctx, string(back))
		if err != nil || len(doubles.Items) != 1 || doubles.Items[0].Card.ID != string(second.ID) {
			t.Errorf("the possible duplicates are %+v, %v", doubles, err)
		}
		var tasks any
		tmg.Must("worker", "GET", "/cases/"+string(back)+"/tasks", nil, &tasks)
		if !strings.Contains(fmt.Sprint(tasks), "double") {
			t.Errorf("no task asks about the duplicate: %v", tasks)
		}
	})
}
