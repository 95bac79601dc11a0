package circular

import (
	"bytes"
	"encoding/csv"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/node/office/importexport/sheet"
)

// Prepare turns the file that a person brings into the file that the officers sign. It reads a list like any other
// table, and writes it as the plain CSV that Read takes in every release. A file that needs no change is returned as it is,
// so that its checksum stays. The error is Invalid, and counts rows as the person's spreadsheet does.
func Prepare(kind string, brought []byte) ([]byte, error) {
	if len(brought) > MaxFile {
		return nil, errLargeFile
	}
	if list, isList := listKinds[kind]; isList {
		return list.prepare(brought)
	}
	if kind != Form {
		return brought, nil // Compose refuses the kind
	}
	text, err := textfile.Decode(brought)
	if err != nil {
		return nil, err
	}
	if bytes.Equal(text, bytes.TrimPrefix(brought, []byte(byteOrderMark))) {
		return brought, nil
	}
	return text, nil
}

func (k listKind) prepare(brought []byte) ([]byte, error) {
	rows, err := k.broughtRows(brought)
	if err != nil {
		return nil, err
	}
	if len(rows) == 0 || len(rows) > k.maxRows {
		return nil, domain.Invalid.Because("the table must have 1 to %d rows below the heading %s", k.maxRows, k.heading())
	}
	if _, err := k.read(rows); err != nil {
		return nil, err
	}
	asSigned := k.signedRows(bytes.TrimPrefix(brought, []byte(byteOrderMark)))
	if slices.EqualFunc(rows, asSigned, func(a, b listRow) bool { return slices.Equal(a.cells, b.cells) }) {
		return brought, nil
	}
	records := [][]string{k.columns}
	for _, row := range rows {
		records = append(records, row.cells)
	}
	var file bytes.Buffer
	err = csv.NewWriter(&file).WriteAll(records)
	return file.Bytes(), err
}

// broughtRows finds the one table that has all columns, in any order and among others, and returns the rows below its heading.
func (k listKind) broughtRows(brought []byte) (rows []listRow, err error) {
	book, err := sheet.Read(brought)
	if err != nil {
		return nil, sheet.Explain(err)
	}
	found := false
	for _, s := range book.Sheets {
		at := slices.IndexFunc(s.Rows, func(row sheet.Row) bool { return !slices.Contains(k.positionsIn(row), -1) })
		switch {
		case at < 0:
			continue
		case found:
			return nil, domain.Invalid.Because("several sheets have the heading %s; keep only one", k.heading())
		case s.Cut != nil:
			return nil, sheet.Explain(s.Cut)
		}
		found = true
		rows, err = k.rowsBelow(s.Rows[at], s.Rows[at+1:])
		if err != nil {
			return nil, err
		}
	}
	if !found {
		return nil, domain.Invalid.Because("no row of this file has all of the headings %s", k.heading())
	}
	return rows, nil
}

// positionsIn returns where each column stands in a heading, or -1.
func (k listKind) positionsIn(heading sheet.Row) (positions []int) {
	for _, column := range k.columns {
		positions = append(positions, slices.IndexFunc(heading.Cells, func(cell string) bool {
			return strings.EqualFold(strings.Join(strings.Fields(cell), "_"), column)
		}))
	}
	return positions
}

func (k listKind) rowsBelow(heading sheet.Row, below []sheet.Row) (rows []listRow, err error) {
	var f domain.Checker
	positions := k.positionsIn(heading)
	for _, source := range below {
		row := listRow{no: source.No, cells: make([]string, len(k.columns))}
		for i, at := range positions {
			if at < len(source.Cells) {
				row.cells[i] = strings.TrimSpace(source.Cells[at])
			}
			if source.Kinds.At(at) == sheet.Damaged {
				f.Addf(row.field(k.columns[i]), "has the error of a formula, or a stray quotation mark")
			}
			if slices.Contains(source.Struck, at) {
				f.Addf(row.field(k.columns[i]), "is struck through; delete the row if it does not count")
			}
		}
		if len(source.Cells) > len(heading.Cells) { // a separator in a cell has moved the cells after it
			f.Addf(row.field(k.columns[len(k.columns)-1]), "is followed by a cell that has no heading")
		}
		rows = append(rows, row)
	}
	return rows, domain.JoinFieldErrors(f...)
}
