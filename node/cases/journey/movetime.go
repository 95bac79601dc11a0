package journey

import (
	"cmp"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// FieldSureOfTime confirms the time of a move that lies before the previous step. That is possible, because staff may have
// recorded the previous step late.
const FieldSureOfTime = "sureOfTime"

// ErrBeforePreviousStep refuses a move for which StepAfter finds a step, until staff confirm its time.
var ErrBeforePreviousStep = domain.JoinFieldErrors(domain.FieldError{
	Field: FieldSureOfTime, Words: "that time is before the previous step; correct it, or confirm it",
})

// IsInFuture reports whether the time that staff give for a move cannot be true. A wall clock may be a little ahead.
func IsInFuture(at, now time.Time) bool { return at.After(now.Add(5 * time.Minute)) }

// A MoveTime is when staff say that a person departed or arrived.
type MoveTime struct {
	IsArrival bool
	At        time.Time  // zero if only the day is known
	Day       domain.Day // counts only without At; empty means now
}

// StepAfter returns when the previous step of h was recorded, if m lies before it. Otherwise it is zero. It is also zero for the
// time of the arrival that stands, which was questioned when it was recorded. now is in the balai's time zone.
func (m MoveTime) StepAfter(h referral.Handoff, now time.Time) time.Time {
	previous := stepBeforeDeparture(h, now)
	if m.IsArrival {
		previous = latestUntil(now, previous, h.SetOut, h.Left)
	}
	repeatsArrival := m.IsArrival && m.compare(StandingArrival(h), now.Location()) == 0
	if repeatsArrival || m.compare(previous, now.Location()) >= 0 {
		return time.Time{}
	}
	return previous
}

// compare is as exact as m is: to the minute, or to the day.
func (m MoveTime) compare(t time.Time, zone *time.Location) int {
	switch {
	case !m.At.IsZero():
		return m.At.Truncate(time.Minute).Compare(t.Truncate(time.Minute))
	case m.Day.Valid():
		return cmp.Compare(m.Day, domain.DayOf(t.In(zone)))
	}
	return 1
}

// StandingArrival is zero if no arrival is recorded, or if either balai has recorded a return since.
func StandingArrival(h referral.Handoff) time.Time {
	if FollowsReturn(h) {
		return time.Time{}
	}
	return h.Arrived
}

// stepBeforeDeparture returns when the step was recorded that a departure follows. It is zero if there is none before now.
func stepBeforeDeparture(h referral.Handoff, now time.Time) time.Time {
	if h.Replaces != "" { // its journey may have begun under the transfer that it replaces
		return latestUntil(now, h.Back)
	}
	return latestUntil(now, h.Created, h.Ticks.Accepted, h.Back)
}

// latestUntil leaves out the times after now, which a wrong clock has stored.
func latestUntil(now time.Time, times ...time.Time) (latest time.Time) {
	for _, t := range times {
		if t.After(latest) && !t.After(now) {
			latest = t
		}
	}
	return latest
}
