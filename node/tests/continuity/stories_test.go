package continuity

import (
	"testing"

	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The destination is cut off, and shows the order until the day on which she leaves. So the order is first missed
// at the sender, whose own lead has stopped it.
func TestASenderNeedsNoWarningOfItsOwnStop(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.TestAt(t, firstMorning, func(t *testing.T) {
		w := newWorld(t, run{seed: 1})
		p := w.people[0]
		x := &transfer{from: w.balai[0], to: w.balai[1]}
		nextDay := func(steps ...func(*person)) {
			w.day++
			w.beginDay()
			for _, step := range steps {
				step(p)
				w.settle()
			}
			w.check()
		}
		cutOffDestination := func(*person) {
			w.cluster.Cut(x.to.Code)
			w.outage = &outage{out: []*balai{x.to}, ends: w.day + 1, touched: p}
			virtual.Sleep(noticeTakes)
		}

		p.transfer = x
		nextDay(w.offer, w.accept, w.recordArrival)
		nextDay(w.cancel)
		nextDay(cutOffDestination, w.stopFromAfar)
		if len(x.to.chart(p).Status.Lines) != 1 {
			t.Fatal("the destination does not show the order during its outage")
		}
		nextDay(w.goBack)
		if p.shownAt != x.from || len(x.from.chart(p).Status.Lines) != 0 {
			t.Error("she is not back on the sender's round without the order")
		}
	})
}
