package importexport

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

var (
	indonesianMonths = strings.Fields("Januari Februari Maret April Mei Juni Juli Agustus September Oktober November Desember")
	otherMonthNames  = pairs(`peb=2 pebruari=2 mrt=3 agt=8 ags=8 agst=8 agsts=8 nop=11 nopember=11
		i=1 ii=2 iii=3 iv=4 v=5 vi=6 vii=7 viii=8 ix=9 x=10 xi=11 xii=12`)
	// besideDates are words that stand with a date and add nothing to it.
	besideDates = strings.Fields(`senin selasa rabu kamis jumat sabtu minggu ahad tgl tanggal tahun th thn st nd rd
		monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun`)

	timeOfDay    = regexp.MustCompile(`(?i)(\d)(?:T|,? +(?:pukul |jam )?)\d{1,2}(?::\d\d.*|\.\d\d(?:\.\d\d)?(?: *wi\w+)?)$`)
	eveningInUTC = regexp.MustCompile(`[T ](1[5-9]|2\d):[\d:.]+ ?(Z|UTC|\+00:?00)$`)
	serialNumber = regexp.MustCompile(`^(\d{5}([.,]\d+)?|[3-9]\d{3}(\.0)?)$`)
)

// dayFields returns the numbers and the name of the month in a date.
func dayFields(s string) []string {
	if len(s) == 10 && strings.Trim(s, "0123456789-/") == "" { // most dates need no pattern
		return strings.FieldsFunc(s, func(r rune) bool { return r == '-' || r == '/' })
	}
	if strings.ContainsAny(s, ":.") {
		s = timeOfDay.ReplaceAllString(s, "$1")
	}
	if s = strings.TrimSuffix(s, ".0"); len(s) == 8 && domain.IsDigits(s) {
		if monthOf(s[4:6]) != 0 { // no year begins with 01 to 12
			return []string{s[:4], s[4:6], s[6:]}
		}
		return []string{s[:2], s[2:4], s[4:]}
	}
	return slices.DeleteFunc(numbersAndWords(strings.ToLower(s)), func(f string) bool { return slices.Contains(besideDates, f) })
}

// numbersAndWords returns the first eight. A sign of doubt counts as one: it makes the date unreadable, and so marked.
func numbersAndWords(s string) []string {
	fields, from, open := make([]string, 0, 4), 0, rune(0)
	for i, r := range s + " " {
		class := rune(0)
		switch {
		case r >= '0' && r <= '9':
			class = '0'
		case unicode.IsLetter(r):
			class = 'a'
		case r == '<' || r == '>' || r == '?':
			class = '?'
		}
		if class != open || class == '?' {
			if open != 0 && len(fields) < 8 {
				fields = append(fields, s[from:i])
			}
			from, open = i, class
		}
	}
	return fields
}

// splitPlace parts "Surakarta, 17-08-1990" and "Sukoharjo/Juli 1952".
func splitPlace(s string) (place, date string) {
	at := strings.IndexFunc(s, unicode.IsDigit)
	if at <= 0 {
		return "", s
	}
	const between = " ,/-;.\n"
	for at > 0 {
		place = strings.TrimRight(s[:at], between)
		start := strings.LastIndexAny(place, between) + 1
		word := strings.ToLower(place[start:])
		isMonth := len(word) >= 3 && monthOf(word) != 0
		if !isMonth && !slices.Contains(besideDates, word) && !roughly.MatchString(word) && hasLetter(word) {
			break
		}
		at, place = start, ""
	}
	if roughly.MatchString(s) || strings.EqualFold(place, "sebelum") || strings.EqualFold(place, "setelah") {
		return "", s
	}
	return place, s[at:]
}

// serialDay reads the number that a spreadsheet shows for a date that has lost its format.
func serialDay(s string, from1904 bool) (string, bool) {
	if len(s) < 4 || !domain.IsDigits(s[:4]) || !serialNumber.MatchString(s) {
		return "", false
	}
	n, _ := strconv.ParseFloat(strings.Replace(s, ",", ".", 1), 64) // the pattern checked it
	return sheet.SerialDay(n, from1904)
}

// ParseDay reads a day as offices write it: 17-08-1990, 17/8/90, 17 Agustus
// 1990, 1990-08-17, the number of a spreadsheet's day, or only 08-1990 or 1990.
// It returns 1990-08-17, 1990-08 or 1990, and whether the year had two digits.
// A month in digits never comes before the day.
func ParseDay(s string, today time.Time) (value string, two, ok bool) {
	if day, ok := serialDay(s, false); ok {
		return day, false, true
	}
	f := dayFields(s)
	switch {
	case len(f) == 1 && domain.BirthYear(f[0]) != 0:
		return f[0], false, true
	case len(f) > 1 && domain.BirthYear(f[0]) != 0:
		slices.Reverse(f)
	case len(f) == 3 && hasLetter(f[0]): // August 17, 1990
		f[0], f[1] = f[1], f[0]
	}
	if len(f) == 2 {
		f = append([]string{""}, f...)
	}
	if len(f) != 3 {
		return "", false, false
	}
	y, two := fullYear(f[2], today)
	m := monthOf(f[1])
	if y == 0 || m == 0 {
		return "", false, false
	}
	if f[0] == "" {
		return time.Date(y, time.Month(m), 1, 0, 0, 0, 0, time.UTC).Format("2006-01"), two, true
	}
	d, err := strconv.Atoi(f[0])
	t := time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC)
	if err != nil || t.Day() != d || int(t.Month()) != m {
		return "", false, false
	}
	return t.Format(time.DateOnly), two, true
}

func monthOf(s string) int {
	if !hasLetter(s) {
		n, _ := strconv.Atoi(s) // none is 0
		if n < 1 || n > 12 {
			return 0
		}
		return n
	}
	begins := func(name string) bool { return len(name) >= len(s) && name[0]|0x20 == s[0] && name[1:len(s)] == s[1:] }
	for i, name := range indonesianMonths {
		if len(s) >= 3 && (begins(name) || begins(time.Month(i+1).String())) {
			return i + 1
		}
	}
	n, _ := strconv.Atoi(otherMonthNames[s]) // none is 0
	return n
}

// fullYear reads a year. Of two digits it takes the latest century that does not put it in the
// future.
func fullYear(s string, today time.Time) (y int, two bool) {
	if y := domain.BirthYear(s); y != 0 {
		return y, false
	}
	n, err := strconv.Atoi(s)
	if err != nil || len(s) != 2 || n < 0 {
		return 0, false
	}
	if 2000+n <= today.Year() {
		return 2000 + n, true
	}
	return 1900 + n, true
}
