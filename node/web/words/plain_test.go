package words_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// Caseworkers know no node and no ledger, and urgency has one name.
func TestCaseworkersReadNoJargon(t *testing.T) {
	jargon := regexp.MustCompile(`(?i).*(simpul\b|buku besar|kemendesakan|kegentingan).*`)
	for _, part := range []string{
		"care", "case", "casefile", "consent", "counter", "custody", "fail", "find", "forms", "handoff", "help", "intake",
		"letter", "office", "refer", "today", "ui", "waits",
	} {
		text, err := os.ReadFile("catalogue/" + part + ".id.json")
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range jargon.FindAll(text, -1) {
			t.Errorf("%s: %s", part, line)
		}
	}
}

func TestOneThingHasOneName(t *testing.T) {
	files, err := filepath.Glob("catalogue/*.id.json")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for other, name := range map[string]string{
			`Hunian`: "Asrama", `\b[Tt]andatangan`: "tanda tangan, in two words", `Lapangan`: "Tulis kunjungan", `"Alat lain`: "Alat bantu lain",
		} {
			for _, line := range regexp.MustCompile(`.*": .*`+other+`.*`).FindAll(text, -1) {
				t.Errorf("%s: %s: it is called %s", file, line, name)
			}
		}
	}
}
