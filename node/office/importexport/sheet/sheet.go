// Package sheet reads a file of tables into typed cells: XLSX and XLSM, ODS, CSV, and the HTML tables that
// websites offer as Excel. It knows nothing of people or headings.
//
// Workbooks are unpacked as streams and never to the disk. Only cells that hold something are kept, so time and
// memory follow the content and not the borders that somebody drew.
package sheet

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"serasi/node/domain/input/textfile"
)

// Limits on a file. They are far above what a balai has and far below what would hurt its node.
const (
	MaxRows    = 20_000 // rows of data; spareRows more are read for titles and totals
	MaxColumns = 300
	MaxCell    = 4000 // characters

	spareRows   = 500
	maxSheets   = 90
	maxCells    = 2_200_000 // in all sheets, with the empty ones between them
	maxText     = 40 << 20  // bytes in all cells; a shared or repeated text counts each time
	maxUnpacked = 200 << 20
	maxEntries  = 2000
	maxMerges   = 100_000
	lastRow     = 1 << 20
	lastColumn  = 1 << 14
)

// A Kind says how a file stored a cell. The letters are stored with imports.
type Kind byte

// The kinds of cells.
const (
	Untyped Kind = '?' // CSV and HTML do not say
	Text    Kind = 't'
	Number  Kind = 'n' // with all its digits, a decimal point and no exponent
	Day     Kind = 'd' // as 1985-08-12
	Damaged Kind = 'x' // the error of a formula, a formula without a result, or text whose end is uncertain
)

// Kinds has one letter for each cell of a row, or none if all are Untyped.
type Kinds string

// At returns the kind of a cell.
func (k Kinds) At(column int) Kind {
	if column < 0 || column >= len(k) {
		return Untyped
	}
	return Kind(k[column])
}

// A Row holds at least one cell that is not empty.
type Row struct {
	No     int // as a spreadsheet shows it, from 1
	Cells  []string
	Kinds  Kinds
	Hidden bool
	Struck []int // the columns whose text is struck through, wholly or in part
}

// A Merge is a block of cells shown as one. Rows count from 1, columns from 0, and both ends belong to it.
type Merge struct{ Top, Left, Bottom, Right int }

// A Sheet is one table. Of a hidden sheet only the name is read.
type Sheet struct {
	Name   string
	Hidden bool
	Rows   []Row
	Merges []Merge
	// HiddenColumns are read like the others, though nobody saw them who looked at the sheet.
	HiddenColumns []int
	// Cut is the limit that the sheet passed; Rows are then only its beginning. A long list of codes beside the
	// register must not make the whole workbook unreadable.
	Cut *Refusal

	Titles   []string // page headers, text boxes, and the text before a table of a web page
	Notes    []string // page footers
	Comments []Comment
}

// A Book is a file as it was read.
type Book struct {
	Format    string // xlsx, ods, html or csv
	Separator string // of a CSV
	From1904  bool   // plain numbers that mean days count from 1904
	Sheets    []Sheet
	Notes     []string // text that belongs to no one sheet
}

// A Cause is why a file cannot be read.
type Cause string

// The causes of a Refusal.
const (
	Empty       Cause = "empty"
	Locked      Cause = "locked"
	OldExcel    Cause = "old Excel"
	OtherFormat Cause = "another kind of workbook"
	NoTable     Cause = "no table"
	NotUTF8     Cause = "not UTF-8"
	Packed      Cause = "an archive"
	Broken      Cause = "broken"
	TooLarge    Cause = "too large"
	TooLong     Cause = "too many rows"
	TooWide     Cause = "too many columns"
	LongCell    Cause = "too long a cell"
)

// A Refusal is the only error of this package. It never quotes the file.
type Refusal struct {
	Cause  Cause
	Row    int // where it was noticed, or 0
	Column int // of NotUTF8, from 0
}

func (r *Refusal) Error() string { return fmt.Sprintf("sheet: %s (row %d)", r.Cause, r.Row) }

func refusal(c Cause) error { return &Refusal{Cause: c} }

// Read reads a file by its content, whatever it is called.
func Read(content []byte) (Book, error) {
	begins := func(s string) bool { return bytes.HasPrefix(content, []byte(s)) }
	switch {
	case begins("PK\x03\x04"):
		return readZipped(content)
	case begins("\xd0\xcf\x11\xe0"): // Excel wraps a locked workbook in its old container
		if bytes.Contains(content, []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00")) {
			return Book{}, refusal(Locked)
		}
		return Book{}, refusal(OldExcel)
	case begins("\x1f\x8b"), begins("Rar!"), begins("7z\xbc"):
		return Book{}, refusal(Packed)
	case begins("%PDF"):
		return Book{}, refusal(NoTable)
	}
	decoded, whole := textfile.DecodeStart(content)
	text := string(decoded)
	start := strings.TrimSpace(text)
	start = strings.ToLower(start[:min(len(start), 2000)])
	isMarkup := strings.HasPrefix(start, "<")
	isHTML := isMarkup && strings.Contains(start, ">")
	switch {
	case isMarkup && (strings.Contains(start, "<workbook") || strings.Contains(start, "<office:document")):
		return Book{}, refusal(OtherFormat)
	case !whole && isBinary(content):
		return Book{}, refusal(NoTable)
	case !whole:
		row, column := lastCellOf(text, isHTML)
		return Book{}, &Refusal{Cause: NotUTF8, Row: row, Column: column}
	case start == "":
		return Book{}, refusal(Empty)
	case isHTML:
		return readHTML(text)
	}
	return readCSV(text)
}

// isBinary tells a picture or a program from text in a wrong encoding, for which saving it again would help.
func isBinary(content []byte) bool {
	return bytes.ContainsAny(content[:min(len(content), 512)], "\x01\x02\x03\x04\x05\x06\x07\x08")
}

// lastCellOf returns the cell in which the start of a file ends. Rows count from 1, and columns from 0.
func lastCellOf(start string, isHTML bool) (row, column int) {
	// The letter x makes the last cell count. What follows it closes the tables, or a quoted cell, that are still open.
	var book Book
	if isHTML {
		book, _ = readHTML(start + "x" + strings.Repeat("</table>", strings.Count(strings.ToLower(start), "<table")))
	} else {
		book, _ = readCSV(start + `x"`)
	}
	for _, s := range book.Sheets {
		if len(s.Rows) > 0 {
			last := s.Rows[len(s.Rows)-1]
			row, column = last.No, len(last.Cells)-1
		}
	}
	return max(row, 1), max(column, 0)
}

// CellName names a cell as a spreadsheet does: B7. Columns count from 0.
func CellName(column, row int) string {
	name := ""
	for n := column; n >= 0; n = n/26 - 1 {
		name = string(rune('A'+n%26)) + name
	}
	return name + strconv.Itoa(row)
}

// A bookBuilder collects cells for all decoders and holds them to the limits.
type bookBuilder struct {
	book     Book
	sheet    *Sheet
	cells    []string // of the row being read
	kinds    []byte
	struck   []int
	rowCut   Cause
	nCells   int
	nBytes   int
	nMerges  int
	nOutside int
	err      error
}

func (b *bookBuilder) beginSheet(name string, hidden bool) {
	if len(b.book.Sheets) == maxSheets {
		b.err = refusal(TooLarge)
	}
	b.book.Sheets = append(b.book.Sheets, Sheet{Name: name, Hidden: hidden})
	b.sheet = &b.book.Sheets[len(b.book.Sheets)-1]
	b.cells, b.kinds, b.struck, b.rowCut = b.cells[:0], b.kinds[:0], nil, ""
}

// wantsRows reports whether further rows of the sheet would be kept.
func (b *bookBuilder) wantsRows() bool {
	return b.err == nil && b.sheet != nil && b.sheet.Cut == nil && !b.sheet.Hidden
}

func (b *bookBuilder) setCell(column int, kind Kind, text string) {
	switch {
	case strings.TrimSpace(text) == "":
	case column >= MaxColumns:
		b.rowCut = TooWide
	case len(text) > MaxCell && utf8.RuneCountInString(text) > MaxCell:
		b.rowCut = LongCell
	default:
		for len(b.cells) <= column {
			b.cells, b.kinds = append(b.cells, ""), append(b.kinds, byte(Untyped))
		}
		b.cells[column], b.kinds[column] = normalised(text), byte(kind)
	}
}

// normalised gives one spelling to what looks alike. Full-width digits and letters come from the keyboards of telephones.
func normalised(text string) string {
	for i := range len(text) {
		if text[i] >= utf8.RuneSelf {
			return strings.Map(func(r rune) rune {
				if r >= '！' && r <= '～' {
					return r - '！' + '!'
				}
				return r
			}, norm.NFC.String(strings.ToValidUTF8(text, "\ufffd")))
		}
	}
	return text
}

// strike says that the cell which was just set is struck through.
func (b *bookBuilder) strike(column int) {
	if column < len(b.cells) && b.cells[column] != "" && !slices.Contains(b.struck, column) {
		b.struck = append(b.struck, column)
	}
}

// hideColumns takes the columns from first up to end, which is not among them.
func (b *bookBuilder) hideColumns(first, end int) {
	for c := first; b.wantsRows() && c < min(end, MaxColumns); c++ {
		if !slices.Contains(b.sheet.HiddenColumns, c) {
			b.sheet.HiddenColumns = append(b.sheet.HiddenColumns, c)
		}
	}
}

// endRow keeps the cells that were set as row no and, if times is above 1, as the rows after it.
func (b *bookBuilder) endRow(no, times int, hidden bool) {
	for i := 0; i < times && len(b.cells) > 0 && b.wantsRows(); i++ {
		rows := b.sheet.Rows
		if len(rows) > 0 && no+i <= rows[len(rows)-1].No {
			b.err = refusal(Broken)
		}
		b.nCells += len(b.cells) + 4 // a row itself weighs as much as four cells
		for _, c := range b.cells {
			b.nBytes += len(c)
		}
		if b.nCells > maxCells || b.nBytes > maxText {
			b.err = refusal(TooLarge)
		}
		if len(rows) == MaxRows+spareRows || no+i > lastRow {
			b.rowCut = TooLong
			break
		}
		kinds := Kinds(bytes.TrimRight(b.kinds, "?"))
		b.sheet.Rows = append(rows, Row{no + i, append([]string(nil), b.cells...), kinds, hidden, b.struck})
	}
	if b.rowCut != "" && b.wantsRows() {
		b.sheet.Cut = &Refusal{Cause: b.rowCut, Row: no}
	}
	b.cells, b.kinds, b.struck, b.rowCut = b.cells[:0], b.kinds[:0], nil, ""
}

func (b *bookBuilder) merge(m Merge) {
	if !b.wantsRows() || m.Left < 0 || m.Left >= MaxColumns || m.Bottom <= m.Top && m.Right <= m.Left {
		return
	}
	if b.nMerges++; b.nMerges > maxMerges {
		b.err = refusal(TooLarge)
	}
	m.Right = min(m.Right, MaxColumns-1)
	b.sheet.Merges = append(b.sheet.Merges, m)
}
