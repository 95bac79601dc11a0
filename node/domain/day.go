package domain

import "time"

// Day is a day of the balai's calendar: 2006-01-02. "" is no day.
type Day string

// DayOf returns the day of t in the zone of t.
func DayOf(t time.Time) Day { return Day(t.Format(time.DateOnly)) }

// Valid reports whether d is a day that exists.
func (d Day) Valid() bool {
	_, err := time.Parse(time.DateOnly, string(d))
	return err == nil
}

// In returns the first moment of d in zone, or the zero time if d is none.
func (d Day) In(zone *time.Location) time.Time {
	t, err := time.ParseInLocation(time.DateOnly, string(d), zone)
	if err != nil {
		return time.Time{}
	}
	return t
}

// Plus returns the day n days after d.
func (d Day) Plus(n int) Day {
	if !d.Valid() {
		return ""
	}
	return DayOf(d.In(time.UTC).AddDate(0, 0, n))
}

// Months returns the day n months after d; of a month that is too short, its
// last day.
func (d Day) Months(n int) Day {
	if !d.Valid() {
		return ""
	}
	t := d.In(time.UTC)
	last := time.Date(t.Year(), t.Month()+time.Month(n)+1, 0, 0, 0, 0, 0, time.UTC)
	return DayOf(time.Date(last.Year(), last.Month(), min(t.Day(), last.Day()), 0, 0, 0, 0, time.UTC))
}

// Until returns how many days it is from d to e; less than zero if e was before.
func (d Day) Until(e Day) int {
	return int(Left(d.In(time.UTC), e.In(time.UTC)).Hours() / 24)
}
