package medchart

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A clock that ran ahead has stored some moves in the future. They have happened, but nobody knows when. This file
// estimates their times whenever a chart is read. It stores nothing, because the clock that is wrong may be the present one.
//
//	a departure                          when the person was last seen
//	a return or an arrival, unchecked    now, so that staff are asked about all doses until then
//	one that was checked since           the time of that check, which names it in ReturnCheck.Misdated
//	one that was checked by that clock   its departure, so that it holds no dose

// AsOf returns h with no departure, return or arrival after now.
func (h History) AsOf(now time.Time) History {
	h.Absences, h.Arrivals, h.ReturnChecks = slices.Clone(h.Absences), slices.Clone(h.Arrivals), slices.Clone(h.ReturnChecks)
	slices.SortStableFunc(h.Absences, func(a, b Absence) int { return a.Until.Compare(b.Until) })
	d := dating{History: &h, now: now, ends: map[instant]time.Time{}}
	for i := range h.Absences {
		d.dateAbsence(&h.Absences[i])
	}
	for i := range slices.Backward(h.Arrivals) {
		d.dateArrival(i)
	}
	return h
}

// MisdatedEnds is what a ReturnCheck must name in its field Misdated.
func (c *Chart) MisdatedEnds() []time.Time { return c.history.misdatedEnds }

type dating struct {
	*History
	now  time.Time
	ends map[instant]time.Time // the estimates, by the stored time
}

func (d dating) dateAbsence(a *Absence) {
	// The person cannot have left again before an earlier return. So the clock was right again by then, and a check that
	// is dated ahead is older than this absence.
	followsCorrection := len(d.ends) > 0 && !a.From.After(d.now)
	if a.From.After(d.now) {
		arrival, _ := domain.First(d.Arrivals, func(x Arrival) bool { return x.At.Equal(a.Until) })
		a.From, a.LeftSometime = d.lastSeen(arrival.Balai), false
	}
	if a.Until.IsZero() {
		return
	}
	stored := a.Until
	if stored.After(d.now) && !followsCorrection && d.spendCheckAfter(stored) {
		a.NeedsCheck = false
	}
	a.Until = d.estimateEnd(stored, a.From, a.NeedsCheck)
	if !a.Until.Equal(stored) {
		a.BackSometime, d.ends[instantOf(stored)] = false, a.Until
	}
	if a.From.After(a.Until) && !a.BackSometime {
		a.From = a.Until
	}
}

func (d dating) dateArrival(i int) {
	a := &d.Arrivals[i]
	stored := a.At
	at, isKnown := d.ends[instantOf(stored)]
	switch {
	case isKnown:
	case stored.After(d.now):
		needsCheck := a.Balai == d.Here && !d.spendCheckAfter(stored)
		at = d.estimateEnd(stored, d.lastSeen(a.Balai), needsCheck)
	default:
		at = d.estimateEnd(stored, stored, false)
	}
	if at.Equal(stored) {
		return
	}
	if i+1 < len(d.Arrivals) && !at.Before(d.Arrivals[i+1].At) {
		at = d.Arrivals[i+1].At.Add(-time.Microsecond)
	}
	a.At, a.Sometime = at, false
	if a.FileCame.After(at) {
		a.FileCame = slices.MinFunc([]time.Time{d.lastSeen(a.Balai), at}, time.Time.Compare)
	}
}

// estimateEnd returns the stored time itself unless a wrong clock has written it.
func (d dating) estimateEnd(stored, earliest time.Time, needsCheck bool) time.Time {
	for _, check := range d.ReturnChecks {
		if !check.At.After(d.now) && slices.ContainsFunc(check.Misdated, stored.Equal) {
			return check.At
		}
	}
	switch {
	case !stored.After(d.now):
		return stored
	case !needsCheck:
		return earliest
	}
	d.misdatedEnds = append(d.misdatedEnds, stored)
	return d.now
}

// spendCheckAfter reports whether the same wrong clock has dated a check after a return. That check answers no other return.
func (d dating) spendCheckAfter(back time.Time) (found bool) {
	for i, check := range d.ReturnChecks {
		if !check.At.Before(back) {
			d.ReturnChecks[i].isSpent, found = true, true
		}
	}
	return found
}

// lastSeen returns the newest time before now at which the person arrived, came back or was cared for. It leaves out what
// one balai has written, which may be "".
func (d dating) lastSeen(except domain.BalaiCode) time.Time {
	var last time.Time
	consider := func(t time.Time, balai domain.BalaiCode) {
		isLeftOut := except != "" && balai == except
		if !isLeftOut && t.After(last) && t.Before(d.now) {
			last = t
		}
	}
	for _, s := range d.Steps {
		consider(s.Written, s.Balai)
	}
	for _, e := range d.Entries {
		consider(e.At, e.Balai)
	}
	for _, a := range d.Arrivals {
		consider(a.At, a.Balai)
	}
	for _, a := range d.Absences {
		consider(a.Until, d.Here)
	}
	if last.IsZero() {
		return d.now
	}
	return last.Add(time.Nanosecond)
}
