package importexport

import "serasi/node/office/importexport/sheet"

// ReadSheets returns the cells of each sheet of a file, row by row with the empty ones.
// The error is a fault of the field "file".
func ReadSheets(content []byte) (sheets [][][]string, err error) {
	book, err := sheet.Read(content)
	if err != nil {
		return nil, sheet.Explain(err)
	}
	for _, s := range book.Sheets {
		if s.Cut != nil {
			return nil, sheet.Explain(s.Cut)
		}
		var rows [][]string
		for _, r := range s.Rows {
			if r.No > len(rows) && r.No <= MaxRows {
				rows = append(append(rows, make([][]string, r.No-1-len(rows))...), r.Cells)
			}
		}
		sheets = append(sheets, rows)
	}
	return sheets, nil
}
