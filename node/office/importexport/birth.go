package importexport

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

func (r *rowReader) readBirth(s string) {
	place, s := splitPlace(s)
	s, rough := cutRoughly(s)
	value, two, ok := r.readDay(s, func(value string) bool {
		day, month := dayAndMonth(value)
		return nikHasDay(r.nik, day, month)
	})
	if strings.Contains(s, "..") { // as this program writes an estimate
		if _, err := domain.ParseBorn(s); err == nil {
			value, rough, ok = s, true, true
		}
	}
	if !ok {
		r.noteAndMark("is not a date such as 17-08-1990")
		return
	}
	if place != "" {
		r.claim(domain.DetailBirthplace, singleSpaced(place), domain.Stated)
	}
	p := domain.Person{Claims: []domain.IdentityDetail{{Kind: domain.DetailBorn, Value: value}}}
	year, future := domain.BirthYear(value[:4]), p.BornAfter(domain.DayOf(r.today))
	switch {
	case future && year > r.today.Year() && year < 2100 && !rough: // Excel makes 2029 of 12/8/29
		r.noteAndMark("is in the future; the same day a century earlier was taken as an estimate")
		value, rough = strconv.Itoa(year-100)+value[4:], true
	case future:
		r.noteAndMark("is in the future")
		return
	case two:
		r.doubt("has a year of two digits; the century was guessed")
	case p.TooOld(r.today):
		r.doubt("%s", domain.TooOldWords)
	}
	standing := domain.Stated
	if rough {
		standing = domain.Estimated
	}
	r.claim(domain.DetailBorn, value, standing)
}

var roughly = regexp.MustCompile(`(?i)^(±|\+/?-|~|sekitar|kira.kira|kurang lebih|perkiraan) *`)

func cutRoughly(s string) (rest string, found bool) {
	if s == "" || s[0] >= '0' && s[0] <= '9' {
		return s, false
	}
	word := roughly.FindString(s)
	return s[len(word):], word != ""
}

var (
	agePattern  = regexp.MustCompile(`^(?:(\d{1,3})(?:[.,]\d+)? *(?:tahun|thn|th|t|years?)?\.?,?)?(?:(?:^| +)(\d{1,3}) *(?:bulan|bln|bl)\.?)?(?:(?:^| +)(\d{1,3}) *(hari|hr|minggu))?$`)
	agesPattern = regexp.MustCompile(`^(\d{1,3}) *(?:(?:tahun)?-? *an|(?:-|s/?d) *(\d{1,3})) *(?:tahun|thn|th)?$`)
)

// parseAge returns the least and the most months that an age allows: "45 th", "8 bulan", "± 60", "60-an", "40-45".
func parseAge(s string) (least, most int, ok bool) {
	s, rough := cutRoughly(strings.ToLower(singleSpaced(s)))
	number := func(s string) int {
		n, _ := strconv.Atoi(s) // digits or nothing
		return n
	}
	if m := agesPattern.FindStringSubmatch(s); m != nil {
		least, most = 12*number(m[1]), 12*cmp.Or(number(m[2]), number(m[1])+9)+12
	} else if m := agePattern.FindStringSubmatch(s); m != nil && s != "" {
		least = 12*number(m[1]) + number(m[2])
		if m[4] == "minggu" {
			least += number(m[3]) * 7 / 30
		} else {
			least += number(m[3]) / 30
		}
		if most = least + 1; m[2]+m[3] == "" {
			most = least + 12
		}
	}
	ok = least < most && most <= 121*12
	if rough {
		least, most = least-min(24, least/5), most+min(24, least/5)
	}
	return least, most, ok
}

var (
	unitsOfAge = wordsOf("tahun bulan minggu hari")
	ofAge      = wordsOf("umur usia")
)

// writtenAge returns the age with the units that its headings, or the cell beside it, give.
func (r *rowReader) writtenAge() string {
	var parts []string
	column := -1
	for _, c := range []struct {
		target Target
		unit   string
	}{{"age", ""}, {"ageMonths", " bulan"}, {"ageDays", " hari"}} {
		s := r.seek(c.target)
		if s == "" {
			continue
		}
		if beside := foldKey(cellAt(r.row.Cells, r.column+1)); unitsOfAge[beside] {
			c.unit = " " + beside
		}
		if c.unit == "" && slices.Contains(foldWords(r.heading()), "minggu") {
			c.unit = " minggu"
		}
		if !hasLetter(s) {
			s += c.unit
		}
		parts, column = append(parts, s), max(column, r.column)
	}
	for _, tick := range []Target{"male", "female"} { // "Umur" above L and P
		if s := r.seek(tick); len(parts) == 0 && isCount(s) && s != "0" && ofAge.any(foldWords(r.heading())) {
			parts, column = append(parts, s), r.column
		}
	}
	r.column = column
	return strings.Join(parts, " ")
}

var besideYear = wordsOf("tahun anggaran data pendataan laporan pelaporan layanan pelayanan kegiatan program periode masuk ta year")

// isYearOfList finds "Tahun Anggaran", and not "Tahun Lahir".
func isYearOfList(heading string) bool {
	words := foldWords(heading)
	return besideYear.all(words) && wordsOf("tahun periode ta year").any(words)
}

// dayOfList is the earliest day on which the row may have been written: the ages of an old list are as old.
func (r *rowReader) dayOfList() time.Time {
	year := 0
	if r.yearColumn >= 0 && r.Targets[r.yearColumn] == "note" {
		year = yearIn(cellAt(r.row.Cells, r.yearColumn))
	}
	if year == 0 && r.row.Sheet < len(r.Sheets) {
		year = r.Sheets[r.row.Sheet].Year
	}
	if year <= firstIntakeYear || year >= r.today.Year() {
		return r.today
	}
	return time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)
}

// readAge turns an age into the years of birth that it allows, or compares it with the birth date.
func (r *rowReader) readAge() {
	s := r.writtenAge()
	if s == "" {
		return
	}
	least, most, ok := parseAge(s)
	at := r.legacy.Intake.At
	if at.IsZero() {
		at = r.dayOfList()
	}
	yearBefore := func(t time.Time, months int) int { return (t.Year()*12 + int(t.Month()) - 1 - months) / 12 }
	first, last := yearBefore(at, most), yearBefore(at, least)
	if heading := foldKey(r.heading()); !strings.Contains(heading, "masuk") { // the age may be that of any day since
		last = yearBefore(r.today, least)
	}
	switch born, known := r.person().Born(); {
	case !ok:
		r.noteAndMark("is not an age in years")
	case !known && !hasLetter(s) && least > 7*12 && slices.Contains(r.legacy.Intake.PPKS, "01"):
		r.noteAndMark("is too high for a child under five; it may be in months")
	case !known:
		r.claim(domain.DetailBorn, fmt.Sprintf("%d..%d", first, last), domain.Estimated)
	case born.First.Year() > last+1 || born.Last.Year() < first-1 && !r.legacy.Intake.At.IsZero():
		r.noteAndMark("does not fit the birth date")
	}
}

// compareWithNIK marks a birth date or a sex that the NIK or the category contradicts.
func (r *rowReader) compareWithNIK() {
	p := r.person()
	facts := domain.Facts{Today: r.today, Born: p.Value(domain.DetailBorn), Sex: p.Value(domain.DetailSex)}
	day, month := dayAndMonth(facts.Born)
	for _, w := range r.nik.Doubts(facts) {
		if r.seek(Target(strings.TrimPrefix(w.Code, "nik "))); r.column < 0 {
			r.seek("nik")
		}
		switch {
		case w.Code == "nik serial" && len(p.Value(domain.DetailNIK)) < 16: // marked as rounded already
		case w.Code == "nik born" && day != month && nikHasDay(r.nik, month, day):
			r.doubts = slices.DeleteFunc(r.doubts, func(d CellFault) bool { return d.Column == r.column })
			r.doubt("has day and month swapped against the NIK")
		default:
			r.doubt("%s", w.Words)
		}
	}
	old := slices.Contains(r.legacy.Intake.PPKS, "08") || r.legacy.Intake.Cluster == "lansia"
	if born, ok := p.Born(); ok && old && born.First.Year() >= 2000 {
		r.seek("born")
		r.doubt("is too late for an older person; the century may be wrong")
	}
}
