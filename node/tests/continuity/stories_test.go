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

// The ledger refuses the departure, because the transfer has lapsed by the time the sender is back on the network.
func TestTheDestinationLearnsOfADepartureThatALapseHasOvertaken(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.TestAt(t, firstMorning, func(t *testing.T) {
		w := newWorld(t, run{seed: 1})
		p := w.people[0]
		x := &transfer{from: w.balai[0], to: w.balai[1]}
		beginDay := func(day int) {
			w.day = day
			w.beginDay()
		}

		p.transfer = x
		beginDay(1)
		w.offer(p)
		w.accept(p)
		w.settle()

		beginDay(14)
		w.cluster.Cut(x.from.Code)
		w.outage = &outage{out: []*balai{x.from}, ends: 16, touched: p}
		virtual.Sleep(noticeTakes)
		x.from.Act(x.id, "depart", nil)

		beginDay(15)
		x.to.WaitStage(x.id, "lapsed")

		// The sender learns of the lapse first. Until then its changes of the case would tell of the departure too.
		w.cluster.Cut(x.to.Code)
		w.cluster.Heal(x.from.Code)
		w.outage.out = []*balai{x.to}
		x.from.WaitStage(x.id, "lapsed")

		beginDay(16)
		w.settle()
		w.checkAgreement(p, x)
		if place := w.keyAnswers(x.to, x)[0]; place != "Kedatangan belum dicatat" {
			t.Errorf("the destination says %q of somebody who is on the road", place)
		}
	})
}
