// Package xlsx writes the workbooks that staff download, laid out to be read and printed.
//
// An export can have millions of rows, and must not lie on the disk unencrypted. Spreadsheet libraries keep all
// their XML in memory or in temporary files, so this package writes the format itself and compresses rows as they come.
package xlsx

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"

	"serasi/node/office/report"
)

// Media is the media type of a workbook.
const Media = mediaType + "sheet"

// excelRows is how many rows Excel opens in one sheet.
const excelRows = 1 << 20

// A Book is a workbook whose tables grow side by side. Its zero value is ready for use.
type Book struct {
	// DaysAsText is for a file that people fill in: a spreadsheet would swap day and month in what is typed over a date.
	DaysAsText bool
	MaxRows    int // of a sheet, with its heading; 0: what Excel opens

	sheets []*sheet
	err    error // the first one; Write returns it
}

// A Table goes on in a further sheet, at the end of its book, when one is full.
type Table struct {
	book   *Book
	layout report.Worksheet
	sheet  *sheet
}

// Table adds a table with the rows that it already has. Its title must be valid as the name of a sheet.
func (b *Book) Table(w report.Worksheet) *Table {
	t := &Table{book: b, layout: w}
	t.layout.Rows = nil
	t.beginSheet(w.Title)
	for _, row := range w.Rows {
		t.Add(row)
	}
	return t
}

func (t *Table) beginSheet(name string) {
	t.sheet = newSheet(name, t.layout, t.book.DaysAsText)
	t.book.sheets = append(t.book.sheets, t.sheet)
}

// Add adds a row.
func (t *Table) Add(row []report.Cell) {
	b := t.book
	if t.sheet.height() >= cmp.Or(b.MaxRows, excelRows) {
		t.beginSheet(t.layout.Title + " " + strconv.Itoa(len(b.sheets)+1)) // names must differ
	}
	if b.err == nil {
		b.err = t.sheet.add(row)
	}
}

// Write ends the book.
func (b *Book) Write(w io.Writer) error {
	if b.err != nil {
		return b.err
	}
	for _, s := range b.sheets {
		if err := s.finish(); err != nil {
			return err
		}
	}
	archive := zip.NewWriter(w)
	for _, named := range b.index() {
		part, err := archive.Create(named[0])
		if err != nil {
			return err
		}
		if _, err := io.WriteString(part, xml.Header+named[1]); err != nil {
			return err
		}
	}
	for i, s := range b.sheets {
		if err := s.writeTo(archive, "xl/"+sheetPath(i)); err != nil {
			return err
		}
	}
	return archive.Close()
}

const (
	ooxml     = "http://schemas.openxmlformats.org/"
	mainXMLNS = ` xmlns="` + ooxml + `spreadsheetml/2006/main"`
	mediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml."
)

// The cell formats, by their position in stylesXML.
const (
	textStyle = 1 + iota
	headingStyle
	dayStyle
	numberStyle
	captionStyle
)

const (
	applied = ` fillId="0" xfId="0" applyNumberFormat="1" applyFont="1" applyBorder="1" applyAlignment="1">`
	atTop   = applied + `<alignment vertical="top"/></xf>`
	wrapped = applied + `<alignment vertical="top" wrapText="1"/></xf>`

	stylesXML = `<styleSheet` + mainXMLNS + `><numFmts count="1"><numFmt numFmtId="164" formatCode="yyyy-mm-dd"/></numFmts>` +
		`<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>` +
		`<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>` +
		`<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>` +
		`<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs><cellXfs count="6">` +
		`<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>` +
		`<xf numFmtId="49" fontId="0" borderId="0"` + wrapped +
		`<xf numFmtId="49" fontId="1" borderId="0"` + wrapped +
		`<xf numFmtId="164" fontId="0" borderId="0"` + atTop +
		`<xf numFmtId="0" fontId="0" borderId="0"` + atTop +
		`<xf numFmtId="49" fontId="1" borderId="0"` + atTop + `</cellXfs>` +
		`<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`
)

// index returns the parts that tell a reader where the sheets are.
func (b *Book) index() [][2]string {
	const (
		relationships = `<Relationships xmlns="` + ooxml + `package/2006/relationships">%s</Relationships>`
		relationship  = `<Relationship Id="rId%d" Type="` + ooxml + `officeDocument/2006/relationships/%s" Target="%s"/>`
		override      = `<Override PartName="/xl/%s" ContentType="` + mediaType + `%s+xml"/>`
	)
	var types, links, names, ranges strings.Builder
	fmt.Fprintf(&types, override+override, "workbook.xml", "sheet.main", "styles.xml", "styles")
	fmt.Fprintf(&links, relationship, len(b.sheets)+1, "styles", "styles.xml")
	for i, s := range b.sheets {
		fmt.Fprintf(&types, override, sheetPath(i), "worksheet")
		fmt.Fprintf(&links, relationship, i+1, "worksheet", sheetPath(i))
		fmt.Fprintf(&names, `<sheet name="%s" sheetId="%d" r:id="rId%[2]d"/>`, escaped(s.name), i+1)
		ranges.WriteString(s.printRanges(i))
	}
	return [][2]string{
		{"[Content_Types].xml", `<Types xmlns="` + ooxml + `package/2006/content-types">` +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
			`<Default Extension="xml" ContentType="application/xml"/>` + types.String() + `</Types>`},
		{"_rels/.rels", fmt.Sprintf(relationships, fmt.Sprintf(relationship, 1, "officeDocument", "xl/workbook.xml"))},
		{"xl/workbook.xml", `<workbook` + mainXMLNS + ` xmlns:r="` + ooxml + `officeDocument/2006/relationships">` +
			`<bookViews><workbookView/></bookViews><sheets>` + names.String() + `</sheets>` +
			`<definedNames>` + ranges.String() + `</definedNames></workbook>`},
		{"xl/_rels/workbook.xml.rels", fmt.Sprintf(relationships, links.String())},
		{"xl/styles.xml", stylesXML},
	}
}

func sheetPath(i int) string { return fmt.Sprintf("worksheets/sheet%d.xml", i+1) }

func escaped(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a Builder never fails
	return b.String()
}
