package medchart

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// usualDoses is room for those of one line on a few days.
const usualDoses = 24

// Day returns the medicines of a day with their doses, as they stand at now.
func (c *Chart) Day(day domain.Day, now time.Time) (rows []care.ChartRow) {
	d, t := dateOf(day), instantOf(now)
	for _, l := range c.own {
		var slots []care.Slot
		for _, id := range l.dosesOn(d, d) {
			slots = append(slots, l.slot(id, t))
		}
		shown := l.stepOn(d, t)
		if len(slots) == 0 && (shown == nil || len(shown.Data.Times) > 0 || shown.isStop()) {
			continue
		}
		row := care.ChartRow{Medicine: cmp.Or(shown, l.steps[0]).Data, Slots: slots}
		if shown == l.head() || shown != nil && SamePrescription(shown.Data.Prescription, l.head().Data.Prescription) && !l.head().isStop() {
			row.Medicine = l.Head().Data
		}
		rows = append(rows, row)
	}
	return rows
}

// stepOn returns the order that holds at now if that is on the day, or else the day's last order or its stop.
func (l *Line) stepOn(d date, now instant) (shown *step) {
	c := l.chart
	if o := l.orderAt(now); o != nil && c.dateAt(now) == d {
		return o.step
	}
	for _, o := range l.orders {
		if c.dateAt(o.start.at) <= d && d <= c.dateAt(o.end-1) && o.start.at < o.end {
			shown = o.step
		}
	}
	if head := l.head(); head.isStop() && c.dateAt(head.written) <= d {
		return head
	}
	return shown
}

// Slots returns the doses of some days by time, and then in the order of the list.
func (c *Chart) Slots(first, last domain.Day, now time.Time) []care.Slot {
	return c.slotsWhere(dateOf(first), dateOf(last), instantOf(now), func(instant) bool { return true })
}

// SlotsBetween is Slots for the doses between two instants, both included.
func (c *Chart) SlotsBetween(from, until, now time.Time) []care.Slot {
	a, b := instantOf(from), instantOf(until)
	return c.slotsWhere(c.dateAt(a)-1, c.dateAt(b)+1, instantOf(now), func(at instant) bool { return a <= at && at <= b })
}

func (c *Chart) slotsWhere(first, last date, now instant, wanted func(at instant) bool) []care.Slot {
	type place struct {
		line *Line
		id   doseID
		at   instant
	}
	var places []place
	for _, l := range c.own {
		for _, id := range l.dosesOn(first, last) {
			if at := l.instantIn(id, c.lastLeg()); wanted(at) {
				places = append(places, place{l, id, at})
			}
		}
	}
	slices.SortStableFunc(places, func(a, b place) int { return cmp.Compare(a.at, b.at) })
	slots := make([]care.Slot, len(places))
	for i, p := range places {
		slots[i] = p.line.slot(p.id, now)
	}
	return slots
}

func (l *Line) dosesOn(first, last date) []doseID {
	ids := make([]doseID, 0, usualDoses)
	for id := range l.entries {
		if first <= id.date && id.date <= last {
			ids = append(ids, id)
		}
	}
	for _, o := range l.orders {
		for d := first; d <= last; d++ {
			for _, clock := range o.times {
				if id := (doseID{date: d, clock: clock}); o.fallsOn(d) && (o.spans(id) || o.isBefore(id) || o.removedBy(id) != nil) {
					ids = append(ids, id)
				}
			}
		}
	}
	slices.SortFunc(ids, compareDoses)
	return slices.Compact(ids)
}

// isBefore is true for the doses between the first day of a line and its start, which can be entered from paper.
func (o *order) isBefore(id doseID) bool {
	return o == o.line.orders[0] && !o.line.reaches(id, o.start) && !o.line.reaches(id, o.ownEnd)
}

// removedBy returns the backdated step that has removed a dose after its time had come (rule 4), or nil.
func (o *order) removedBy(id doseID) *step {
	if !o.line.reaches(id, o.start) || o.line.reaches(id, o.ownEnd) {
		return nil
	}
	for _, end := range o.ends {
		if o.line.reaches(id, end) && o.due(id).at < end.by.written {
			return end.by
		}
	}
	return nil
}

// Slot returns one dose with the last dose of its substance. isKnown is false unless it has an entry, or an order
// of the line has had that time on that day.
func (l *Line) Slot(day domain.Day, clock string, extra bool, now time.Time) (slot care.Slot, isKnown bool) {
	id := doseID{dateOf(day), sinceMidnight(clock), extra}
	slot = l.slot(id, instantOf(now))
	slot.Last = l.lastDose(care.SubstanceOf(slot.Name), instantOf(now))
	return slot, len(slot.Written) > 0 || slices.ContainsFunc(l.orders, func(o *order) bool { return o.names(id) })
}

// Slot shows d as it stands at now.
func (d Due) Slot(now time.Time) care.Slot { return d.order.line.slot(d.id, instantOf(now)) }

// Unscheduled is a dose at this minute that answers none. It is offered only if the line is given as needed.
func (l *Line) Unscheduled(now time.Time) care.Slot {
	c, t := l.chart, instantOf(now)
	o, s := l.orderAt(t), l.head()
	slot := care.Slot{Medicine: l.ID, At: c.timeOf(t), State: care.DoseLater, Holds: []care.DoseHold{care.HoldEnded}}
	if o != nil {
		s = o.step
		question{order: o, at: t}.fill(&slot)
	}
	s.describe(&slot)
	slot.Extra, slot.Rare, slot.Last = len(s.Data.Times) > 0, false, l.lastDose(s.substance, t)
	return slot
}

func (s *step) describe(slot *care.Slot) {
	p := &s.Data.Prescription
	slot.Name, slot.Dose, slot.Giver, slot.VariableAmount, slot.Rare = p.Name, p.Dose, p.Giver, p.VariableAmount, p.IsRare()
}

func (q question) fill(slot *care.Slot) {
	holds, notBefore := q.holds()
	if q.due != nil && q.due.isAnswered() && !q.due.isReopened(q.at) {
		holds = append(holds, care.HoldAnswered)
	}
	slot.Holds, slot.Offered, slot.NotBefore = holds, len(holds) == 0, q.order.line.chart.timeOf(notBefore)
}

func (l *Line) slot(id doseID, now instant) care.Slot {
	c := l.chart
	slot := care.Slot{Medicine: l.ID, Day: id.date.day(), Time: clockText(id.clock), Extra: id.extra}
	slot.At = c.timeOf(l.instantIn(id, c.lastLeg()))
	for _, e := range l.entries[id] {
		slot.Written, slot.Version = append(slot.Written, e.WrittenDose), max(slot.Version, e.Step)
		slot.Flags = append(slot.Flags, e.flags()...)
	}
	slices.Sort(slot.Flags)
	slot.Flags = slices.Compact(slot.Flags)
	counts := l.counting(id)
	if due, isDue := l.findDue(id); isDue {
		counts = due.fill(&slot, now)
	} else {
		l.fillUndue(&slot, id)
	}
	if counts != nil {
		slot.State, slot.Name = counts.Outcome, counts.of.Data.Name
		if amount, found := strings.CutPrefix(counts.What, slot.Name+", "); found {
			slot.Dose = amount
		}
	}
	return slot
}

// fill returns the entry that answers d, or nil.
func (d Due) fill(slot *care.Slot, now instant) *entry {
	o, c := d.order, d.order.line.chart
	o.describe(slot)
	_, on := d.answered()
	counts := on.counting(d.id)
	if counts != nil && on != o.line {
		slot.Written, slot.Version = append(slot.Written, counts.shown()), max(slot.Version, counts.Step)
	}
	if counts == nil {
		slot.State = d.state(now)
	}
	if counts == nil || counts.Outcome != care.DoseTaken {
		question{order: o, due: &d, at: now}.fill(slot)
		slot.Open = d.isOpen(now, c.awaySince())
	}
	if slot.Open {
		slot.Last = o.line.lastDose(o.substance, now)
	}
	return counts
}

func (d Due) state(now instant) string {
	switch o := d.order; {
	case o.line.chart.wasAway(d.at) || o.line.isOutOfCare(d.at):
		return care.DoseAway
	case now < d.at-o.window():
		return care.DoseLater
	case len(o.missedStops) > 0 || d.at < o.askedFrom || o.line.isOutOfCare(now):
		return care.DoseMissed
	case now > d.at+o.window():
		return care.DoseLate
	}
	return care.DoseDue
}

func (l *Line) fillUndue(slot *care.Slot, id doseID) {
	described := l.head()
	slot.State = care.DoseSlip
	for _, o := range l.orders {
		switch remover := o.removedBy(id); {
		case !o.names(id):
		case remover != nil:
			described, slot.State, slot.CancelledBy = o.step, care.DoseCancelled, remover.By
			slot.CancelledAt = remover.Written
		case o.isBefore(id):
			described, slot.State = o.step, care.DoseBefore
		}
	}
	hold := care.HoldEnded
	if o := l.orderAt(instantOf(slot.At) + minute - 1); o != nil && slot.State == care.DoseSlip {
		described, hold = o.step, care.HoldUnscheduled
	}
	if l.counting(id) == nil {
		slot.Holds = []care.DoseHold{hold}
	}
	described.describe(slot)
}

// JustGiven returns the dose of the line, or of the same medicine in another case, that lies less than some time back.
func (l *Line) JustGiven(now time.Time, within time.Duration) (care.Slot, bool) {
	span := instant(within / time.Microsecond)
	for _, e := range slices.Backward(l.chart.given) {
		if e.at+span <= instantOf(now) {
			break
		}
		if e.at > instantOf(now)+span || e.line != l && !slices.Contains(l.twins, e.line) {
			continue
		}
		slot := l.slot(e.id, instantOf(now))
		if e.line != l {
			slot.State, slot.Version, slot.Written = e.Outcome, max(slot.Version, e.Step), append(slot.Written, e.shown())
		}
		return slot, true
	}
	return care.Slot{}, false
}
