package importexport_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
	"serasi/node/office/importexport"
)

func (w *world) imported(file string) (importexport.Upload, domain.CaseID) {
	w.Helper()
	u := w.start(w.upload(file), importexport.RunChoice{})
	if u.Opened == 0 {
		w.Fatalf("%+v", w.rows(u, ""))
	}
	return u, w.rows(u, importexport.RowOpened)[0].Case
}

func (w *world) put(t table.Name, owner domain.CaseID, id string, row any) {
	w.must(w.db.Update(w.Context(), func(tx domain.Tx) error { return tx.Put(t, string(owner), id, row) }))
}

func (w *world) file(id domain.CaseID) (b caseload.Bundle) {
	w.must(w.db.View(func(tx domain.Tx) (err error) {
		b, err = w.cases.Export(tx, domaintest.Release(tx, id))
		return err
	}))
	return b
}

func (w *world) done(_ any, err error) {
	w.Helper()
	w.must(err)
}

func (w *world) refuses(file, cause string) {
	w.Helper()
	_, err := w.desk.Upload(w.Context(), chief, "", "x", strings.NewReader(file))
	if !strings.Contains(fmt.Sprint(domain.FieldErrors(err)), cause) {
		w.Errorf("want %q, got %v", cause, err)
	}
}

func (w *world) register(format string, id domain.CaseID) string {
	w.served = []domain.CaseID{id}
	order := importexport.FeedOrder{Month: "2026-11", People: true, Format: format, Basis: "Inpres 4", Reason: "diminta Pusdatin"}
	file, err := w.desk.Feed(w.Context(), head, order)
	w.must(err)
	return string(file.Content)
}

func (w *world) secretSiti() domain.Case {
	c, _, _, err := w.cases.Open(w.Context(), worker, domain.Intake{
		Urgency:         domain.NotUrgent,
		Basis:           domain.ByVitalInterest,
		Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV},
		Claims:          []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Siti", Standing: domain.Documented}},
	})
	w.must(err)
	return c
}

func TestTheRegisterComesInAgainInEachFormat(t *testing.T) {
	w := newWorld(t)
	w.run()
	_, siti := w.imported("Nama;NIK;L/P;Lahir;Wilayah;Klaster;PPKS;Ragam;Masuk;Keluar;Alasan\n" +
		"Siti, Hj.;3372015208850002;P;1985-08-12;33.10;disabilitas;09 11;fisik mental;2026-02-03;2026-11-04;reunifikasi\n")
	want := w.register("json", siti)
	corrections, err := w.desk.Corrections(t.Context(), chief, w.upload(want).ID, domain.Indonesian)
	if w.must(err); !json.Valid(corrections.Content) {
		t.Error("the corrections are no JSON")
	}
	for _, file := range []string{want, w.register("csv", siti), w.register("plain", siti), string(corrections.Content)} {
		other := newWorld(t)
		other.run()
		if u, id := other.imported(file); other.register("json", id) != want || u.Marked > 0 {
			t.Errorf("%s came back as %s", file, other.register("json", id))
		}
	}
	w.refuses(want[:len(want)/2], "incomplete")
	w.refuses(`{"layout":"serasi-register/1","values":[]}`, "without people")
	w.refuses(`{"people":[`+strings.Repeat("{},", 200_000), "split it")
}

func TestAnArchiveComesInAgainWhole(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	c := w.secretSiti()
	sheet, err := w.cases.Forms().Begin(ctx, worker, c.ID, forms.Intake)
	w.must(err)
	w.done(w.cases.Forms().Save(ctx, worker, c.ID, sheet.ID, "ditemukan", 0, forms.Values{"bawaan.0.barang": {"cincin"}}))
	w.done(w.cases.AddNote(ctx, worker, c.ID, domain.Note{Kind: "visit", Text: "Bertemu nenek."}))
	w.done(w.cases.AddDocument(ctx, worker, c.ID, domain.Document{Kind: "letter", Title: "Surat"}, strings.NewReader("isi surat")))
	w.done(w.cases.Care().Programmes.Add(ctx, worker, c.ID, care.Programme{Code: "PKH", State: "diakui", Seen: "2026-01-01"}))
	w.done(w.cases.AddConsent(ctx, worker, c.ID,
		domain.Consent{Scope: domain.ForSharing, Recipient: "MGL", Purpose: "rujukan", How: "written", GivenBy: "person"}))
	sheet.Signatures = []forms.Signature{{By: worker.User, Profession: "perawat", At: w.now, Balai: "SRK"}}
	w.put(table.FormSheets, c.ID, string(sheet.ID), sheet)
	w.put(table.Letters, c.ID, "1", letter.Letter{ID: letter.ID(w.id()), Balai: "SRK", State: letter.Signed, Number: "7/2026", Seal: &letter.Seal{}})
	granted := head
	granted.Grants = domain.ConfidentialityGroups
	pack := func(kind string) string {
		var packed bytes.Buffer
		archive, err := w.desk.Archive(ctx, granted, c.ID, kind)
		w.must(err)
		w.must(archive.Write(&packed))
		return packed.String()
	}
	whole := pack(importexport.WholeCase)
	w.refuses(whole, "still has")

	other := newWorld(t)
	other.ids, other.now = 1000, w.now.AddDate(0, 0, 1)
	other.run()
	var edited []string
	for name, content := range w.archive(granted, c.ID, importexport.WholeCase) {
		edited = append(edited, name, strings.ReplaceAll(content, "nenek", "kakek"))
	}
	other.refuses(zipOf(edited...), "damaged")
	if rows, err := other.desk.Rows(ctx, head, other.upload(whole).ID, "", "", 1); err != nil || rows.Items[0].Cells != nil {
		t.Errorf("a colleague without the grant reads %+v, %v", rows, err)
	}
	u, id := other.imported(whole)
	b := other.file(id)
	_, content, err := other.cases.OpenDocument(ctx, granted, id, b.Documents[0].ID)
	w.must(err)
	text, err := io.ReadAll(content)
	w.must(err)
	w.must(content.Close())
	got := fmt.Sprint([]any{
		b.Check(), b.Person.Name(), b.Person.Claims[0].Standing, b.Case.Basis, len(b.Case.Confidentiality),
		b.Case.Handle == c.Handle, string(text),
		b.Documents[1].Title, b.Notes[0].Text, b.Notes[0].Balai, b.Filled.Answers[0].Values, b.Care.Rows(), b.Consents[0].Valid(other.now),
	})
	if got != "[[] Siti documented vital interest 1 false isi surat 7/2026 Bertemu nenek. ARSIP map[bawaan.0.barang:[cincin]] 1 false]" {
		t.Error(got)
	}
	if rows := fmt.Sprint(b.Person.Claims, b.Notes[0], b.Documents, b.Consents, b.Filled, b.Care); strings.Contains(rows, string(worker.User)) {
		t.Errorf("rows of an archive pass for those of a colleague: %s", rows)
	}
	other.refuses(pack(importexport.SubjectCopy), "still has")
	if other.undo(u).Undone != 1 || other.count(table.Notes) != 0 {
		t.Errorf("undone: %+v", other.wait(u))
	}
	if other.imported("Nama;L/P\nSiti;P\n"); other.upload(pack(importexport.SubjectCopy)).Doubles != 1 {
		t.Error("the double of an archive is not found")
	}
	for _, erased := range []domain.CaseID{c.ID, id} {
		other.put(table.Erasures, "", "1", privacy.Erasure{Cases: []domain.CaseID{erased}, Confirmed: w.now})
		other.refuses(whole, "erased")
	}
}
