package importexport

import (
	"archive/zip"
	"encoding/xml"
	"hash/crc32"
	"io"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
)

const (
	odsMedia    = "application/vnd.oasis.opendocument.spreadsheet"
	odsNames    = "urn:oasis:names:tc:opendocument:xmlns:"
	odsManifest = xml.Header + `<manifest:manifest xmlns:manifest="` + odsNames + `manifest:1.0" manifest:version="1.2">` +
		`<manifest:file-entry manifest:full-path="/" manifest:media-type="` + odsMedia + `"/>` +
		`<manifest:file-entry manifest:full-path="content.xml" manifest:media-type="text/xml"/></manifest:manifest>`
	// The style keeps a corrected NIK from becoming a number.
	odsBegin = xml.Header + `<office:document-content office:version="1.2" xmlns:office="` + odsNames + `office:1.0"` +
		` xmlns:table="` + odsNames + `table:1.0" xmlns:text="` + odsNames + `text:1.0"` +
		` xmlns:style="` + odsNames + `style:1.0" xmlns:number="` + odsNames + `datastyle:1.0"><office:automatic-styles>` +
		`<number:text-style style:name="N"><number:text-content/></number:text-style>` +
		`<style:style style:name="T" style:family="table-cell" style:data-style-name="N"/></office:automatic-styles>` +
		`<office:body><office:spreadsheet><table:table table:name="Data"><table:table-column/>`
	odsEnd = `</table:table></office:spreadsheet></office:body></office:document-content>`

	htmlBegin = `<!doctype html><meta charset="utf-8"><title>Data</title><style>td{mso-number-format:"\@"}</style><table>`
)

func escapeMarkup(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a Builder takes everything
	return b.String()
}

// markupRows writes the headings and the rows of a sheet of text.
func markupRows(s report.Worksheet, rowTag string, cell func(text string) string) string {
	var b strings.Builder
	for _, row := range append([][]report.Cell{textCells(s.Columns...)}, s.Rows...) {
		b.WriteString("<" + rowTag + ">")
		for _, c := range row {
			b.WriteString(cell(c.Text))
		}
		b.WriteString("</" + rowTag + ">")
	}
	return b.String()
}

// htmlTable is what websites call Excel.
func htmlTable(s report.Worksheet) string {
	cell := func(text string) string { return "<td>" + escapeMarkup(domain.SpreadsheetSafe(text)) + "</td>" }
	return htmlBegin + markupRows(s, "tr", cell) + "</table>"
}

func writeODS(w io.Writer, s report.Worksheet) error {
	rows := markupRows(s, "table:table-row", func(text string) string {
		return `<table:table-cell table:style-name="T" office:value-type="string"><text:p>` +
			strings.ReplaceAll(escapeMarkup(text), "&#xA;", "</text:p><text:p>") + `</text:p></table:table-cell>`
	})
	z := zip.NewWriter(w)
	// Office programs look for the type at a fixed place: first, unpacked, and with its size before it.
	first, err := z.CreateRaw(&zip.FileHeader{
		Name:               "mimetype",
		CRC32:              crc32.ChecksumIEEE([]byte(odsMedia)),
		CompressedSize64:   uint64(len(odsMedia)),
		UncompressedSize64: uint64(len(odsMedia)),
	})
	if err != nil {
		return err
	}
	_, err = io.WriteString(first, odsMedia)
	if err != nil {
		return err
	}
	add := func(name, content string) error {
		part, err := z.Create(name)
		if err == nil {
			_, err = io.WriteString(part, content)
		}
		return err
	}
	if err := add("META-INF/manifest.xml", odsManifest); err != nil {
		return err
	}
	if err := add("content.xml", odsBegin+rows+odsEnd); err != nil {
		return err
	}
	return z.Close()
}
