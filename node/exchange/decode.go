package exchange

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/exchange/sheet"
)

// Limits on what is uploaded.
const (
	MaxFile = 25 << 20 // bytes
	MaxRows = sheet.MaxRows
)

// A parsedTable is a file as it was read. All its sheets share one list of columns.
type parsedTable struct {
	format   FileFormat
	sheets   []ImportSheet
	headings []string
	targets  []Target
	keys     []string // by which the columns of further sheets find theirs
	rows     []ImportRow
	archive  []byte // the file of its one row, if that is a case
}

// decode reads a file and finds the tables in it. The error is Invalid with words for a person.
func decode(content []byte, g headingGuesser) (parsedTable, error) {
	book, err := readBook(content)
	if err != nil {
		return parsedTable{}, explainRefusal(err)
	}
	t := parsedTable{format: FileFormat{Type: book.Format, Separator: book.Separator, From1904: book.From1904}}
	found, best := make([]headingRows, len(book.Sheets)), 0
	for i, s := range book.Sheets {
		if found[i] = g.findHeadings(s.Rows); found[i].end < len(s.Rows) || s.Cut != nil {
			best = max(best, found[i].score)
		}
	}
	known := slices.ContainsFunc(found, func(h headingRows) bool { return h.score > 0 })
	for i, s := range book.Sheets {
		h := found[i]
		if !known {
			h = firstRowOfWords(s.Rows)
		}
		info := ImportSheet{Name: oneLine(s.Name), Rows: len(s.Rows) - h.end}
		likely := h.score >= min(best, 2) && (len(book.Sheets) == 1 || g.kind != OfPeople || !h.ofStaff())
		switch {
		case s.Hidden:
			info.Left = SheetHidden
		case s.Cut != nil && (likely || len(book.Sheets) == 1):
			return t, explainRefusal(s.Cut)
		case s.Cut != nil, h.end == 0, info.Rows == 0:
			info.Left = SheetNoTable
		case !likely:
			info.Left = SheetNotChosen
		}
		if t.sheets = append(t.sheets, info); info.CanBeChosen() {
			t.addSheet(i, s, h, g)
		}
		if len(t.rows) > 3*MaxRows { // rows that are set aside take memory, too
			return t, explainRefusal(&sheet.Refusal{Cause: sheet.TooLong})
		}
		if len(t.headings) > sheet.MaxColumns {
			return t, explainRefusal(&sheet.Refusal{Cause: sheet.TooWide})
		}
	}
	switch n := t.dataRows(); {
	case n == 0 && known:
		return t, fileFault("has no rows below its headings")
	case n == 0:
		return t, fileFault("has no row of headings on a visible sheet; put one above the rows, as in the template")
	case n > MaxRows:
		return t, explainRefusal(&sheet.Refusal{Cause: sheet.TooLong})
	}
	for i, r := range t.rows {
		t.rows[i].Cells = append(r.Cells, make([]string, max(0, len(t.headings)-len(r.Cells)))...)
	}
	return t, nil
}

func (t *parsedTable) dataRows() (n int) {
	for _, r := range t.rows {
		if r.State != RowAside {
			n++
		}
	}
	return n
}

// addSheet adds the rows of a sheet. Headings that come again further down may be those of another table.
func (t *parsedTable) addSheet(index int, s sheet.Sheet, h headingRows, g headingGuesser) {
	before := 0
	if len(t.rows) > 0 {
		before = t.rows[len(t.rows)-1].No
	}
	t.sheets[index].After = before
	fillMergedCells(s, h, g)
	places := t.placeColumns(h.words, g)
	for i, from := range s.Rows {
		row := ImportRow{No: before + from.No, Sheet: index, Line: from.No, Hidden: from.Hidden}
		for c, text := range from.Cells {
			from.Cells[c] = casework.StripInvisible(text)
		}
		if i >= h.end && mayBeHeadings(from.Cells, h.words) {
			if next := g.headingsAt(s.Rows, i, false); next.score > 1 || slices.Equal(next.words, h.words) {
				h, row.Aside = next, AsideHeadings
				places = t.placeColumns(h.words, g)
			}
		}
		switch {
		case len(t.headings) > sheet.MaxColumns:
			return
		case i < h.first:
			row.State, row.Aside, row.Cells = RowAside, AsideTitle, from.Cells
		case row.Aside != "":
			row.State, row.Cells = RowAside, from.Cells
		case i < h.end, filled(from.Cells) == 0:
			continue
		default:
			if len(from.Cells) > len(places) {
				places = t.placeColumns(slices.Concat(h.words, make([]string, len(from.Cells)-len(h.words))), g)
			}
			row.Overlong = t.format.Type == "csv" && len(from.Cells) > len(h.words)
			row.placeCells(from, places, len(t.headings))
		}
		t.rows = append(t.rows, row)
	}
}

// placeColumns returns where each column of a sheet stands among those of the import, and adds the new ones.
func (t *parsedTable) placeColumns(headings []string, g headingGuesser) (places []int) {
	seen := map[string]int{}
	for i, target := range g.targets(headings) {
		key := string(target)
		if slices.Contains(repeats, target) {
			key += " " + foldKey(headings[i])
		}
		seen[key]++
		key = fmt.Sprint(key, " ", seen[key])
		if !slices.Contains(t.keys, key) {
			t.keys, t.headings, t.targets = append(t.keys, key), append(t.headings, headings[i]), append(t.targets, target)
		}
		places = append(places, slices.Index(t.keys, key))
	}
	return places
}

func (r *ImportRow) placeCells(from sheet.Row, places []int, width int) {
	if slices.IsSorted(places) && places[len(places)-1] == len(places)-1 {
		r.Cells, r.Kinds = from.Cells, string(from.Kinds)
		return
	}
	kinds := []byte(strings.Repeat("?", width))
	r.Cells, r.Places = make([]string, width), places
	for c, text := range from.Cells {
		r.Cells[places[c]], kinds[places[c]] = text, byte(from.Kinds.At(c))
	}
	r.Kinds = string(kinds)
}

func fileFault(words string) error {
	return casework.Faulty(casework.Fault{Field: "file", Words: words})
}

// explainRefusal names the cause and the step that helps.
func explainRefusal(err error) error {
	r, ok := errors.AsType[*sheet.Refusal](err)
	if !ok {
		return err
	}
	switch r.Cause {
	case sheet.Empty:
		return fileFault("is empty")
	case sheet.Locked:
		return fileFault("is locked with a password; open it, remove the password and save it again")
	case sheet.OldExcel:
		return fileFault("is an old Excel file (.xls); save it as .xlsx or CSV")
	case sheet.OtherFormat:
		return fileFault("is a workbook in another format (XLSB, XML or Numbers); save it as .xlsx")
	case sheet.NoTable:
		return fileFault("holds no table; copy the table into a spreadsheet and save it as .xlsx")
	case sheet.Packed:
		return fileFault("is a packed archive; unpack it and upload the table inside")
	case sheet.TooLarge:
		return fileFault("is too large once unpacked; split it")
	case sheet.TooLong:
		return fileFault(fmt.Sprintf("has more than %d rows; split it", MaxRows))
	case sheet.TooWide:
		return fileFault(fmt.Sprintf("has more than %d columns", sheet.MaxColumns))
	case sheet.LongCell:
		return fileFault(fmt.Sprintf("has a cell of more than %d characters in row %d", sheet.MaxCell, r.Row))
	}
	return fileFault("is damaged or incomplete; save or download it again")
}
