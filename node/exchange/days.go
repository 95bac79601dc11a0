package exchange

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// DayOrder says in which order the days of a column are written, which no cell can tell
// alone: american if the month comes first, mixed if some cells can be read only so and
// others only the other way round.
func DayOrder(cells []string) (american, mixed bool) {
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
		switch first, both := DayOrder(column); {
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
