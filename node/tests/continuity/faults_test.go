package continuity

import (
	"fmt"
	"slices"
)

// The faults.
const (
	dies         = "death"
	mistakenDead = "death by mistake"
	asksErasure  = "request for erasure"
	powerCut     = "power cut"
	networkCut   = "network cut"
	noMajority   = "loss of the majority"
	lostDisk     = "lost disk"
)

var faults = []string{dies, mistakenDead, asksErasure, powerCut, networkCut, noMajority, lostDisk}

// Where a fault can find a person.
const (
	atHome       = "at home"
	beforeLeaves = "before the departure"
	onTheRoad    = "on the road"
	afterArrival = "after the arrival"
	lapsedThere  = "after a lapse at the destination"
	lapsedOnRoad = "after a lapse on the road"
)

func (p *person) place() string {
	switch x := p.transfer; {
	case x == nil:
		return atHome
	case x.lapsed != 0 && x.arrived != 0:
		return lapsedThere
	case x.lapsed != 0:
		return lapsedOnRoad
	case x.arrived != 0:
		return afterArrival
	case x.departed != 0:
		return onTheRoad
	}
	return beforeLeaves
}

func faultAt(fault, place string) string { return fault + " " + place }

// checked is the event that the pages were checked for a person whom a fault had touched.
func checked(fault, place string) string { return "checked: " + faultAt(fault, place) }

// drawFault takes a combination of fault and place that the run must meet as soon as it can. Otherwise it prefers the one
// that has been played least, because some places are rare.
func (w *world) drawFault() {
	type draw struct {
		fault string
		p     *person
	}
	var draws []draw
	for _, p := range w.people {
		for _, fault := range faults {
			if w.canHit(fault, p) {
				draws = append(draws, draw{fault, p})
			}
		}
	}
	if len(draws) == 0 {
		return
	}
	w.random.Shuffle(len(draws), func(i, j int) { draws[i], draws[j] = draws[j], draws[i] })
	played := func(d draw) int { return w.counts[faultAt(d.fault, d.p.place())] }
	isOwed := func(d draw) bool { return played(d) == 0 && slices.Contains(w.meets, checked(d.fault, d.p.place())) }
	if i := slices.IndexFunc(draws, isOwed); i >= 0 {
		w.hit(draws[i].fault, draws[i].p)
	} else if w.chance(40) {
		least := slices.MinFunc(draws, func(a, b draw) int { return played(a) - played(b) })
		w.hit(least.fault, least.p)
	}
}

func (w *world) canHit(fault string, p *person) bool {
	if p.isLost || p.shown == nil {
		return false
	}
	switch x := p.transfer; fault {
	case dies, mistakenDead:
		offerWaits := x != nil && x.isOffered && !w.inTouch(x) // nobody could tell when its withdrawal takes effect
		return p.death == nil && !p.responsible.isOff && !offerWaits
	case asksErasure:
		return p.death == nil && !p.wantsErasure && w.outage == nil
	}
	return w.outage == nil && w.day > w.lastOutage+1
}

func (w *world) hit(fault string, p *person) {
	place := p.place()
	w.record(p, p.responsible, faultAt(fault, place))
	switch fault {
	case dies, mistakenDead:
		w.recordDeath(p, fault == mistakenDead, checked(fault, place))
	case asksErasure:
		w.askErasure(p)
		p.unchecked = append(p.unchecked, checked(fault, place))
	default:
		w.beginOutage(fault, p, checked(fault, place))
		if w.chance(25) {
			w.addDeath(p)
		}
	}
}

// addDeath lets two faults meet, which the draw alone seldom does.
func (w *world) addDeath(p *person) {
	fault := []string{dies, mistakenDead}[w.random.IntN(2)]
	if w.canHit(fault, p) {
		w.hit(fault, p)
		w.counts[fmt.Sprint(fault, " in an outage")]++
	}
}

// noteChecked counts the faults whose outcome for p has now been checked.
func (w *world) noteChecked(p *person) {
	for _, event := range p.unchecked {
		w.counts[event]++
	}
	p.unchecked = nil
}
