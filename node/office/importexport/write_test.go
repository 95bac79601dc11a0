package importexport_test

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
)

var sample = []report.Worksheet{{
	Title: "Daftar", Columns: []string{"NIK", "Nama", "Nilai"},
	Rows: [][]report.Cell{
		{report.TextCell("3372045708900001"), report.TextCell("=HYPERLINK(\"http://x\")"), report.NumberCell(83.5)},
		{report.TextCell("007"), report.TextCell("Bu \"Sri\"; ibu"), report.NumberCell(-2)},
		{report.TextCell("@SUM(A1)"), report.TextCell("\tX"), report.NumberCell(1136)},
	},
}}

func TestCSVIsSafe(t *testing.T) {
	var b bytes.Buffer
	if err := importexport.WriteSheets(&b, "csv", sample); err != nil {
		t.Fatal(err)
	}
	want := "\ufeffNIK;Nama;Nilai\r\n'3372045708900001;\"'=HYPERLINK(\"\"http://x\"\")\";83,5\r\n'007;\"Bu \"\"Sri\"\"; ibu\";-2\r\n'@SUM(A1);'\tX;1136\r\n"
	if got := b.String(); got != want {
		t.Errorf("got\n%q, want\n%q", got, want)
	}
}

// A cell is taken apart where the reader of the file has another separator.
func TestCellsStayTextWithEverySeparator(t *testing.T) {
	for text, want := range map[string]string{
		"Budi,=1+1": "Budi,'=1+1", "a;+1;@x": "a;'+1;'@x", "a\t-1": "a\t'-1", "a\n=1": "a\n'=1", `a, "=1`: `a,' "=1`, " =1": "' =1",
		"Jl. Melati 3, RT 4": "Jl. Melati 3, RT 4", "Surakarta, -": "Surakarta, -", "1+1=2": "1+1=2", "ibu@contoh.id": "ibu@contoh.id",
	} {
		if got := domain.SpreadsheetSafe(text); got != want {
			t.Errorf("%q is written as %q, want %q", text, got, want)
		}
	}
}

func TestXLSXKeepsText(t *testing.T) {
	var b bytes.Buffer
	if err := importexport.WriteSheets(&b, "xlsx", append(sample, report.Worksheet{Title: "Daftar [2]", Columns: []string{"A"}})); err != nil {
		t.Fatal(err)
	}
	f, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if got := f.GetSheetList(); len(got) != 2 {
		t.Errorf("sheets: %q", got)
	}
	for cell, want := range map[string]string{"A2": "3372045708900001", "B2": "=HYPERLINK(\"http://x\")", "C2": "83.5", "A3": "007"} {
		got, err := f.GetCellValue("Daftar", cell)
		if err != nil || got != want {
			t.Errorf("%s is %q, want %q (%v)", cell, got, want, err)
		}
		if formula, err := f.GetCellFormula("Daftar", cell); err != nil || formula != "" {
			t.Errorf("%s is a formula: %q, %v", cell, formula, err)
		}
	}
	kind, err := f.GetCellType("Daftar", "A2")
	if err != nil || kind == excelize.CellTypeNumber || kind == excelize.CellTypeUnset {
		t.Errorf("the NIK is stored as %v (%v)", kind, err)
	}
}

func TestNoSheetLiesOnTheDisk(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	big := report.Worksheet{Title: "Daftar", Columns: []string{"Nama"}}
	for range 5000 { // 20 MB
		big.Rows = append(big.Rows, []report.Cell{report.TextCell(strings.Repeat("Siti ", 800))})
	}
	seen := 0
	look := writerFunc(func(b []byte) (int, error) {
		left, err := os.ReadDir(dir)
		seen += len(left)
		return len(b), err
	})
	if err := importexport.WriteSheets(look, "xlsx", []report.Worksheet{big}); err != nil || seen > 0 {
		t.Errorf("%d files seen, %v", seen, err)
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }

func TestSpreadRefusesOtherFormats(t *testing.T) {
	if err := importexport.WriteSheets(&bytes.Buffer{}, "exe", nil); err == nil || !strings.Contains(err.Error(), "exe") {
		t.Errorf("got %v", err)
	}
}
