package importexport_test

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/importexport"
)

func (w *world) archive(by domain.Actor, id domain.CaseID, kind string) map[string]string {
	w.Helper()
	a, err := w.desk.Archive(w.Context(), by, id, kind)
	w.must(err)
	var b bytes.Buffer
	w.must(a.Write(&b))
	z, err := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
	w.must(err)
	files := map[string]string{}
	for _, f := range z.File {
		r, err := f.Open()
		w.must(err)
		text, err := io.ReadAll(r)
		w.must(err)
		w.must(r.Close())
		files[f.Name] = string(text)
	}
	return files
}

func TestArchive(t *testing.T) {
	w := newWorld(t)
	c, _, _, err := w.cases.Open(t.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Unit: "anak",
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Siti <script>alert(1)</script>", Standing: domain.Stated}},
	})
	w.must(err)
	for _, n := range []domain.Note{{Kind: "visit", Text: "Bertemu nenek."}, {Kind: "visit", Text: "Rahasia paman.", Confidential: true}} {
		_, err := w.cases.AddNote(t.Context(), worker, c.ID, n)
		w.must(err)
	}
	_, err = w.cases.AddDocument(t.Context(), worker, c.ID, domain.Document{Kind: "letter", Title: "Surat Siti"}, strings.NewReader("isi surat"))
	w.must(err)

	sheet, err := w.cases.Forms().Begin(t.Context(), worker, c.ID, forms.Intake)
	w.must(err)
	_, err = w.cases.Forms().Save(t.Context(), worker, c.ID, sheet.ID, "ditemukan", 0, forms.Values{
		"bawaan.0.barang": {"cincin"}, "bawaan.0.simpan": {"balai"}, "bawaan.1.barang": {"tas"},
	})
	w.must(err)

	files := w.archive(head, c.ID, importexport.WholeCase)
	page := files["index.html"]
	for _, want := range []string{"1. Barang: cincin; Disimpan oleh: Balai\n2. Barang: tas", "Bertemu nenek.", "Rahasia paman.", "Siti &lt;script&gt;", c.Number, `href="dokumen/001-letter.txt"`} {
		if !strings.Contains(page, want) {
			t.Errorf("no %q in the page", want)
		}
	}
	for _, code := range []string{"stated", "documented", "visit", "progress", "letter", "normal"} {
		if strings.Contains(page, ">"+code+"<") {
			t.Errorf("the page shows the code %q", code)
		}
	}
	if strings.Contains(page, "<script") || files["dokumen/001-letter.txt"] != "isi surat" {
		t.Error("the page runs something, or the document is another")
	}
	var m struct {
		Files []struct {
			Name, SHA256 string
			Size         int64
		}
	}
	w.must(json.Unmarshal([]byte(files["manifest.json"]), &m))
	if len(m.Files) != len(files)-1 {
		t.Errorf("the manifest lists %d of %d files", len(m.Files), len(files)-1)
	}
	for _, f := range m.Files {
		sum := sha256.Sum256([]byte(files[f.Name]))
		if hex.EncodeToString(sum[:]) != f.SHA256 || f.Size != int64(len(files[f.Name])) {
			t.Errorf("%s is not what the manifest says", f.Name)
		}
		if strings.Contains(f.Name, "Siti") {
			t.Errorf("%s names the person", f.Name)
		}
	}
	var b caseload.Bundle
	w.must(json.Unmarshal([]byte(files["kasus.json"]), &b))
	if b.Case.ID != c.ID || len(b.Check()) > 0 {
		t.Errorf("the JSON does not read back: %v", b.Check())
	}

	own := w.archive(head, c.ID, importexport.SubjectCopy)
	for _, name := range []string{"index.html", "kasus.json"} {
		if strings.Contains(own[name], "Rahasia paman") || strings.Contains(own[name], string(worker.User)) || !strings.Contains(own[name], "Bertemu nenek") {
			t.Errorf("the copy for the person: %s", own[name])
		}
	}
}

// The data protection officer takes the copy for the person, of a case of which
// it was asked for, and nothing else.
func TestTheOfficerTakesTheCopyForThePerson(t *testing.T) {
	w := newWorld(t)
	open := func(groups ...domain.ConfidentialityGroup) domain.Case {
		c, _, _, err := w.cases.Open(t.Context(), worker,
			domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Confidentiality: groups})
		w.must(err)
		return c
	}
	asked, other, secret, answered := open(), open(), open(domain.SecretHIV), open()
	for _, c := range []domain.Case{asked, secret, answered} {
		r := privacy.SubjectRequest{ID: w.id(), Case: c.ID, Kind: privacy.AskCopy, At: w.now}
		if c.ID == answered.ID {
			r.Done = w.now
		}
		w.must(w.db.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Requests, string(c.ID), r.ID, r) }))
	}
	dpo := actor("f", domain.DPO)
	tired := dpo
	tired.StepUp = false
	for name, tt := range map[string]struct {
		by   domain.Actor
		c    domain.Case
		kind string
	}{
		"nobody asked":              {dpo, other, importexport.SubjectCopy},
		"asked and answered":        {dpo, answered, importexport.SubjectCopy},
		"the whole case":            {dpo, asked, importexport.WholeCase},
		"of a secrecy group":        {dpo, secret, importexport.SubjectCopy},
		"another role":              {chief, asked, importexport.SubjectCopy},
		"without proving once more": {tired, asked, importexport.SubjectCopy},
	} {
		if _, err := w.desk.Archive(t.Context(), tt.by, tt.c.ID, tt.kind); !isKind(err, domain.Forbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
	var again interface{ StepUp() bool }
	if _, err := w.desk.Archive(t.Context(), tired, asked.ID, importexport.SubjectCopy); !errors.As(err, &again) {
		t.Errorf("the refusal does not say that a proof would lift it: %v", err)
	}
	if files := w.archive(dpo, asked.ID, importexport.SubjectCopy); files["kasus.json"] == "" {
		t.Error("the copy is empty")
	}
}

func TestArchiveIsAnExport(t *testing.T) {
	w := newWorld(t)
	c, _, _, err := w.cases.Open(t.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV},
	})
	w.must(err)
	granted, unproven := head, head
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	unproven.StepUp, unproven.Grants = false, granted.Grants
	for name, by := range map[string]domain.Actor{"no step-up": unproven, "worker": worker} {
		if _, err := w.desk.Archive(t.Context(), by, c.ID, importexport.WholeCase); !isKind(err, domain.Forbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
	for name, by := range map[string]domain.Actor{"no grant": head, "supervisor": chief, "admin it": admin, "dpo": actor("f", domain.DPO)} {
		for _, kind := range []string{importexport.WholeCase, importexport.SubjectCopy} {
			_, unknown := w.desk.Archive(t.Context(), by, domain.CaseID(w.id()), kind)
			if _, err := w.desk.Archive(t.Context(), by, c.ID, kind); !isKind(err, domain.NotFound) || err.Error() != unknown.Error() {
				t.Errorf("%s can tell a secret case from an unknown one: %v, %v", name, err, unknown)
			}
		}
	}
	if _, err := w.desk.Archive(t.Context(), granted, c.ID, "all"); !isKind(err, domain.Invalid) {
		t.Errorf("an unknown kind: %v", err)
	}
	if _, err := w.desk.Archive(t.Context(), granted, domain.CaseID(w.id()), importexport.WholeCase); !isKind(err, domain.NotFound) {
		t.Errorf("no such case: %v", err)
	}
	if _, err := w.desk.Archive(t.Context(), granted, c.ID, importexport.WholeCase); err != nil {
		t.Error(err)
	}
	done, denied := 0, 0
	w.must(w.db.View(func(tx domain.Tx) error {
		return tx.Each(table.Audit, domain.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
			var l domain.AuditEntry
			err := decode(&l)
			if l.What == "archive whole" && l.Outcome == "done" {
				done++
			} else if l.What == "archive whole" {
				denied++
			}
			return true, err
		})
	}))
	if done != 1 || denied != 6 {
		t.Errorf("%d lines of exports and %d of denials", done, denied)
	}
}
