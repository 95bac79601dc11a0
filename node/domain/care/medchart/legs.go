package medchart

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A ZoneCorrection is the moment from which a balai has another time zone.
type ZoneCorrection struct {
	At        time.Time
	Balai     domain.BalaiCode
	UTCOffset int
}

// A leg is a time in one zone at one balai. It is numbered by the arrivals and zone corrections before it.
type leg int

// A legStart is an arrival, or a correction of the zone of the balai that has the person.
type legStart struct {
	at, offset   instant
	isCorrection bool
}

// fixedUntil is up to when a dose keeps its instant. An entry from before a correction may have been judged by any dose whose
// window had begun, so none of those may move.
func (s legStart) fixedUntil() instant {
	if s.isCorrection {
		return s.at + usualWindow
	}
	return s.at
}

func (c *Chart) addLegs() {
	h := &c.history
	for _, a := range h.Arrivals {
		c.legs = append(c.legs, legStart{at: instantOf(a.At), offset: instant(a.UTCOffset) * minute})
	}
	for _, z := range h.ZoneCorrections {
		at, balai := instantOf(z.At), h.Origin
		if arrival := c.arrivalBy(at); arrival != nil {
			balai = arrival.Balai
		}
		if balai == z.Balai {
			c.legs = slices.Insert(c.legs, int(c.legAt(at)), legStart{at: at, offset: instant(z.UTCOffset) * minute, isCorrection: true})
		}
	}
}

// arrivalBy returns the latest arrival at or before t, or nil.
func (c *Chart) arrivalBy(t instant) *Arrival {
	for i, a := range slices.Backward(c.history.Arrivals) {
		if instantOf(a.At) <= t {
			return &c.history.Arrivals[i]
		}
	}
	return nil
}

func (c *Chart) lastLeg() leg { return leg(len(c.legs)) }

func (c *Chart) legAt(t instant) leg {
	n := c.lastLeg()
	for n > 0 && t < c.legs[n-1].at {
		n--
	}
	return n
}

// legBeforeCorrection returns the leg that ends with the first correction after t, or else the last leg.
func (c *Chart) legBeforeCorrection(t instant) leg {
	n := c.legAt(t)
	for n < c.lastLeg() && !c.legs[n].isCorrection {
		n++
	}
	return n
}

func (c *Chart) offsetIn(n leg) instant {
	if n == 0 {
		return instant(c.history.UTCOffset) * minute
	}
	return c.legs[n-1].offset
}

// shifted returns what becomes of an instant between two legs. At the start of each it keeps its clock reading if that is
// still ahead in both zones (rule 6).
func (c *Chart) shifted(t instant, from, to leg) instant {
	for n := from; n < to && t != never; n++ {
		sameReading := t + c.offsetIn(n) - c.offsetIn(n+1)
		if min(t, sameReading) <= c.legs[n].fixedUntil() {
			break
		}
		t = sameReading
	}
	return t
}

// AwaitsTimeCheck returns since when the times of the line are in a corrected zone without a later order or confirmation, or
// else the zero time. Staff may have entered other times to make up for the wrong zone. After an arrival rule 7 asks instead.
func (l *Line) AwaitsTimeCheck(now time.Time) time.Time {
	c, t := l.chart, instantOf(now)
	n := c.legAt(t)
	isInCorrectedZone := n != 0 && c.legs[n-1].isCorrection
	if !isInCorrectedZone || l.isOutOfCare(never) {
		return time.Time{}
	}
	corrected := c.legs[n-1].at
	hasTimes := slices.ContainsFunc(l.remaining(t), func(o *order) bool { return len(o.times) > 0 })
	isChecked := slices.ContainsFunc(l.steps, func(s *step) bool { return s.written >= corrected })
	if !hasTimes || isChecked {
		return time.Time{}
	}
	return c.timeOf(corrected)
}
