package exchange_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/forms"
	"serasi/node/casework/table"
	"serasi/node/exchange"
	"serasi/node/letter"
)

func (w *world) imported(file string) (exchange.Upload, casework.CaseID) {
	w.Helper()
	u := w.start(w.upload(file), exchange.RunChoice{})
	if u.Opened == 0 {
		w.Fatalf("%+v", w.rows(u, ""))
	}
	return u, w.rows(u, exchange.RowOpened)[0].Case
}

func (w *world) put(t table.Name, owner casework.CaseID, id string, row any) {
	w.must(w.db.Update(w.Context(), func(tx casework.Tx) error { return tx.Put(t, string(owner), id, row) }))
}

func (w *world) file(id casework.CaseID) (b caseload.Bundle) {
	w.must(w.db.View(func(tx casework.Tx) (err error) {
		b, err = w.cases.Export(tx, caseworktest.Release(tx, id))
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
	if !strings.Contains(fmt.Sprint(casework.Faults(err)), cause) {
		w.Errorf("want %q, got %v", cause, err)
	}
}

func (w *world) register(format string, id casework.CaseID) string {
	w.served = []casework.CaseID{id}
	order := exchange.FeedOrder{Month: "2026-11", People: true, Format: format, Basis: "Inpres 4", Reason: "diminta Pusdatin"}
	file, err := w.desk.Feed(w.Context(), head, order)
	w.must(err)
	return string(file.Content)
}

func (w *world) secretSiti() casework.Case {
	c, _, _, err := w.cases.Open(w.Context(), worker, casework.Intake{
		Urgency: casework.NotUrgent,
		Basis:   casework.ByVitalInterest,
		Secrecy: []casework.Secrecy{casework.SecretHIV},
		Claims:  []casework.Claim{{Kind: casework.ClaimName, Value: "Siti", Standing: casework.Documented}},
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
	corrections, err := w.desk.Corrections(t.Context(), chief, w.upload(want).ID, casework.Indonesian)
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
	w.done(w.cases.AddNote(ctx, worker, c.ID, casework.Note{Kind: "visit", Text: "Bertemu nenek."}))
	w.done(w.cases.AddDocument(ctx, worker, c.ID, casework.Document{Kind: "letter", Title: "Surat"}, strings.NewReader("isi surat")))
	w.done(w.cases.Care().Programmes.Add(ctx, worker, c.ID, care.Programme{Code: "PKH", State: "diakui", Seen: "2026-01-01"}))
	w.done(w.cases.AddConsent(ctx, worker, c.ID,
		casework.Consent{Scope: casework.ForSharing, Recipient: "MGL", Purpose: "rujukan", How: "written", GivenBy: "person"}))
	sheet.Signatures = []forms.Signature{{By: worker.User, Profession: "perawat", At: w.now, Balai: "SRK"}}
	w.put(table.FormSheets, c.ID, string(sheet.ID), sheet)
	w.put(table.Letters, c.ID, "1", letter.Letter{ID: letter.ID(w.id()), Balai: "SRK", State: letter.Signed, Number: "7/2026", Seal: &letter.Seal{}})
	granted := head
	granted.Grants = casework.Secrecies
	pack := func(kind string) string {
		var packed bytes.Buffer
		archive, err := w.desk.Archive(ctx, granted, c.ID, kind)
		w.must(err)
		w.must(archive.Write(&packed))
		return packed.String()
	}
	whole := pack(exchange.WholeCase)
	w.refuses(whole, "still has")

	other := newWorld(t)
	other.ids, other.now = 1000, w.now.AddDate(0, 0, 1)
	other.run()
	var edited []string
	for name, content := range w.archive(granted, c.ID, exchange.WholeCase) {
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
		b.Check(), b.Person.Name(), b.Person.Claims[0].Standing, b.Case.Basis, len(b.Case.Secrecy), b.Case.Handle == c.Handle, string(text),
		b.Documents[1].Title, b.Notes[0].Text, b.Notes[0].Balai, b.Filled.Answers[0].Values, b.Care.Rows(), b.Consents[0].Valid(other.now),
	})
	if got != "[[] Siti documented vital interest 1 false isi surat 7/2026 Bertemu nenek. ARSIP map[bawaan.0.barang:[cincin]] 1 false]" {
		t.Error(got)
	}
	if rows := fmt.Sprint(b.Person.Claims, b.Notes[0], b.Documents, b.Consents, b.Filled, b.Care); strings.Contains(rows, string(worker.User)) {
		t.Errorf("rows of an archive pass for those of a colleague: %s", rows)
	}
	other.refuses(pack(exchange.SubjectCopy), "still has")
	if other.undo(u).Undone != 1 || other.count(table.Notes) != 0 {
		t.Errorf("undone: %+v", other.wait(u))
	}
	if other.imported("Nama;L/P\nSiti;P\n"); other.upload(pack(exchange.SubjectCopy)).Doubles != 1 {
		t.Error("the double of an archive is not found")
	}
	for _, erased := range []casework.CaseID{c.ID, id} {
		other.put(table.Erasures, "", "1", access.Erasure{Cases: []casework.CaseID{erased}, Confirmed: w.now})
		other.refuses(whole, "erased")
	}
}
