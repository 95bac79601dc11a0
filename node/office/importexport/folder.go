package importexport

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/photo"
	"serasi/node/office/importexport/sheet"
)

// Documents come as a ZIP of a folder with one list in it. Until they are entered, their contents lie in pieces
// among the rows of the import, under its key, so that they are backed up and shredded with it.
const (
	maxFolder      = 100 << 20 // bytes once unpacked; a file counts for each row that names it
	maxFolderFiles = 2000
	pieceSize      = 128 << 10
	piecePrefix    = "file " // sorts after all rows
)

// A RowFile is the file of a folder that a row of its list names.
type RowFile struct {
	Size   int    `json:"size"`
	Media  string `json:"media,omitempty" doc:"Empty: of a kind that cannot be kept"`
	Digest string `json:"digest"`

	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"Of the archive of a case"`
}

func slashed(name string) string { return strings.ReplaceAll(name, `\`, "/") }

func pieceID(row, offset int) string { return fmt.Sprint(piecePrefix, row, " ", offset) }

type zippedFolder struct {
	files    []*zip.File
	unpacked uint64
}

func (z *zippedFolder) read(f *zip.File) ([]byte, error) {
	if z.unpacked += f.UncompressedSize64; f.UncompressedSize64 > domain.MaxDocument || z.unpacked > maxFolder {
		return nil, sheet.Explain(&sheet.Refusal{Cause: sheet.TooLarge})
	}
	if f.Flags&1 != 0 {
		return nil, sheet.Explain(&sheet.Refusal{Cause: sheet.Locked})
	}
	if r, err := f.Open(); err == nil {
		if content, err := io.ReadAll(r); err == nil && r.Close() == nil {
			return content, nil
		}
	}
	return nil, sheet.Explain(&sheet.Refusal{Cause: sheet.Broken})
}

// openFolder returns the documents of a ZIP and the content of its list.
func openFolder(content []byte) (z *zippedFolder, list []byte, err error) {
	z = &zippedFolder{}
	var found []*zip.File
	if r, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil && len(r.File) <= maxFolderFiles {
		for _, f := range r.File {
			switch name := strings.ToLower(path.Base(slashed(f.Name))); {
			case f.FileInfo().IsDir(), name[0] == '.', name[0] == '~', name == "thumbs.db", name == "desktop.ini":
			case slices.Contains([]string{".csv", ".xlsx", ".xlsm", ".ods", ".xls"}, path.Ext(name)):
				found = append(found, f)
			default:
				z.files = append(z.files, f)
			}
		}
	}
	if len(found) != 1 {
		return nil, nil, fileFault("must be a ZIP of a folder with one list and at most 2000 files")
	}
	list, err = z.read(found[0])
	return z, list, err
}

// byName finds a file by its name with any of the folders before it. A name that fits two files finds nil.
func (z *zippedFolder) byName() map[string]*zip.File {
	files := map[string]*zip.File{}
	for _, f := range z.files {
		name := strings.ToLower(slashed(f.Name[max(0, len(f.Name)-domain.MaxValue):]))
		for ; name != ""; _, name, _ = strings.Cut(name, "/") {
			if _, twice := files[name]; twice {
				files[name] = nil
			} else {
				files[name] = f
			}
		}
	}
	return files
}

// putFiles stores the file that each row names, and adds a row for each file that none names.
func (svc *Service) putFiles(ctx context.Context, id ImportID, z *zippedFolder, t *parsedTable) error {
	column, files, named := slices.Index(t.targets, "file"), z.byName(), map[*zip.File]bool{}
	if column < 0 {
		return fileFault("has a list without the column Berkas, which names each file")
	}
	for i, r := range t.rows {
		f := files[strings.ToLower(slashed(clean(r.Cells[column])))]
		if f == nil {
			continue
		}
		content, err := z.read(f)
		if err != nil {
			return err
		}
		content = photo.WithoutPosition(content) // before the digest, by which duplicates are found
		named[f], t.rows[i].File = true, &RowFile{Size: len(content), Digest: digestOf(content)}
		if medium, known := domain.Sniff(content[:min(len(content), 32<<10)]); known && len(content) > 0 {
			t.rows[i].File.Media = medium.Type
		}
		if err := svc.putFile(ctx, id, r.No, content); err != nil {
			return err
		}
	}
	for _, f := range z.files {
		if !named[f] {
			no := t.rows[len(t.rows)-1].No + 1
			t.rows = append(t.rows, ImportRow{No: no, State: RowAside, Aside: AsideFile, Cells: []string{oneLine(f.Name)}})
		}
	}
	return nil
}

func (svc *Service) putFile(ctx context.Context, id ImportID, row int, content []byte) error {
	for at := 0; at < len(content); at += pieceSize {
		if err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			return importPiecesTable.Put(tx, id, pieceID(row, at), content[at:min(at+pieceSize, len(content))])
		}); err != nil {
			return fmt.Errorf("keep the file of row %d: %w", row, err)
		}
	}
	return nil
}

var importPiecesTable = stored.Table[[]byte]{Name: table.ImportRows}

func (svc *Service) fileOf(r *rowReader) ([]byte, error) {
	content := make([]byte, 0, r.row.File.Size)
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		for at := 0; at < r.row.File.Size; at += pieceSize {
			var piece []byte
			if found, err := importPiecesTable.Get(tx, r.ID, pieceID(r.row.No, at), &piece); err != nil {
				return err
			} else if !found {
				return sheet.Explain(&sheet.Refusal{Cause: sheet.Broken})
			}
			content = append(content, piece...)
		}
		return nil
	})
	return content, err
}

// storeDocument moves the content of a row's file to its case.
func (svc *Service) storeDocument(ctx context.Context, by domain.Actor, r *rowReader) error {
	content, err := svc.fileOf(r)
	if err != nil {
		return err
	}
	d := &r.record.document
	d.Case, d.Media = r.row.For, r.row.File.Media
	*d, err = svc.cfg.Cases.StoreContent(ctx, by, *d, content)
	return err
}

func dropFile(tx domain.Tx, id ImportID, r ImportRow) error {
	for at := 0; r.File != nil && at < r.File.Size; at += pieceSize {
		if err := tx.Delete(table.ImportRows, string(id), pieceID(r.No, at)); err != nil {
			return fmt.Errorf("drop the file of row %d: %w", r.No, err)
		}
	}
	return nil
}
