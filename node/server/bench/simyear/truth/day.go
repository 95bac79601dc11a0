package truth

import "time"

// Zone is the time zone of all simulated balai.
var Zone = time.FixedZone("WIB", 7*3600)

// A Day is a calendar day, counted from 1 January 1970.
type Day int

// Never is later than every day of a history.
const Never Day = 1 << 20

const secondsPerDay = 24 * 3600

// Date normalises its arguments as time.Date does.
func Date(year int, month time.Month, day int) Day {
	return Day(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Unix() / secondsPerDay)
}

// DayOf returns the day on which t lies in Zone.
func DayOf(t time.Time) Day { return Date(t.In(Zone).Date()) }

// At returns an hour of d.
func (d Day) At(hour int) time.Time { return time.Date(1970, 1, 1+int(d), hour, 0, 0, 0, Zone) }

func (d Day) String() string { return d.At(0).Format(time.DateOnly) }

// Month returns the month that lies n months after that of d.
func (d Day) Month(n int) Period {
	year, month, _ := d.At(0).Date()
	month += time.Month(n)
	return Period{Date(year, month, 1), Date(year, month+1, 0)}
}

// A Period is one or more whole months. It includes both days.
type Period struct{ First, Last Day }

// Has reports whether d lies in p.
func (p Period) Has(d Day) bool { return p.First <= d && d <= p.Last }

// MonthName names the first month of p, as 2026-11.
func (p Period) MonthName() string { return p.First.At(0).Format("2006-01") }

// endsBetween reports whether something that began and ended on these days still lasts in the last night of p.
func (p Period) endsBetween(began, ended Day) bool { return began <= p.Last && p.Last < ended }
