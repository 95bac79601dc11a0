package domain

import (
	"math"
	"time"
)

// clockSlack is how far a stored time may lie ahead of a correct clock: requests run concurrently,
// and clocks get small corrections.
const clockSlack = time.Minute

// Elapsed returns how long ago then was, by the clock that says now, for what ends
// after a time or is due again after one.
//
// A time that was stored has nothing but the wall clock, and that is set back: a
// computer whose hardware clock keeps local time runs seven hours ahead until the
// network tells it. What it noted meanwhile lies in the future. Taken as it stands,
// a session would live on and a backup wait for as long; so it counts as long ago.
func Elapsed(now, then time.Time) time.Duration {
	if d := now.Sub(then); d >= -clockSlack {
		return max(0, d)
	}
	return math.MaxInt64
}

// Since returns how old then is, and 0 for what was noted by a clock that ran ahead: for figures,
// and for waiting and retention periods, which must not end too early.
func Since(now, then time.Time) time.Duration { return max(0, now.Sub(then)) }

// Left returns how long it is until a deadline; less than zero once it is over.
func Left(now, until time.Time) time.Duration { return until.Sub(now) }
