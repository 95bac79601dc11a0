package medchart

import (
	"time"

	"serasi/node/domain"
)

// An instant counts microseconds since 1970. Years of doses are searched for each page, which time.Time is too slow for.
type instant int64

const (
	minute           = instant(time.Minute / time.Microsecond)
	hour             = 60 * minute
	wholeDay         = 24 * hour
	never    instant = 1 << 60
)

func instantOf(t time.Time) instant { return instant(t.UnixMicro()) }

// A date counts the days of the calendar since 1970.
type date int

func dateOf(day domain.Day) date { return date(instantOf(day.In(time.UTC)) / wholeDay) }
func (d date) midnight() instant { return instant(d) * wholeDay }
func (d date) utc() time.Time    { return time.UnixMicro(int64(d.midnight())).UTC() }
func (d date) day() domain.Day   { return domain.DayOf(d.utc()) }

// ClockLayout is how a time of day is written.
const ClockLayout = "15:04"

// sinceMidnight reads a time of day that was checked before it was stored.
func sinceMidnight(clock string) instant {
	t, _ := time.Parse(ClockLayout, clock)
	return instant(t.Hour())*hour + instant(t.Minute())*minute
}

func clockText(clock instant) string { return time.UnixMicro(int64(clock)).UTC().Format(ClockLayout) }

func (p Period) covers(t instant) bool {
	return instantOf(p.From) <= t && (p.Until.IsZero() || t < instantOf(p.Until))
}

// timeOf gives t in the zone where the person is now, and the zero time for never.
func (c *Chart) timeOf(t instant) time.Time {
	if t == never || t == -never {
		return time.Time{}
	}
	return time.UnixMicro(int64(t)).In(time.FixedZone("", 60*int(c.offsetIn(c.lastLeg())/minute)))
}

func (c *Chart) dateAt(t instant) date { return date((t + c.offsetIn(c.legAt(t))) / wholeDay) }
