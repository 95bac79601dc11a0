package importexport_test

import (
	"fmt"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

func TestAGroupGivesTheDormitory(t *testing.T) {
	w := newWorld(t)
	w.run()
	w.start(w.uploadOf(importexport.OfHouses, "Wisma;Kapasitas;L/P\nAsrama Melati;1;P\nMawar;2;\n"), importexport.RunChoice{})
	u := w.upload("Nama;L/P;Masuk;Keluar;Asrama\nA. WISMA MELATI\nAndi;L\nSri;P;2020-01-20;2021-01-20\nSiti;P\nWati;P\nTuti;P;;;Mawar\nWISMA LAIN\nEko;L\n")
	var got []string
	for _, r := range w.rows(u, importexport.RowGood) {
		got = append(got, fmt.Sprint(r.Understood.Name, " ", r.House != nil, len(r.Doubts)))
	}
	u = w.start(u, importexport.RunChoice{})
	stays := w.file(w.rows(u, importexport.RowOpened)[2].Case).Care.Stays
	if fmt.Sprint(got) != "[Andi false 1 Sri false 0 Siti true 0 Wati false 1 Tuti true 0 Eko false 1]" ||
		w.count(table.Beds) != 2 || stays[0].Data.Place != "Asrama Melati, 1" {
		t.Error(got, stays)
	}
	if w.undo(u).Undone != 6 || w.count(table.Beds) != 0 {
		t.Errorf("%d beds are taken after the undo", w.count(table.Beds))
	}
}

func TestUndoLeavesEditedDormitoriesAndBeds(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.start(w.uploadOf(importexport.OfHouses, "Wisma;Kamar;Kapasitas\nMelati;1;2\nMelati;2;2\nMawar;1;1\nBaru;1;\n"), importexport.RunChoice{})
	var dormitories []care.Dormitory
	w.must(w.db.View(func(tx domain.Tx) (err error) {
		dormitories, err = care.HousesTable.Rows(tx, "")
		return err
	}))
	for _, h := range dormitories {
		if h.Name == "Melati" {
			h.Beds[0].Closed = true
		} else {
			h.Sex = "P"
		}
		w.done(w.cases.Care().PutDormitory(t.Context(), chief, h.Version, h))
	}
	if u = w.undo(u); u.Undone != 1 || u.Kept != 3 || w.count(table.Houses) != 3 {
		t.Errorf("%+v", w.rows(u, ""))
	}
}

const goalsByNumber = "Nomor kasus;Masalah;Tujuan;Kegiatan;Komponen;Basis;Mulai;Sampai\n" +
	"SRK-2026-00001;a;Berdiri;c;K1;harian;2026-01-01;2027-01-01\nSRK-2026-00001;a;Berjalan;c;K1;harian;2026-01-01;2027-01-01\n"

func TestUndoLeavesEditedGoalsAndAttachedScans(t *testing.T) {
	w := newWorld(t)
	w.run()
	_, siti := w.imported("Nama\nSiti\n")
	goals := w.start(w.uploadOf(importexport.OfPlans, goalsByNumber), importexport.RunChoice{})
	scans := w.start(w.uploadOf(importexport.OfDocuments, folderOfSiti), importexport.RunChoice{})
	plan, scan := w.file(siti).Care.Plans[0], w.file(siti).Documents[0].ID
	plan.Data.Goals[0].Aim = "Berlari"
	w.done(w.cases.Care().PutGoal(t.Context(), chief, siti, plan.Version, plan.Data.Goals[0]))
	w.put(table.Letters, siti, w.id(), letter.Letter{Scan: scan})
	goals, scans = w.undo(goals), w.undo(scans)
	b := w.file(siti)
	left := b.Care.Plans[0].Data.Goals
	if goals.Kept != 1 || scans.Kept != 1 || len(left) != 1 || left[0].Aim != "Berlari" || len(b.Documents) != 1 || b.Documents[0].ID != scan {
		t.Errorf("goals %+v, documents %+v", left, b.Documents)
	}
}
