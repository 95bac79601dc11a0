package importexport_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

func (w *world) uploadOf(kind, file string) importexport.Upload {
	w.Helper()
	u, err := w.desk.Upload(w.Context(), chief, kind, "daftar", strings.NewReader(file))
	w.must(err)
	return w.remap(u, importexport.Mapping{})
}

func (w *world) start(u importexport.Upload, c importexport.RunChoice) importexport.Upload {
	w.Helper()
	u, err := w.desk.Start(w.Context(), chief, u.ID, u.Version, c)
	w.must(err)
	return w.wait(u)
}

func (w *world) undo(u importexport.Upload) importexport.Upload {
	w.Helper()
	u, err := w.desk.Undo(w.Context(), chief, u.ID, u.Version)
	w.must(err)
	return w.wait(u)
}

var folderOfSiti = zipOf(
	"x/daftar.csv", "Nama;Berkas;Jenis\nSiti;ktp.pdf;KTP\nSiti;sub\\b.txt;\nSiti;hilang.pdf;\n",
	"x/KTP.pdf", "%PDF-1.7\n"+strings.Repeat("x", 300_000), "x/sub/b.txt", "halo", "x/siti lain.txt", "lain")

// Each table has two good rows and a bad one.
func TestEveryKindGoesInAndBack(t *testing.T) {
	w := newWorld(t)
	w.run()
	w.start(w.upload("Nama;NIK\nSiti;3372015208850002\nAndi;\n"), importexport.RunChoice{})
	const goal = ";Latihan;Terapi fisik;asrama;22-03-2026;30-06-27\n"
	for kind, tt := range map[string]struct {
		file  string
		table table.Name
		made  int
	}{
		importexport.OfPartners: {"Nama LKS;Kab/Kota;Akreditasi\nLKS Harapan;Gowa;B\nRSUD Contoh;33.72;\n;Gowa;A\n", table.Partners, 2},
		importexport.OfStaff:    {"Nama;Jabatan;TMT\nBudi;Peksos Ahli Muda;22-03-2020\nAni;Perawat;\n;Sopir;22-03-2020\n", table.Staff, 2},
		importexport.OfHouses:   {"Wisma;Kamar;Kapasitas;L/P\nMelati;1;4;P\nMelati;2;3;P\n;A;2;L\n", table.Houses, 1},
		importexport.OfPlans: {
			"Nama;NIK;Masalah;Tujuan;Kegiatan;Komponen;Basis;Mulai;Sampai\nSiti;;Lemah;Berdiri" + goal +
				";3372015208850002;Lemah;Berjalan" + goal + "Andi;3372015208850002;Lemah;Berlari" + goal, table.Plans, 1,
		},
		importexport.OfDocuments: {folderOfSiti, table.Documents, 2},
	} {
		u := w.uploadOf(kind, tt.file)
		if u.Good != 2 || u.Bad != 1 || w.count(tt.table) != 0 {
			t.Errorf("%s, tried: %+v", kind, w.rows(u, ""))
		}
		if u = w.start(u, importexport.RunChoice{}); u.Opened != 2 || w.count(tt.table) != tt.made {
			t.Errorf("%s, run: %+v", kind, w.rows(u, ""))
		}
		if again := w.uploadOf(kind, tt.file); again.Doubles != 2 {
			t.Errorf("%s, again: %+v", kind, again)
		}
		if u = w.undo(u); u.Undone != 2 || w.count(tt.table) != 0 || w.count(table.Cases) != 2 {
			t.Errorf("%s, undone: %+v", kind, w.rows(u, ""))
		}
	}
}

func TestPartnerWithAConsentStays(t *testing.T) {
	w := newWorld(t)
	w.run()
	siti := w.rows(w.start(w.upload("Nama\nSiti\n"), importexport.RunChoice{}), "")[0].Case
	u := w.start(w.uploadOf(importexport.OfPartners, "Nama\nLKS Satu\nLKS Dua\n"), importexport.RunChoice{})
	w.must(w.db.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Consents, string(siti), w.id(), domain.Consent{Recipient: "M00002"})
	}))
	if u = w.undo(u); u.Undone != 1 || u.Kept != 1 {
		t.Errorf("%+v", u)
	}
}

func TestErasureReachesAFolder(t *testing.T) {
	w := newWorld(t)
	w.run()
	siti := w.rows(w.start(w.upload("Nama\nSiti\n"), importexport.RunChoice{}), "")[0].Case
	u := w.uploadOf(importexport.OfDocuments, folderOfSiti)
	w.erase(siti)
	rows := w.rows(u, importexport.RowBad)
	if len(rows) != 4 || w.count(table.ImportRows) != 1+4 || slices.ContainsFunc(rows, func(r importexport.ImportRow) bool { return r.Cells != nil }) {
		t.Errorf("%d stored rows; %+v", w.count(table.ImportRows), rows)
	}
}

func TestEveryTemplateIsUnderstood(t *testing.T) {
	w := newWorld(t)
	for i, kind := range importexport.ImportKinds {
		template, err := w.desk.Template(t.Context(), chief, kind, []domain.Language{domain.Indonesian, domain.English}[i%2])
		w.must(err)
		f, err := excelize.OpenReader(bytes.NewReader(template.Content))
		w.must(err)
		w.must(f.SetCellValue("Data", "A2", "Contoh"))
		filled, err := f.WriteToBuffer()
		w.must(err)
		w.must(f.Close())
		if kind == importexport.OfDocuments {
			filled = bytes.NewBufferString(zipOf(template.Name, filled.String()))
		}
		u, err := w.desk.Upload(t.Context(), chief, kind, template.Name, filled)
		if err != nil || u.Rows != 1 || slices.Contains(u.Targets, importexport.Ignored) {
			t.Errorf("%s: %+v, %v", kind, u, err)
		}
	}
}

// An import that the first release left checked has no kind, no sheets and no kinds of cells.
func TestImportOfTheFirstReleaseRuns(t *testing.T) {
	w := newWorld(t)
	w.run()
	id := w.id()
	w.must(w.db.Update(t.Context(), func(tx domain.Tx) error {
		w.must(tx.Put(table.ImportRows, id, "00000002", map[string]any{"no": 2, "state": "good", "cells": []string{"Siti", "33102"}}))
		return tx.Put(table.Imports, domain.NodeOwner, id, map[string]any{
			"id": id, "state": "checked", "rows": 1, "good": 1, "headings": []string{"Nama", "Lahir"}, "targets": []string{"name", "born"},
			"defaults": map[string]string{"urgency": "normal", "basis": "public task"},
		})
	}))
	u := w.wait(importexport.Upload{ID: importexport.ImportID(id)})
	if born := valueOf(w.rows(u, "")[0], "born"); born != "1990-08-17" || w.undo(w.start(u, importexport.RunChoice{})).Undone != 1 {
		t.Errorf("born %s, %+v", born, w.wait(u))
	}
}

func TestPlansAndDocumentsNeedTheRightToTheCase(t *testing.T) {
	w := newWorld(t)
	w.run()
	w.start(w.upload("Nama\nSiti\n"), importexport.RunChoice{})
	for kind, file := range map[string]string{
		importexport.OfDocuments: folderOfSiti,
		importexport.OfPlans:     "Nama;Masalah;Tujuan;Kegiatan;Komponen;Basis;Mulai;Sampai\nSiti;a;b;c;K1;harian;2026-01-01;2027-01-01\n",
	} {
		u := w.uploadOf(kind, file)
		_, err := w.desk.Start(t.Context(), head, u.ID, u.Version, importexport.RunChoice{})
		w.must(err)
		if after := w.wait(u); u.Good == 0 || after.Opened != 0 || after.Bad != after.Rows {
			t.Errorf("%s that a supervisor checked and the head ran: %+v", kind, after)
		}
	}
}
