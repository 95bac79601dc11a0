package health

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// DaysKept is for how many days a node remembers how each balai was.
const DaysKept = 90

// The letters say how a day was at its worst.
const (
	DayUnknown = '-'
	DayWell    = '.'
	DayAiling  = 'm'
	DayIll     = 'G'

	dayLetters = "-.mG" // the best first
)

// A dayNumber counts days since 1970 in western Indonesian time, so that all nodes mean the same by a day.
type dayNumber int

const (
	westernOffset = 7 * 3600
	daySeconds    = 24 * 3600
	daysFormat    = 1
	// daysMost bounds what is kept of one balai while the clock cannot be trusted to say what is old.
	daysMost = 4 * DaysKept
)

func dayNumberOf(t time.Time) dayNumber { return dayNumber((t.Unix() + westernOffset) / daySeconds) }

func (n dayNumber) day() domain.Day { return domain.DayOf(time.Unix(int64(n)*daySeconds, 0).UTC()) }

// Days are how each balai was, day by day. A day only ever gets worse, so nothing that a balai states later, with
// whatever clock or from whatever backup, takes back what was seen of it. The zero value knows no day.
type Days struct {
	of      map[domain.BalaiCode]map[dayNumber]byte
	latest  dayNumber // by a clock that could be trusted
	changed bool
}

// Note takes letters for the days that end with that of last.
func (d *Days) Note(balai domain.BalaiCode, last time.Time, letters string) {
	d.note(balai, dayNumberOf(last), letters)
}

func (d *Days) note(balai domain.BalaiCode, last dayNumber, letters string) {
	for i := range len(letters) {
		n, letter := last-dayNumber(len(letters)-1-i), letters[i]
		if strings.IndexByte(dayLetters, letter) <= max(0, strings.IndexByte(dayLetters, d.of[balai][n])) {
			continue
		}
		if d.of == nil {
			d.of = map[domain.BalaiCode]map[dayNumber]byte{}
		}
		if d.of[balai] == nil {
			d.of[balai] = map[dayNumber]byte{}
		}
		if _, known := d.of[balai][n]; known || len(d.of[balai]) < daysMost {
			d.of[balai][n], d.changed = letter, true
		}
	}
}

// letters returns those of the count days that end with last.
func (d *Days) letters(balai domain.BalaiCode, last dayNumber, count int) string {
	all := make([]byte, count)
	for i := range all {
		all[i] = cmp.Or(d.of[balai][last-dayNumber(count-1-i)], DayUnknown)
	}
	return string(all)
}

// prune forgets what is too old, and what a clock that ran ahead noted. Only a clock that can be trusted may call it.
func (d *Days) prune(today dayNumber) {
	d.changed = d.changed || d.latest != today
	d.latest = today
	for balai, days := range d.of {
		before := len(days)
		maps.DeleteFunc(days, func(n dayNumber, _ byte) bool { return n > today || n <= today-DaysKept })
		if d.changed = d.changed || len(days) < before; len(days) == 0 {
			delete(d.of, balai)
		}
	}
}

// storedDays are Days in a file: for each balai its runs of known days, by the last day of each.
type storedDays struct {
	Format int                                        `json:"v"`
	Latest domain.Day                                 `json:"latest"`
	Balai  map[domain.BalaiCode]map[domain.Day]string `json:"balai"`
}

// MarshalJSON implements json.Marshaler.
func (d *Days) MarshalJSON() ([]byte, error) {
	s := storedDays{Format: daysFormat, Latest: d.latest.day(), Balai: map[domain.BalaiCode]map[domain.Day]string{}}
	for balai, days := range d.of {
		s.Balai[balai] = map[domain.Day]string{}
		count := 0
		for _, n := range slices.Sorted(maps.Keys(days)) {
			if count++; days[n+1] == 0 {
				s.Balai[balai][n.day()], count = d.letters(balai, n, count), 0
			}
		}
	}
	return json.Marshal(s)
}

// UnmarshalJSON implements json.Unmarshaler. It passes over what is no day or no letter.
func (d *Days) UnmarshalJSON(b []byte) error {
	var s storedDays
	if err := json.Unmarshal(b, &s); err != nil {
		return err
	}
	if s.Format != daysFormat {
		return fmt.Errorf("the days have format %d", s.Format)
	}
	*d = Days{latest: dayNumberOf(s.Latest.In(time.UTC))}
	for balai, runs := range s.Balai {
		for last, letters := range runs {
			if last.Valid() {
				d.Note(balai, last.In(time.UTC), letters)
			}
		}
	}
	d.changed = false
	return nil
}
