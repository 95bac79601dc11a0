package domain

import (
	"strconv"
	"strings"
	"time"
)

// Born is a birth date as far as it is known: the first and the last day it can
// be. Both are civil dates at midnight UTC; no zone is meant.
type Born struct {
	First, Last time.Time
}

// ParseBorn reads 2015-08-17, 2015-08, 2015 or 2013..2017. The error is
// Invalid and says which forms there are.
func ParseBorn(s string) (Born, error) {
	if from, to, ok := strings.Cut(s, ".."); ok {
		a, b := BirthYear(from), BirthYear(to)
		if a == 0 || b == 0 || a > b {
			return Born{}, badBorn
		}
		return Born{day(a, 1, 1), day(b, 12, 31)}, nil
	}
	years, months, days := 0, 0, -1
	switch len(s) {
	case len("2006"):
		years = 1
	case len("2006-01"):
		months = 1
	case len(time.DateOnly):
		days = 0
	default:
		return Born{}, badBorn
	}
	t, err := time.Parse(time.DateOnly[:len(s)], s)
	if err != nil || BirthYear(s[:4]) == 0 {
		return Born{}, badBorn
	}
	return Born{t, t.AddDate(years, months, days)}, nil
}

var badBorn = Invalid.Because("write a birth date as 2015-08-17, 2015-08, 2015 or 2013..2017")

// BirthYear returns a plausible year, else 0. People of 120 years exist.
func BirthYear(s string) int {
	if y, err := strconv.Atoi(s); err == nil && len(s) == 4 && y >= 1880 && y <= 2200 {
		return y
	}
	return 0
}

func day(y, m, d int) time.Time { return time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC) }

// Age returns the youngest and the oldest age in years that b allows on the day
// of at, as the calendar of at's zone has it. A date to come gives 0.
func (b Born) Age(at time.Time) (youngest, oldest int) {
	return years(b.Last, at), years(b.First, at)
}

func years(born, at time.Time) int {
	n := at.Year() - born.Year()
	if at.Month() < born.Month() || at.Month() == born.Month() && at.Day() < born.Day() {
		n--
	}
	return max(n, 0)
}

// Born returns the birth date p is shown with.
func (p Person) Born() (Born, bool) {
	b, err := ParseBorn(p.Value(DetailBorn))
	return b, err == nil
}

// BornAfter reports whether p was certainly born after a day.
func (p Person) BornAfter(day Day) bool {
	b, known := p.Born()
	return known && b.First.Format(time.DateOnly) > string(day)
}

// oldest is an age that hardly anybody reaches: the year is then asked about.
const oldest = 110

// TooOld reports whether p would have an age that hardly anybody reaches.
func (p Person) TooOld(at time.Time) bool {
	b, known := p.Born()
	if !known {
		return false
	}
	young, _ := b.Age(at)
	return young > oldest
}

// CheckBirths returns which of claims say that somebody is born after today. The names
// of the fields are those of CheckIdentityDetails.
func CheckBirths(field string, claims []IdentityDetail, today Day) []FieldError {
	var f Checker
	for i, c := range claims {
		if c.Kind == DetailBorn && (Person{Claims: claims[i : i+1]}).BornAfter(today) {
			f.Addf(IndexedFieldName(field, i)+".value", "is in the future")
		}
	}
	return f
}

// AgedUntil returns the moment that gives the age of the person of c: now, or the day of their death.
func (c Case) AgedUntil(now time.Time) time.Time {
	if c.Died.Valid() {
		return c.Died.In(now.Location())
	}
	return now
}

// AgeBand returns the band of age that may be told before a name may: 0-5,
// 6-17, 18-59, 60+, or "" if the birth date is not known or spans two bands.
func (p Person) AgeBand(at time.Time) string {
	b, ok := p.Born()
	if !ok {
		return ""
	}
	young, old := b.Age(at)
	if band(young) != band(old) {
		return ""
	}
	return band(young)
}

func band(age int) string {
	switch {
	case age < 6:
		return "0-5"
	case age < 18:
		return "6-17"
	case age < 60:
		return "18-59"
	default:
		return "60+"
	}
}
