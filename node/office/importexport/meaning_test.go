package importexport_test

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/importexport"
)

// summary has the fields of each row, with ! for a marked and !! for a bad one, and then the keys of the questions.
func summary(u importexport.Upload, rows []importexport.ImportRow, fields string) string {
	var people []string
	for _, r := range rows {
		var values []string
		for field := range strings.FieldsSeq(fields) {
			values = append(values, cmp.Or(valueOf(r, importexport.Target(field)), "-"))
		}
		if len(r.Faults) > 0 {
			values = append(values, "!!")
		} else if len(r.Doubts) > 0 {
			values = append(values, "!")
		}
		people = append(people, strings.Join(values, " "))
	}
	text := strings.Join(people, "; ")
	for _, q := range u.Questions {
		if !q.Proposed && !q.IsAboutValue() {
			text += " ?" + q.Key
		}
	}
	return text
}

// Each table of the file begins with the name of its file, the fields that are looked at, and their summary.
func TestColumnsMeanWhatTheySay(t *testing.T) {
	all, err := os.ReadFile("testdata/meanings.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, one := range strings.Split(string(all), "\n== ")[1:] {
		lines := strings.SplitN(strings.TrimSpace(one), "\n", 3)
		name, table, kind := lines[0], lines[2], importexport.OfPeople
		fields, want, _ := strings.Cut(lines[1], ": ")
		if strings.HasPrefix(name, "results") {
			kind = importexport.OfProgrammes
		}
		for format, file := range map[string]string{"xlsx": asXLSX(table), "ods": asODS(table), "csv": asCSV(table, ';')} {
			u, rows, err := importexport.TryTable(kind, name, []byte(file), readDay)
			if got := summary(u, rows, fields); err != nil || got != want {
				t.Errorf("%s, as %s:\ngot  %s\nwant %s\n%q, %v", name, format, got, want, u.Targets, err)
			}
		}
	}
}

func (w *world) answer(u importexport.Upload, keysAndAnswers ...string) importexport.Upload {
	w.Helper()
	var m importexport.Mapping
	for i := 0; i < len(keysAndAnswers); i += 2 {
		m.Answers = append(m.Answers, importexport.ImportAnswer{Key: keysAndAnswers[i], Answer: keysAndAnswers[i+1]})
	}
	return w.remap(u, m)
}

func (w *world) reads(u importexport.Upload, fields, want string) {
	w.Helper()
	if got := summary(importexport.Upload{}, w.rows(u, ""), fields); got != want {
		w.Errorf("got  %s\nwant %s\n%+v", got, want, u.Questions)
	}
}

func TestAnswersAreRememberedForTheirLayout(t *testing.T) {
	w := newWorld(t)
	w.run()
	const headings = "Nama;NIK;Nama Anak;NIK Anak;Alamat Kos;JK;Tgl Keluar\n"
	u := w.upload(headings + "Slamet;3372011208750123;Dika;3372010403150234;Jl. Satu;P;\nKarto;;Sri;;Jl. Dua;Wanita;\nDarmo;;Eka;;Jl. Tiga;P;\nSuro;;Ani;;Jl. Empat;P;\n")
	if q := u.Questions; len(q) != 4 ||
		fmt.Sprint(q[0].Choices[1].Examples, q[1].Examples) != "[Dika Sri Eka] [Jl. Satu Jl. Dua Jl. Tiga]" || u.Marked != 4 {
		t.Fatalf("%d marked, asked %+v", u.Marked, q)
	}
	if _, err := w.desk.Map(t.Context(), chief, u.ID, u.Version, importexport.Mapping{
		Targets: u.Targets, Defaults: u.Defaults, Answers: []importexport.ImportAnswer{{Key: "E", Answer: "nik"}, {Key: "Z", Answer: "note"}},
	}); len(domain.FieldErrors(err)) != 2 {
		t.Errorf("answers that fit no question: %v", err)
	}
	u = w.answer(u, "name-A-C", "C", "E", "address")
	w.reads(u, "name nik address sex", "Dika 3372010403150234 Jl. Satu L; Sri - Jl. Dua P; Eka - Jl. Tiga L; Ani - Jl. Empat L")
	u.Targets[6] = "note"
	byHand := u.Targets
	w.remap(w.wait(u), importexport.Mapping{Targets: byHand})

	again := w.upload(headings + "Harjo;;Tini;;Jl. Lima;P;20-01-2026\n")
	w.reads(again, "name address sex ended", "Tini Jl. Lima P -")
	if again.OpenQuestions() != 0 || !again.Questions[0].Remembered {
		t.Errorf("asked again: %+v", again.Questions)
	}
	w.reads(w.answer(again, "E", "note"), "address", "-")
	w.reads(w.upload("Nama;Alamat Kos\nTini;Jl. Lima\n"), "address", "- !")
	for _, kept := range []string{w.stored("settings"), w.stored("imports")} {
		if strings.Contains(kept, "Jl.") || strings.Contains(kept, "Dika") || !strings.Contains(kept, "name-A-C") {
			t.Errorf("kept outside the upload: %s", kept)
		}
	}
}

func TestAWordOfConfidentialityMakesTheCaseSecret(t *testing.T) {
	w := newWorld(t)
	w.run()
	const file = "Nama;Permasalahan\nAndi;ODHA, perlu ARV\nSiti;kursi roda\n"
	u := w.upload(file)
	ofColleague, err := w.desk.Get(t.Context(), head, u.ID, importexport.GetOptions{})
	w.must(err)
	if len(u.Questions[0].Examples) != 1 || len(ofColleague.Questions[0].Examples) != 0 {
		t.Errorf("the uploader sees %q, a colleague %q", u.Questions[0].Examples, ofColleague.Questions[0].Examples)
	}
	no := importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults, Answers: []importexport.ImportAnswer{{Key: "secret-B", Answer: "no"}}}
	if _, err := w.desk.Map(t.Context(), head, u.ID, u.Version, no); !isKind(err, domain.Forbidden) {
		t.Errorf("a colleague opens the row: %v", err)
	}
	w.reads(w.answer(u, "secret-B", "no"), "secrecy", "-; -")

	u = w.start(w.upload(file), importexport.RunChoice{}) // a no is not remembered
	rows := w.rows(u, importexport.RowOpened)
	if a, b := w.file(rows[0].Case).Case, w.file(rows[1].Case).Case; fmt.Sprint(a.Confidentiality, b.Confidentiality) != "[HIV] []" {
		t.Errorf("opened with %v and %v", a.Confidentiality, b.Confidentiality)
	}
	if page, err := w.desk.Rows(t.Context(), head, u.ID, "", "", 2); err != nil || page.Items[0].Number != "" || page.Items[1].Number == "" {
		t.Errorf("a colleague reads %+v, %v", page, err)
	}
	if w.undo(u).Undone != 2 {
		t.Error("the secret case was not taken back")
	}
}

func TestCorrectionsKeepWhatStoodAroundTheRow(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.upload("DAFTAR ODHIV YANG MENINGGAL\nNama;JK\nBambang;P\nSri;W\n")
	back, err := w.desk.Corrections(t.Context(), chief, u.ID, domain.Indonesian)
	w.must(err)
	onlyBambang := strings.Join(strings.Split(string(back.Content), "\n")[:2], "\n")
	w.reads(w.answer(w.upload(onlyBambang), "secret-C", "yes"), "name sex secrecy", "Bambang L HIV !")
}

func TestWhoDiedGetsNoBed(t *testing.T) {
	w := newWorld(t)
	w.run()
	w.start(w.uploadOf(importexport.OfHouses, "Wisma;Kapasitas\nWisma Melati;4\n"), importexport.RunChoice{})
	rows := w.rows(w.upload("Nama;Wisma;Keterangan\nKarto;Melati;wafat 2021\nDarmo;Melati;sehat\n"), "")
	if rows[0].House != nil || rows[1].House == nil {
		t.Errorf("beds: %v and %v", rows[0].House, rows[1].House)
	}
}

func TestAColumnForEachProgramme(t *testing.T) {
	w := newWorld(t)
	w.run()
	const siti = "3372015208850002"
	w.imported("Nama;NIK\nSiti;" + siti + "\n")
	u := w.start(w.uploadOf(importexport.OfProgrammes, "NIK;Desil;PKH;BPNT\n"+siti+";6-10;YA;TIDAK\n"), importexport.RunChoice{})
	if kept := w.stored("programmes"); w.count("programmes") != 3 || !strings.Contains(kept, "desil 6–10") {
		t.Errorf("entered %s", kept)
	}
	if w.undo(u); w.count("programmes") != 0 {
		t.Errorf("left %s", w.stored("programmes"))
	}
	const old = "Tahun Input;Desil;ID P3KE;NIK;Penerima PKH\n2022;1;122;" + siti + ";Ya\n"
	u = w.answer(w.uploadOf(importexport.OfProgrammes, old), "register", "no", "day", "2022-06-30")
	w.reads(u, "programme decile from", "PKH - 2022-06-30")
	if again := w.uploadOf(importexport.OfProgrammes, old); again.OpenQuestions() != 1 {
		t.Errorf("the register is remembered, and the day is not: %+v", again.Questions)
	}
	w.reads(w.answer(w.uploadOf(importexport.OfProgrammes, "NIK;Bansos\n"+siti+";PKH, BPNT\n"), "result", "terverifikasi"), "programme", "PKH+Sembako")
}
