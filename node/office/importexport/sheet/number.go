package sheet

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A numberStyle is what a workbook shows a number as.
type numberStyle byte

const (
	asNumber numberStyle = iota
	asDay
	asMonth
	asYear
	asTime
)

// builtInStyle knows the formats that ECMA-376 (18.8.30) names by number only.
func builtInStyle(id int) numberStyle {
	switch {
	case id == 17:
		return asMonth
	case id >= 14 && id <= 16, id == 22, id >= 27 && id <= 31, id == 36, id >= 50 && id <= 58:
		return asDay
	case id >= 18 && id <= 21, id >= 45 && id <= 47:
		return asTime
	}
	return asNumber
}

var formatLiterals = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|[\\_*].`)

func styleOfCode(code string) numberStyle {
	code = strings.ToLower(formatLiterals.ReplaceAllString(code, ""))
	switch {
	case strings.Contains(code, "d") && code != "standard":
		return asDay
	case strings.Contains(code, "y") && strings.Contains(code, "m"):
		return asMonth
	case strings.Contains(code, "y"):
		return asYear
	case strings.Contains(code, ":m"):
		return asTime
	}
	return asNumber
}

func (n numberStyle) typed(text string, from1904 bool) (Kind, string) {
	f, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	if err != nil || math.IsNaN(f) || math.Abs(f) > 1e30 {
		return Text, text
	}
	if n == asDay || n == asMonth || n == asYear {
		if day, ok := SerialDay(f, from1904); ok {
			return n.dayAsShown(day)
		}
	}
	if n == asTime && f >= 0 && f < 1 {
		return Text, time.Unix(int64(math.Round(f*86400)), 0).UTC().Format("15:04")
	}
	if digits, _ := WholeNumber(text); digits != "" {
		return Number, digits
	}
	f, _ = strconv.ParseFloat(strconv.FormatFloat(f, 'g', 15, 64), 64) // 33.72 is stored as 33.719999999999999
	return Number, strconv.FormatFloat(f, 'f', -1, 64)
}

// SerialDay returns the day that a spreadsheet means by a number. Numbers up to 2200 are no days: they are ages
// and years that somebody typed into a column of dates.
func SerialDay(serial float64, from1904 bool) (string, bool) {
	if !(serial > 2200 && serial < 110_000) {
		return "", false
	}
	days := int(serial + 1e-6) // midnight may be stored as a hair before it
	if from1904 {
		days += 1462
	}
	return time.Date(1899, 12, 30+days, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), true
}

// WholeNumber writes out 41.0 or 3.372011208850123E15 without passing through a float. It returns "" for anything
// but a whole number, and how many zeros it had to add for digits that were not written.
func WholeNumber(text string) (digits string, added int) {
	exponent := 0
	if i := strings.IndexAny(text, "eE"); i >= 0 {
		var err error
		if exponent, err = strconv.Atoi(text[i+1:]); err != nil || exponent < 0 || exponent > 30 {
			return "", 0
		}
		text = text[:i]
	}
	whole, fraction, _ := strings.Cut(strings.Replace(text, ",", ".", 1), ".")
	digits, length := whole+fraction, len(whole)+exponent
	switch {
	case whole == "" || strings.Trim(digits, "0123456789") != "":
		return "", 0
	case len(digits) <= length:
		return digits + strings.Repeat("0", length-len(digits)), length - len(digits)
	case strings.Trim(digits[length:], "0") != "":
		return "", 0
	}
	return digits[:length], 0
}

// PlainCount writes a whole number of up to five digits as a workbook stores it: 1 for 1.0, 1,00 and 1E+00, which is how
// CSV and HTML bring it. All else stays as it is: 1.000 may be a thousand, and 1.95E+03 has lost a digit.
func PlainCount(text string) string {
	if len(text) < 3 || len(text) > 20 || text[0] < '0' || text[0] > '9' {
		return text
	}
	if !strings.Contains(text, "+") {
		if fraction := len(text) - 1 - strings.IndexAny(text, ".,"); fraction < 1 || fraction > 2 {
			return text
		}
	}
	if digits, added := WholeNumber(text); digits != "" && added == 0 && len(digits) <= 5 {
		return digits
	}
	return text
}

// dayAsShown keeps a day no more exact than its cell shows it: a spreadsheet makes 1 August of "Agt 1985".
func (n numberStyle) dayAsShown(day string) (Kind, string) {
	switch n {
	case asMonth:
		return Text, day[:7]
	case asYear:
		return Text, day[:4]
	}
	return Day, day
}

// YearTypedAsDay returns 2018 for 1905-07-10: that is how a column of dates shows a year that was typed into it.
func YearTypedAsDay(day string) (year string, ok bool) {
	if !strings.HasPrefix(day, "1905-") {
		return "", false
	}
	t, err := time.Parse(time.DateOnly, day)
	serial := t.Unix()/86400 + 25569
	return strconv.FormatInt(serial, 10), err == nil && serial >= 1900 && serial <= 2100
}

var shownFields = regexp.MustCompile(`\d+|\pL+`)

// isoDay reads a day that a file stores as such. shown is the text that the cell showed, if the file has it.
func isoDay(text, shown string) (Kind, string) {
	day, _, _ := strings.Cut(text, "T")
	if _, err := time.Parse(time.DateOnly, day); err != nil {
		return Text, text
	}
	if year, ok := YearTypedAsDay(day); ok {
		return Number, year
	}
	switch f := shownFields.FindAllString(shown, 3); {
	case len(f) == 1 && f[0] == day[:4]:
		return asYear.dayAsShown(day)
	case len(f) == 2 && (slices.Contains(f, day[:4]) || f[1] == day[2:4] && f[1] != day[5:7]):
		return asMonth.dayAsShown(day)
	}
	return Day, day
}
