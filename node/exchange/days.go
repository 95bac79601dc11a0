package exchange

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"serasi/node/casework"
)

// dayOrder says in which order the days of a column are written, which no cell can tell
// alone: american if the month comes first, mixed if some cells can be read only so and
// others only the other way round.
func dayOrder(cells []string) (american, mixed bool) {
	dayFirst := false
	for _, c := range cells {
		if a, b, ok := twoNumbers(c); ok {
			american = american || a <= 12 && b > 12
			dayFirst = dayFirst || a > 12 && b <= 12
		}
	}
	return american && !dayFirst, american && dayFirst
}

// DayColumns returns the columns of u whose days have the month first, and those that
// are mixed.
func (u Upload) DayColumns(rows []ImportRow) (american, mixed []int) {
	for i, t := range u.Targets {
		if t != "born" && t != "opened" && t != "ended" {
			continue
		}
		var column []string
		for _, r := range rows {
			if i < len(r.Cells) {
				column = append(column, r.Cells[i])
			}
		}
		switch first, both := dayOrder(column); {
		case first:
			american = append(american, i)
		case both:
			mixed = append(mixed, i)
		}
	}
	return american, mixed
}

// twoNumbers are what stands before the year in 03/04/1990, also behind a place.
func twoNumbers(s string) (a, b int, ok bool) {
	if place, day, found := strings.Cut(s, ","); found && !strings.ContainsAny(place, "0123456789") {
		s = day
	}
	f := strings.FieldsFunc(s, isDayBreak)
	if len(f) < 3 || len(f[0]) > 2 {
		return 0, 0, false
	}
	a, err := strconv.Atoi(f[0])
	if err != nil {
		return 0, 0, false
	}
	b, err = strconv.Atoi(f[1])
	return a, b, err == nil
}

func isDayBreak(r rune) bool { return strings.ContainsRune("-/. ,", r) }

// ordered is the text of a day with the day before the month.
func (r *rowReader) ordered(s string) string {
	a, b, ok := twoNumbers(s)
	switch {
	case !ok:
	case slices.Contains(r.American, r.column):
		f := strings.FieldsFunc(s, isDayBreak)
		f[0], f[1] = f[1], f[0]
		return strings.Join(f[:3], "-")
	case slices.Contains(r.Mixed, r.column) && a <= 12 && b <= 12 && a != b:
		r.doubt("was read with the day first; other rows of this column have the month first")
	}
	return s
}

// sums are what rows are called that add up others, and words that go with that.
var (
	sums     = []string{"jumlah", "jml", "total", "subtotal", "sub total", "grand total", "rata rata"}
	sumWords = strings.Fields("jumlah total pm orang jiwa kasus data penerima manfaat seluruh seluruhnya keseluruhan semua umum bulan ini umur usia")
)

// isSum reports whether a row of a table adds up others: its only words say so.
func isSum(cells []string) bool {
	said := ""
	for _, c := range cells {
		if c = clean(c); strings.ContainsFunc(c, unicode.IsLetter) {
			if said != "" {
				return false
			}
			said = foldHeading(c)
		}
	}
	for _, s := range sums {
		if rest, ok := strings.CutPrefix(said, s); ok && (rest == "" || rest[0] == ' ') {
			return !slices.ContainsFunc(strings.Fields(rest), func(w string) bool { return !slices.Contains(sumWords, w) })
		}
	}
	return false
}

var monthNames = map[string]int{
	"jan": 1,
	"feb": 2,
	"peb": 2,
	"mar": 3,
	"apr": 4,
	"mei": 5,
	"may": 5,
	"jun": 6,
	"jul": 7,
	"agu": 8,
	"agt": 8,
	"ags": 8,
	"aug": 8,
	"sep": 9,
	"okt": 10,
	"oct": 10,
	"nov": 11,
	"nop": 11,
	"des": 12,
	"dec": 12,
}

// ParseDay reads a day as offices write it: 17-08-1990, 17/8/90, 17 Agustus
// 1990, 1990-08-17, the number of a spreadsheet's day, or only 08-1990 or 1990.
// It returns 1990-08-17, 1990-08 or 1990, and whether the year had two digits.
// The month never comes before the day.
func ParseDay(s string, today time.Time) (value string, two, ok bool) {
	s = strings.TrimSuffix(strings.TrimSpace(s), ".0")
	if day, _, timed := strings.Cut(s, " 00:00"); timed {
		s = day
	}
	if casework.IsDigits(s) && len(s) >= 4 && len(s) <= 5 {
		n, _ := strconv.Atoi(s) // digits were checked
		if y := casework.BirthYear(s); y != 0 {
			return s, false, true
		}
		if n > 59 && n < 80_000 { // days since 30 December 1899
			return time.Date(1899, 12, 30+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), false, true
		}
		return "", false, false
	}
	f := strings.FieldsFunc(s, isDayBreak)
	if len(f) == 3 && len(f[0]) == 4 {
		f[0], f[2] = f[2], f[0]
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
	if n, err := strconv.Atoi(s); err == nil {
		if n < 1 || n > 12 {
			return 0
		}
		return n
	}
	if len(s) < 3 {
		return 0
	}
	return monthNames[strings.ToLower(s[:3])]
}

// fullYear reads a year. Of two digits it takes the latest century that does not put it in the
// future.
func fullYear(s string, today time.Time) (y int, two bool) {
	if y := casework.BirthYear(s); y != 0 {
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
