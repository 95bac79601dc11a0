package report

// A Worksheet is a table as a spreadsheet holds it. Cells are text or numbers;
// text stays text, so that sixteen digits are not rounded and nothing is run as
// a formula.
type Worksheet struct {
	Title   string
	Columns []string
	Rows    [][]Cell

	// The rest is for a workbook only.
	Above          []string // lines above the headings
	Beside         string   // to the right of the headings, where it moves no cell that a program reads
	Header, Footer string   // of each printed page
	Labels         int      // how many columns are repeated if it is wider than a page; 0: two
	Hidden         []int    // columns that only programs need
}

// InventedFooter is the Footer of the sheets of a demo.
const InventedFooter = "DEMO: data rekaan / invented data"

// A Cell is one cell of a Worksheet.
type Cell struct {
	Text   string
	Number float64
	IsNum  bool
}

// TextCell returns a cell of text.
func TextCell(s string) Cell { return Cell{Text: s} }

// TextCells returns a row of text.
func TextCells(texts ...string) (cells []Cell) {
	for _, text := range texts {
		cells = append(cells, TextCell(text))
	}
	return cells
}

// NumberCell returns a cell of a number.
func NumberCell(v float64) Cell { return Cell{Number: v, IsNum: true} }
