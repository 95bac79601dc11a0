package xlsx_test

import (
	"bytes"
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"serasi/node/office/importexport"
	"serasi/node/office/report"
	"serasi/node/office/report/xlsx"
)

func TestAFullSheetGoesOnInAFurtherOne(t *testing.T) {
	book := xlsx.Book{MaxRows: 3}
	people := book.Table(report.Worksheet{Title: "Orang", Columns: []string{"Nama", "NIK", "Nilai"}})
	notes := book.Table(report.Worksheet{Title: "Keterangan", Columns: []string{"Isi"}})
	for _, name := range []string{"=Lasmi", "<A> & \"B\"", "_x0041_"} {
		people.Add(append(report.TextCells(name, ""), report.NumberCell(1_500_000)))
	}
	notes.Add(report.TextCells("3372041234560001"))
	var content bytes.Buffer
	if err := book.Write(&content); err != nil {
		t.Fatal(err)
	}
	got, err := importexport.ReadSheets(content.Bytes())
	want := [][][]string{
		{{"Nama", "NIK", "Nilai"}, {"=Lasmi", "", "1500000"}, {"<A> & \"B\"", "", "1500000"}},
		{{"Isi"}, {"3372041234560001"}},
		{{"Nama", "NIK", "Nilai"}, {"_x0041_", "", "1500000"}},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the book has %q, %v", got, err)
	}
	if names := open(t, &content).GetSheetList(); !reflect.DeepEqual(names, []string{"Orang", "Keterangan", "Orang 3"}) {
		t.Errorf("the sheets are called %q", names)
	}
}

func TestARowOfAnExportKeepsLittleMemory(t *testing.T) {
	const rows, mostPerRow = 50_000, 40
	heap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	var book xlsx.Book
	answers := book.Table(report.Worksheet{Title: "Jawaban", Columns: []string{"Nomor", "Nama", "Tanggal", "Pertanyaan", "Jawaban"}})
	before := heap()
	for i := range rows {
		number, name := fmt.Sprint("SRK-2026-", i/30), fmt.Sprint("Warga ", i/30)
		answers.Add(report.TextCells(number, name, "2026-11-22", fmt.Sprint("Pertanyaan ", i%30), "ya"))
	}
	kept := heap() - before
	var content bytes.Buffer
	if err := book.Write(&content); err != nil {
		t.Fatal(err)
	}
	if written := len(rowsOf(t, open(t, &content), "Jawaban")); kept > rows*mostPerRow || written != rows+1 {
		t.Errorf("%d rows keep %d bytes", written, kept)
	}
}

func open(t *testing.T, content *bytes.Buffer) *excelize.File {
	t.Helper()
	file, err := excelize.OpenReader(content)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func rowsOf(t *testing.T, file *excelize.File, sheet string) [][]string {
	t.Helper()
	rows, err := file.GetRows(sheet)
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

func written(t *testing.T, w report.Worksheet) *excelize.File {
	t.Helper()
	var book xlsx.Book
	var content bytes.Buffer
	book.Table(w)
	if err := book.Write(&content); err != nil {
		t.Fatal(err)
	}
	return open(t, &content)
}

func TestAColumnIsAsWideAsItsTextsAndATablePrintsOnePageWide(t *testing.T) {
	const label = "Penerima manfaat pada akhir bulan"
	file := written(t, report.Worksheet{
		Title: "A & B", Columns: []string{"Kode", "Indikator", "Nilai"}, Hidden: []int{0}, Header: "Sentra R&D", Beside: "Sentra R&D",
		Rows: [][]report.Cell{{report.TextCell("close"), report.TextCell(label), report.NumberCell(599)}},
	})
	want := [][]string{{"Kode", "Indikator", "Nilai", "", "Sentra R&D"}, {"close", label, "599"}}
	if got := rowsOf(t, file, "A & B"); !reflect.DeepEqual(got, want) {
		t.Errorf("the rows are %q", got)
	}
	if width, err := file.GetColWidth("A & B", "B"); err != nil || int(width) < len(label) {
		t.Errorf("the labels get a width of %v: %v", width, err)
	}
	if visible, err := file.GetColVisible("A & B", "A"); err != nil || visible {
		t.Errorf("the codes are shown: %v", err)
	}
	if page, err := file.GetPageLayout("A & B"); err != nil || *page.FitToWidth != 1 {
		t.Errorf("the page is set up as %+v: %v", page, err)
	}
	if margins, err := file.GetHeaderFooter("A & B"); err != nil || margins.OddHeader != "&LSentra R&&D&R&A" {
		t.Errorf("the margins have %+v: %v", margins, err)
	}
}

func TestAWideTableRepeatsItsLabelsOnEachPage(t *testing.T) {
	wide := report.Worksheet{Title: "Balai", Above: []string{"Desember 2026"}}
	for i := range 30 {
		wide.Columns = append(wide.Columns, fmt.Sprint("Kolom ", i))
	}
	names := written(t, wide).GetDefinedName()
	if len(names) != 1 || names[0].RefersTo != "'Balai'!$A:$B,'Balai'!$2:$2" {
		t.Errorf("the pages repeat %+v", names)
	}
}

func TestEveryCellHasItsAddress(t *testing.T) {
	row := append(make([]report.Cell, 26), report.NumberCell(7), report.TextCell("2026-03-02"))
	file := written(t, report.Worksheet{
		Title: "A", Above: []string{"Judul"}, Columns: []string{"Kode"}, Beside: "x", Rows: [][]report.Cell{row},
	})
	part, _ := file.Pkg.Load("xl/worksheets/sheet1.xml")
	xml := fmt.Sprintf("%s", part)
	for _, address := range []string{"A1", "A2", "C2", "Z3", "AA3", "AB3"} {
		if !strings.Contains(xml, `<c r="`+address+`"`) || strings.Count(xml, "<c ") != strings.Count(xml, "<c r=") {
			t.Fatalf("want %s, and no cell without an address: %s", address, xml)
		}
	}
}
