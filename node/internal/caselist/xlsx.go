package caselist

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"encoding/xml"
	"fmt"
	"hash/crc32"
	"io"
	"strconv"
	"strings"
	"time"

	"serasi/node/report"
)

// An export can have millions of rows, and must not lie on the disk unencrypted. The spreadsheet library would
// keep all their XML in memory, so this file writes the format itself and compresses each row at once.

// sheetRows is how many rows Excel opens in one sheet, with the heading.
const sheetRows = 1 << 20

// The cell formats, by their position in stylesXML.
const (
	textStyle = 1 + iota
	headingStyle
	dayStyle
)

const (
	ooxml     = "http://schemas.openxmlformats.org/"
	mainXMLNS = ` xmlns="` + ooxml + `spreadsheetml/2006/main"`
	mediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml."

	stylesXML = `<styleSheet` + mainXMLNS + `><numFmts count="1"><numFmt numFmtId="164" formatCode="yyyy-mm-dd"/></numFmts>` +
		`<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>` +
		`<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>` +
		`<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>` +
		`<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs><cellXfs count="4">` +
		`<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>` +
		`<xf numFmtId="49" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>` +
		`<xf numFmtId="49" fontId="1" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1"/>` +
		`<xf numFmtId="164" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/></cellXfs>` +
		`<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`
)

// An xlsxBook is a workbook whose tables grow side by side.
type xlsxBook struct {
	maxRows int
	sheets  []*xlsxSheet
	err     error // the first one; writeTo returns it
}

// An xlsxTable goes on in a further sheet, at the end of its book, when one is full.
type xlsxTable struct {
	book    *xlsxBook
	title   string
	columns []string // may grow until the first row is added
	sheet   *xlsxSheet
}

type xlsxSheet struct {
	table    *xlsxTable
	name     string
	rows     int
	packed   bytes.Buffer
	packer   *flate.Writer
	size     uint64 // of the XML
	checksum uint32
	line     bytes.Buffer
}

// table adds a table. Its title must be valid as the name of a sheet.
func (b *xlsxBook) table(title string, columns []string) *xlsxTable {
	t := &xlsxTable{book: b, title: title, columns: columns}
	t.beginSheet()
	return t
}

func (b *xlsxBook) fail(err error) {
	if b.err == nil {
		b.err = err
	}
}

func (t *xlsxTable) beginSheet() {
	s := &xlsxSheet{table: t, name: t.title}
	if t.sheet != nil { // names must differ, so a further sheet has its position in the book
		s.name += " " + strconv.Itoa(len(t.book.sheets)+1)
	}
	s.packer, _ = flate.NewWriter(&s.packed, flate.DefaultCompression) // fails only for an unknown level
	t.sheet, t.book.sheets = s, append(t.book.sheets, s)
}

// addHeading does nothing the second time.
func (s *xlsxSheet) addHeading() error {
	if s.rows > 0 {
		return nil
	}
	fmt.Fprintf(&s.line, `%s<worksheet%s><cols><col min="1" max="%d" width="22" customWidth="1"/></cols><sheetData>`,
		xml.Header, mainXMLNS, len(s.table.columns))
	return s.addRow(textCells(s.table.columns...), headingStyle)
}

func (t *xlsxTable) add(row []report.Cell) {
	if t.sheet.rows == t.book.maxRows {
		t.beginSheet()
	}
	t.book.fail(t.sheet.addHeading())
	t.book.fail(t.sheet.addRow(row, textStyle))
}

// addRow writes text as text, so that nothing runs as a formula and a NIK keeps its digits. A day becomes a date.
func (s *xlsxSheet) addRow(row []report.Cell, style int) error {
	s.rows++
	fmt.Fprintf(&s.line, `<row r="%d">`, s.rows)
	for _, cell := range row {
		switch serial, isDay := daySerial(cell.Text); {
		case cell.IsNum:
			fmt.Fprintf(&s.line, `<c><v>%s</v></c>`, strconv.FormatFloat(cell.Number, 'f', -1, 64))
		case isDay:
			fmt.Fprintf(&s.line, `<c s="%d"><v>%d</v></c>`, dayStyle, serial)
		case cell.Text == "":
			fmt.Fprintf(&s.line, `<c s="%d"/>`, style)
		default:
			fmt.Fprintf(&s.line, `<c s="%d" t="inlineStr"><is><t xml:space="preserve">`, style)
			if err := xml.EscapeText(&s.line, []byte(fitCell(cell.Text))); err != nil {
				return err
			}
			s.line.WriteString(`</t></is></c>`)
		}
	}
	s.line.WriteString(`</row>`)
	return s.pack()
}

// fitCell cuts a text to what Excel opens, and keeps it from reading _x0041_ as the letter A.
func fitCell(text string) string {
	const longest = 32767
	if len(text) > longest {
		letters := []rune(text)
		text = string(letters[:min(len(letters), longest)])
	}
	return strings.ReplaceAll(text, "_x", "_x005F_x")
}

// daySerial is the number under which a spreadsheet keeps a day. Those before 1907 would pass for years.
func daySerial(text string) (serial int64, isDay bool) {
	const unixEpoch, secondsOfDay = 25569, 24 * 60 * 60
	if len(text) != len(time.DateOnly) {
		return 0, false
	}
	day, err := time.Parse(time.DateOnly, text)
	return unixEpoch + day.Unix()/secondsOfDay, err == nil && day.Year() > 1906
}

func (s *xlsxSheet) pack() error {
	s.size += uint64(len(s.line.Bytes()))
	s.checksum = crc32.Update(s.checksum, crc32.IEEETable, s.line.Bytes())
	_, err := s.line.WriteTo(s.packer)
	return err
}

func (s *xlsxSheet) writeTo(archive *zip.Writer, path string) error {
	if err := s.addHeading(); err != nil {
		return err
	}
	s.line.WriteString(`</sheetData></worksheet>`)
	if err := s.pack(); err != nil {
		return err
	}
	if err := s.packer.Close(); err != nil {
		return err
	}
	const zip20 = 20
	part, err := archive.CreateRaw(&zip.FileHeader{
		Name: path, Method: zip.Deflate, CreatorVersion: zip20, ReaderVersion: zip20,
		CRC32: s.checksum, CompressedSize64: uint64(len(s.packed.Bytes())), UncompressedSize64: s.size,
	})
	if err != nil {
		return err
	}
	_, err = s.packed.WriteTo(part)
	return err
}

// index returns the parts that tell a reader where the sheets are.
func (b *xlsxBook) index() [][2]string {
	const (
		relationships = `<Relationships xmlns="` + ooxml + `package/2006/relationships">%s</Relationships>`
		relationship  = `<Relationship Id="rId%d" Type="` + ooxml + `officeDocument/2006/relationships/%s" Target="%s"/>`
		override      = `<Override PartName="/xl/%s" ContentType="` + mediaType + `%s+xml"/>`
	)
	var types, links, names strings.Builder
	fmt.Fprintf(&types, override+override, "workbook.xml", "sheet.main", "styles.xml", "styles")
	fmt.Fprintf(&links, relationship, len(b.sheets)+1, "styles", "styles.xml")
	for i, s := range b.sheets {
		fmt.Fprintf(&types, override, sheetPath(i), "worksheet")
		fmt.Fprintf(&links, relationship, i+1, "worksheet", sheetPath(i))
		fmt.Fprintf(&names, `<sheet name="%s" sheetId="%d" r:id="rId%[2]d"/>`, s.name, i+1)
	}
	return [][2]string{
		{"[Content_Types].xml", `<Types xmlns="` + ooxml + `package/2006/content-types">` +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
			`<Default Extension="xml" ContentType="application/xml"/>` + types.String() + `</Types>`},
		{"_rels/.rels", fmt.Sprintf(relationships, fmt.Sprintf(relationship, 1, "officeDocument", "xl/workbook.xml"))},
		{"xl/workbook.xml", `<workbook` + mainXMLNS + ` xmlns:r="` + ooxml + `officeDocument/2006/relationships">` +
			`<sheets>` + names.String() + `</sheets></workbook>`},
		{"xl/_rels/workbook.xml.rels", fmt.Sprintf(relationships, links.String())},
		{"xl/styles.xml", stylesXML},
	}
}

func sheetPath(i int) string { return fmt.Sprintf("worksheets/sheet%d.xml", i+1) }

// writeTo ends the book.
func (b *xlsxBook) writeTo(w io.Writer) error {
	if b.err != nil {
		return b.err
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
