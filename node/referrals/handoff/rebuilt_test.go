package handoff_test

import (
	"testing"

	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// The source loses a case that it has offered, and rebuilds it from the destination's copy. What the destination
// writes into that copy must reach the source when the transfer is cancelled, however often the source is restored.
func TestAnAddendumReachesACaseThatWasRebuilt(t *testing.T) {
	for _, again := range []string{"never", "before the cancellation", "after the cancellation"} {
		t.Run("restored again "+again, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 58, "TMG", "KPG", "PLU")
				tmg, kpg := w.balai["TMG"], w.balai["KPG"]
				idle()
				empty := tmg.snapshot()
				h := tmg.offer(letter("KPG", tmg.open("KPG")))
				kpg.sees(h, "offered")
				kpg.takes(h)
				w.settled()
				tmg.turnBack(empty, again == "never") // only a copied disk knows that it may be old
				tmg.catchUp()
				idle()
				w.until("the rebuilt case", func() bool { return tmg.get(h).Case != "" })
				w.settled()
				rebuilt := tmg.backup()

				kpg.restore(kpg.backup())
				kpg.addendum(kpg.get(h).Case, "written at the destination")
				kpg.reconciled()
				if again == "before the cancellation" {
					tmg.restore(rebuilt)
					tmg.reconciled()
				}
				tmg.act(h, "cancel", journeyFailed)
				kpg.sees(h, "cancelling")
				kpg.act(h, "confirm-cancel", referral.StepInput{})
				tmg.sees(h, "cancelled")
				if again == "after the cancellation" {
					w.settled()
					tmg.restore(rebuilt)
					tmg.reconciled()
				}
				tmg.waitsFor(tmg.get(h).Case, "written at the destination")
				w.settled()
			})
		})
	}
}

// A restored destination does not know yet that the transfer was cancelled and its addenda were fetched.
func TestAnAddendumToAnOutdatedCopyReachesTheCase(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 58, "TMG", "KPG", "PLU")
		tmg, kpg := w.balai["TMG"], w.balai["KPG"]
		id := tmg.open("KPG")
		h := tmg.offer(letter("KPG", id))
		kpg.sees(h, "offered")
		kpg.takes(h)
		arriving := kpg.backup()
		tmg.act(h, "cancel", journeyFailed)
		kpg.sees(h, "cancelling")
		kpg.act(h, "confirm-cancel", referral.StepInput{})
		tmg.sees(h, "cancelled")
		w.settled()
		kpg.setOnline(false)
		kpg.restore(arriving)
		kpg.addendum(kpg.get(h).Case, "written while catching up")
		kpg.setOnline(true)
		tmg.waitsFor(id, "written while catching up")
	})
}
