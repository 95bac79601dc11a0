package care

import (
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
)

// Expected returns the moving holidays of a year whose decree is not entered, as the moon lets expect
// them. The decree may differ by a day, and has more joint leave.
func (c Calendar) Expected(year int) []Holiday { return slices.Clone(c.expected(year)) }

var expectedByYear sync.Map // each deadline asks for them

func (c Calendar) expected(year int) []Holiday {
	if year < 2000 || year > 2200 || c.Knows(year) {
		return nil
	}
	known, there := expectedByYear.Load(year)
	if !there {
		known, _ = expectedByYear.LoadOrStore(year, movingHolidays(year))
	}
	list, _ := known.([]Holiday)
	return list
}

func movingHolidays(year int) (list []Holiday) {
	add := func(t time.Time, name, kind string) {
		day := domain.DayOf(t)
		_, fixed := yearlyOn(day)
		if t.Year() == year && !fixed && !slices.ContainsFunc(list, func(h Holiday) bool { return h.Day == day }) {
			list = append(list, Holiday{Day: day, Name: name, Kind: kind})
		}
	}
	const wib, wita = 7 * time.Hour, 8 * time.Hour
	date := func(m time.Month, d int) time.Time { return time.Date(year, m, d, 0, 0, 0, 0, time.UTC) }
	add(firstPhase(date(time.January, 21), 0, wita), "Tahun Baru Imlek", national)
	add(firstPhase(date(time.March, 2), 0, wita), "Hari Suci Nyepi", national)
	add(firstPhase(date(time.May, 7), 0.5, wib), "Hari Raya Waisak", national)
	easter := easterOf(year)
	add(easter.AddDate(0, 0, -2), "Wafat Yesus Kristus", national)
	add(easter, "Kebangkitan Yesus Kristus (Paskah)", national)
	add(easter.AddDate(0, 0, 39), "Kenaikan Yesus Kristus", national)
	for n, last := lunationOn(date(time.January, 1))-2, lunationOn(date(time.December, 31))+1; n <= last; n++ {
		for _, h := range hijriHolidays {
			if (n+hijriMonthOfLunation0)%12 == h.month%12 {
				add(hijriMonthBegins(n).AddDate(0, 0, h.day-1), h.name, h.kind)
			}
		}
	}
	slices.SortFunc(list, func(a, b Holiday) int { return strings.Compare(string(a.Day), string(b.Day)) })
	return list
}

// Lunation 0 began on 6 January 2000, with the month of Syawal.
const hijriMonthOfLunation0 = 10

var hijriHolidays = []struct {
	month, day int
	name, kind string
}{
	{1, 1, "Tahun Baru Islam", national},
	{3, 12, "Maulid Nabi Muhammad saw.", national},
	{7, 27, "Isra Mikraj Nabi Muhammad saw.", national},
	{10, 1, "Idulfitri", national},
	{10, 2, "Idulfitri", national},
	{10, 0, "Cuti bersama Idulfitri", jointLeave},
	{10, 3, "Cuti bersama Idulfitri", jointLeave},
	{10, 4, "Cuti bersama Idulfitri", jointLeave},
	{12, 10, "Iduladha", national},
}

// hijriMonthBegins is the day after the first sunset in Indonesia at which the moon is half a day old.
func hijriMonthBegins(lunation int) time.Time {
	const sunset, visibleAfter = 11*time.Hour + 30*time.Minute, 12 * time.Hour
	return moonPhase(float64(lunation)).Add(visibleAfter-sunset).Truncate(oneDay).AddDate(0, 0, 2)
}

const (
	synodicDays   = 29.530588861
	lunation0Unix = 947168438 // the mean new moon of 6 January 2000
)

func lunationOn(t time.Time) int { return int(float64(t.Unix()-lunation0Unix) / 86400 / synodicDays) }

// firstPhase is the local time of the first new moon (phase 0) or full moon (0.5) from a day on.
func firstPhase(from time.Time, phase float64, zone time.Duration) time.Time {
	for n := lunationOn(from) - 1; ; n++ {
		if t := moonPhase(float64(n) + phase).Add(zone); !t.Before(from) {
			return t
		}
	}
}

// moonPhase is the moment of lunation k: a whole k is a new moon, and a half one a full moon. These
// are the largest terms of the usual series, which is good to a quarter of an hour.
func moonPhase(k float64) time.Time {
	sin := func(degrees float64) float64 { return math.Sin(degrees * math.Pi / 180) }
	sun, moon, node := 2.5534+29.1053567*k, 201.5643+385.81693528*k, 160.7108+390.67050284*k
	days := synodicDays*k - 0.4072*sin(moon) + 0.17241*sin(sun) + 0.01608*sin(2*moon) + 0.01039*sin(2*node) +
		0.00739*sin(moon-sun) - 0.00514*sin(moon+sun)
	return time.Unix(lunation0Unix+int64(days*86400), 0).UTC()
}

// easterOf follows the Gregorian computus.
func easterOf(year int) time.Time {
	golden, century := year%19, year/100
	fullMoon := (19*golden + century - century/4 - (century-(century+8)/25+1)/3 + 15) % 30
	toSunday := (32 + 2*(century%4) + 2*(year%100/4) - fullMoon - year%4) % 7
	late := (golden + 11*fullMoon + 22*toSunday) / 451
	return time.Date(year, time.March, 22+fullMoon+toSunday-7*late, 0, 0, 0, 0, time.UTC)
}
