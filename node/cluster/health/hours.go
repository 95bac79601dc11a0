package health

import (
	"slices"
	"time"

	"serasi/node/domain"
)

const (
	oneDay = 24 * time.Hour

	// hoursGrace is how early a server may be switched off, and how late it may be switched on.
	hoursGrace = 30 * time.Minute
	// maxMaintenance stays well below the lease, after which shared cases cannot be edited.
	maxMaintenance = 7 * oneDay
	// HolidaysAround is for how many days before and after today a ServerPlan lists the holidays.
	HolidaysAround = 30
)

// ServerHours are the weekly hours in which a balai keeps its server on, in its own time zone.
type ServerHours struct {
	Days          []int  `json:"days,omitempty" maxItems:"7" doc:"1 is Monday and 7 is Sunday. Empty: the server is always on"`
	From          string `json:"from,omitempty" maxLength:"5" doc:"Such as 07:30"`
	Until         string `json:"until,omitempty" maxLength:"5" doc:"Later on the same day; 24:00 is midnight"`
	OffOnHolidays bool   `json:"offOnHolidays,omitempty" doc:"It also stays off on the holidays of the balai's calendar"`

	Other []DayHours `json:"other,omitempty" maxItems:"7" doc:"The days among days that have other hours"`
}

// DayHours are the hours of one day of the week.
type DayHours struct {
	Day   int    `json:"day"`
	From  string `json:"from" maxLength:"5"`
	Until string `json:"until" maxLength:"5"`
}

// on returns when the server is switched on and off on a day of the week, as times since midnight.
func (h ServerHours) on(weekday int) (from, until time.Duration) {
	if other, differs := domain.First(h.Other, func(d DayHours) bool { return d.Day == weekday }); differs {
		return timeOfDay(other.From), timeOfDay(other.Until)
	}
	return timeOfDay(h.From), timeOfDay(h.Until)
}

// Check returns what is wrong with h.
func (h ServerHours) Check() []domain.FieldError {
	if len(h.Days) == 0 && h.From+h.Until == "" && !h.OffOnHolidays && len(h.Other) == 0 {
		return nil
	}
	var faults domain.Checker
	if len(h.Days) == 0 || len(h.Days) > 7 || slices.Min(h.Days) < 1 || slices.Max(h.Days) > 7 {
		faults.Addf("days", "must name the days of the week on which the server is on")
	}
	for i, other := range h.Other {
		at := domain.IndexedFieldName("other", i)
		if !slices.Contains(h.Days, other.Day) || slices.ContainsFunc(h.Other[:i], func(d DayHours) bool { return d.Day == other.Day }) {
			faults.Addf(at+".day", "must be one of the days on which the server is on, and be named once")
		}
		faults.Within(at, other.check())
	}
	return append(faults, DayHours{From: h.From, Until: h.Until}.check()...)
}

func (d DayHours) check() []domain.FieldError {
	var faults domain.Checker
	from, until := timeOfDay(d.From), timeOfDay(d.Until)
	if from < 0 {
		faults.Addf("from", "must be a time of day such as 07:30")
	}
	if until < 0 {
		faults.Addf("until", "must be a time of day such as 07:30")
	} else if until < from+4*hoursGrace {
		faults.Addf("until", "must be at least two hours after the start, on the same day")
	}
	return faults
}

// timeOfDay is the time since midnight, or negative for a text that is no time.
func timeOfDay(text string) time.Duration {
	if text == "24:00" {
		return oneDay
	}
	t, err := time.Parse("15:04", text)
	if err != nil {
		return -1
	}
	return time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute
}

// A TimeSpan includes From and excludes Until.
type TimeSpan struct {
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`
}

func (s TimeSpan) contains(t time.Time) bool { return !t.Before(s.From) && t.Before(s.Until) }

// CheckMaintenance returns what is wrong with maintenance that is announced now.
func CheckMaintenance(s TimeSpan, now time.Time) []domain.FieldError {
	var faults domain.Checker
	switch {
	case s.From.After(now.AddDate(1, 0, 0)):
		faults.Addf("from", "must be within a year from now")
	case !s.Until.After(now) || !s.Until.After(s.From):
		faults.Addf("until", "must be in the future, and after the start")
	case s.Until.After(s.From.Add(maxMaintenance)):
		faults.Addf("until", "must be at most 7 days after the start")
	}
	return faults
}

// ServerPlan says when a server is planned to be off. The zero value is a server that is always on.
type ServerPlan struct {
	Hours       ServerHours  `json:"hours,omitzero"`
	Maintenance TimeSpan     `json:"maintenance,omitzero"`
	UTCOffset   int          `json:"utcOffset,omitempty" doc:"Hours by which the balai's time zone is ahead of UTC"`
	Holidays    []domain.Day `json:"holidays,omitempty" doc:"On which it is off, within 30 days of today"`
}

// IsZero reports whether no absence is planned.
func (p ServerPlan) IsZero() bool { return !p.IsPartTime() && p.Maintenance.Until.IsZero() }

// IsPartTime reports whether the server has weekly hours.
func (p ServerPlan) IsPartTime() bool { return len(p.Hours.Days) > 0 }

// valid also ensures that every absence ends.
func (p ServerPlan) valid() bool {
	m := p.Maintenance
	return len(p.Hours.Check()) == 0 && p.UTCOffset >= -12 && p.UTCOffset <= 14 &&
		printable(m.From, m.Until) && !m.Until.After(m.From.Add(maxMaintenance)) &&
		len(p.Holidays) <= 2*HolidaysAround+1 && !slices.ContainsFunc(p.Holidays, func(d domain.Day) bool { return !d.Valid() })
}

// stateAt says why the server is off at t, or "" if it is on. That holds at least until next.
func (p ServerPlan) stateAt(t time.Time) (off EventCause, next time.Time) {
	if p.Maintenance.contains(t) {
		return CauseMaintenance, p.Maintenance.Until
	}
	off, next = p.weeklyStateAt(t)
	if from := p.Maintenance.From; from.After(t) && from.Before(next) {
		next = from
	}
	return off, next
}

func (p ServerPlan) weeklyStateAt(t time.Time) (off EventCause, next time.Time) {
	if !p.IsPartTime() {
		return "", t.Add(oneDay)
	}
	offset := time.Duration(p.UTCOffset) * time.Hour
	local := t.UTC().Add(offset)
	midnight := local.Truncate(oneDay).Add(-offset)
	weekday := (int(local.Weekday())+6)%7 + 1
	from, until := p.Hours.on(weekday)
	opens, closes := midnight.Add(from), midnight.Add(until)
	switch {
	case !t.Before(closes), !slices.Contains(p.Hours.Days, weekday), slices.Contains(p.Holidays, domain.DayOf(local)):
		return CauseHours, midnight.Add(oneDay)
	case t.Before(opens):
		return CauseHours, opens
	}
	return "", closes
}

// A PlannedAbsence is a time in which a server is off as its balai has declared.
type PlannedAbsence struct {
	Cause EventCause `json:"cause" doc:"hours, maintenance, or relay-hours if all relays are off as planned"`
	Until time.Time  `json:"until" doc:"When it should be back"`
}

// absenceFrom returns the planned absence that explains why a server went off at t, or the zero value.
func (p ServerPlan) absenceFrom(t time.Time) (a PlannedAbsence) {
	if p.IsZero() {
		return a
	}
	latestStart := t.Add(hoursGrace)
	for at := t.Add(-hoursGrace); !at.After(latestStart) || at.Equal(a.Until); {
		off, next := p.stateAt(at)
		if off != "" {
			a.Until = next
			if a.Cause != CauseMaintenance {
				a.Cause = off
			}
		}
		at = next
	}
	return a
}

func (a PlannedAbsence) lastsAt(now time.Time) bool {
	return a.Cause != "" && now.Before(a.Until.Add(hoursGrace))
}

// MayBeOff reports whether the server may be off at t without missing its hours.
func (p ServerPlan) MayBeOff(t time.Time) bool { return p.absenceFrom(t).lastsAt(t) }

// ExplainsGap reports whether a server that was off between two times has missed at most twelve of its hours.
func (p ServerPlan) ExplainsGap(from, until time.Time) bool {
	var missed time.Duration
	for from.Before(until) {
		off, next := p.stateAt(from)
		if off == "" {
			missed += domain.Since(earliest(next, until), from)
		}
		if missed > 12*time.Hour {
			return false
		}
		from = next
	}
	return true
}
