package features_test

import (
	"net/http"
	"sync"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/batch"
)

func TestADoubleClickRecordsOnce(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(12)
		preview := b.preview("worker", aid(append(ids, ids[0])...), counts{batch.Ready: 12})
		twin := b.preview("supervisor", aid(ids...), counts{batch.Ready: 12})
		b.wantServices(0, ids...)
		var clicks sync.WaitGroup
		for range 3 {
			clicks.Go(func() {
				if err := b.Do("worker", http.MethodPost, "/batches/"+preview.ID+"/start", nil, nil); err != nil {
					t.Error(err)
				}
			})
		}
		clicks.Wait()
		b.press("worker", "start", preview, counts{batch.Done: 12})
		b.wantReason(b.press("supervisor", "start", twin, counts{batch.LeftOut: 12}), ids[0], "already has this entry")
		b.wantServices(1, ids...)

		var trail domain.Page[domain.AuditEntry]
		b.Must("head", http.MethodGet, "/audit?limit=100&case="+string(ids[5]), nil, &trail)
		lines := 0
		for _, line := range trail.Items {
			if line.Act == string(domain.AddToCase) && line.What == "service" {
				lines++
			}
		}
		if lines != 1 {
			t.Errorf("the audit trail of a case has %d lines for the service, want 1", lines)
		}
	})
}

func TestABatchAndItsUndoSurviveACrash(t *testing.T) {
	atBatchBalai(t, func(_ *testing.T, b batchBalai) {
		ids := b.openMany(8)
		preview := b.preview("worker", aid(ids...), counts{batch.Ready: 8})
		crashDuring := func(button string) {
			trap := b.cluster.CrashAt("batch.case", []int{3}, nil, b.Balai)
			_ = b.Do("worker", http.MethodPost, "/batches/"+preview.ID+"/"+button, nil, nil) // the node dies before it answers
			b.cluster.WaitFor("the restart", func() bool { return b.cluster.Revive() == 1 })
			trap.Disarm()
		}
		crashDuring("start")
		b.settled("worker", preview, counts{batch.Done: 8})
		b.wantServices(1, ids...)
		crashDuring("undo")
		b.settled("worker", preview, counts{batch.TakenBack: 8})
		b.press("worker", "start", preview, counts{batch.TakenBack: 8})
		b.wantServices(0, ids...)
	})
}

func TestLongWorkShowsProgressAndCanBeStopped(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(101)
		preview := b.preview("worker", aid(ids...), counts{batch.Ready: 101})
		paused, resume := make(chan struct{}), make(chan struct{})
		b.At("batch.case", func() {
			close(paused)
			<-resume
		})
		b.Must("worker", http.MethodPost, "/batches/"+preview.ID+"/start", nil, nil)
		<-paused
		b.At("batch.case", nil)
		if got := b.get("worker", preview); got.State != batch.Running || got.Counts[batch.Done] != 1 || got.Next == "" {
			t.Errorf("after one case it is %s with %v", got.State, got.Counts)
		}
		b.press("worker", "undo", preview, counts{batch.TakenBack: 1, batch.LeftOut: 100})
		close(resume)
		b.wantServices(0, ids...)

		referral := b.preview("worker", forCases(batch.Refer, ids, batch.BatchInput{}), counts{batch.Ready: 101})
		if len(referral.Groups) != 3 {
			t.Errorf("101 people get %d letters, want 3", len(referral.Groups))
		}
	})
}

func TestEachCaseIsCheckedAtThePreviewAndAgainAtItsTurn(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids, colleague := b.openMany(3), b.Hire("ayu", domain.Worker)
		giveAway := func(some ...domain.CaseID) {
			b.press("head", "start", b.preview("head", assignment(some, colleague), counts{batch.Ready: 1}), counts{batch.Done: 1})
		}
		giveAway(ids[0])
		preview := b.preview("worker", aid(ids...), counts{batch.Ready: 2, batch.LeftOut: 1})
		b.wantReason(preview, ids[0], "not assigned to you")
		giveAway(ids[1])
		b.wantReason(b.press("worker", "start", preview, counts{batch.Done: 1, batch.LeftOut: 2}), ids[1], "not assigned to you")
		b.wantServices(0, ids[:2]...)
		giveAway(ids[2])
		if list := b.receipts(preview, ""); len(list.Lines) != 0 || list.Omitted != 1 {
			t.Errorf("the former worker gets the receipt list %+v", list)
		}
		b.wantReason(b.press("worker", "undo", preview, counts{batch.Kept: 1, batch.LeftOut: 2}), ids[2], "not assigned to you")
		b.wantServices(1, ids[2])
	})
}
