package medchart

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// isOpen is rule 3. The doses of an absence are asked for once it has ended.
func (d Due) isOpen(now, awaySince instant) bool {
	o := d.order
	if now < d.at-o.window() || d.at < o.askedFrom || d.at >= awaySince || o.line.isOutOfCare(d.at) || o.line.isOutOfCare(never) {
		return false
	}
	got, _ := d.answered()
	return got == unanswered || got == notGiven && d.IsRare() || d.isReopened(now)
}

// open gives the doses that wait for an answer, in no order.
func (c *Chart) open(now instant) iter.Seq[Due] {
	return func(yield func(Due) bool) {
		for _, l := range c.own {
			for _, o := range l.orders {
				for _, clock := range o.times {
					if !o.openAt(clock, now, yield) {
						return
					}
				}
			}
		}
	}
}

func (o *order) openAt(clock, now instant, yield func(Due) bool) bool {
	awaySince := o.line.chart.awaySince()
	var answered Marks
	if !o.Data.IsRare() {
		answered = o.line.marks[clock]
	}
	first, last := o.dates(o.askedFrom, now)
	for d := answered.skipAnswered(first); d <= last; d = answered.skipAnswered(d + 1) {
		id := doseID{date: d, clock: clock}
		if !o.fallsOn(d) || !o.spans(id) {
			continue
		}
		if due := o.due(id); due.isOpen(now, awaySince) && !yield(due) {
			return false
		}
	}
	return true
}

func newestFirst(a, b Due) int { return cmp.Compare(b.at, a.at) }

// Open returns every dose that waits for an answer, the newest first.
func (c *Chart) Open(now time.Time) []Due {
	return slices.SortedStableFunc(c.open(instantOf(now)), newestFirst)
}

// IsOverdue reports whether the window of d is over, or the person was away at its time.
func (d Due) IsOverdue(now time.Time) bool {
	return instantOf(now) > d.at+d.order.window() || d.order.line.chart.wasAway(d.at)
}

// A Reminder sums up the open doses. It is zero if there are none.
type Reminder struct {
	Oldest, Newest time.Time
	Deadline       time.Time // the first end of a window
	RareIsLate     bool
}

// Reminder is what a task needs, without the cost of a list.
func (c *Chart) Reminder(now time.Time) Reminder {
	t, oldest, newest, deadline, rareIsLate := instantOf(now), never, -never, never, false
	for d := range c.open(t) {
		over := d.at + d.order.window()
		oldest, newest, deadline = min(oldest, d.at), max(newest, d.at), min(deadline, over)
		rareIsLate = rareIsLate || t > over && d.IsRare()
	}
	return Reminder{c.timeOf(oldest), c.timeOf(newest), c.timeOf(deadline), rareIsLate}
}
