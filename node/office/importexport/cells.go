package importexport

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/input/namematch"
	"serasi/node/office/importexport/sheet"
)

// A tableReader reads the rows of one import as offices write them.
type tableReader struct {
	Upload
	today  time.Time         // in the zone of the balai
	taught map[string]string // codes by WordMeaning.key

	severalSheets  bool
	order          map[Target]int // of the values that are shown
	labels         map[Target]domain.Label
	signColumns    []signColumn
	riskColumns    []riskColumn
	addressColumns []addressColumn
	yearColumn     int // with the year that the row is of, or -1

	workers map[string]domain.Colleague // by the name in a cell
	regions namematch.Regions
}

func newTableReader(u Upload, today time.Time) *tableReader {
	t := &tableReader{Upload: u, today: today, taught: map[string]string{}}
	t.labels = labelsOfValues(u.Kind)
	for _, w := range u.Words {
		t.taught[w.key()] = w.Code
	}
	t.severalSheets = slices.ContainsFunc(u.Sheets, func(s ImportSheet) bool { return s.After > 0 })
	t.order, t.signColumns, t.addressColumns = orderOfValues(u.Kind), signColumnsOf(u), addressColumnsOf(u)
	t.riskColumns = riskColumnsOf(u, t.signColumns)
	t.yearColumn = slices.IndexFunc(u.Headings, isYearOfList)
	t.workers, t.regions = map[string]domain.Colleague{}, namematch.Regions{}
	return t
}

// A rowReader holds what was understood of one row. Faults say why it cannot be imported; doubts are its marks.
type rowReader struct {
	*tableReader
	row      ImportRow
	days     DayColumns
	column   int
	faults   []CellFault
	doubts   []CellFault
	unlisted []WordMeaning
	notes    []noteLine
	gone     bool // something says that the person died or left
	unnamed  bool // the row says that the name is not known

	legacy caseload.Legacy // of a person
	nik    domain.NIK      // to compare with, even if its last digit is lost
	record *importedRecord // of all other kinds
	values []ReadValue
}

// begin returns a reader that has read no cell yet.
func (t *tableReader) begin(row ImportRow) *rowReader {
	r := &rowReader{tableReader: t, row: row, column: -1, days: DayColumns{American: t.American, Mixed: t.Mixed}}
	if row.Sheet < len(t.Sheets) {
		r.days = t.Sheets[row.Sheet].Days
	}
	return r
}

func (t *tableReader) read(row ImportRow) *rowReader {
	r := t.begin(row)
	r.markDamage()
	r.markOpenQuestions()
	if t.OfPeople() {
		r.readPerson()
	} else {
		r.record = &importedRecord{}
		r.readRecord()
	}
	if t.Format.Type == formatArchive {
		r.record = cmp.Or(r.record, &importedRecord{})
		r.markArchive()
	}
	return r
}

const markStruck = "this row is struck through"

func (r *rowReader) markDamage() {
	if r.row.Hidden {
		r.doubt("this row is hidden in the workbook")
	}
	if r.row.Overlong {
		r.doubt("this row has more cells than there are headings; its cells may have moved")
	}
	if r.row.Stray {
		r.doubt("stands apart from the list; it may be a signature or a remark rather than a person")
	}
	r.gone = slices.ContainsFunc(r.row.Struck, func(i int) bool { return i < len(r.Targets) && r.Targets[i].identifies() })
	if r.gone {
		r.doubt(markStruck)
	}
	for i, t := range r.Targets {
		r.column = i
		switch cell := cellAt(r.row.Cells, i); {
		case t == Ignored:
		case !r.gone && t != "note" && slices.Contains(r.row.Struck, i):
			r.doubt("is struck through")
		case isFormulaError(cell):
			r.doubt("holds a formula that gave no value")
		case r.row.kindAt(i) == sheet.Damaged:
			r.doubt("has a quotation mark that does not close in its row")
		case isGarbled(cell):
			r.doubt("has a character that could not be read")
		case isDitto(cell):
			r.doubt("refers to the row above; write it out")
		}
	}
}

func isGarbled(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf || s[i] == '\x1b' { // the colours of a terminal leave "[32m" behind
			return strings.ContainsAny(s, "\ufffd\x1b") || strings.Contains(s, "â€") || strings.Contains(s, "Ã")
		}
	}
	return false
}

func isFormulaError(s string) bool {
	return len(s) > 3 && s[0] == '#' && (s == "#N/A" || strings.ContainsAny(s[len(s)-1:], "!?#")) ||
		strings.HasPrefix(s, "Err:5")
}

func isDitto(s string) bool {
	return len(s) <= 5 && (s == `"` || s == `-"-` || strings.EqualFold(s, "sda") || strings.EqualFold(s, "s.d.a") || strings.EqualFold(s, "idem"))
}

// isApostrophe also holds for the signs that keyboards and word processors put in its place.
func isApostrophe(r rune) bool { return strings.ContainsRune("'`´‘’ʼ", r) }

func straightApostrophes(s string) string {
	return strings.Map(func(r rune) rune {
		if isApostrophe(r) {
			return '\''
		}
		return r
	}, s)
}

// clean is cleanText for a cell that is not kept as it is: a small number reads as a workbook would have given it.
func clean(s string) string { return sheet.PlainCount(cleanText(s)) }

// cleanText returns what a cell says: nothing for the ways in which people write that there is nothing.
func cleanText(s string) string {
	if s == "" || isPlainText(s) {
		return s
	}
	s = strings.TrimSpace(strings.ReplaceAll(printable(s), "\u00a0", " "))
	if inner, ok := strings.CutPrefix(s, `="`); ok { // how websites keep Excel from rounding
		s = strings.TrimSuffix(inner, `"`)
	}
	s = strings.TrimSpace(strings.TrimLeftFunc(s, isApostrophe))
	if len(s) > 20 {
		return s
	}
	switch strings.ToLower(strings.Trim(s, "-–—.? ")) {
	case "", "n/a", "na", "null", "none", `\n`, "nihil", "kosong", "tidak ada", "tdk ada", "belum ada":
		return ""
	}
	if isFormulaError(s) || isDitto(s) || s == "NaN" {
		return ""
	}
	return s
}

// isPlainText is a quick look for the cells that clean has nothing to do with: printable ASCII that begins with a
// letter or a digit, ends in no space, and is long or has a digit.
func isPlainText(s string) bool {
	hasDigit := false
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' || s[i] == ':' {
			return false
		}
		hasDigit = hasDigit || s[i] >= '0' && s[i] <= '9'
	}
	return (hasDigit || len(s) > 20) && s[len(s)-1] != ' ' && (isASCIILetter(s[0]) || s[0] >= '0' && s[0] <= '9')
}

// seek moves to the column of a target and returns its text.
func (r *rowReader) seek(t Target) string {
	r.column = slices.Index(r.Targets, t)
	return clean(cellAt(r.row.Cells, r.column))
}

// joined returns the text of all columns of a target as one line.
func (r *rowReader) joined(t Target) string {
	var all []string
	r.column = slices.Index(r.Targets, t)
	for i, have := range r.Targets {
		if have != t {
			continue
		}
		if s := clean(cellAt(r.row.Cells, i)); s != "" {
			all = append(all, singleSpaced(s))
		}
	}
	return strings.Join(all, ", ")
}

func (r *rowReader) target() Target { return r.Targets[r.column] }

func (r *rowReader) heading() string { return cmp.Or(cellAt(r.Headings, r.column), "Catatan") }

func (r *rowReader) fault(format string, args ...any) {
	r.faults = append(r.faults, CellFault{r.column, fmt.Sprintf(format, args...)})
}

func (r *rowReader) doubt(format string, args ...any) {
	r.doubts = append(r.doubts, CellFault{r.column, fmt.Sprintf(format, args...)})
}

// A noteLine is one line of the first note of a case.
type noteLine struct{ label, text string }

func (r *rowReader) note(label, text string) { r.notes = append(r.notes, noteLine{label, text}) }

func joinNotes(lines []noteLine) string {
	size := 0
	for _, l := range lines {
		size += len(l.label) + len(l.text) + len(": \n")
	}
	var b strings.Builder
	b.Grow(size)
	for i, l := range lines {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(l.label)
		b.WriteString(": ")
		b.WriteString(l.text)
	}
	return b.String()
}

// keepAsNote keeps the present cell as it was written.
func (r *rowReader) keepAsNote() {
	if note := (noteLine{r.heading(), cleanText(cellAt(r.row.Cells, r.column))}); !slices.Contains(r.notes, note) {
		r.notes = append(r.notes, note)
	}
}

// noteAndMark is for an optional cell that cannot be used: it must not cost the whole row.
func (r *rowReader) noteAndMark(format string, args ...any) {
	r.keepAsNote()
	r.doubt(format, args...)
}
