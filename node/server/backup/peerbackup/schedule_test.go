package peerbackup

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest/wait"
)

// settledWorld has the shipped interval, and returns MGL just after a tick, with nothing left to send.
func settledWorld(t *testing.T) (*world, *balai) {
	w := newWorld(t, time.Minute)
	mgl := w.of("MGL")
	mgl.waitKept()
	w.pass(time.Until(mgl.begun.Add(5*time.Minute + time.Second)))
	return w, mgl
}

func (w *world) pass(d time.Duration) { w.must(rest(w.t.Context(), d)) }

func (b *balai) writeRow(t table.Name) {
	b.must(b.folder.DB.Update(b.t.Context(), func(tx domain.Tx) error { return tx.Put(t, domain.NodeOwner, "row", "x") }))
}

func TestSteadyWorkDoesNotPostponeItsBatch(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		before := mgl.offer.Load().N
		for second := range 30 {
			mgl.write("owner"+strconv.Itoa(second), "catatan")
			w.pass(time.Second)
		}
		if batches := mgl.offer.Load().N - before; batches > 10 {
			t.Errorf("%d batches in 30 s", batches)
		}
		back, _, err := w.burn()
		w.must(err)
		for second := range 26 {
			if noteOf(back, "owner"+strconv.Itoa(second)) == "" {
				t.Errorf("a note from %d s before the fire is lost", 30-second)
			}
		}
	})
}

func TestReadingAndBeingAskedStartNoBatch(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		before := mgl.offer.Load().N
		mgl.writeRow(table.Audit)
		mgl.writeRow(table.TracingMatters)
		mgl.writeRow(table.Sessions)
		w.pass(50 * time.Second)
		if mgl.offer.Load().N != before {
			t.Error("a batch went before the tick")
		}
		w.pass(10 * time.Second)
		if mgl.offer.Load().N != before+1 {
			t.Error("the tick did not send them")
		}
	})
}

func TestAHandoffAndItsFilePassTheDailyLimit(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		c := mgl.settings()
		c.BudgetMB = 1
		w.must(mgl.folder.SaveSetting(t.Context(), settingsRow, c))
		mgl.attach("owner", strings.Repeat("a", 1_100_000))
		w.pass(time.Minute)
		waiting := mgl.attach("owner", "surat biasa")
		w.pass(2 * time.Minute)

		early := mgl.attach("offered", "lampiran")
		w.pass(10 * time.Second)
		file := mgl.attach("offered", "berkas rujukan")
		mgl.writeRow(table.Handoffs)
		w.pass(200 * time.Millisecond)
		if k := mgl.view().BackupPeers[0]; k.Documents != 1 {
			t.Errorf("%d documents are said to wait, want 1", k.Documents)
		}
		back, _, err := w.burn()
		w.must(err)
		if documentOf(back, "offered", file) != "berkas rujukan" || documentOf(back, "offered", early) != "lampiran" {
			t.Error("a file of the handoff is lost")
		}
		if documentOf(back, "owner", waiting) != "" {
			t.Error("an ordinary document passed the daily limit")
		}
	})
}

func TestEndlessWritingStaysWithinWhatAPeerHolds(t *testing.T) {
	var limit batchLimit
	start, batches := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC), int64(0)
	for elapsed := time.Duration(0); elapsed < generationEnds; elapsed += 3 * time.Second {
		now := start.Add(elapsed)
		reached := limit.isReached(now, time.Minute)
		if reached && elapsed < 8*time.Hour {
			t.Fatalf("the limit is reached after %v", elapsed)
		}
		if !reached || elapsed%time.Minute == 0 {
			limit = limit.add(now, time.Minute)
			batches++
		}
	}
	const releasedLimit = 64 << 20 // weightAWard of fab82646
	if batches*(link{}).weight() > releasedLimit*9/10 {
		t.Errorf("%d batches in 35 days", batches)
	}
}

func TestAtTheRateLimitWritesWaitForTheTickAlsoAfterARestart(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		full := mgl.offer.Load().chain
		full.Limit.EmptyAt = time.Now().AddDate(10, 0, 0) // as after a clock that was far ahead
		w.must(mgl.folder.SaveSetting(t.Context(), chainRow, full))
		mgl.stop()
		mgl = mgl.start()
		w.pass(time.Minute + time.Second)
		sentWithin := func(d time.Duration) bool {
			before := mgl.offer.Load().N
			mgl.write("owner", "catatan")
			w.pass(d)
			return mgl.offer.Load().N > before
		}
		if sentWithin(10*time.Second) || !sentWithin(time.Minute) {
			t.Error("the write did not go with the tick")
		}
		w.ahead.Store(int64(12 * time.Hour))
		w.pass(time.Minute)
		if !sentWithin(5 * time.Second) {
			t.Error("the limit lasts beyond a night")
		}
	})
}
