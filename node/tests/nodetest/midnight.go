package nodetest

import (
	"time"

	"serasi/node/domain"
)

// AvoidMidnight waits for the next day at the balai if less than need is left of this one. It is for
// tests of what begins again each day, such as the numbers of the counter.
func AvoidMidnight(need time.Duration) {
	now := time.Now().In(time.FixedZone("WIB", 7*3600))
	if left := domain.Left(now, domain.DayOf(now).Plus(1).In(now.Location())); left < need {
		<-time.After(left + time.Second)
	}
}
