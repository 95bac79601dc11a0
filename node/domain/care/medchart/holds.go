package medchart

import (
	"cmp"
	"slices"
	"sort"

	"serasi/node/domain/care"
)

// A question asks whether a dose of an order may be offered at an instant.
type question struct {
	order  *order
	due    *Due // nil: as needed, or outside the schedule
	at     instant
	judged *entry // the dose that was given then; nil asks about the present
}

// known is up to when other entries count. For the present all do, even if a wrong clock has dated them ahead.
func (q question) known() instant {
	if q.judged == nil {
		return never
	}
	return q.at
}

// holds is rule 5: a dose is offered exactly if there are none.
func (q question) holds() (holds []care.DoseHold, notBefore instant) {
	o, l := q.order, q.order.line
	dueAt := q.at
	if q.due != nil {
		dueAt = q.due.at
	}
	holds = q.orderHolds(max(q.at, dueAt))
	add := func(hold care.DoseHold, applies bool) {
		if applies {
			holds = append(holds, hold)
		}
	}
	afterGap, belowMaximum := q.limits()
	add(care.HoldReturn, l.uncheckedReturn(q.at, q.known()) != nil)
	add(care.HoldAway, q.isAway())
	add(care.HoldEnded, o.end <= q.at || q.isOutOfCare() || q.judged == nil && len(o.missedStops) > 0)
	add(care.HoldGap, q.at < afterGap)
	add(care.HoldMaximum, q.at < belowMaximum)
	add(care.HoldEarly, q.at < dueAt-o.window())
	add(care.HoldLate, q.at > dueAt+o.window() && (len(holds) > 0 || !q.allowsLate()))
	add(care.HoldUnscheduled, q.due == nil && len(o.times) > 0)
	if notBefore = max(afterGap, belowMaximum); notBefore <= q.at {
		notBefore = never
	}
	return holds, notBefore
}

func (q question) isOutOfCare() bool {
	if q.judged != nil {
		return q.judged.wasOutOfCare()
	}
	return q.order.line.isOutOfCare(q.at)
}

// isAway holds an offer, and flags nothing: a dose may rightly be given elsewhere, or just before leaving.
func (q question) isAway() bool {
	c := q.order.line.chart
	if q.judged != nil {
		return false
	}
	return c.isAwayNow(q.at) || q.due != nil && c.wasAway(q.due.at) && !q.due.isReopened(q.at)
}

// allowsLate reports whether a dose may be offered after its window.
func (q question) allowsLate() bool {
	return !q.order.Data.TimeCritical && !q.order.Data.IsRare() && q.due.isLatest(q.at, q.known())
}

// isLatest reports whether the window of no later dose of the line has begun, by the orders that were known.
func (d Due) isLatest(t, known instant) bool {
	for _, o := range d.order.line.orders {
		if o.written > known {
			continue
		}
		for range o.doses(d.at+1, t+o.window()) {
			return false
		}
	}
	return true
}

// orderHolds are those that only an order, a confirmation or a stop lifts (rules 7 and 8).
func (q question) orderHolds(dueAt instant) (holds []care.DoseHold) {
	if len(q.unseenAllergies()) > 0 {
		holds = append(holds, care.HoldAllergy)
	}
	if len(q.unseenStops()) > 0 {
		holds = append(holds, care.HoldStop)
	}
	if q.isBrought() || q.mayHaveChanged() || q.restsOnError() {
		holds = append(holds, care.HoldUnreconciled)
	}
	if q.hasDuplicate(dueAt) {
		holds = append(holds, care.HoldDuplicate)
	}
	return holds
}

// anyStep searches the order itself, and the orders and confirmations that its line had by then.
func (q question) anyStep(fits func(*step) bool) bool {
	return slices.ContainsFunc(q.order.line.steps, func(s *step) bool {
		return !s.isStop() && (s == q.order.step || s.written <= q.known()) && fits(s)
	})
}

// anyStepSince leaves out the steps before the order, whose authors did not know it.
func (q question) anyStepSince(fits func(*step) bool) bool {
	return q.anyStep(func(s *step) bool { return (s == q.order.step || s.Data.Step > q.order.Data.Step) && fits(s) })
}

// unseenAllergies are those that hold the order.
func (q question) unseenAllergies() []Allergy {
	return slices.DeleteFunc(q.standingAllergies(), q.order.line.isOnlyWarnedBy)
}

// standingAllergies name the order, and no prescriber has overruled them.
func (q question) standingAllergies() (standing []Allergy) {
	for _, a := range q.order.allergies {
		if a.covers(q.known()) && !q.anyStepSince(func(s *step) bool { return q.order.line.chart.isOverruled(a, s) }) {
			standing = append(standing, a)
		}
	}
	return standing
}

// unseenStops are those of other lines. A stop of the order's own line has ended it.
func (q question) unseenStops() (unseen []*step) {
	l := q.order.line
	for _, stop := range l.chart.stopsOf(q.order.substance) {
		spares := stop.by.Data.Line == l.ID || slices.Contains(stop.by.Data.Alongside, l.ID)
		if !spares && stop.at <= q.known() && !q.anyStepSince(func(s *step) bool { return s.hasSeen(stop.by) }) {
			unseen = append(unseen, stop.by)
		}
	}
	return unseen
}

func (c *Chart) stopsOf(substance care.Substance) (stops []boundary) {
	for _, l := range c.lines {
		for _, stop := range l.stops {
			// A stop has the name of the newest order, which may have been only planned.
			ended := l.orderAt(stop.at - 1)
			if stop.by.substance.Overlaps(substance) || ended != nil && ended.substance.Overlaps(substance) {
				stops = append(stops, stop)
			}
		}
	}
	return stops
}

// isBrought reports whether the line has an order that nobody here has seen since the last transfer.
func (q question) isBrought() bool {
	l := q.order.line
	arrival := l.chart.arrivalBy(q.known())
	if arrival == nil {
		return false
	}
	isOwn := func(s *step) bool { return s.Balai == arrival.Balai && !s.Written.Before(arrival.FileCame) }
	return !q.anyStep(isOwn) || q.anyStep(func(brought *step) bool {
		return brought.Balai != arrival.Balai && !l.isConfirmation(brought) &&
			!q.anyStep(func(s *step) bool { return isOwn(s) && s.hasSeen(brought) })
	})
}

// restsOnError flags no dose: nobody knew of the error when it was given.
func (q question) restsOnError() bool {
	if q.judged != nil || !q.order.line.hasLostOrder(q.order.step) {
		return false
	}
	return !q.anyStep(func(s *step) bool { return s.hasSeen(q.order.step) })
}

func (q question) mayHaveChanged() bool {
	since := q.order.pausedSince()
	for _, check := range q.order.line.chart.history.ReturnChecks {
		if at := instantOf(check.At); check.Changed && at <= q.known() {
			since = max(since, at)
		}
	}
	return since != -never && !q.anyStep(func(s *step) bool { return !s.isFormat1() && s.written >= since })
}

func (q question) hasDuplicate(at instant) bool {
	l := q.order.line
	return slices.ContainsFunc(l.chart.lines, func(other *Line) bool {
		o := other.orderAt(at)
		return other != l && o != nil && o.substance.Overlaps(q.order.substance) && !other.isOutOfCare(at) && !l.isPairedWith(other, q.known())
	})
}

// limits returns from when the gap and the maximum allow a dose.
func (q question) limits() (afterGap, belowMaximum instant) {
	o, given := q.order, q.order.line.chart.given
	gap, count := cmp.Or(instant(o.Data.MinGap)*minute, o.defaultGap()), 0
	afterGap, belowMaximum = -never, -never
	given = given[:sort.Search(len(given), func(i int) bool { return given[i].at > q.known() })]
	for _, e := range slices.Backward(given) {
		if e.at+max(gap, wholeDay) <= q.at {
			break
		}
		if e == q.judged || !e.of.substance.Overlaps(o.substance) {
			continue
		}
		if q.keepsGapAfter(e.line) {
			afterGap = max(afterGap, e.at+gap)
		}
		count++
		if count == o.Data.MaxPer24h {
			belowMaximum = e.at + wholeDay
		}
	}
	return afterGap, belowMaximum
}

// keepsGapAfter is rule 8. Daily tablets must not restart the gap of a depot injection beside them.
func (q question) keepsGapAfter(other *Line) bool {
	ordered := instant(q.order.Data.MinGap) * minute
	if !q.order.line.isPairedWith(other, q.known()) {
		return true
	}
	isNotDaily := func(o *order) bool { return o.written <= q.known() && (len(o.times) == 0 || o.Data.IsRare()) }
	return ordered > 0 && (ordered <= wholeDay || slices.ContainsFunc(other.orders, isNotDaily))
}

// holdsOfArrival depend on whether a dose was given before or after a transfer's end.
var holdsOfArrival = []care.DoseHold{care.HoldUnreconciled, care.HoldEarly, care.HoldLate}

// flags is rule 1. An entry of format 1 was written under other rules, and gets none.
func (e *entry) flags() (flags []care.DoseHold) {
	if !e.stands || e.Outcome != care.DoseTaken || e.GivenAt.IsZero() {
		return nil
	}
	q := question{order: e.line.orderAt(e.at), at: e.at, judged: e}
	if due, isDue := e.line.findDue(e.id); isDue {
		// A zone correction after the dose was given must not change how early or late it was.
		due.at = e.line.instantIn(e.id, e.line.chart.legBeforeCorrection(e.at))
		q.order, q.due = due.order, &due
	}
	flags = []care.DoseHold{care.HoldEnded}
	if q.order != nil {
		flags, _ = q.holds()
	}
	if due, isDue := e.dueWhereGiven(); isDue {
		there, _ := question{order: due.order, due: &due, at: e.at, judged: e}.holds()
		if len(there) < len(flags) {
			flags = there
		}
	} else if q.order == nil {
		return flags
	}
	if e.line.chart.arrivedSometimeOn(e.at) {
		flags = slices.DeleteFunc(flags, func(hold care.DoseHold) bool { return slices.Contains(holdsOfArrival, hold) })
	}
	if slices.ContainsFunc(e.line.entries[e.id], func(other *entry) bool { return other != e && other.stands && other.at <= e.at }) {
		flags = append(flags, care.HoldAnswered)
	}
	return flags
}

// dueWhereGiven returns the dose as it was due in the time zone of the balai that gave it. It reports false unless that zone
// is missing from the chart, as it is at the sender of an open transfer, and after the person has left the destination again.
func (e *entry) dueWhereGiven() (Due, bool) {
	c := e.line.chart
	_, seconds := e.GivenAt.Zone()
	offset := instant(seconds/60) * minute
	hasArrived := slices.ContainsFunc(c.history.Arrivals, func(a Arrival) bool { return a.Balai == e.Balai })
	hasZone := offset != 0 // no balai keeps UTC
	if hasArrived || !hasZone || offset == c.offsetIn(c.legAt(e.at)) {
		return Due{}, false
	}
	at := e.id.date.midnight() + e.id.clock - offset
	o := e.line.orderAt(at)
	return Due{o, e.id, at}, o != nil && o.names(e.id)
}
