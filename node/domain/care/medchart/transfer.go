package medchart

import (
	"slices"
	"time"

	"serasi/node/domain/care"
)

// The values of Status.Sheet.
const (
	SheetAwaited = "awaited" // nobody has compared the travel sheet with the chart since the arrival
	SheetDiffers = "differs" // somebody has, and a line from the other balai is still not confirmed
)

// SheetState says how far the comparison with the travel sheet has come. It is "" once nothing waits for it, and
// once the person has been away again, because the sheet is out of date then.
func (c *Chart) SheetState(now time.Time) string {
	h := &c.history
	if len(h.Arrivals) == 0 || h.Arrivals[len(h.Arrivals)-1].Cancelled {
		return ""
	}
	arrived := h.Arrivals[len(h.Arrivals)-1].At
	beganSince := func(p Period) bool { return p.From.After(arrived) }
	hasLeft := slices.ContainsFunc(h.Absences, func(a Absence) bool { return beganSince(a.Period) && !a.From.After(now) })
	if hasLeft || beganSince(h.Elsewhere[h.Case]) || slices.ContainsFunc(h.OutOfCare[h.Case], beganSince) {
		return ""
	}
	isChecked := slices.ContainsFunc(h.ReturnChecks, func(check ReturnCheck) bool { return !check.At.Before(arrived) })
	isBrought := slices.ContainsFunc(c.own, func(l *Line) bool { return l.IsBrought(now) })
	switch {
	case c.UncheckedReturn(now) != nil, isBrought && !isChecked:
		return SheetAwaited
	case isBrought:
		return SheetDiffers
	}
	return ""
}

// Upcoming returns the first n unanswered doses of the line whose window is not over.
func (l *Line) Upcoming(now time.Time, n int) []care.Slot {
	t := instantOf(now)
	return l.next(t, n, func(o *order) instant { return t - o.window() })
}

// LastWritten returns when the newest order, confirmation, stop or administration was written. It is zero if there is none.
func (c *Chart) LastWritten() time.Time {
	last := -never
	for _, l := range c.lines {
		for _, s := range l.steps {
			last = max(last, s.written)
		}
		for _, entries := range l.entries {
			for _, e := range entries {
				last = max(last, instantOf(e.At))
			}
		}
	}
	return c.timeOf(last)
}
