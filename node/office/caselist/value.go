package caselist

import (
	"crypto/sha256"
	"encoding/hex"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/report"
)

// A value is what one case has for one attribute: a code, or else a number, a day or a range of days.
type value struct {
	code      string
	text      string // of a Text attribute
	low, high float64
}

var unknown, hidden = value{code: Unknown}, value{code: Hidden}

func numberValue[N ~int | ~int32 | ~int64 | ~float64](n N) value {
	return value{low: float64(n), high: float64(n)}
}

func codeValue(code string) value {
	if code == "" || code == domain.NotYet {
		return unknown
	}
	return value{code: code}
}

func codeValues(codes ...string) (values []value) {
	for _, code := range codes {
		values = append(values, codeValue(code))
	}
	return values
}

func foldText(text string) string { return strings.Join(strings.Fields(strings.ToLower(text)), " ") }

// verbatimValue is textValue for a text that is shown as it was written.
func verbatimValue(text string) value {
	v := textValue(text)
	if v != unknown {
		v.text = text
	}
	return v
}

// textValue gives typed text a digest as its code, because codes appear in URLs and saved lists.
func textValue(text string) value {
	if text = foldText(text); text == "" {
		return unknown
	}
	sum := sha256.Sum256([]byte(text))
	return value{code: "t" + hex.EncodeToString(sum[:6]), text: text}
}

var (
	textCode      = regexp.MustCompile(`^t[0-9a-f]{12}$`)
	villagePrefix = regexp.MustCompile(`^(desa|ds|kelurahan|kel)[. ] ?`)
	namedVillage  = regexp.MustCompile(`\b(?:desa|ds|kelurahan|kel)[. ] ?([^,;(]+?) ?(?:$|[,;(]|\b(?:rt|rw|kec|kecamatan|kab|kabupaten)[. 0-9/])`)
)

func villageValue(text string) value {
	return textValue(villagePrefix.ReplaceAllString(foldText(text), ""))
}

// villageOf also finds a village that was only typed into the address, as in "RT 2, Desa Karangmangu, Kec. Kroya".
func villageOf(p domain.Person) value {
	if village := p.Village(); village != "" {
		return villageValue(village)
	}
	address := p.Value(domain.DetailAddress) + "," + p.Value(domain.DetailDomicile)
	if found := namedVillage.FindStringSubmatch(foldText(address)); found != nil {
		return textValue(found[1])
	}
	return unknown
}

// A day is a calendar day, counted from 1 January 1970.
type day int32

const (
	noDay         day = math.MinInt32
	secondsPerDay     = 24 * 60 * 60
)

// dayOf returns the day of t in t's own zone.
func dayOf(t time.Time) day {
	if t.IsZero() {
		return noDay
	}
	year, month, d := t.Date()
	return day(time.Date(year, month, d, 0, 0, 0, 0, time.UTC).Unix() / secondsPerDay)
}

func (d day) time() time.Time { return time.Unix(int64(d)*secondsPerDay, 0).UTC() }

func (d day) String() string { return d.time().Format(time.DateOnly) }

// firstOfMonth returns the first day of the month that is so many months after that of d.
func (d day) firstOfMonth(later int) day {
	t := d.time()
	return dayOf(t.AddDate(0, later, 1-t.Day()))
}

func (d day) value() value {
	if d == noDay {
		return unknown
	}
	return numberValue(d)
}

// A calendarDate is a day written as 20261225, or 0 for noDay. Ages are much quicker to get from these than from days.
type calendarDate int32

func (d day) date() calendarDate {
	if d == noDay {
		return 0
	}
	year, month, dayOfMonth := d.time().Date()
	return calendarDate(year*10_000 + int(month)*100 + dayOfMonth)
}

func (d calendarDate) yearsUntil(later calendarDate) int { return int(max(0, later-d)) / 10_000 }

// An interval includes both its ends.
type interval struct{ low, high float64 }

// parseInterval reads "5", "5..9", "5..", "..9" or "5..<10". parseEnd reads one end.
func parseInterval(text string, parseEnd func(string) (interval, bool)) (interval, bool) {
	from, to, isRange := strings.Cut(text, "..")
	if !isRange {
		return parseEnd(text)
	}
	whole := interval{math.Inf(-1), math.Inf(1)}
	if from != "" {
		end, ok := parseEnd(from)
		if !ok {
			return whole, false
		}
		whole.low = end.low
	}
	if to != "" {
		to, excluded := strings.CutPrefix(to, "<")
		end, ok := parseEnd(to)
		if !ok {
			return whole, false
		}
		whole.high = end.high
		if excluded {
			whole.high = math.Nextafter(end.low, math.Inf(-1))
		}
	}
	return whole, whole.low <= whole.high
}

func parseNumber(text string) (interval, bool) {
	n, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(text), ",", ".", 1), 64)
	return interval{n, n}, err == nil && !math.IsNaN(n) && !math.IsInf(n, 0)
}

func formatNumber(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }

var relativePeriods = []struct {
	code         string
	months, back int
	label        domain.Label
}{
	{"this-month", report.OneMonth, 0, label("bulan ini", "this month")},
	{"last-month", report.OneMonth, 1, label("bulan lalu", "last month")},
	{"this-quarter", report.OneQuarter, 0, label("triwulan ini", "this quarter")},
	{"last-quarter", report.OneQuarter, 1, label("triwulan lalu", "last quarter")},
	{"this-year", report.OneYear, 0, label("tahun ini", "this year")},
	{"last-year", report.OneYear, 1, label("tahun lalu", "last year")},
}

// parsePeriod reads a day, a month, a quarter, a year, or one of relativePeriods as seen from d.
func (d day) parsePeriod(text string) (interval, bool) {
	for _, layout := range []string{time.DateOnly, "2-1-2006", "2/1/2006", "2.1.2006"} {
		if t, err := time.Parse(layout, text); err == nil {
			return interval{float64(dayOf(t)), float64(dayOf(t))}, true
		}
	}
	period := report.Period(strings.ToUpper(text))
	for _, p := range relativePeriods {
		if p.code == text {
			period = report.PeriodOf(d.firstOfMonth(-p.back*p.months).time(), p.months)
		}
	}
	if len(period.CheckPeriod()) > 0 {
		return interval{}, false
	}
	from, until := period.Bounds(time.UTC)
	return interval{float64(dayOf(from)), float64(dayOf(until) - 1)}, true
}
