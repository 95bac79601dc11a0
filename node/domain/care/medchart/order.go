package medchart

import (
	"iter"
	"reflect"
	"slices"
	"time"

	"serasi/node/domain/care"
	"serasi/node/domain/input/inputlimit"
)

const (
	usualWindow    = instant(care.DoseLeeway / time.Microsecond)
	criticalWindow = 30 * minute
	asNeededGap    = instant(AsNeededGap / time.Microsecond)
	shortestMonth  = 28
)

// AsNeededGap is the default gap of a medicine without times.
const AsNeededGap = 30 * time.Minute

// An order is a step that says what is due from its start until just before its end.
type order struct {
	*step
	line        *Line
	times       []instant // after midnight, ascending
	from        date
	start       boundary
	ownEnd      boundary
	ends        []boundary // the earliest of each leg
	end         instant
	missedStops []boundary
	askedFrom   instant   // unanswered doses before this are not open
	allergies   []Allergy // that name it
}

// A doseID identifies a dose within its line.
type doseID struct {
	date  date
	clock instant
	extra bool
}

// A Due is one dose of an order.
type Due struct {
	order *order
	id    doseID
	at    instant
}

// At is when the dose is due.
func (d Due) At() time.Time { return d.order.line.chart.timeOf(d.at) }

// Line is the id of its medicine.
func (d Due) Line() care.ID { return d.order.line.ID }

// Amount is what its order says to give.
func (d Due) Amount() string { return d.order.Data.Dose }

// IsRare reports whether its order is due less often than daily.
func (d Due) IsRare() bool { return d.order.Data.IsRare() }

// SamePrescription compares instants without their zones.
func SamePrescription(a, b care.Prescription) bool {
	a.StartsAt, b.StartsAt = a.StartsAt.UTC(), b.StartsAt.UTC()
	a.EndsAt, b.EndsAt = a.EndsAt.UTC(), b.EndsAt.UTC()
	return reflect.DeepEqual(a, b)
}

func (l *Line) newOrder(s *step) *order {
	c, p := l.chart, s.Data.Prescription
	o := &order{step: s, line: l, from: dateOf(p.From), end: never, askedFrom: -never}
	for _, clock := range slices.Compact(slices.Sorted(slices.Values(p.Times))) {
		o.times = append(o.times, sinceMidnight(clock))
	}
	start, end := instantOf(p.StartsAt), never
	if s.isFormat1() || s.Data.Confirms && p.StartsAt.IsZero() {
		start, o.askedFrom = max(start, o.impliedStart()), o.firstAskedAfterUpgrade()
	}
	switch { // earlier releases accepted a far end
	case !p.EndsAt.IsZero() && p.EndsAt.Year() <= inputlimit.LastYear:
		end = instantOf(p.EndsAt)
	case p.Until != "" && p.Until.In(time.UTC).Year() <= inputlimit.LastYear:
		end = o.midnightOf(dateOf(p.Until) + 1)
	}
	o.start, o.ownEnd = c.boundary(s, start), c.boundary(s, end)
	o.endAt(o.ownEnd)
	o.allergies = c.allergiesNaming(p.Name)
	return o
}

func (c *Chart) allergiesNaming(medicine string) []Allergy {
	return slices.DeleteFunc(slices.Clone(c.history.Allergies), func(a Allergy) bool { return !care.Allergies{To: a.To}.Name(medicine) })
}

// midnightOf is in the zone of the order's author.
func (o *order) midnightOf(d date) instant {
	return d.midnight() - o.line.chart.offsetIn(o.line.chart.legAt(o.written))
}

func (o *order) endAt(b boundary) {
	o.end = min(o.end, b.at)
	i := slices.IndexFunc(o.ends, func(e boundary) bool { return e.leg == b.leg })
	if i < 0 {
		o.ends = append(o.ends, b)
	} else if b.written < o.ends[i].written {
		o.ends[i] = b
	}
}

func (o *order) window() instant {
	if o.Data.TimeCritical {
		return criticalWindow
	}
	return usualWindow
}

// defaultGap is half the shortest interval between two doses.
func (o *order) defaultGap() instant {
	if len(o.times) == 0 {
		return asNeededGap
	}
	shortest := instant(o.fewestDaysApart())*wholeDay + o.times[0] - o.times[len(o.times)-1]
	for i := 1; i < len(o.times); i++ {
		shortest = min(shortest, o.times[i]-o.times[i-1])
	}
	return shortest / 2
}

func (o *order) fewestDaysApart() int {
	if len(o.Data.Weekdays) == 0 {
		return max(1, o.Data.EveryDays, shortestMonth*o.Data.EveryMonths)
	}
	fewest := 7
	for _, a := range o.Data.Weekdays {
		for _, b := range o.Data.Weekdays {
			if a != b {
				fewest = min(fewest, (slices.Index(care.Weekdays, a)-slices.Index(care.Weekdays, b)+7)%7)
			}
		}
	}
	return fewest
}

// fallsOn goes by the days of the prescription alone. In a month that is too short, a monthly dose is due on the last day.
func (o *order) fallsOn(d date) bool {
	p := &o.Data.Prescription
	switch {
	case d < o.from:
		return false
	case len(p.Weekdays) > 0:
		return slices.Contains(p.Weekdays, care.Weekdays[(d.utc().Weekday()+6)%7])
	case p.EveryMonths > 0:
		year, month, day := d.utc().Date()
		firstYear, firstMonth, firstDay := o.from.utc().Date()
		lastDay := time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
		return (12*(year-firstYear)+int(month-firstMonth))%p.EveryMonths == 0 && day == min(firstDay, lastDay)
	}
	return p.EveryDays < 2 || int(d-o.from)%p.EveryDays == 0
}

func (l *Line) instantIn(id doseID, n leg) instant {
	return l.chart.shifted(id.date.midnight()+id.clock-l.chart.offsetIn(l.leg), l.leg, n)
}

// reaches compares a dose with a boundary as its author saw both. A later arrival can swap two instants, and
// must not move a dose from one order to another.
func (l *Line) reaches(id doseID, b boundary) bool { return l.instantIn(id, b.leg) >= b.written }

// spans reports whether a dose lies between the start and the end of o.
func (o *order) spans(id doseID) bool {
	return o.line.reaches(id, o.start) && !slices.ContainsFunc(o.ends, func(end boundary) bool { return o.line.reaches(id, end) })
}

func (o *order) due(id doseID) Due { return Due{o, id, o.line.instantIn(id, o.line.chart.lastLeg())} }

// dates returns the first and the last day that can have a dose between two instants, in whichever zone.
func (o *order) dates(from, until instant) (first, last date) {
	return date(max(from, o.start.at, 0)/wholeDay) - 1, date(min(until, o.end)/wholeDay) + 1
}

// doses gives those that are due between two instants, both included, by day and clock time.
func (o *order) doses(from, until instant) iter.Seq[Due] {
	return func(yield func(Due) bool) {
		first, last := o.dates(from, until)
		for d := first; d <= last && len(o.times) > 0; d++ {
			if !o.fallsOn(d) {
				continue
			}
			for _, clock := range o.times {
				due := o.due(doseID{date: d, clock: clock})
				if from <= due.at && due.at <= until && o.spans(due.id) && !yield(due) {
					return
				}
			}
		}
	}
}

// upcoming gives the doses from an instant on, far enough for several of the longest interval.
func (o *order) upcoming(from instant) iter.Seq[Due] {
	from = max(from, o.start.at-wholeDay, o.from.midnight()-wholeDay)
	return o.doses(from, from+5*care.MaxEveryDays*wholeDay)
}

func (o *order) names(id doseID) bool {
	return !id.extra && slices.Contains(o.times, id.clock) && o.fallsOn(id.date)
}

func (l *Line) findDue(id doseID) (Due, bool) {
	for _, o := range l.orders {
		if o.names(id) && o.spans(id) {
			return o.due(id), true
		}
	}
	return Due{}, false
}
