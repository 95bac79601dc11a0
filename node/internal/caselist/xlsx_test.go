package caselist

import (
	"bytes"
	"fmt"
	"reflect"
	"runtime"
	"testing"

	"github.com/xuri/excelize/v2"

	"serasi/node/exchange"
	"serasi/node/report"
)

func TestAFullSheetGoesOnInAFurtherOne(t *testing.T) {
	book := xlsxBook{maxRows: 3}
	people, notes := book.table("Orang", []string{"Nama", "NIK", "Nilai"}), book.table("Keterangan", []string{"Isi"})
	for _, name := range []string{"=Lasmi", "<A> & \"B\"", "_x0041_"} {
		people.add(append(textCells(name, ""), report.NumberCell(1_500_000)))
	}
	notes.add(textCells("3372041234560001"))
	var content bytes.Buffer
	if err := book.writeTo(&content); err != nil {
		t.Fatal(err)
	}
	got, err := exchange.ReadSheets(content.Bytes())
	want := [][][]string{
		{{"Nama", "NIK", "Nilai"}, {"=Lasmi", "", "1500000"}, {"<A> & \"B\"", "", "1500000"}},
		{{"Isi"}, {"3372041234560001"}},
		{{"Nama", "NIK", "Nilai"}, {"_x0041_", "", "1500000"}},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the book has %q, %v", got, err)
	}
	file, err := excelize.OpenReader(&content)
	if err != nil {
		t.Fatal(err)
	}
	if names := file.GetSheetList(); !reflect.DeepEqual(names, []string{"Orang", "Keterangan", "Orang 3"}) {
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
	book := xlsxBook{maxRows: sheetRows}
	answers := book.table("Jawaban", []string{"Nomor", "Nama", "Tanggal", "Pertanyaan", "Jawaban"})
	before := heap()
	for i := range rows {
		answers.add(textCells(fmt.Sprint("SRK-2026-", i/30), fmt.Sprint("Warga ", i/30), "2026-11-22", fmt.Sprint("Pertanyaan ", i%30), "ya"))
	}
	if kept := heap() - before; kept > rows*mostPerRow || answers.sheet.rows != rows+1 {
		t.Errorf("%d rows keep %d bytes", answers.sheet.rows, kept)
	}
}
