package medchart

import (
	"slices"
	"time"

	"serasi/node/domain/care"
)

// Rows of format 1, which release 0.5 and earlier write, have no instants and name nothing as seen. This file gives
// them the meaning that they had there, and keeps new rows from misleading those releases.

// format1Waits is how long after its time those releases ask for a dose.
const format1Waits = 12 * hour

func (s *step) isFormat1() bool { return s.Data.Format < care.MedicineFormat }

// isConfirmation knows one of format 1 by its repeating the step before.
func (l *Line) isConfirmation(s *step) bool {
	if !s.isFormat1() {
		return s.Data.Confirms && !l.hasLostOrder(s)
	}
	return slices.ContainsFunc(l.steps, func(before *step) bool {
		return before.Data.Step+1 == s.Data.Step && !before.isStop() && SamePrescription(before.Data.Prescription, s.Data.Prescription)
	})
}

// hasSeen reports whether the author of s knew of another step.
func (s *step) hasSeen(other *step) bool {
	switch {
	case !s.isFormat1():
		return slices.Contains(s.Data.Seen, other.ID)
	case s.Data.Line == other.Data.Line:
		return s.Data.Step > other.Data.Step
	}
	return other.isFormat1() || s.written > other.written
}

func (c *Chart) isOverruled(a Allergy, by *step) bool {
	if by.isFormat1() {
		return by.Data.DespiteAllergy && instantOf(a.From) <= max(by.written, instantOf(c.history.Upgraded))
	}
	return slices.Contains(by.Data.Seen, a.ID)
}

// wasPairedWith is true for two lines of one list whose times differ, which was how an uneven dose had to be written.
func (l *Line) wasPairedWith(other *Line) bool {
	if l.of != other.of || len(l.orders) == 0 || len(other.orders) == 0 {
		return false
	}
	a, b := l.orders[len(l.orders)-1], other.orders[len(other.orders)-1]
	return a.isFormat1() && b.isFormat1() && !Coincide(a.Data.Prescription, b.Data.Prescription)
}

// Coincide reports whether two prescriptions can be due at the same time, or are both given as needed.
func Coincide(a, b care.Prescription) bool {
	sharesTime := slices.ContainsFunc(a.Times, func(clock string) bool { return slices.Contains(b.Times, clock) })
	return (sharesTime || len(a.Times)+len(b.Times) == 0) && a.SharesDayWith(b)
}

// impliedStart takes in a dose whose window was still open. A rare dose that is listed later on its day counts
// too, unless it was given: otherwise the person would wait for weeks.
func (o *order) impliedStart() instant {
	start, today := o.written, o.line.chart.dateAt(o.written)
	earliest := o.written - o.window()
	if o.Data.IsRare() && o.line.LastGivenDay() != today.day() {
		earliest = o.midnightOf(today) - 1
	}
	for _, d := range []date{today - 1, today} {
		for _, clock := range o.times {
			if at := o.midnightOf(d) + clock; at > earliest && o.fallsOn(d) {
				start = min(start, at)
			}
		}
	}
	return max(start, o.midnightOf(o.from))
}

// firstAskedAfterUpgrade leaves out what the earlier release had stopped asking for, here or at the balai before.
func (o *order) firstAskedAfterUpgrade() instant {
	h := &o.line.chart.history
	since := instantOf(h.Upgraded)
	if len(h.Arrivals) > 0 && !o.Data.IsRare() {
		since = max(since, instantOf(h.Arrivals[len(h.Arrivals)-1].FileCame))
	}
	return since - format1Waits
}

// pausedSince returns when a revision of format 1 got a later first day, or -never. Its release showed no dose until
// that day. Only a person can say whether that was meant.
func (o *order) pausedSince() instant {
	for _, end := range o.ends {
		if by := end.by; by != o.step && by.isFormat1() && by.Data.StartsAt.IsZero() && end.written > by.written {
			return by.written
		}
	}
	return -never
}

// EstimatedTime is when a dose counts as given if nobody has said. While it may still have been given at the moment
// of writing, that later time keeps the next dose at a distance.
func EstimatedTime(due, written time.Time) time.Time {
	if instantOf(written) <= instantOf(due)+format1Waits {
		return written
	}
	return due
}

// Encoded returns a new step as it is stored. Release 0.5 schedules whole days by the newest step alone. If that
// would differ from this chart, the step has its schedule only in words.
func (c *Chart) Encoded(s Step) Step {
	p, now := s.Data.Prescription, instantOf(s.Written)
	l := c.With([]Step{s}, nil).Line(s.Data.Line)
	remaining := l.remaining(now)
	isPlain := len(p.Weekdays) == 0
	var earlier []care.Prescription
	for i, m := range l.Orders(s.Written) {
		o := remaining[i]
		if i == len(remaining)-1 {
			isPlain = isPlain && o.fillsItsDays(now)
		} else if len(o.times) == 0 || len(o.unanswered(now-usualWindow, 1)) > 0 {
			m.StartsAt, isPlain = time.Time{}, false
			earlier = append(earlier, m.Prescription)
		}
	}
	if isPlain {
		s.Data.Prescription = p.Encoded()
	} else {
		s.Data.Prescription = p.EncodedInWords(c.dateAt(now).day(), earlier)
	}
	return s
}

// fillsItsDays reports whether o has every dose that its first and last day alone would still ask for.
func (o *order) fillsItsDays(now instant) bool {
	c, wholeDays := o.line.chart, *o.step
	if len(o.times) == 0 {
		return o.Data.EndsAt.IsZero() && o.start.at <= max(now, o.midnightOf(o.from))
	}
	wholeDays.written, wholeDays.Data.Format = now, 1
	wholeDays.Data.StartsAt, wholeDays.Data.EndsAt = time.Time{}, time.Time{}
	old := o.line.newOrder(&wholeDays)
	edges := old.unanswered(c.dateAt(now).midnight()-wholeDay, 1)
	if o.end != never {
		edges = append(edges, old.unanswered(o.end, 1)...)
	}
	return !slices.ContainsFunc(edges, func(d Due) bool { return !o.spans(d.id) })
}
