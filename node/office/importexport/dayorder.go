package importexport

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// The answers to the question which comes first in 03/04/1990.
const (
	DayFirst   = "day"
	MonthFirst = "month"
)

// DayColumns says how the dates of a sheet are written, which no cell can tell alone. Columns count from 0.
type DayColumns struct {
	American []int `json:"american,omitempty" doc:"Read with the month first"`
	Mixed    []int `json:"mixed,omitempty" doc:"Written both ways"`
	Unsure   []int `json:"unsure,omitempty" doc:"Nothing tells the order"`
	Swapped  []int `json:"swapped,omitempty" doc:"The spreadsheet may have swapped day and month as they were typed"`
}

// orderEvidence is what the cells of one column show.
type orderEvidence struct {
	dayFirst, monthFirst, ambiguous bool // of texts
	leftAsText                      bool // a text with a number above 12
	typedLow, typedHigh             bool // a date of the workbook up to the 12th, and after it
	typedAgainstNIK                 bool
}

func (e *orderEvidence) add(cell string, kind sheet.Kind, nik domain.NIK) {
	_, cell = splitPlace(clean(cell))
	a, b, ok := twoNumbers(cell)
	if kind == sheet.Day {
		a, b = dayAndMonth(cell)
		e.typedLow, e.typedHigh = e.typedLow || a <= 12, e.typedHigh || a > 12
		e.typedAgainstNIK = e.typedAgainstNIK || a != b && nikHasDay(nik, b, a)
		return
	}
	switch {
	case !ok || a == b || min(a, b) > 12 || max(a, b) > 31:
		return
	case a > 12 || b <= 12 && nikHasDay(nik, a, b):
		e.dayFirst = true
	case b > 12 || nikHasDay(nik, b, a):
		e.monthFirst = true
	default:
		e.ambiguous = true
	}
	e.leftAsText = e.leftAsText || max(a, b) > 12
}

// dayColumnsOf judges the columns of dates in one sheet.
func dayColumnsOf(u Upload, rows []ImportRow, ofSheet int) (d DayColumns) {
	nikAt := slices.Index(u.Targets, "nik")
	for i, t := range u.Targets {
		if !t.holdsDays() {
			continue
		}
		var e orderEvidence
		for _, r := range rows {
			if r.Sheet != ofSheet || r.Aside != "" {
				continue
			}
			var nik domain.NIK
			if t == "born" {
				nik, _ = domain.ParseNIK(clean(cellAt(r.Cells, nikAt))) // a wrong one tells nothing
			}
			e.add(cellAt(r.Cells, i), r.kindAt(i), nik)
		}
		switch {
		case e.dayFirst && e.monthFirst:
			d.Mixed = append(d.Mixed, i)
		case e.monthFirst:
			d.American = append(d.American, i)
		case e.ambiguous && !e.dayFirst:
			d.Unsure = append(d.Unsure, i)
		}
		// A spreadsheet set to the other order makes dates of what it can, and leaves the rest as text.
		if e.typedLow && (e.typedAgainstNIK || e.leftAsText && !e.typedHigh) {
			d.Swapped = append(d.Swapped, i)
		}
	}
	if u.DayOrder == MonthFirst || u.DayOrder == "" && len(d.American) > 0 {
		d.American = append(d.American, d.Unsure...)
	}
	return d
}

// judgeColumns records in u what only whole columns can tell.
func (u *Upload) judgeColumns(rows []ImportRow) {
	if len(u.Sheets) == 0 { // uploaded before sheets were recorded
		u.Sheets = []ImportSheet{{Rows: u.Rows}}
	}
	union := func(a, b []int) []int { return slices.Compact(slices.Sorted(slices.Values(append(a, b...)))) }
	u.American, u.Mixed, u.Unsure = nil, nil, nil
	for i := range u.Sheets {
		d := dayColumnsOf(*u, rows, i)
		u.Sheets[i].Days = d
		u.American, u.Mixed, u.Unsure = union(u.American, d.American), union(u.Mixed, d.Mixed), union(u.Unsure, d.Unsure)
	}
	var niks []domain.NIK
	at := slices.Index(u.Targets, "nik")
	for _, r := range rows {
		if n, err := domain.ParseNIK(strings.TrimSuffix(cellAt(r.Cells, at), ".0")); err == nil && r.Aside == "" {
			niks = append(niks, n)
		}
	}
	u.Rounded = ColumnRounded(niks)
}

func nikHasDay(n domain.NIK, day, month int) bool {
	if n.Sex() == "P" {
		day += 40
	}
	if n == "" {
		return false
	}
	written, _ := strconv.Atoi(string(n[6:10])) // a NIK has digits only
	return month < 100 && written == 100*day+month
}

// dayAndMonth reads 1990-08-17, and returns zeros for anything else.
func dayAndMonth(iso string) (day, month int) {
	if len(iso) == 10 && iso[4] == '-' {
		day, _ = strconv.Atoi(iso[8:])
		month, _ = strconv.Atoi(iso[5:7])
	}
	return day, month
}

// twoNumbers are what stands before the year in 03/04/1990.
func twoNumbers(s string) (a, b int, ok bool) {
	f := dayFields(s)
	if len(f) != 3 || len(f[0]) > 2 {
		return 0, 0, false
	}
	a, errA := strconv.Atoi(f[0])
	b, errB := strconv.Atoi(f[1])
	return a, b, errA == nil && errB == nil
}

// datePartsOf returns the columns of month and year that stand with the day in a column, or -1.
func (u Upload) datePartsOf(day int) (month, year int) {
	for _, at := range [][2]int{{day + 1, day + 2}, {day - 1, day + 1}, {day - 1, day - 2}} {
		if min(at[0], at[1]) >= 0 && max(at[0], at[1]) < len(u.Targets) && u.Targets[at[0]] == "month" && u.Targets[at[1]] == "year" {
			return at[0], at[1]
		}
	}
	return -1, -1
}

// wholeDate joins a day with the month and the year beside it. Their columns say which is which.
func (r *rowReader) wholeDate(day string) string {
	month, year := r.datePartsOf(r.column)
	if month < 0 || len(day) > 4 {
		return day
	}
	part := func(i int) string { return clean(cellAt(r.row.Cells, i)) }
	name := part(month)
	if m := monthOf(strings.ToLower(name)); m != 0 {
		name = indonesianMonths[m-1]
	}
	return strings.TrimSpace(strings.TrimLeft(day, "0") + " " + name + " " + part(year))
}

// readDatePart reads a month or a year whose day is not written, and keeps those that belong to no date.
func (r *rowReader) readDatePart(s string) {
	own := r.column
	for day, t := range r.Targets {
		if month, year := r.datePartsOf(day); t.holdsDays() && (month == own || year == own) {
			if own == year && clean(cellAt(r.row.Cells, day)) == "" {
				r.column = day
				r.personCell(t, "0")
			}
			return
		}
	}
	r.note(r.heading(), s)
}

// readDay reads a date in the order of its column. certain says that the NIK confirms the value.
func (r *rowReader) readDay(s string, certain func(value string) bool) (value string, two, ok bool) {
	in := func(columns []int) bool { return slices.Contains(columns, r.column) }
	a, b, numeric := twoNumbers(s)
	if numeric && (in(r.days.American) || in(r.days.Mixed) && (b > 12 || r.target() == "born" && nikHasDay(r.nik, b, a))) {
		s = fmt.Sprintf("%d-%d-%s", b, a, dayFields(s)[2])
	}
	serial, isSerial := serialDay(s, r.Format.From1904)
	if isSerial {
		s = serial
	}
	if value, two, ok = ParseDay(s, r.today); !ok || certain != nil && certain(value) {
		return value, two, ok
	}
	if year, typed := sheet.YearTypedAsDay(value); typed {
		return year, false, true
	}
	day, month := dayAndMonth(value)
	switch {
	case isSerial && r.target() == "born":
		r.doubt("is a plain number, and was read as a spreadsheet counts days")
	case strings.Contains(s, ":") && eveningInUTC.MatchString(s):
		r.doubt("is a time in UTC; in Indonesia it may have been the next day")
	case day > 12 || day == month:
	case numeric && in(r.days.Mixed):
		r.doubt("was read with the day first; other rows of this column have the month first")
	case numeric && in(r.days.Unsure) && r.DayOrder == "":
		r.doubt("may have the day or the month first; nothing in its column tells")
	case r.row.kindAt(r.column) == sheet.Day && in(r.days.Swapped):
		r.doubt("may have had day and month swapped by the spreadsheet")
	}
	return value, two, ok
}

// ColumnRounded reports whether a column of NIKs was probably rounded by a
// spreadsheet: at least five of them, and all end in 0.
func ColumnRounded(column []domain.NIK) bool {
	count := 0
	for _, n := range column {
		switch {
		case n == "":
		case n[len(n)-1] != '0':
			return false
		default:
			count++
		}
	}
	return count >= 5
}
