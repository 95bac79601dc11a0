package journeys

import (
	"slices"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/virtual"
)

// eventsInBackup lets a restore keep some moves of each order, and lose the others.
const eventsInBackup = 2

// awaitNotes waits until no note of either balai is on its way, and gives the changes that follow them their time.
func (w *world) awaitNotes() {
	isPending := func(n referral.HandoffNote) bool { return n.Delivery == referral.NotePending }
	for _, p := range w.people {
		for _, b := range []*balai{w.sender, w.destination} {
			w.cluster.WaitFor("the notes of "+b.Code, func() bool { return !slices.ContainsFunc(b.Handoff(p.transfer).Notes, isPending) })
		}
	}
	virtual.Sleep(3 * time.Minute)
}

func (w *world) restore(b *balai) {
	b.Stop()
	b.Restore(b.backup)
	b.Start()
	b.WaitLevel()
	w.settle()
	w.awaitNotes()
}

// restoreSender loses its later moves, which the destination then gives back.
func (w *world) restoreSender() {
	w.restore(w.sender)
	w.check()
}

// restoreDestination may lose an arrival with its bed, so it demands only that nobody who has left is present again.
func (w *world) restoreDestination() {
	w.restore(w.destination)
	round := w.destination.round()
	for _, p := range w.people {
		_, isListed := round[p.cases[w.destination]]
		hasStayed := p.isAtDestination() && slices.Contains(p.order[:eventsInBackup], arrives) && !slices.Contains(p.order, leaves)
		switch {
		case isListed && !p.isAtDestination():
			w.breach(p, "she has left the destination, and is on its round again after the restore")
		case !isListed && hasStayed:
			w.breach(p, "she sleeps at the destination, and is off its round after the restore")
		}
	}
	w.checkSender()
}

// beforeOfficers are the orders after which the sender falls silent for good.
var beforeOfficers = []order{
	parseOrder("departs cancel"), parseOrder("departs arrives cancel"), parseOrder("departs arrives cancel agree"),
	parseOrder("departs arrives lapse"), parseOrder("departs arrives leaves"), parseOrder("departs arrives back"),
}

// giveCasesToDestination has the federation's officers move each case, which must put nobody on a round or take them off it.
func (w *world) giveCasesToDestination() {
	handles := map[*person]string{}
	for _, p := range w.people {
		handles[p] = w.destination.Handoff(p.transfer).Handle
	}
	w.cluster.Kill(w.sender.Code)
	w.goToDay(w.today + 17) // the sender must have been silent for 15 days
	for _, p := range w.people {
		if p.isOpen() { // its term has passed by now, and a motion from before the lapse would be refused
			w.destination.WaitStage(p.transfer, "lapsed")
		}
		terms := membership.MotionTerms{To: domain.BalaiCode(w.destination.Code), Case: handles[p]}
		w.cluster.DecideMatter(w.cluster.Balai[0], membership.Matter{Act: "reassign", Terms: &terms})
	}
	w.settle()
	round := w.destination.round()
	for _, p := range w.people {
		row, isListed := round[p.cases[w.destination]]
		w.checkPresence(p, w.destination, row, isListed)
	}
}
