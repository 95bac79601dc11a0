package importexport_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"serasi/node/office/importexport"
)

const twoPeople = "Nama|L/P\nParto|L\nSukinem|P"

func twoPeopleInExcel(t *testing.T, add func(*excelize.File) error) string {
	t.Helper()
	f := excelize.NewFile()
	var saved strings.Builder
	err := errors.Join(
		f.SetSheetCol("Sheet1", "A1", &[]string{"Nama", "Parto", "Sukinem"}),
		f.SetSheetCol("Sheet1", "B1", &[]string{"L/P", "L", "P"}),
		add(f), f.Write(&saved), f.Close())
	if err != nil {
		t.Fatal(err)
	}
	return saved.String()
}

func twoPeopleInODS(shapes, besideParto, styles string) string {
	rows := markup(twoPeople, "table-row", func(_, _ int, text string) string { return "<table-cell><p>" + text + "</p></table-cell>" })
	rows = strings.Replace(rows, "<p>Parto", besideParto+"<p>Parto", 1)
	return zipOf("content.xml", "<document-content><table>"+shapes+rows+"</table></document-content>", "styles.xml", styles)
}

func TestTextOutsideTheTableCounts(t *testing.T) {
	const both, first, neither = "HIV !; HIV ! ?secret-title", "HIV !; - ?secret-C", "-; -"
	page := asHTML(twoPeople)
	printed := func(o excelize.HeaderFooterOptions) string {
		return twoPeopleInExcel(t, func(f *excelize.File) error { return f.SetHeaderFooter("Sheet1", &o) })
	}
	comment := func(cell, text string) string {
		return twoPeopleInExcel(t, func(f *excelize.File) error { return f.AddComment("Sheet1", excelize.Comment{Cell: cell, Text: text}) })
	}
	box := twoPeopleInExcel(t, func(f *excelize.File) error {
		return f.AddShape("Sheet1", &excelize.Shape{Cell: "D1", Type: "rect", Paragraph: []excelize.RichTextRun{{Text: "Daftar ODHA"}}})
	})
	for name, tt := range map[string]struct{ file, want string }{
		"web heading":          {"<h3>DATA</h3><h3>HIV/AIDS</h3>" + page, both},
		"web title":            {"<title>ODHA</title>" + page, both},
		"web caption":          {strings.Replace(page, "<table>", "<table><caption><b>O</b>DHA</caption>", 1), both},
		"web footer":           {page + "<p>Sumber: klinik VCT", both},
		"web letterhead":       {"<table><tr><td><h1>DESA</h1><h1>ODHA</h1></table>" + page, both},
		"web frame":            {"<table><tr><td>Daftar ODHA<tr><td>" + page + "</table>", both},
		"web long text":        {"<p>" + strings.Repeat("kata ", 4000) + "HIV" + page, both},
		"web list of the dead": {"<h3>PM yang meninggal</h3>" + page, "- !; - !"},
		"web ordinary text":    {"<script>hiv</script><h3>DATA PENDUDUK</h3>" + page + "<a>Keluar</a>", neither},
		"page header":          {printed(excelize.HeaderFooterOptions{OddHeader: "&CODHA"}), both},
		"page footer":          {printed(excelize.HeaderFooterOptions{OddFooter: `&L&"Arial,Bold"&KFF00AAHIV`}), both},
		"text box":             {box, both},
		"comment on a person":  {comment("A2", "minum ARV"), first},
		"comment on a heading": {comment("A1", "semua ODHA"), both},
		"ordinary comment":     {comment("A2", "cek ulang"), neither},
		"cover sheet":          {workbook(false, "Sampul\nLAPORAN ODHA", "Data\n"+twoPeople), both},
		"sheet of codes":       {workbook(false, "Kode\n8|Lansia\n16|ODHA", "Data\n"+twoPeople), neither},
		"ODS text box":         {twoPeopleInODS("<shapes><frame><p>ODHA</p></frame></shapes>", "", ""), both},
		"ODS box on a cell":    {twoPeopleInODS("", "<frame><p>ODHA</p></frame>", ""), both},
		"ODS comment":          {twoPeopleInODS("", "<annotation><creator>AB</creator><p>ODHA</p></annotation>", ""), first},
		"ODS page header":      {twoPeopleInODS("", "", "<master-page><header><p>ODHA</p></header></master-page>"), both},
	} {
		u, rows, err := importexport.TryTable(importexport.OfPeople, "daftar", []byte(tt.file), readDay)
		if got := summary(u, rows, "secrecy"); err != nil || got != tt.want {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, tt.want)
		}
	}
}

func TestASurveyWithThreeHundredColumns(t *testing.T) {
	var headings strings.Builder
	for i := range 298 {
		fmt.Fprintf(&headings, "Isian %d|", i)
	}
	table := headings.String() + "Nama|NIK\n" + strings.Repeat("1|", 298) + "Ahmad|5206011208700123"
	for format, file := range map[string]string{"csv": asCSV(table, ';'), "xlsx": asXLSX(table), "ods": asODS(table), "html": asHTML(table)} {
		u, rows, err := importexport.TryTable(importexport.OfPeople, "survei", []byte(file), readDay)
		if got := summary(u, rows, "name nik"); err != nil || got != "Ahmad 5206011208700123" {
			t.Errorf("%s: %q, %v", format, got, err)
		}
	}
}
