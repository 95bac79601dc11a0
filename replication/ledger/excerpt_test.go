package ledger_test

import (
	"slices"
	"testing"

	"serasi/replication/ledger"
)

func (w *world) excerpt(caseID byte) ledger.Excerpt {
	x := ledger.Excerpt{Case: ledger.ID{caseID}}
	for !x.Gather(w.state.View, 7) {
	}
	return x
}

// Every act, a recovery, and a time that leapt and was set back.
func TestAnExcerptGivesTheCustodyOfTheWholeLedger(t *testing.T) {
	for name, w := range map[string]*world{"chronicle": chronicle(t), "recovered": recovered(t), "set back": leaptAndSetBack(t)} {
		for id := byte(1); id <= 5; id++ {
			v, events, err := ledger.ReplayExcerpt(w.excerpt(id))
			if err != nil {
				t.Fatalf("%s, case %d: %v", name, id, err)
			}
			if got, _ := v.Custody(ledger.ID{id}); got != w.custody(id) {
				t.Errorf("%s, case %d: %+v, want %+v", name, id, got, w.custody(id))
			}
			for _, e := range events {
				if want, _ := w.state.Event(e.N); e.Outcome != want.Outcome || e.Time != want.Time {
					t.Errorf("%s, event %d: %+v, want %+v", name, e.N, e.Outcome, want.Outcome)
				}
			}
		}
	}
}

func TestAnExcerptMissesEveryEventOfItsCaseButTheLast(t *testing.T) {
	w := chronicle(t)
	for id := byte(1); id <= 2; id++ {
		whole := w.excerpt(id)
		_, events, _ := ledger.ReplayExcerpt(whole)
		if len(events) < 8 {
			t.Fatalf("case %d has only %d events", id, len(events))
		}
		for _, e := range events[:len(events)-1] {
			x := whole
			x.Events = slices.DeleteFunc(slices.Clone(x.Events), func(told ledger.ExcerptEvent) bool { return told.N == e.N })
			if _, _, err := ledger.ReplayExcerpt(x); err == nil {
				t.Errorf("case %d holds without event %d, %v", id, e.N, e.Act)
			}
		}
		whole.Case = ledger.ID{9}
		if _, _, err := ledger.ReplayExcerpt(whole); err == nil {
			t.Errorf("the events of case %d pass for those of another", id)
		}
	}
}

func TestAnExcerptDoesNotGrowWithOtherCases(t *testing.T) {
	w := recovered(t)
	before := w.excerpt(1)
	for id := byte(2); id < 40; id++ {
		w.must(w.offer(id, "SRK", "MGL", id))
		w.must(w.rotate("SRK", ledger.ForSealing, sealKey("SRK", id)), nil)
	}
	if after := w.excerpt(1); len(after.Events) != len(before.Events) || after.Upto != w.head() {
		t.Errorf("%d events up to %d; there were %d", len(after.Events), after.Upto, len(before.Events))
	}
	// What rests on a sealing key that is left out still holds.
	w.must(w.rotateSign("SRK", 2), nil)
	w.must(w.offer(50, "MGL", "SRK", 50))
	w.must(w.said(50, "SRK", ledger.Ask, ledger.StepBody{}, "question"))
	w.must(w.said(50, "MGL", ledger.Answer, ledger.StepBody{}, "answer"))
	if _, events, err := ledger.ReplayExcerpt(w.excerpt(50)); len(events) != 3 {
		t.Errorf("%d events: %v", len(events), err)
	}
	// The ledger is replaced between two looks.
	other := chronicle(t)
	for !before.Gather(other.state.View, 7) {
	}
	if got, want := len(before.Events), len(other.excerpt(1).Events); got != want {
		t.Errorf("%d events of the other history, want %d", got, want)
	}
}

// One operation is one event that is passed over.
func BenchmarkGather(b *testing.B) {
	w := found(b, "BTR", "MGL", "SRK")
	for id := byte(1); id <= 250; id++ {
		w.must(w.offer(id, "SRK", "MGL", id))
		w.must(w.step(id, "MGL", ledger.Accept, ledger.StepBody{}), nil)
	}
	b.ResetTimer()
	for n := 0; n < b.N; n += 500 {
		(&ledger.Excerpt{Case: ledger.ID{1}}).Gather(w.state.View, 500)
	}
}
