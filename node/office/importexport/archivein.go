package importexport

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// formatArchive is the FileFormat of the archive of a case. It is imported as a table of one person,
// whose row carries the archive as its file.
const formatArchive = "archive"

// An unpackedArchive is a case with the content of each of its documents.
type unpackedArchive struct {
	caseload.Bundle
	contents [][]byte
}

func digestOf(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

func (svc *Service) decodeUpload(content []byte, g headingGuesser) (parsedTable, error) {
	switch archive, err := unpackArchive(content); {
	case err != nil:
		return parsedTable{}, err
	case archive != nil && g.kind == OfPeople:
		return svc.archiveTable(archive, content)
	}
	return decode(content, g)
}

// unpackArchive returns nil for a file that is no archive of a case.
func unpackArchive(content []byte) (*unpackedArchive, error) {
	folder := &zippedFolder{}
	if z, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil && len(z.File) <= maxFolderFiles {
		folder.files = z.File
	}
	files := folder.byName()
	if files["manifest.json"] == nil || files["kasus.json"] == nil {
		return nil, nil
	}
	var m manifest
	raw, err := folder.read(files["manifest.json"])
	if err != nil {
		return nil, err
	}
	broken := sheet.Explain(&sheet.Refusal{Cause: sheet.Broken})
	if decodeJSON(raw, &m) != nil || m.Format != 1 || len(m.Files) > maxFolderFiles {
		return nil, broken
	}
	byName := map[string][]byte{}
	for _, f := range m.Files {
		if files[f.Name] == nil {
			return nil, broken
		}
		if byName[f.Name], err = folder.read(files[f.Name]); err != nil {
			return nil, err
		}
		if digestOf(byName[f.Name]) != f.SHA256 {
			return nil, broken
		}
	}
	a := &unpackedArchive{}
	if decodeJSON(byName["kasus.json"], &a.Bundle) != nil || !domain.IsID(string(a.Case.ID)) {
		return nil, broken
	}
	for i, name := range documentNames(a.Documents) {
		if digestOf(byName[name]) != a.Documents[i].Digest {
			return nil, broken
		}
		a.contents = append(a.contents, byName[name])
	}
	if a.lettersAsDocuments(); len(a.Check()) > 0 {
		return nil, broken
	}
	return a, nil
}

// archiveTable shows an archive as the row that the register would have for it.
func (svc *Service) archiveTable(a *unpackedArchive, content []byte) (parsedTable, error) {
	if err := svc.cfg.Store.View(func(tx domain.Tx) error { return caseload.CheckArchived(tx, a.Bundle) }); err != nil {
		return parsedTable{}, err
	}
	s := feedSheet(Feed{Balai: a.Balai, People: []FeedPerson{svc.feedPersonOf(a.Bundle)}}, true)
	row := ImportRow{
		No: 1, File: &RowFile{Size: len(content), Digest: digestOf(content), Confidentiality: *a.Summary(svc.now()).Confidentiality},
	}
	for _, cell := range s.Rows[0] {
		row.Cells = append(row.Cells, cell.Text)
	}
	targets, _ := headingGuesser{kind: OfPeople}.newJudge(s.Columns, nil, nil, nil).judge()
	return parsedTable{
		format:   FileFormat{Type: formatArchive},
		headings: s.Columns,
		targets:  targets,
		rows:     []ImportRow{row},
		archive:  content,
	}, nil
}

// markArchive replaces what was found in the cells: they only show the archive, and may name nobody.
func (r *rowReader) markArchive() {
	r.faults, r.doubts, r.unlisted, r.column = nil, nil, nil, -1
	r.doubt("an archive opens a new case with its whole file; if another balai still serves the person, ask for a handover instead")
	if r.row.File != nil {
		r.legacy.Intake.Confidentiality = r.row.File.Confidentiality
	}
}

// storeArchive moves the documents of a row's archive under the key of the case that it will become.
func (svc *Service) storeArchive(ctx context.Context, r *rowReader) error {
	content, err := svc.fileOf(r)
	if err != nil {
		return err
	}
	a, err := unpackArchive(content)
	if err != nil {
		return err
	}
	r.record.archive, err = svc.cfg.Cases.StoreArchived(ctx, a.Bundle, a.contents)
	return err
}

// lettersAsDocuments keeps each letter as the file that proves its seal. As a letter it would stand
// in the lists of this balai without a number of its register.
func (a *unpackedArchive) lettersAsDocuments() {
	text, _ := domain.Sniff([]byte("text"))
	for _, l := range a.Letters {
		a.contents = append(a.contents, l.File())
		a.Documents = append(a.Documents, domain.Document{
			ID:     domain.DocumentID(l.ID),
			Kind:   "letter",
			Title:  l.Number,
			Media:  text.Type,
			Digest: digestOf(l.File()),
			At:     l.Changed,
			Balai:  l.Balai,
		})
	}
	a.Letters = nil
}
