package importexport

import (
	"archive/zip"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash"
	"io"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// The kinds of an Archive.
const (
	WholeCase   = "whole"   // for another office: all there is
	SubjectCopy = "subject" // "Salinan data PM": without what is confidential about others
)

// An Archive is a case packed to be read without this program. It is made while
// it is written, so that no whole copy lies anywhere.
type Archive struct {
	Name  string // of the file; says nothing of anybody
	Media string
	Write func(io.Writer) error
}

// Archive packs a case as a ZIP that is readable without this program: a page in plain HTML, the
// same as JSON, the documents, and a manifest with the SHA-256 of each. kind is WholeCase, or
// SubjectCopy for the person it is about.
//
// It is an export: the authorizer is asked for that and the line is in the trail
// before a byte is given out. The contents of documents are read while the
// archive is written.
//
// Whoever may export may take either. The data protection officer may take the
// copy for the person while an open request of that case asks for it.
//
// The error is Invalid for an unknown kind, NotFound or Forbidden.
func (svc *Service) Archive(ctx context.Context, by domain.Actor, id domain.CaseID, kind string) (Archive, error) {
	if kind != WholeCase && kind != SubjectCopy {
		return Archive{}, domain.JoinFieldErrors(domain.FieldError{Field: "kind", Words: "must be whole or subject"})
	}
	var b caseload.Bundle
	// What is of a secrecy group needs its grant, also where the case as a whole does not.
	closed := func(g domain.ConfidentialityGroup) bool {
		return g != "" && !slices.Contains(by.Grants, g) && b.Case.Lead != by.User
	}
	err := svc.cfg.ReadVia(ctx, by, domain.Export, "archive "+kind, func(r *domain.GuardedTx) error {
		if err := openToTake(r, by, id, kind); err != nil {
			return err
		}
		permit, err := svc.releaseArchive(r, by, id, kind)
		if err == nil {
			b, err = svc.cfg.ExportCase(r, permit)
		}
		if err == nil {
			b, err = b.WithVisibleLetters(r, svc.cfg.Authorizer, by)
		}
		if err == nil {
			b, err = b.WithOpenAnswers(r, func(g domain.ConfidentialityGroup) bool { return !closed(g) })
		}
		return err
	})
	if err != nil {
		return Archive{}, err
	}
	b.Care = b.Care.WithoutMedicines(closed).WithoutDangers(func(e danger.Entry) bool { return closed(e.Group()) })
	b = b.WithoutAwaitedDocuments()
	if kind == SubjectCopy {
		b = b.ForSubject()
	}
	at := svc.cfg.Now()
	return Archive{
		Name: fmt.Sprintf("kasus-%s-%s.zip", b.Case.Number, at.Format("20060102")), Media: "application/zip",
		Write: func(w io.Writer) error { return svc.pack(w, b, kind, at) },
	}, nil
}

// An archivedFile is one file of an archive, in its manifest.
type archivedFile struct {
	Name   string `json:"name"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

// manifest says what an archive holds.
type manifest struct {
	Format int              `json:"format"` // 1
	Balai  domain.BalaiCode `json:"balai"`
	Case   string           `json:"case"` // its number
	Kind   string           `json:"kind"`
	Made   time.Time        `json:"made"`
	Files  []archivedFile   `json:"files"`
}

// packer writes an archive and keeps its list.
type packer struct {
	z     *zip.Writer
	files []archivedFile
	at    time.Time
}

// put adds a file.
func (p *packer) put(name string, write func(io.Writer) error) error {
	w, err := p.z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: p.at})
	if err != nil {
		return err
	}
	t := &hashingWriter{w: w, sum: sha256.New()}
	if err := write(t); err != nil {
		return fmt.Errorf("%s of an archive: %w", name, err)
	}
	p.files = append(p.files, archivedFile{name, t.n, hex.EncodeToString(t.sum.Sum(nil))})
	return nil
}

type hashingWriter struct {
	w   io.Writer
	sum hash.Hash
	n   int64
}

func (t *hashingWriter) Write(b []byte) (int, error) {
	n, err := t.w.Write(b)
	t.sum.Write(b[:n])
	t.n += int64(n)
	return n, err
}

func (svc *Service) pack(w io.Writer, b caseload.Bundle, kind string, at time.Time) error {
	p := &packer{z: zip.NewWriter(w), at: at}
	names := documentNames(b.Documents)
	if err := p.put("index.html", func(w io.Writer) error { return svc.writePage(w, b, kind, at, names) }); err != nil {
		return err
	}
	if err := p.put("kasus.json", func(w io.Writer) error { return writeJSON(w, b) }); err != nil {
		return err
	}
	for i, doc := range b.Documents {
		if err := p.put(names[i], func(w io.Writer) error { return svc.copyBlob(w, b.Case.ID, doc) }); err != nil {
			return err
		}
	}
	m := manifest{Format: 1, Balai: svc.cfg.Balai, Case: b.Case.Number, Kind: kind, Made: at, Files: p.files}
	if err := p.put("manifest.json", func(w io.Writer) error { return writeJSON(w, m) }); err != nil {
		return err
	}
	return p.z.Close()
}

// copyBlob writes a document and compares it with its digest: an archive never
// holds something else than what was put into the case.
func (svc *Service) copyBlob(w io.Writer, id domain.CaseID, doc domain.Document) error {
	r, err := svc.cfg.Files.OpenBlob(string(id), doc.Blob)
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }()
	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(w, sum), r); err != nil {
		return err
	}
	if got := hex.EncodeToString(sum.Sum(nil)); doc.Digest != "" && got != doc.Digest {
		return fmt.Errorf("document %s is not what its digest says", doc.ID)
	}
	return nil
}

// documentNames gives each document a file name that says nothing of the person.
func documentNames(docs []domain.Document) []string {
	out := make([]string, len(docs))
	for i, doc := range docs {
		m, _ := domain.MediumOf(doc.Media)
		out[i] = fmt.Sprintf("dokumen/%03d-%s%s", i+1, doc.Kind, cmp.Or(m.End, ".bin"))
	}
	return out
}

func writeJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(v)
}
