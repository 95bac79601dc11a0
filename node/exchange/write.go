package exchange

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"serasi/node/casework/listing"
	"serasi/node/report"
)

// WriteSheets writes worksheets as csv (all of them, one below the other) or xlsx
// (a sheet each).
//
// The CSV is what Indonesian office programs open with a double click: UTF-8
// with its mark, semicolons, decimal commas. In both formats text stays text: no
// cell is run as a formula, and sixteen digits are not rounded. A day such as 2026-03-02 is a day in the workbook,
// so that it can be sorted and filtered by month.
func WriteSheets(w io.Writer, format string, sheets []report.Worksheet) error {
	switch format {
	case "csv":
		return writeCSV(w, ';', sheets)
	case "xlsx":
		return writeXLSX(w, sheets, true)
	}
	return fmt.Errorf("exchange: no such format: %q", format)
}

func writeCSV(w io.Writer, separator rune, sheets []report.Worksheet) error {
	var rows [][]listing.Cell
	for i, s := range sheets {
		if i > 0 {
			rows = append(rows, nil)
		}
		if len(sheets) > 1 {
			rows = append(rows, listing.Texts(s.Title))
		}
		rows = append(rows, listing.Texts(s.Columns...))
		for _, row := range s.Rows {
			line := make([]listing.Cell, len(row))
			for j, c := range row {
				if line[j] = listing.Texts(c.Text)[0]; c.IsNum {
					line[j] = listing.Decimal(c.Number)
				}
			}
			rows = append(rows, line)
		}
	}
	return listing.WriteCSV(w, separator, rows)
}

// writePlainCSV writes for programs (RFC 4180): commas, decimal points, and each value as it is.
func writePlainCSV(w io.Writer, s report.Worksheet) error {
	rows := [][]string{s.Columns}
	for _, row := range s.Rows {
		line := make([]string, len(row))
		for i, c := range row {
			if line[i] = c.Text; c.IsNum {
				line[i] = strconv.FormatFloat(c.Number, 'f', -1, 64)
			}
		}
		rows = append(rows, line)
	}
	c := csv.NewWriter(w)
	c.UseCRLF = true
	return c.WriteAll(rows)
}

// nowhere is a folder that cannot exist. The library puts large sheets on the disk, where they
// would lie in plain text, and keeps them in memory if it finds no place there.
const nowhere = "/dev/null/none"

// cellStyles are those of one workbook. day is 0 where days stay text: a spreadsheet would swap what is typed over them.
type cellStyles struct{ text, bold, day int }

func (s cellStyles) of(c report.Cell) any {
	if c.IsNum {
		return c.Number
	}
	if len(c.Text) == len(time.DateOnly) && s.day != 0 {
		if day, err := time.Parse(time.DateOnly, c.Text); err == nil && day.Year() > 1906 { // earlier ones pass for years
			return excelize.Cell{StyleID: s.day, Value: day}
		}
	}
	return excelize.Cell{StyleID: s.text, Value: c.Text}
}

func writeXLSX(w io.Writer, sheets []report.Worksheet, typedDays bool) (err error) {
	f := excelize.NewFile(excelize.Options{TmpDir: nowhere})
	defer func() { err = cmp.Or(err, f.Close()) }()
	text, err := f.NewStyle(&excelize.Style{NumFmt: 49}) // 49: "@", text
	if err != nil {
		return fmt.Errorf("style of text: %w", err)
	}
	bold, err := f.NewStyle(&excelize.Style{NumFmt: 49, Font: &excelize.Font{Bold: true}})
	if err != nil {
		return fmt.Errorf("style of headings: %w", err)
	}
	styles := cellStyles{text: text, bold: bold}
	if typedDays {
		if styles.day, err = f.NewStyle(&excelize.Style{CustomNumFmt: new("yyyy-mm-dd")}); err != nil {
			return fmt.Errorf("style of days: %w", err)
		}
	}
	for i, s := range sheets {
		if err := writeSheet(f, i, s, styles); err != nil {
			return fmt.Errorf("sheet %d: %w", i+1, err)
		}
	}
	if err := f.Write(w); err != nil {
		return fmt.Errorf("write a workbook: %w", err)
	}
	return nil
}

func writeSheet(f *excelize.File, i int, s report.Worksheet, styles cellStyles) error {
	name := sheetName(s.Title, i)
	if i == 0 {
		if err := f.SetSheetName("Sheet1", name); err != nil {
			return err
		}
	} else if _, err := f.NewSheet(name); err != nil {
		return err
	}
	out, err := f.NewStreamWriter(name)
	if err != nil {
		return err
	}
	if err := out.SetColWidth(1, max(len(s.Columns), 1), 22); err != nil {
		return err
	}
	if len(s.Rows) == 0 { // what is typed into it later stays text
		if err := out.SetColStyle(1, max(len(s.Columns), 1), styles.text); err != nil {
			return err
		}
	}
	head := make([]any, len(s.Columns))
	for j, c := range s.Columns {
		head[j] = excelize.Cell{StyleID: styles.bold, Value: c}
	}
	if err := out.SetRow("A1", head); err != nil {
		return err
	}
	for n, row := range s.Rows {
		cells := make([]any, len(row))
		for j, c := range row {
			cells[j] = styles.of(c)
		}
		if err := out.SetRow("A"+strconv.Itoa(n+2), cells); err != nil {
			return err
		}
	}
	return out.Flush()
}

// sheetName makes a name that a workbook takes: at most 31 characters, none of
// :\/?*[], and none twice.
func sheetName(title string, i int) string {
	name := strings.Map(func(r rune) rune {
		if strings.ContainsRune(`:\/?*[]'`, r) {
			return -1
		}
		return r
	}, title)
	if r := []rune(name); len(r) > 28 {
		name = string(r[:28])
	}
	if name == "" || i > 0 {
		name += " " + strconv.Itoa(i+1)
	}
	return strings.TrimSpace(name)
}
