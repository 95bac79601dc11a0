package xlsx

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/office/report"
)

// Widths, in digits of the sheet's font.
const (
	emptyColumn  = 22  // of a table that people will fill in
	widestColumn = 50  // longer texts wrap
	longHeading  = 16  // a longer heading wraps, unless its column is wider anyway
	portraitPage = 115 // what A4 holds at four fifths of the size
	widestPage   = 210 // what it holds sideways at three fifths; a wider table goes on on further pages
)

// labelColumns is the default of Worksheet.Labels.
const labelColumns = 2

func widthsOf(headings []string, rows [][]report.Cell) []int {
	widths := make([]int, max(len(headings), 1))
	for i, heading := range headings {
		widths[i] = min(utf8.RuneCountInString(heading), longHeading)
	}
	for _, row := range rows {
		for i, cell := range row[:min(len(row), len(widths))] {
			if cell.IsNum {
				cell.Text = numberText(cell.Number)
			}
			widths[i] = max(widths[i], utf8.RuneCountInString(cell.Text))
		}
	}
	for i, width := range widths {
		widths[i] = min(roomFor(width), widestColumn)
		if len(rows) == 0 {
			widths[i] = emptyColumn
		}
	}
	return widths
}

// linesOf estimates how many lines the highest cell of a row takes.
func linesOf(row []report.Cell, widths []int) (most int) {
	for i, cell := range row[:min(len(row), len(widths))] {
		lines := 0
		for paragraph := range strings.Lines(cell.Text) {
			lines += 1 + (roomFor(utf8.RuneCountInString(paragraph))-1)/widths[i]
		}
		most = max(most, lines)
	}
	return most
}

// roomFor is the width of a text, in which capitals and bold letters are wider than digits.
func roomFor(letters int) int { return letters + letters/8 + 2 }

// opening keeps the headings in sight. The columns of an empty table have the format of text, for what is typed later.
func (s *sheet) opening() string {
	var b strings.Builder
	fmt.Fprintf(&b, `%s<worksheet%s><sheetPr><pageSetUpPr fitToPage="1"/></sheetPr><sheetViews><sheetView workbookViewId="0">`+
		`<pane ySplit="%d" topLeftCell="A%d" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><cols>`,
		xml.Header, mainXMLNS, s.headingRow(), s.headingRow()+1)
	for i, width := range s.widths {
		fmt.Fprintf(&b, `<col min="%d" max="%[1]d" width="%d" customWidth="1"`, i+1, width)
		if slices.Contains(s.layout.Hidden, i) {
			b.WriteString(` hidden="1"`)
		}
		if len(s.sample) == 0 {
			fmt.Fprintf(&b, ` style="%d"`, textStyle)
		}
		b.WriteString(`/>`)
	}
	return b.String() + `</cols><sheetData>`
}

func (s *sheet) printedWidth() (total int) {
	for i, width := range s.widths {
		if !slices.Contains(s.layout.Hidden, i) {
			total += width
		}
	}
	return total
}

func (s *sheet) pagesAcross() int { return 1 + s.printedWidth()/widestPage }

// closing sets up the printed pages: A4, with the header above each and its number below.
func (s *sheet) closing() string {
	orientation := "portrait"
	if s.printedWidth() > portraitPage {
		orientation = "landscape"
	}
	return fmt.Sprintf(`</sheetData><printOptions gridLines="1"/>`+
		`<pageMargins left="0.5" right="0.5" top="0.8" bottom="0.8" header="0.4" footer="0.4"/>`+
		`<pageSetup paperSize="9" fitToWidth="%d" fitToHeight="0" orientation="%s"/>`+
		`<headerFooter><oddHeader>&amp;L%s&amp;R&amp;A</oddHeader><oddFooter>&amp;L%s&amp;R&amp;P/&amp;N</oddFooter></headerFooter></worksheet>`,
		s.pagesAcross(), orientation, marginText(s.layout.Header), marginText(s.layout.Footer))
}

// marginText doubles the ampersand, which begins a code there. Excel refuses a header of over 255 characters.
func marginText(text string) string {
	const longest = 120
	return escaped(strings.ReplaceAll(firstLetters(text, longest), "&", "&&"))
}

// printRanges names what is repeated on each page, and leaves the text beside the headings off the paper.
func (s *sheet) printRanges(position int) string {
	const definedName = `<definedName name="_xlnm.%s" localSheetId="%d">%s</definedName>`
	at := "'" + strings.ReplaceAll(s.name, "'", "''") + "'!"
	titles := fmt.Sprintf("%s$%d:$%[2]d", at, s.headingRow())
	if s.pagesAcross() > 1 {
		titles = fmt.Sprintf("%s$A:$%s,%s", at, columnName(cmp.Or(s.layout.Labels, labelColumns)), titles)
	}
	ranges := fmt.Sprintf(definedName, "Print_Titles", position, escaped(titles))
	if s.layout.Beside == "" {
		return ranges
	}
	area := fmt.Sprintf("%s$A$1:$%s$%d", at, columnName(len(s.widths)), s.rows)
	return fmt.Sprintf(definedName, "Print_Area", position, escaped(area)) + ranges
}

// columnName is A for 1, and AA for 27.
func columnName(n int) (name string) {
	for ; n > 0; n = (n - 1) / 26 {
		name = string(rune('A'+(n-1)%26)) + name
	}
	return name
}
