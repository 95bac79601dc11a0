package xlsx

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"time"

	"serasi/node/office/report"
)

// sampleRows is how many rows decide the widths of the columns, which stand before all rows in the file.
const sampleRows = 200

type sheet struct {
	name       string
	layout     report.Worksheet
	daysAsText bool

	sample [][]report.Cell // the rows that wait for widths
	widths []int           // nil until the sample is written
	rows   int             // that are written, with those above the data
	cells  int             // that are written of the last row

	line     bytes.Buffer // XML that is not compressed yet
	packer   *flate.Writer
	packed   bytes.Buffer
	size     uint64 // of the XML
	checksum uint32
}

func newSheet(name string, layout report.Worksheet, daysAsText bool) *sheet {
	s := &sheet{name: name, layout: layout, daysAsText: daysAsText}
	s.packer, _ = flate.NewWriter(&s.packed, flate.DefaultCompression) // fails only for an unknown level
	return s
}

// headingRow is the number of the row with the names of the columns.
func (s *sheet) headingRow() int { return len(s.layout.Above) + 1 }

func (s *sheet) height() int { return max(s.rows, s.headingRow()+len(s.sample)) }

func (s *sheet) add(row []report.Cell) error {
	switch {
	case s.widths != nil:
		s.writeRow(row)
	case len(s.sample) < sampleRows:
		s.sample = append(s.sample, row)
		return nil
	default:
		s.writeTop()
		s.writeRow(row)
	}
	return s.pack()
}

// writeTop writes all up to the end of the sample.
func (s *sheet) writeTop() {
	s.widths = widthsOf(s.layout.Columns, s.sample)
	s.line.WriteString(s.opening())
	for _, text := range s.layout.Above {
		s.beginRow(nil)
		s.writeText(text, captionStyle)
		s.line.WriteString(`</row>`)
	}
	s.beginRow(report.TextCells(s.layout.Columns...))
	for _, heading := range s.layout.Columns {
		s.writeText(heading, headingStyle)
	}
	if s.layout.Beside != "" {
		s.cells++ // a gap, so that a spreadsheet does not take it for a heading
		s.writeText(s.layout.Beside, captionStyle)
	}
	s.line.WriteString(`</row>`)
	for _, row := range s.sample {
		s.writeRow(row)
	}
	s.sample = nil
}

// beginRow makes room for the cells that wrap, because not every spreadsheet does.
func (s *sheet) beginRow(cells []report.Cell) {
	const linePoints, mostLines = 15, 27 // a row has at most 409 points
	s.rows++
	s.cells = 0
	fmt.Fprintf(&s.line, `<row r="%d"`, s.rows)
	if lines := linesOf(cells, s.widths); lines > 1 {
		fmt.Fprintf(&s.line, ` ht="%d" customHeight="1"`, linePoints*min(lines, mostLines))
	}
	s.line.WriteByte('>')
}

// writeRow writes text as text, so that nothing runs as a formula and a NIK keeps its digits. A day becomes a date.
func (s *sheet) writeRow(row []report.Cell) {
	s.beginRow(row)
	for _, cell := range row {
		switch serial, isDay := daySerial(cell.Text); {
		case cell.IsNum:
			fmt.Fprintf(&s.line, `<c r="%s" s="%d"><v>%s</v></c>`, s.nextCell(), numberStyle, numberText(cell.Number))
		case isDay && !s.daysAsText:
			fmt.Fprintf(&s.line, `<c r="%s" s="%d"><v>%d</v></c>`, s.nextCell(), dayStyle, serial)
		default:
			s.writeText(cell.Text, textStyle)
		}
	}
	s.line.WriteString(`</row>`)
}

// nextCell returns the address of a further cell. The standard makes it optional, but ExcelJS and Gnumeric need it.
func (s *sheet) nextCell() string {
	s.cells++
	return columnName(s.cells) + strconv.Itoa(s.rows)
}

func numberText(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }

func (s *sheet) writeText(text string, style int) {
	if text == "" {
		fmt.Fprintf(&s.line, `<c r="%s" s="%d"/>`, s.nextCell(), style)
		return
	}
	fmt.Fprintf(&s.line, `<c r="%s" s="%d" t="inlineStr"><is><t xml:space="preserve">%s</t></is></c>`,
		s.nextCell(), style, escaped(fitCell(text)))
}

// fitCell cuts a text to what Excel opens, and keeps it from reading _x0041_ as the letter A.
func fitCell(text string) string {
	const longest = 32767
	return strings.ReplaceAll(firstLetters(text, longest), "_x", "_x005F_x")
}

func firstLetters(text string, n int) string {
	if len(text) <= n {
		return text
	}
	letters := []rune(text)
	return string(letters[:min(len(letters), n)])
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

func (s *sheet) pack() error {
	s.size += uint64(len(s.line.Bytes()))
	s.checksum = crc32.Update(s.checksum, crc32.IEEETable, s.line.Bytes())
	_, err := s.line.WriteTo(s.packer)
	return err
}

func (s *sheet) finish() error {
	if s.widths == nil {
		s.writeTop()
	}
	s.line.WriteString(s.closing())
	if err := s.pack(); err != nil {
		return err
	}
	return s.packer.Close()
}

func (s *sheet) writeTo(archive *zip.Writer, path string) error {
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
