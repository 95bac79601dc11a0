package importexport_test

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/importexport"
)

// finished does the work that a call has started, without a background loop.
func (w *world) finished(u importexport.Upload, err error) importexport.Upload {
	w.Helper()
	w.must(err)
	w.must(w.desk.Finish(w.Context()))
	u, err = w.desk.Get(w.Context(), chief, u.ID, importexport.GetOptions{})
	w.must(err)
	return u
}

func (w *world) dryRun(u importexport.Upload, err error) importexport.Upload {
	w.Helper()
	w.must(err)
	return w.finished(w.desk.Map(w.Context(), chief, u.ID, u.Version, importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults}))
}

func (w *world) importNow(kind, file string) importexport.Upload {
	w.Helper()
	u := w.dryRun(w.desk.Upload(w.Context(), chief, kind, "daftar", strings.NewReader(file)))
	return w.finished(w.desk.Start(w.Context(), chief, u.ID, u.Version, importexport.RunChoice{}))
}

func TestAnImportedAllergyStopsTheMedicine(t *testing.T) {
	w := newWorld(t)
	u := w.importNow("", "Nama;Alergi;Risiko\nTarno;amoksisilin;Kejang\n")
	c := w.file(w.rows(u, "")[0].Case).Case
	if c.Alert != "Risiko: Kejang" {
		t.Errorf("the warning is %q", c.Alert)
	}
	c.Lead = worker.User
	w.must(w.db.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }))
	medicine := medicines.NewPrescription{Prescription: care.Prescription{Name: "Amoksisilin 500 mg"}}
	_, err := medicines.Over(w.cases).Add(t.Context(), worker, c.ID, medicine)
	if _, stopped := domain.First(domain.FieldErrors(err), func(f domain.FieldError) bool { return f.Field == "despiteAllergy" }); !stopped {
		t.Errorf("the prescription: %v", err)
	}
	if w.finished(w.desk.Undo(t.Context(), chief, u.ID, u.Version)).Undone != 1 || w.count(table.Allergies) != 0 {
		t.Error("the import was not undone")
	}
}

func TestAnImportedRiskMarksThePerson(t *testing.T) {
	w := newWorld(t)
	u := w.importNow("", `Nama;Risiko;Tgl Masuk;Tgl Keluar
Tarno;Bunuh diri;20-01-2026;
Karni;Tinggi;20-01-2026;
Sukinem;tidak ada;20-01-2026;
Parto;putus sekolah;20-01-2026;
Wagiyem;Bunuh diri;20-01-2026;25-03-2026
`)
	rows := w.rows(u, "")
	for i, want := range [][]danger.Kind{{danger.SuicideThoughts}, {danger.Other}, nil, nil, nil} {
		view, err := w.cases.Danger(t.Context(), chief, rows[i].Case, domain.English)
		w.must(err)
		if got := view.Mark.Kinds(); !slices.Equal(got, want) {
			t.Errorf("row %d is marked %v, want %v", i+1, got, want)
		}
	}
	if w.finished(w.desk.Undo(t.Context(), chief, u.ID, u.Version)).Undone != len(rows) || w.count(table.Dangers) != 0 {
		t.Error("the import was not undone")
	}
}

func TestAnImportedDeathIsRecorded(t *testing.T) {
	w := newWorld(t)
	u := w.importNow("", "Nama;Tgl Masuk;Tgl Keluar;Alasan Keluar\nKarto;20-01-2026;25-03-2026;meninggal\n")
	if c := w.file(w.rows(u, "")[0].Case).Case; c.Died != "2026-03-25" {
		t.Errorf("died %q", c.Died)
	}
	if w.finished(w.desk.Undo(t.Context(), chief, u.ID, u.Version)).Undone != 1 {
		t.Error("the import was not undone")
	}
}

func TestAnErasureTakesTheNameOffAnUploadAndKeepsItsRowsConfidential(t *testing.T) {
	for name, file := range map[string]string{
		"ODHA_siti_aminah.csv":  asCSV(twoPeople, ';'),
		"SitiAminahODHA.csv":    asCSV(twoPeople, ';'),
		"ODHA dan bu Siti.csv":  asCSV(twoPeople+"\nSiti Aminah|P", ';'),
		"sheet.xlsx":            workbook(false, "ODHA Siti Aminah\n"+twoPeople),
		"title.csv":             asCSV("ODHA serumah Siti Aminah\n"+twoPeople, ';'),
		"remark.csv":            asCSV(twoPeople+"\n\nCatatan: ODHA serumah Siti Aminah", ';'),
		"outside the table.xls": "<h3>ODHA serumah Siti Aminah</h3>" + asHTML(twoPeople),
	} {
		w := newWorld(t)
		siti := w.rows(w.importNow("", "Nama\nSiti Aminah\n"), "")[0].Case
		u := w.dryRun(w.desk.Upload(t.Context(), chief, "", name, strings.NewReader(file)))
		w.erase(siti)
		w.erase(siti) // as after a crash
		left := strings.ToLower(w.stored(table.Imports) + w.stored(table.ImportRows))
		if strings.Contains(left, "siti") || !strings.Contains(left, "name:daftar") {
			t.Errorf("%s: left %s", name, left)
		}
		u = w.dryRun(w.desk.Get(t.Context(), chief, u.ID, importexport.GetOptions{}))
		if got := summary(importexport.Upload{}, w.rows(u, importexport.RowGood), "name secrecy"); got != "Parto HIV !; Sukinem HIV !" {
			t.Errorf("%s: the others are %s", name, got)
		}
	}
}

func TestAnImportedPhotoIsKnownAgainWithoutItsPosition(t *testing.T) {
	w := newWorld(t)
	siti := w.rows(w.importNow("", "Nama\nSiti\n"), "")[0].Case
	folder := zipOf("daftar.csv", "Nama;Berkas\nSiti;rumah.jpg\n", "rumah.jpg", domaintest.PhotoHeader)
	w.importNow(importexport.OfDocuments, folder)
	_, stored, err := w.cases.OpenDocument(t.Context(), chief, siti, w.file(siti).Documents[0].ID)
	w.must(err)
	content, err := io.ReadAll(stored)
	w.must(errors.Join(err, stored.Close()))
	if strings.Contains(string(content), domaintest.Latitude) || w.importNow(importexport.OfDocuments, folder).Doubles != 1 {
		t.Errorf("stored %q, and %d documents", content, w.count(table.Documents))
	}
}
