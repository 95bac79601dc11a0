package paging

import (
	"encoding/csv"
	"io"
	"strconv"
	"strings"

	"serasi/node/domain"
)

// A Cell is a value that a spreadsheet shows as it is, and does not run as a formula.
type Cell struct{ written string }

// Texts returns a cell for each text.
func Texts(texts ...string) []Cell {
	cells := make([]Cell, len(texts))
	for i, text := range texts {
		cells[i].written = domain.SpreadsheetSafe(text)
	}
	return cells
}

// Decimal returns a number with a decimal comma.
func Decimal(n float64) Cell {
	return Cell{strings.Replace(strconv.FormatFloat(n, 'f', -1, 64), ".", ",", 1)}
}

// WriteCSV writes what Indonesian office programs open with a double click: UTF-8 with its mark.
func WriteCSV(w io.Writer, separator rune, rows [][]Cell) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	return AppendCSV(w, separator, rows)
}

// AppendCSV adds rows to what WriteCSV has begun, for a table that is too long to hold in memory.
func AppendCSV(w io.Writer, separator rune, rows [][]Cell) error {
	lines := make([][]string, len(rows))
	for i, row := range rows {
		for _, c := range row {
			lines[i] = append(lines[i], c.written)
		}
	}
	out := csv.NewWriter(w)
	out.Comma, out.UseCRLF = separator, true
	return out.WriteAll(lines)
}
