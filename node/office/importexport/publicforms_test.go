package importexport_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"serasi/node/office/importexport"
)

// The phrases are choices and headings of public forms; their codes are model-labelled. ! is a mark.
func TestWordsOfPublicForms(t *testing.T) {
	list, err := os.ReadFile("testdata/publicwords.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		parts := strings.Split(strings.TrimSpace(line), ";")
		for phrase := range strings.SplitSeq(parts[2], "|") {
			got := string(importexport.GuessTargets([]string{phrase})[0])
			if parts[0] != "heading" {
				rows, err := importexport.TryPeople([]byte(asXLSX("Nama|"+parts[0]+"\nSiti|"+phrase)), time.Now())
				if err != nil {
					t.Fatal(err)
				}
				got = valueOf(rows[0], importexport.Target(parts[0])) + strings.Repeat("!", len(rows[0].Doubts))
			}
			if got != parts[1] {
				t.Errorf("%s %q is %q, want %q", parts[0], phrase, got, parts[1])
			}
		}
	}
}

// The ministry's assessment form names HIV under a heading that begins like that of a disability.
func TestXLSMWithCategoriesInSeveralColumns(t *testing.T) {
	w, f := newWorld(t), excelize.NewFile()
	w.run()
	w.must(f.SetSheetRow("Sheet1", "A1", &[]any{"Nama", "Lahir", "Kategori PPKS", "Ragam Anak"}))
	w.must(f.SetSheetRow("Sheet1", "A2", &[]any{"Siti", time.Date(2015, 8, 22, 0, 0, 0, 0, time.UTC), "Disabilitas", "Anak dengan HIV/AIDS"}))
	w.must(f.AddVBAProject([]byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")))
	f.Path = "register.xlsm" // sets the content type
	var saved strings.Builder
	w.must(f.Write(&saved))
	w.must(f.Close())
	_, id := w.imported(saved.String())
	if b := w.file(id); strings.Join(b.Case.PPKS, " ") != "09 16" || len(b.Case.Confidentiality) != 1 ||
		b.Person.Value("born") != "2015-08-22" {
		t.Errorf("%+v", b)
	}
}
