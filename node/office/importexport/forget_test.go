package importexport_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/platform/feature"
)

// Whoever is erased stands in no table any more that was uploaded, run or not, by whatever it names
// them. A namesake stays, and so does everybody else.
func TestWhoIsErasedIsInNoTable(t *testing.T) {
	w := newWorld(t)
	w.run()
	ran := w.upload(sheet)
	ran, err := w.desk.Start(t.Context(), chief, ran.ID, ran.Version, importexport.RunChoice{})
	w.must(err)
	ran = w.wait(ran)
	siti := w.rows(ran, importexport.RowOpened)[0].Case
	waits := w.upload(`Nama;NIK;L/P;Tgl lahir;Tanggal masuk;Tahap;Keterangan
orang lain;3372045708900001;P;;01-03-2026;;nomornya
SITI  SATU;;P;17-08-1990;01-03-2026;;nama dan tanggalnya
Siti Satu;;P;;01-03-2026;;tidak terbedakan
Siti Satu;3372046203010002;P;22-03-2001;01-03-2026;;senama
Wati Empat;;P;1970;01-03-2026;;orang lain
`)
	for range 2 { // as after a crash half-way
		w.erase(siti)
	}
	left := func(u importexport.Upload) (text string) {
		for _, r := range w.rows(u, "") {
			text += strings.Join(r.Cells, " ") + "\n"
		}
		return text
	}
	for _, word := range []string{"Siti", "3372045708900001"} {
		if strings.Contains(left(ran), word) {
			t.Errorf("the table that was run still says %s", word)
		}
	}
	for _, word := range []string{"nomornya", "nama dan tanggalnya", "tidak terbedakan"} {
		if strings.Contains(left(waits), word) {
			t.Errorf("the table that waits still says %s", word)
		}
	}
	for _, word := range []string{"senama", "Wati Empat"} {
		if !strings.Contains(left(waits), word) {
			t.Errorf("%s is gone, too", word)
		}
	}
	// The import goes on for the others, and says what became of the rest.
	waits, err = w.desk.Get(t.Context(), chief, waits.ID, importexport.GetOptions{})
	w.must(err)
	if waits.Bad != 3 || waits.Good+waits.Doubles != 2 {
		t.Errorf("it counts %+v", waits)
	}
	waits, err = w.desk.Map(t.Context(), chief, waits.ID, waits.Version, importexport.Mapping{Targets: waits.Targets, Defaults: waits.Defaults})
	w.must(err)
	if waits = w.wait(waits); waits.Bad != 3 || waits.State != importexport.ImportChecked {
		t.Errorf("tried again: %+v", waits)
	}
	if bad := w.rows(waits, importexport.RowBad); len(bad) != 3 || !strings.Contains(bad[0].Faults[0].Words, "erased") {
		t.Errorf("it says %+v", bad)
	}
}

func TestWhoeverIsErasedLeavesATableWithTheMonthFirst(t *testing.T) {
	w := newWorld(t)
	w.run()
	ran := w.upload("Nama;L/P;Tgl lahir\nSiti Satu;P;4 Maret 1990\n")
	ran, err := w.desk.Start(t.Context(), chief, ran.ID, ran.Version, importexport.RunChoice{})
	w.must(err)
	siti := w.rows(w.wait(ran), importexport.RowOpened)[0].Case
	american := w.upload("Nama;L/P;Tgl lahir\nSiti Satu;P;03/04/1990\nWati Empat;P;12/31/1970\n")
	w.erase(siti)
	if rows := w.rows(american, ""); len(rows[0].Cells) != 0 || len(rows[1].Cells) == 0 {
		t.Errorf("want only the first row gone: %+v", rows)
	}
}

func TestErasureReachesRowsThatGiveOnlyACaseNumber(t *testing.T) {
	w := newWorld(t)
	w.run()
	_, siti := w.imported("Nama\nSiti\nAndi\n")
	file := strings.Replace(goalsByNumber, "00001", "00002", 1)
	unchecked, err := w.desk.Upload(t.Context(), chief, importexport.OfPlans, "x", strings.NewReader(file))
	w.must(err)
	checked := w.uploadOf(importexport.OfPlans, file)
	w.erase(siti)
	for _, u := range []importexport.Upload{unchecked, checked} {
		if rows := w.rows(u, ""); rows[0].Cells == nil || rows[1].Cells != nil {
			t.Errorf("%s: %+v", u.State, rows)
		}
	}
}

func (w *world) erase(id domain.CaseID) {
	_, err := feature.TableHooksOf(w.desk).Erase(w.Context(), w.db, []domain.CaseID{id}, nil)
	w.must(err)
}
