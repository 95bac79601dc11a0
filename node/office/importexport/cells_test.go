package importexport_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	spreadsheet "serasi/node/office/importexport/sheet"
)

var readDay = time.Date(2026, 11, 22, 9, 0, 0, 0, time.FixedZone("WIB", 7*3600))

func TestGuessTargets(t *testing.T) {
	headings := []string{"No", "NAMA LENGKAP", "Tgl. Lahir (dd-mm-yyyy)", "L/P", "No. KTP", "Keterangan", "Terapi Penghidupan", "Jenis PMKS", "Nama Ibu", "Tanggal Masuk balai", ""}
	want := []importexport.Target{"", "name", "born", "sex", "nik", "note", "legacy", "ppks", "mother", "opened", "note"}
	if got := importexport.GuessTargets(headings); !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	if got := importexport.GuessTargets([]string{"Nama", "Nama lengkap"}); got[0] != "name" || got[1] != "note" {
		t.Errorf("one target twice: %q", got)
	}
}

func TestParseDay(t *testing.T) {
	tests := map[string]struct {
		text, want string
		two        bool
	}{
		"as we write":       {"17-08-1990", "1990-08-17", false},
		"slashes":           {"7/8/1990", "1990-08-07", false},
		"dots":              {"17.08.1990", "1990-08-17", false},
		"two digits":        {"17-08-90", "1990-08-17", true},
		"two digits, young": {"17-08-15", "2015-08-17", true},
		"a name of a month": {"17 Agustus 1990", "1990-08-17", false},
		"an old name":       {"3 Nopember 1978", "1978-11-03", false},
		"as programs do":    {"1990-08-17", "1990-08-17", false},
		"with a time":       {"1990-08-17 00:00:00", "1990-08-17", false},
		"a serial":          {"33102", "1990-08-17", false},
		"a serial decimal":  {"33102.0", "1990-08-17", false},
		"a year":            {"1990", "1990", false},
		"a month":           {"08-1990", "1990-08", false},
		"month first":       {"08/17/1990", "", false},
		"no such day":       {"30-02-1990", "", false},
		"words":             {"tidak tahu", "", false},
		"a huge number":     {"99999999999999999999", "", false},
		"nothing":           {"", "", false},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got, two, ok := importexport.ParseDay(tt.text, readDay)
			if got != tt.want || ok != (tt.want != "") || ok && two != tt.two {
				t.Errorf("%q became %q, %v, %v", tt.text, got, two, ok)
			}
		})
	}
}

// read takes one cell for a target, beside a name.
func read(t importexport.Target, cell string, rounded bool) (caseload.Legacy, []importexport.CellFault, []importexport.CellFault) {
	u := importexport.Upload{Targets: []importexport.Target{"name", t}, Headings: []string{"Nama", "Kolom"}, Rounded: rounded}
	return importexport.ReadPerson(u, readDay, "Siti  Invensi", cell)
}

func TestReadCells(t *testing.T) {
	note := func(l caseload.Legacy) string { return l.Note }
	claim := func(kind domain.DetailKind) func(caseload.Legacy) string {
		return func(l caseload.Legacy) string { return domain.Person{Claims: l.Intake.Claims}.Value(kind) }
	}
	tests := map[string]struct {
		target  importexport.Target
		cell    string
		rounded bool
		get     func(caseload.Legacy) string
		want    string
		doubts  int
	}{
		"the name":                {"", "", false, claim(domain.DetailName), "Siti Invensi", 0},
		"a NIK":                   {"nik", "3372 0457 0890 0001", false, claim(domain.DetailNIK), "3372045708900001", 0},
		"a NIK with apostrophe":   {"nik", "'3372045708900001", false, claim(domain.DetailNIK), "3372045708900001", 0},
		"a destroyed NIK":         {"nik", "3,37204E+15", false, claim(domain.DetailNIK), "", 1},
		"a destroyed NIK is told": {"nik", "3.37204E+15", false, func(l caseload.Legacy) string { return l.Note }, "Kolom rusak oleh lembar kerja: 3.37204E+15", 1},
		"a rounded NIK":           {"nik", "3372045708900000", true, claim(domain.DetailNIK), "337204570890000", 1},
		"a short NIK":             {"nik", "33720457", false, claim(domain.DetailNIK), "33720457", 1},
		"no NIK":                  {"nik", "0", false, claim(domain.DetailNIK), "", 0},
		"a dash":                  {"nik", "-", false, claim(domain.DetailNIK), "", 0},
		"letters for a NIK":       {"nik", "belum punya", false, note, "Kolom: belum punya", 0},
		"zeros lost":              {"bpjs", "1234567890", false, claim(domain.DetailBPJS), "0001234567890", 1},
		"a phone":                 {"phone", "81234567", false, claim(domain.DetailPhone), "081234567", 0},
		"a region":                {"region", "3372", false, claim(domain.DetailRegion), "33.72", 0},
		"a place that is several": {"region", "Bekasi", false, claim(domain.DetailDomicile), "Bekasi", 1},
		"born tomorrow":           {"born", "23-11-2026", false, note, "Kolom: 23-11-2026", 1},
		"born long ago":           {"born", "01-01-1890", false, claim(domain.DetailBorn), "1890-01-01", 1},
		"a woman":                 {"sex", "Perempuan", false, claim(domain.DetailSex), "P", 0},
		"a man":                   {"sex", "Laki-laki", false, claim(domain.DetailSex), "L", 0},
		"neither":                 {"sex", "x", false, note, "Kolom: x", 1},
		"place and day":           {"born", "Surakarta, 17-08-1990", false, claim(domain.DetailBirthplace), "Surakarta", 0},
		"an age":                  {"age", "36 th", false, claim(domain.DetailBorn), "1989..1990", 0},
		"no age":                  {"age", "tua", false, note, "Kolom: tua", 1},
		"categories":              {"ppks", "5; Anak telantar", false, func(l caseload.Legacy) string { return strings.Join(l.Intake.PPKS, " ") }, "05 02", 0},
		"no category":             {"ppks", "33", false, note, "Kolom: 33", 1},
		"old words":               {"ragam", "Tuna Daksa/grahita", false, func(l caseload.Legacy) string { return strings.Join(l.Intake.Ragam, " ") }, "fisik intelektual", 0},
		"a stage":                 {"stage", "5. Implementasi", false, func(l caseload.Legacy) string { return strconv.Itoa(int(l.Stage)) }, "5", 0},
		"PROGRES 5.0":             {"legacy", "terapi penghidupan", false, func(l caseload.Legacy) string { return l.Note }, "PROGRES 5.0, Kolom: terapi penghidupan", 0},
		"an old stage":            {"stage", "terapi penghidupan", false, func(l caseload.Legacy) string { return l.Note }, "Kolom: terapi penghidupan", 1},
		"opened":                  {"opened", "01-03-2026", false, func(l caseload.Legacy) string { return l.Intake.At.Format(time.DateOnly) }, "2026-03-01", 0},
		"opened tomorrow":         {"opened", "23-11-2026", false, note, "Kolom: 23-11-2026", 1},
		"a control character":     {"need", "a\x00b", false, func(l caseload.Legacy) string { return l.Intake.Need }, "a b", 0},
		"a formula":               {"need", "=1+1", false, func(l caseload.Legacy) string { return l.Intake.Need }, "=1+1", 0},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			l, bad, doubts := read(tt.target, tt.cell, tt.rounded)
			if len(bad) > 0 || len(doubts) != tt.doubts {
				t.Errorf("faults %v, doubts %v", bad, doubts)
			}
			if tt.get != nil && tt.get(l) != tt.want {
				t.Errorf("got %q, want %q", tt.get(l), tt.want)
			}
		})
	}
}

func TestCellName(t *testing.T) {
	for want, at := range map[string][2]int{"A1": {0, 1}, "Z7": {25, 7}, "AA2": {26, 2}, "BC10": {54, 10}} {
		if got := spreadsheet.CellName(at[0], at[1]); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func FuzzReadRow(f *testing.F) {
	f.Add("nik", "3.372E+15")
	f.Add("born", "17-08-1990")
	f.Add("ppks", "5;7")
	f.Fuzz(func(t *testing.T, target, cell string) {
		l, bad, _ := read(importexport.Target(target), cell, false)
		if len(bad) == 0 && len(l.Intake.Check(domain.Listed(readDay))) > 0 {
			t.Errorf("%s %q gives an intake that cannot be opened: %v", target, cell, l.Intake.Check(domain.Listed(readDay)))
		}
	})
}

func TestEachKindOfApostropheGivesTheSameName(t *testing.T) {
	u := importexport.Upload{Targets: []importexport.Target{"name"}, Headings: []string{"Nama"}}
	for _, sign := range "'`´‘’ʼ" {
		l, faults, doubts := importexport.ReadPerson(u, readDay, strings.ReplaceAll("'Aisyah Nur'aini", "'", string(sign)))
		if name := l.Intake.Claims[0].Value; name != "Aisyah Nur'aini" || len(faults)+len(doubts) > 0 {
			t.Errorf("%c gives %q, %v, %v", sign, name, faults, doubts)
		}
	}
}
