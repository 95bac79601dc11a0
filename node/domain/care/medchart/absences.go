package medchart

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// This file is rule 6. An end that has only a day could lie at any hour of it, so each question takes the hour that
// neither flags a dose nor excuses a missed one.

// shortOuting is the longest absence that may end without a question.
const shortOuting = 12 * hour

func (a Absence) surelyCovers(t instant) bool {
	if a.LeftSometime {
		a.From = a.From.AddDate(0, 0, 1)
	}
	return a.covers(t)
}

func (a Absence) mayCover(t instant) bool {
	if a.BackSometime {
		a.Until = a.Until.AddDate(0, 0, 1)
	}
	return a.covers(t)
}

// IsAway reports whether the person is on a journey, in hospital or elsewhere. Nobody here gives their next dose then.
func (c *Chart) IsAway(now time.Time) bool { return c.isAwayNow(instantOf(now)) }

// isAwayNow takes the days as they are stored, because release 0.5 kept no hours even for today.
func (c *Chart) isAwayNow(now instant) bool {
	return slices.ContainsFunc(c.history.Absences, func(a Absence) bool { return a.covers(now) })
}

// wasAway reports whether the person was certainly elsewhere.
func (c *Chart) wasAway(t instant) bool {
	return slices.ContainsFunc(c.history.Absences, func(a Absence) bool { return a.surelyCovers(t) })
}

// MayBeAway reports whether the person may have been elsewhere when d was due.
func (d Due) MayBeAway() bool {
	return slices.ContainsFunc(d.order.line.chart.history.Absences, func(a Absence) bool { return a.mayCover(d.at) })
}

// awaySince is from when the person is certainly away and not back, or never.
func (c *Chart) awaySince() instant {
	since := never
	for _, a := range c.history.Absences {
		switch {
		case !a.Until.IsZero():
		case a.LeftSometime:
			since = min(since, instantOf(a.From)+wholeDay)
		default:
			since = min(since, instantOf(a.From))
		}
	}
	return since
}

func (c *Chart) spareShortOutings() {
	c.history.Absences = slices.Clone(c.history.Absences)
	for i, a := range c.history.Absences {
		if a.NeedsCheck && a.isShortOuting() && !c.hadDoseDuring(a.Period) {
			c.history.Absences[i].NeedsCheck = false
		}
	}
}

func (a Absence) isShortOuting() bool {
	hasHours := !a.LeftSometime && !a.BackSometime && !a.Until.IsZero()
	return a.Outing && hasHours && instantOf(a.Until)-instantOf(a.From) <= shortOuting
}

// hadDoseDuring leaves out the orders that were written afterwards.
func (c *Chart) hadDoseDuring(p Period) bool {
	from, until := instantOf(p.From), instantOf(p.Until)
	hasDose := func(o *order) bool { return o.written < until && len(slices.Collect(o.doses(from, until-1))) > 0 }
	return slices.ContainsFunc(c.lines, func(l *Line) bool { return slices.ContainsFunc(l.orders, hasDose) })
}

// uncheckedReturn returns the time of the absences that nobody has asked about, or nil.
func (l *Line) uncheckedReturn(t, known instant) (all *Period) {
	h, checked := &l.chart.history, l.steps[0].written
	for _, check := range h.ReturnChecks {
		if at := instantOf(check.At); at <= known && !check.isSpent {
			checked = max(checked, at)
		}
	}
	for _, a := range h.Absences {
		if !a.NeedsCheck || a.BackSometime && known != never {
			continue
		}
		back := instantOf(a.Until)
		if a.BackSometime {
			back = max(back, instantOf(a.From))
		}
		if checked < back && back <= t {
			all = a.joined(all)
		}
	}
	return all
}

func (p Period) joined(other *Period) *Period {
	if other != nil && other.From.Before(p.From) {
		p.From = other.From
	}
	if other != nil && other.Until.After(p.Until) {
		p.Until = other.Until
	}
	return &p
}

// isReopened reports whether d was not given during an absence, and is still the latest dose of its line, for a day at most.
// An answer after the return check is that of the balai's own staff, and closes it.
func (d Due) isReopened(now instant) bool {
	l := d.order.line
	e := l.counting(d.id)
	if e == nil || e.Outcome != care.DoseWithheld || now >= d.at+wholeDay {
		return false
	}
	a, wasAway := domain.First(l.chart.history.Absences, func(a Absence) bool { return a.surelyCovers(d.at) })
	if !wasAway || a.Until.IsZero() || e.At.Before(a.From) {
		return false
	}
	isBeforeAnswer := func(check ReturnCheck) bool { return !check.At.Before(a.Until) && check.At.Before(e.At) }
	return !slices.ContainsFunc(l.chart.history.ReturnChecks, isBeforeAnswer) && d.isLatest(now, never)
}

// arrivedSometimeOn reports whether a transfer ended at an unknown hour of the day of t.
func (c *Chart) arrivedSometimeOn(t instant) bool {
	return slices.ContainsFunc(c.history.Arrivals, func(a Arrival) bool {
		noon := instantOf(a.At)
		return a.Sometime && noon-wholeDay/2 <= t && t < noon+wholeDay/2
	})
}
