package importexport_test

import (
	"fmt"
	"testing"

	"serasi/node/office/importexport"
)

func TestWhoHasNotLeftIsStillServed(t *testing.T) {
	for leaving, want := range map[string]string{
		";":                          "5 -",
		"-;-":                        "5 -",
		"masih;":                     "5 -",
		"Masih di balai;masih":       "5 -",
		"belum keluar;":              "5 -",
		"s.d. sekarang;":             "5 -",
		"rencana pulang Juni;":       "5 -",
		"30-06-2027;":                "5 -",
		"30-06-27;":                  "5 -",
		"30-06-2062;":                "- - !",
		"tidak aktif;":               "- - !",
		"v;":                         "- - !",
		"30-06-2027;meninggal":       "- - !",
		";reunifikasi":               "- - !",
		"masih;kabur":                "- - !",
		"30-06-2026;masih":           "- 2026-06-30 !",
		"30-06-2026;tujuan tercapai": "- 2026-06-30",
	} {
		file := "Nama;Tgl Masuk;Tgl Keluar;Alasan Keluar\nSastro;13-02-2024;" + leaving
		u, rows, err := importexport.TryTable(importexport.OfPeople, "daftar", []byte(file), readDay)
		if got := summary(u, rows, "stage ended"); err != nil || got != want {
			t.Errorf("%q: got %q, want %q; %v", leaving, got, want, err)
		}
	}
}

func TestTheCaseKeepsItsFormerNumber(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.start(w.upload("No Induk;Nama\n018/PM/2025;Sastro\n"), importexport.RunChoice{})
	if c := w.file(w.rows(u, importexport.RowOpened)[0].Case).Case; c.FormerNumber != "018/PM/2025" {
		t.Errorf("the former number is %q", c.FormerNumber)
	}
}

func TestATickUnderAConfidentialCategoryMakesTheCaseConfidential(t *testing.T) {
	w := newWorld(t)
	w.run()
	rows := w.rows(w.start(w.upload("Nama;Lansia;ODHA\nKarto;v;\nAndi;;v\n"), importexport.RunChoice{}), importexport.RowOpened)
	if a, b := w.file(rows[0].Case).Case, w.file(rows[1].Case).Case; fmt.Sprint(a.Confidentiality, b.Confidentiality) != "[] [HIV]" {
		t.Errorf("opened with %v and %v", a.Confidentiality, b.Confidentiality)
	}
}
