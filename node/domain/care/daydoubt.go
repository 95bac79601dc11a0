package care

import (
	"time"

	"serasi/node/domain"
)

// longAgoMonths catches last year's number, which is the usual slip in January, also for a long-stay resident.
const longAgoMonths = 10

// DayDoubts returns why it is unlikely that something happened in a case on a day. now is in the balai's zone.
// A day that is invalid or in the future is a fault, and gives no doubt.
func DayDoubts(c domain.Case, day domain.Day, now time.Time) []domain.Warning {
	today := domain.DayOf(now)
	switch {
	case !day.Valid() || day > today:
		return nil
	case day < domain.DayOf(c.Opened.In(now.Location())):
		return []domain.Warning{{Field: "day", Code: "before intake", Words: "the date is before the person came; check the year"}}
	case c.Died != "" && day > c.Died:
		return []domain.Warning{{Field: "day", Code: "after death", Words: "the date is after the person died"}}
	case day < today.Months(-longAgoMonths):
		return []domain.Warning{{Field: "day", Code: "long ago", Words: "the date is more than ten months ago; check the year"}}
	}
	return nil
}
