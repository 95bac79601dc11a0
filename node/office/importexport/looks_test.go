package importexport_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"serasi/node/office/importexport"
	spreadsheet "serasi/node/office/importexport/sheet"
	"serasi/node/office/report"
)

func styledWorkbook(t *testing.T) string {
	f, day := excelize.NewFile(), func(y, m, d int) time.Time { return time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC) }
	defer f.Close()
	for i, row := range [][]any{
		{"Nama", "Tgl Lahir", "Tanggal Lahir (sesuai KTP)", "Tgl Masuk"},
		{"Karto", day(1950, 12, 31), day(1950, 1, 1)},
		{"Darmo", day(1950, 12, 31), day(1985, 8, 1)},
		{"Coret"},
		{"Suro", nil, 1948, 2018},
	} {
		f.SetSheetRow("Sheet1", spreadsheet.CellName(0, i+1), &row)
	}
	for cell, style := range map[string]*excelize.Style{
		"C2": {CustomNumFmt: new("YYYY")}, "C3": {CustomNumFmt: new(`MMM\ YYYY`)}, "A4": {Font: &excelize.Font{Strike: true}}, "C5": {NumFmt: 14}, "D5": {NumFmt: 14},
	} {
		id, _ := f.NewStyle(style)
		f.SetCellStyle("Sheet1", cell, cell, id)
	}
	f.SetColVisible("Sheet1", "B", false)
	var b strings.Builder
	if err := f.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestEachFormatIsReadAsItIsShown(t *testing.T) {
	text := func(s string) string { return "<table-cell><p>" + s + "</p></table-cell>" }
	day := func(value, shown string) string {
		return `<table-cell date-value="` + value + `"><p>` + shown + "</p></table-cell>"
	}
	old := day("1950-12-31", "31/12/1950")
	rows := []string{
		text("Nama") + text("Tgl Lahir") + text("Tanggal Lahir (sesuai KTP)") + text("Tgl Masuk"),
		text("Karto") + old + day("1950-01-01", "1950"),
		text("Darmo") + old + day("1985-08-01", "Agt 1985"),
		`<table-cell style-name="s"><p>Coret</p></table-cell>`,
		text("Suro") + text("") + day("1905-05-01", "01/05/1905") + day("1905-07-10", "10/07/1905"),
	}
	for format, file := range map[string]string{
		"xlsx": styledWorkbook(t),
		"ods": zipOf("content.xml", `<document-content><style name="s"><text-properties text-line-through-style="solid"/></style>`+
			`<table><table-column/><table-column visibility="collapse"/><table-row>`+strings.Join(rows, "</table-row><table-row>")+"</table-row></table></document-content>"),
		"html": "<table><tr><td>Nama<td>Tgl Lahir<td>Tgl Masuk<tr><td><comment>cek ulang</comment>Karto<td>1950<tr><td>Darmo<td>Agt 1985" +
			"<tr><td><s>Coret</s><tr><td>Suro<td>01/05/1905<td>10/07/1905</table>",
	} {
		u, people, err := importexport.TryTable(importexport.OfPeople, "x", []byte(file), readDay)
		if got := summary(u, people, "name born opened"); err != nil || got != "Karto 1950 -; Darmo 1985-08 -; Coret - - !; Suro 1948 - !" {
			t.Errorf("%s: %s, %v", format, got, err)
		}
		if format != "html" && len(u.HiddenColumns) != 1 || len(people[2].Struck) != 1 {
			t.Errorf("%s: hidden %v, struck %v", format, u.HiddenColumns, people[2].Struck)
		}
	}
}

func TestAWorkbookGivesDaysAsDays(t *testing.T) {
	var b bytes.Buffer
	row := []report.Cell{report.TextCell("Siti"), report.TextCell("2026-03-02"), report.TextCell("1985-08")}
	if err := importexport.WriteSheets(&b, "xlsx", []report.Worksheet{{Columns: []string{"Nama", "Dibuka", "Lahir"}, Rows: [][]report.Cell{row}}}); err != nil {
		t.Fatal(err)
	}
	_, rows, err := importexport.Decode(b.Bytes())
	if err != nil || rows[0].Kinds != "tdt" || rows[0].Cells[1] != "2026-03-02" {
		t.Errorf("%+v, %v", rows, err)
	}
}
