package medchart

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A Line is one medicine with all its revisions.
type Line struct {
	ID care.ID

	chart   *Chart
	of      domain.CaseID
	leg     leg     // in which it was listed
	steps   []*step // by number, then by the time of writing
	stops   []boundary
	orders  []*order // each one's start ends those before it
	twins   []*Line  // the same medicine in other cases of the person
	entries map[doseID][]*entry
	marks   map[instant]Marks // by time of day
}

type step struct {
	Step
	written   instant
	substance care.Substance
}

func (s *step) isStop() bool { return s.Data.Stopped != "" }

// A boundary is the start or an end of an order.
type boundary struct {
	by      *step
	leg     leg     // of its author
	written instant // as its author meant it
	at      instant // after all later arrivals
}

func (c *Chart) boundary(by *step, t instant) boundary {
	n := c.legAt(by.written)
	return boundary{by, n, t, c.shifted(t, n, c.lastLeg())}
}

func (l *Line) addOrders() {
	c := l.chart
	l.leg = c.legAt(l.steps[0].written)
	for _, s := range l.steps {
		switch {
		case s.isStop() && s.Data.StoppedAt.IsZero():
			l.stops = append(l.stops, c.boundary(s, s.written))
		case s.isStop():
			l.stops = append(l.stops, c.boundary(s, instantOf(s.Data.StoppedAt)))
		case !l.isConfirmation(s):
			l.orders = append(l.orders, l.newOrder(s))
		}
	}
	for _, o := range l.orders {
		o.missedStops = slices.DeleteFunc(slices.Clone(l.stops), func(stop boundary) bool { return o.hasSeen(stop.by) })
	}
	// An order that a stop has ended must not end one that was written in the knowledge of that stop.
	slices.SortStableFunc(l.orders, func(a, b *order) int { return len(b.missedStops) - len(a.missedStops) })
	for i, o := range l.orders {
		for _, stop := range o.missedStops {
			o.endAt(stop)
		}
		for _, later := range l.orders[i+1:] {
			o.endAt(later.start)
		}
	}
}

// hasLostOrder reports whether s confirms an order that its balai has marked as entered in error since, and no other
// is left. It then stands for that order, and is held until somebody confirms it again.
func (l *Line) hasLostOrder(s *step) bool {
	first, _ := domain.First(l.steps, func(other *step) bool { return !other.isStop() })
	return s.Data.Confirms && s == first
}

// Version grows with each step, also with one that arrives late.
func (l *Line) Version() uint64 { return max(uint64(len(l.steps)), l.steps[len(l.steps)-1].Data.Step) }

// Head returns the stop that has ended the line, or else its newest order. Its step is the line's Version.
func (l *Line) Head() Step {
	head := l.head().Step
	head.Data.Step = l.Version()
	return head
}

func (l *Line) head() *step {
	last := l.steps[len(l.steps)-1]
	if len(l.orders) == 0 {
		return last
	}
	newest := l.orders[len(l.orders)-1]
	switch {
	case len(newest.missedStops) > 0:
		return newest.missedStops[len(newest.missedStops)-1].by
	case !last.isStop() && SamePrescription(last.Data.Prescription, newest.Data.Prescription):
		return last
	}
	return newest.step
}

// Changes returns the orders and stops, without the confirmations.
func (l *Line) Changes() (steps []Step) {
	for _, s := range l.steps {
		if s.isStop() || !l.isConfirmation(s) {
			steps = append(steps, s.Step)
		}
	}
	return steps
}

// Tells reports whether any step gives away a group of which the reader must not know.
func (l *Line) Tells(closed func(domain.ConfidentialityGroup) bool) bool {
	return slices.ContainsFunc(l.steps, func(s *step) bool { return s.Data.Confidentiality != "" && closed(s.Data.Confidentiality) })
}

// Orders returns the order that holds at now and the planned ones. One that a revision ends has that end.
func (l *Line) Orders(now time.Time) (list []care.Medicine) {
	for _, o := range l.remaining(instantOf(now)) {
		m := o.Data
		m.StartsAt, m.EndsAt = l.chart.timeOf(o.start.at), l.chart.timeOf(o.end)
		if o.end != never {
			m.Until = l.chart.dateAt(o.end - 1).day()
		}
		list = append(list, m)
	}
	return list
}

func (l *Line) remaining(t instant) []*order {
	return slices.DeleteFunc(slices.Clone(l.orders), func(o *order) bool {
		return o.end <= max(t, o.start.at) || len(o.missedStops) > 0
	})
}

func (l *Line) orderAt(t instant) *order {
	o, _ := domain.First(l.orders, func(o *order) bool { return o.start.at <= t && t < o.end })
	return o
}

func (l *Line) everHad(substance care.Substance) bool {
	return slices.ContainsFunc(l.steps, func(s *step) bool { return s.substance.Overlaps(substance) })
}

func (l *Line) isOutOfCare(t instant) bool {
	elsewhere, isElsewhere := l.chart.history.Elsewhere[l.of]
	return isElsewhere && elsewhere.covers(t) || l.hasCareEnded(t)
}

// wasOutOfCare reports whether the balai that gave a dose had no care of the person then. Only this balai's own end is known.
func (e *entry) wasOutOfCare() bool {
	h := &e.line.chart.history
	elsewhere := h.Elsewhere[e.line.of]
	hadLeft := e.Balai == h.Here && !elsewhere.From.IsZero() && elsewhere.covers(e.at)
	return hadLeft || e.line.hasCareEnded(e.at)
}

func (l *Line) hasCareEnded(t instant) bool {
	return slices.ContainsFunc(l.chart.history.OutOfCare[l.of], func(p Period) bool { return p.covers(t) })
}

// isPairedWith reports whether somebody had confirmed both lines by then (rule 8).
func (l *Line) isPairedWith(other *Line, known instant) bool {
	names := func(a, b *Line) bool {
		return slices.ContainsFunc(a.steps, func(s *step) bool {
			return !s.isStop() && s.written <= known && slices.Contains(s.Data.Alongside, b.ID)
		})
	}
	return l != other && (names(l, other) || names(other, l) || l.wasPairedWith(other))
}

func (l *Line) findTwins() {
	name := func(l *Line) string { return l.steps[len(l.steps)-1].Data.Name }
	for _, other := range l.chart.lines {
		if other.of != l.of && care.SameMedicine(name(l), name(other)) {
			l.twins = append(l.twins, other)
		}
	}
}
