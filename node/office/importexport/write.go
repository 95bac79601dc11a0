package importexport

import (
	"encoding/csv"
	"fmt"
	"io"
	"strconv"
	"strings"

	"serasi/node/domain/data/paging"
	"serasi/node/office/report"
	"serasi/node/office/report/xlsx"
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
		return writeXLSX(w, xlsx.Book{}, sheets)
	}
	return fmt.Errorf("exchange: no such format: %q", format)
}

func writeCSV(w io.Writer, separator rune, sheets []report.Worksheet) error {
	var rows [][]paging.Cell
	for i, s := range sheets {
		if i > 0 {
			rows = append(rows, nil)
		}
		if len(sheets) > 1 {
			rows = append(rows, paging.Texts(s.Title))
		}
		rows = append(rows, paging.Texts(s.Columns...))
		for _, row := range s.Rows {
			line := make([]paging.Cell, len(row))
			for j, c := range row {
				if line[j] = paging.Texts(c.Text)[0]; c.IsNum {
					line[j] = paging.Decimal(c.Number)
				}
			}
			rows = append(rows, line)
		}
	}
	return paging.WriteCSV(w, separator, rows)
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

// SheetWriter returns WriteSheets. With invented, each printed page says that its data is invented.
func SheetWriter(invented bool) report.Spread {
	if !invented {
		return WriteSheets
	}
	return func(w io.Writer, format string, sheets []report.Worksheet) error {
		for i := range sheets {
			sheets[i].Footer = report.InventedFooter
		}
		return WriteSheets(w, format, sheets)
	}
}

func writeXLSX(w io.Writer, book xlsx.Book, sheets []report.Worksheet) error {
	for i, s := range sheets {
		s.Title = sheetName(s.Title, i)
		book.Table(s)
	}
	if err := book.Write(w); err != nil {
		return fmt.Errorf("write a workbook: %w", err)
	}
	return nil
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
